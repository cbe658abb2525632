/**
 * `/mail?key=`: readers choose what mail they get. Opening the link changes nothing, because mail scanners open links.
 *
 * The key alone says who may choose: it was sent to that address only. Mail programs send a form without a choice to end
 * all mail (RFC 8058), perhaps from a page of their own; so nothing is asked of the sender here.
 */

import type { Context } from 'hono'

import { limits } from '../../kernel/limits.ts'
import { ownNames } from '../../kernel/own-names.ts'
import type { ReaderChoice, ReaderChoices } from '../../store/blog/blog.ts'
import { openMailKey, type MailLink } from '../comments/mail-link.ts'
import type { Web } from '../common/web.ts'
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

async function answer(
  web: Web,
  c: Context<Env>,
  choose: (
    link: MailLink,
    comment: MailChoicesProps['comment'],
  ) => Promise<ReaderChoices> | ReaderChoices,
): Promise<Response> {
  const key = c.req.query('key') ?? ''
  const link = existing(openMailKey(key, web.config.secret))
  const comment = await readComment(web, link.commentId)
  const choices = await choose(link, comment)
  return web.pages.privately(c, mailChoicesPage(web, { key, choices, comment }))
}

const choiceOf = (sent: string | undefined): ReaderChoice =>
  sent === 'mail' || sent === 'post' ? sent : 'none'

export function showMailChoices(web: Web, c: Context<Env>): Promise<Response> {
  return answer(web, c, ({ reader }) => web.blog.answers.choicesOf(reader))
}

export async function receiveMailChoice(web: Web, c: Context<Env>): Promise<Response> {
  const { answers, subscribers } = web.blog
  const choice = choiceOf((await readForm(c, limits.formBytesMax)).get('choice'))
  return answer(web, c, async ({ reader }, comment) => {
    if (choice === 'none') await subscribers.choose(reader, 'left', ownNames.author)
    return answers.choose(reader, choice, comment?.postId)
  })
}
