/** Pages on which a commenter changes or deletes a comment. */

import type { Child } from 'hono/jsx'

import type { CommentView } from '../../../store/blog/blog.ts'
import type { Page } from '../cache/cached-page.ts'
import { commentPath, editCommentPath } from '../urls/links.ts'
import type { AppContext } from '../context/app-context.ts'
import {
  BodyField,
  FormErrors,
  Honeypot,
  Preview,
  SubmitButtons,
} from '../comments/comment-form.tsx'
import { UnsavedText } from './error-pages.tsx'
import { htmlPage } from './layout.tsx'
import { Form } from './form.tsx'
import { useLocale } from '../i18n/locale.ts'
import { fill, fillWith } from '../i18n/messages.ts'

export interface EditProps {
  /** Path of the post's page. */
  readonly path: string
  readonly id: string
  readonly untilMs: number
  readonly stamp: string
  readonly body: string
  /** The version of the body that the form first displayed. */
  readonly displayedVersion: string | undefined
  readonly errors: ReadonlyMap<string, string>
  readonly preview: CommentView | undefined
}

export function EditForm(props: EditProps): Child {
  const { path, id, untilMs, stamp, body, displayedVersion, errors, preview } = props
  const action = editCommentPath(path, id)
  const { messages, dates } = useLocale()
  const { editComment, commentForm } = messages
  return (
    <section id="respond" aria-label={editComment.title}>
      <p class="meta">
        {fill(editComment.until, { time: dates.exactTime(untilMs) })}{' '}
        <a href={`${path}#comments`}>{editComment.cancel}</a>
      </p>
      {preview === undefined ? null : <Preview comment={preview} isFocused={errors.size === 0} />}
      <FormErrors errors={errors} />
      <Form action={action} class="respond">
        <input type="hidden" name="stamp" value={stamp} />
        <input type="hidden" name="seen" value={displayedVersion} />
        <BodyField value={body} error={errors.get('body')} isFocused={errors.has('body')} />
        <Honeypot />
        <SubmitButtons send={commentForm.save} />
      </Form>
      <Form action={action} class="respond">
        <details>
          <summary>{editComment.delete}</summary>
          <p>{editComment.deleteHint}</p>
          <p class="buttons">
            <button type="submit" name="delete" value="1">
              {editComment.deleteButton}
            </button>
          </p>
        </details>
      </Form>
    </section>
  )
}

function page(web: AppContext, title: string, status: number, children: Child): Page {
  return htmlPage(
    web,
    web.layoutCache.cached(),
    { title, isUnlisted: true },
    <section class="lone">
      <h1>{title}</h1>
      {children}
    </section>,
    { status, dependsOn: [], isCacheable: false },
  )
}

export function editPage(web: AppContext, props: EditProps, status: number = 200): Page {
  return page(
    web,
    web.layoutCache.cached().locale.messages.editComment.title,
    status,
    <EditForm {...props} />,
  )
}

/**
 * Shown if the edit window has closed or the comment is someone else's.
 * @param about.unsavedText - the unsaved text.
 */
export function editClosedPage(
  web: AppContext,
  about: { readonly path: string; readonly id: string; readonly unsavedText: string },
): Page {
  const { path, id, unsavedText } = about
  const { closed, closedReason } = web.layoutCache.cached().locale.messages.editComment
  return page(
    web,
    closed,
    403,
    <>
      <p>
        {fillWith(closedReason, {
          comment: (text) => <a href={commentPath(path, id)}>{text}</a>,
          form: (text) => <a href={`${path}#respond`}>{text}</a>,
        })}
      </p>
      <UnsavedText text={unsavedText} />
    </>,
  )
}

/**
 * Shown if the comment has been deleted.
 * @param unsavedText - the unsaved text, displayed for copying.
 */
export function editGonePage(web: AppContext, path: string, unsavedText: string): Page {
  const { removed, removedReason } = web.layoutCache.cached().locale.messages.editComment
  return page(
    web,
    removed,
    410,
    <>
      <p>
        {fillWith(removedReason, {
          comments: (text) => <a href={`${path}#comments`}>{text}</a>,
        })}
      </p>
      <UnsavedText text={unsavedText} />
    </>,
  )
}
