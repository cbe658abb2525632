/** The email preferences page, linked from every reply notification. */

import type { Child } from 'hono/jsx'

import type { ReaderChoices } from '../../../store/blog/blog.ts'
import { withHeaders, type Page } from '../cache/cached-page.ts'
import { mailPath } from '../comments/mail-link.ts'
import { commentPath } from '../urls/links.ts'
import type { AppContext } from '../context/app-context.ts'
import { secretUrlHeaders } from '../request/security.ts'
import { useMessages } from '../i18n/locale.ts'
import { fill } from '../i18n/messages.ts'
import { htmlPage } from './layout.tsx'
import { Form } from './form.tsx'

export interface EmailPreferencesProps {
  /** The signed key in the link. */
  readonly key: string
  readonly choices: ReaderChoices
  /** The page is the response to a choice. It then has no buttons, so that a double tap cannot reverse the choice. */
  readonly isResult: boolean
  /** The comment that the email was about. Undefined if it no longer exists. */
  readonly comment:
    | { readonly id: string; readonly postId: string; readonly postTitle: string }
    | undefined
}

function EmailPreferences({ key, choices, comment, isResult }: EmailPreferencesProps): Child {
  const { replyNotifications } = useMessages()
  const { wants, stopped } = choices
  const isStoppedHere = comment !== undefined && stopped.has(comment.postId)
  const post = comment?.postTitle ?? ''
  const state = (): string => {
    if (wants === undefined) return replyNotifications.confirmSubject
    if (!wants) return replyNotifications.off
    return isStoppedHere ? fill(replyNotifications.offForPost, { post }) : replyNotifications.on
  }
  const path = `${mailPath}?key=${encodeURIComponent(key)}`
  const buttons = [
    { choice: 'mail', words: replyNotifications.optIn, isOffered: wants !== true || isStoppedHere },
    {
      choice: 'post',
      words: fill(replyNotifications.stopForPost, { post }),
      isOffered: wants === true && comment !== undefined && !isStoppedHere,
    },
    { choice: 'none', words: replyNotifications.stop, isOffered: wants !== false },
  ].filter(({ isOffered }) => isOffered)
  return (
    <section class="lone">
      <h1>{replyNotifications.title}</h1>
      <p role="status">{state()}</p>
      {isResult ? (
        <p>
          <a href={path}>{replyNotifications.change}</a>
        </p>
      ) : (
        <Form action={path} class="respond">
          <input type="hidden" name="seen" value={choices.version ?? ''} />
          <p class="buttons">
            {buttons.map(({ choice, words }, at) => (
              <button
                type="submit"
                name="choice"
                value={choice}
                class={at === 0 ? undefined : 'quiet'}
              >
                {words}
              </button>
            ))}
          </p>
        </Form>
      )}
      {comment === undefined ? null : (
        <p>
          <a href={commentPath(`/posts/${comment.postId}`, comment.id)}>
            {replyNotifications.comment}
          </a>
        </p>
      )}
    </section>
  )
}

export function emailPreferencesPage(
  web: AppContext,
  props: EmailPreferencesProps,
  status = 200,
): Page {
  const layout = web.layoutCache.cached()
  const head = { title: layout.locale.messages.replyNotifications.title, isUnlisted: true }
  const page = htmlPage(web, layout, head, <EmailPreferences {...props} />, {
    dependsOn: [],
    isCacheable: false,
    status,
  })
  return withHeaders(page, secretUrlHeaders)
}
