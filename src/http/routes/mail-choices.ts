/**
 * `/mail?key=`: readers choose what mail they get. Opening the link changes nothing, because mail scanners open links.
 *
 * The key alone says who may choose: it was sent to that address only. Mail programs send a form without a choice to end
 * all mail (RFC 8058), perhaps from a page of their own; so nothing is asked of the sender here.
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

/** @param choice - absent: the page is only shown. */
async function answer(web: Web, c: Context<Env>, choice?: ReaderChoice): Promise<Response> {
  const { replyNotifications, subscribers } = web.blog
  const key = c.req.query('key') ?? ''
  const { reader, commentId } = existing(openMailKey(key, web.config.secret))
  // The comment is found by an index, which fails while several nodes are away. Stopping all mail does not need it.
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
