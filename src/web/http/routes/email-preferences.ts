/**
 * `/mail?key=`: readers' email preferences. GET changes nothing, because email scanners open links.
 *
 * The key is the only credential, since it was sent only to that address. A POST without a choice is a one-click
 * unsubscribe (RFC 8058). It may come from a webmail page, so there is no CSRF check.
 */

import type { Context } from 'hono'

import { ignoreStoreError, UnseenRetractionError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import { systemActors } from '../../../common/blog/reserved-names.ts'
import type { ReaderChoice } from '../../../store/blog/blog.ts'
import { decryptMailKey } from '../comments/mail-link.ts'
import type { AppContext } from '../context/app-context.ts'
import { emailPreferencesPage, type EmailPreferencesProps } from '../pages/email-preferences.tsx'
import type { Env } from '../request/env.ts'
import { requireFound } from '../request/problem.ts'
import { readForm } from '../request/read-body.ts'

async function readComment(web: AppContext, id: string): Promise<EmailPreferencesProps['comment']> {
  const comment = await web.blog.comments.read(id)
  const post = comment && (await web.blog.posts.read(comment.postId))
  if (comment === undefined || post === undefined) return undefined
  return { id, postId: post.id, postTitle: post.title }
}

const parseChoice = (sent: string | undefined): ReaderChoice =>
  sent === 'mail' || sent === 'post' ? sent : 'none'

/** @param choice - omit it to show the page without changing anything. */
async function respond(
  web: AppContext,
  c: Context<Env>,
  choice?: ReaderChoice,
  displayedVersion?: string,
): Promise<Response> {
  const { replyNotifications, subscribers } = web.blog
  const key = c.req.query('key') ?? ''
  const { reader, commentId } = requireFound(decryptMailKey(key, web.config.secret))
  // The comment lookup uses an index query, which fails while several nodes are down. Unsubscribing does not need it.
  const reading = readComment(web, commentId)
  const needsPost = choice === 'mail' || choice === 'post'
  const comment = await (needsPost ? reading : reading.catch(ignoreStoreError))
  const show = (choices: EmailPreferencesProps['choices'], status?: number) =>
    web.pages.privately(
      c,
      emailPreferencesPage(web, { key, choices, comment, isResult: choice !== undefined }, status),
    )
  if (choice === undefined) return show(await replyNotifications.readChoices(reader))
  if (choice === 'none') await subscribers.choose(reader, 'left', systemActors.author)
  try {
    return await show(
      await replyNotifications.choose(reader, choice, comment?.postId, { seen: displayedVersion }),
    )
  } catch (error) {
    if (!(error instanceof UnseenRetractionError)) throw error
    return show(await replyNotifications.readChoices(reader), 409)
  }
}

export const showEmailPreferences = (web: AppContext, c: Context<Env>): Promise<Response> =>
  respond(web, c)

export async function updateEmailPreferences(web: AppContext, c: Context<Env>): Promise<Response> {
  const form = await readForm(c, limits.formBytesMax)
  return respond(web, c, parseChoice(form.get('choice')), form.get('seen'))
}
