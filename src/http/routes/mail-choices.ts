/**
 * `/mail?key=`: readers' email preferences. GET changes nothing, because email scanners open links.
 *
 * The key is the only credential, since it was sent only to that address. A POST without a choice is a one-click
 * unsubscribe (RFC 8058). It may come from a webmail page, so there is no CSRF check.
 */

import type { Context } from 'hono'

import { ignoreStoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import { systemActors } from '../../kernel/reserved-names.ts'
import type { ReaderChoice } from '../../store/blog/blog.ts'
import { openMailKey } from '../comments/mail-link.ts'
import type { Web } from '../context/app-context.ts'
import { mailChoicesPage, type MailChoicesProps } from '../pages/mail-choices.tsx'
import type { Env } from '../request/env.ts'
import { existing } from '../request/problem.ts'
import { readForm } from '../request/read-body.ts'

async function readComment(web: Web, id: string): Promise<MailChoicesProps['comment']> {
  const comment = await web.blog.comments.read(id)
  const post = comment && (await web.blog.posts.read(comment.postId))
  if (comment === undefined || post === undefined) return undefined
  return { id, postId: post.id, postTitle: post.title }
}

const choiceOf = (sent: string | undefined): ReaderChoice =>
  sent === 'mail' || sent === 'post' ? sent : 'none'

/** @param choice - omit it to show the page without changing anything. */
async function answer(web: Web, c: Context<Env>, choice?: ReaderChoice): Promise<Response> {
  const { replyNotifications, subscribers } = web.blog
  const key = c.req.query('key') ?? ''
  const { reader, commentId } = existing(openMailKey(key, web.config.secret))
  // The comment lookup uses an index query, which fails while several nodes are down. Unsubscribing does not need it.
  const reading = readComment(web, commentId)
  const needsPost = choice === 'mail' || choice === 'post'
  const comment = await (needsPost ? reading : reading.catch(ignoreStoreError))
  if (choice === 'none') await subscribers.choose(reader, 'left', systemActors.author)
  const choices =
    choice === undefined
      ? await replyNotifications.choicesOf(reader)
      : await replyNotifications.choose(reader, choice, comment?.postId)
  return web.pages.privately(c, mailChoicesPage(web, { key, choices, comment }))
}

export const showMailChoices = (web: Web, c: Context<Env>): Promise<Response> => answer(web, c)

export async function receiveMailChoice(web: Web, c: Context<Env>): Promise<Response> {
  const form = await readForm(c, limits.formBytesMax)
  return answer(web, c, choiceOf(form.get('choice')))
}
