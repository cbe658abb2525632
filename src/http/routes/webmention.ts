/**
 * `POST /webmention`: another site tells that one of its pages links to a post here, has changed, or is gone. The page is
 * fetched, and what is true becomes a comment that waits for a moderator.
 *
 *     request ─▶ is target a post, perhaps by an old address? ─▶ its turn ─▶ fetch source ─▶ comment: new, changed, deleted
 *        ◀─ 202 after a few seconds, else the result ────────────────────────────────────────────────────┘
 *
 * Source: W3C Recommendation "Webmention", 12 January 2017, §3.2.
 */

import type { Context, Hono } from 'hono'

import { limitConcurrency } from '../../kernel/async.ts'
import { ignoreStoreError, OperationError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import { systemActors } from '../../kernel/reserved-names.ts'
import type { Downloads, Timer } from '../../kernel/ports.ts'
import { decodeUri, parseUrl } from '../../kernel/text.ts'
import { demandOpen } from '../comments/admission.ts'
import { bareHost, mentionLink, titleOfMention } from '../comments/mention.ts'
import type { Web } from '../context/app-context.ts'
import type { Env } from '../request/env.ts'
import { describeError, WebError } from '../request/problem.ts'
import { readForm } from '../request/read-body.ts'
import { senderOf, type CommentBudgets } from '../request/sender.ts'

/** The others wait for their turn. */
const mentionsWaitingMax = 100
/** Whoever tells of a linking page has an answer within this. */
export const mentionAnswerMs = 3_000

interface Mention {
  readonly source: URL
  readonly target: URL
  readonly postId: string
}

function say(status: number, text: string, headers: Readonly<Record<string, string>> = {}) {
  const type = { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' }
  return new Response(`${text}\n`, { status, headers: { ...type, ...headers } })
}

/** @param open - answers a path as it would a reader. @returns the id of the post that readers find at the address. */
async function postAt(
  web: Web,
  target: URL,
  open: (path: string) => Promise<Response>,
): Promise<string | undefined> {
  const home = new URL(web.links.origin)
  let at = new URL(target.pathname + target.search, home)
  for (let redirects = 0; redirects <= limits.fetchRedirectsMax; redirects++) {
    const { status, headers } = await open(at.pathname + at.search)
    const location = headers.get('location')
    if (location === null) {
      if (status >= 500) throw new OperationError('BLOG_OVERLOADED', 'target cannot be read now')
      const [, slug] = /^\/posts\/([^/]+)$/.exec(at.pathname) ?? []
      if (status !== 200 || slug === undefined) return undefined
      const found = await web.blog.posts.bySlug(decodeUri(slug))
      return found.kind === 'post' && found.post.kind === 'post' ? found.post.id : undefined
    }
    at = new URL(location, at)
    if (at.origin !== home.origin) return undefined
  }
  return undefined
}

/** Fetches the source, and makes the comment say what is there now. */
async function follow(
  web: Web,
  downloads: Downloads,
  { source, target, postId }: Mention,
): Promise<Response> {
  const { comments } = web.blog
  const { mentionedIn } = web.frames.known().speech.words.relations
  const idempotencyKey = `webmention ${source.href}`
  let address = source.href
  let type = ''
  const bytes = await downloads.get(source.href, limits.mentionBytesMax, {
    wholeMs: limits.mentionMsMax,
    accept: 'text/html, application/xhtml+xml, application/json;q=0.8, text/plain;q=0.7, */*;q=0.1',
    onAnswer(at, contentType) {
      address = at
      type = contentType
    },
  })
  const isRead = bytes instanceof Uint8Array
  if (!isRead && bytes.status !== 404 && bytes.status !== 410) {
    return say(400, `source cannot be read: ${bytes.reason}.`)
  }
  const title = isRead ? titleOfMention({ bytes, address, type }, target.href) : undefined
  const known = await comments.withKey(postId, idempotencyKey)
  if (title === undefined) {
    const why = isRead ? 'source has no link to target.' : `source cannot be read: ${bytes.reason}.`
    if (known === undefined) return say(400, why)
    const isShown = known.status === 'approved' || known.status === 'pending'
    if (isShown) {
      // Without its title it is another text: if the page comes back, the mention waits for a moderator again.
      await comments.edit(known.id, { body: `${mentionedIn}: ${source.host}` })
      await comments.moderate(known.id, 'deleted', systemActors.author, { postId })
    }
    return say(200, `The mention is removed: ${why}`)
  }
  const link = mentionLink(title === '' ? source.host : title, source.href)
  const body = `${mentionedIn}: ${link}`
  const author = source.host.slice(0, limits.commentAuthorCharsMax)
  if (known === undefined) {
    await demandOpen(web, await web.blog.posts.read(postId).catch(ignoreStoreError))
    const comment = { author, url: source.href, body }
    await comments.add(postId, comment, { verdict: 'pending', idempotencyKey })
  } else if (known.body !== body) await comments.edit(known.id, { body })
  return say(200, 'Thank you. What is new is shown once a moderator has approved it.')
}

export function mentionHandler(
  app: Pick<Hono<Env>, 'request'>,
  web: Web,
  { comments: budget }: CommentBudgets,
): (c: Context<Env>) => Promise<Response> {
  const turn = limitConcurrency(
    limits.mentionConcurrency,
    mentionsWaitingMax,
    'many pages are being read',
  )

  return async (c) => {
    const { downloads, clock, log } = web
    if (downloads === undefined) throw new WebError('BLOG_NOT_FOUND')
    const form = await readForm(c, limits.formBytesMax)
    const source = parseUrl(form.get('source') ?? '')
    const target = parseUrl(form.get('target') ?? '')
    const areOfWeb = [source, target].every((url) => /^https?:$/.test(url?.protocol ?? ''))
    if (source === undefined || target === undefined || !areOfWeb) {
      return say(400, 'source and target must be web addresses.')
    }
    if (source.href.length > limits.urlCharsMax) return say(400, 'source is too long.')
    const home = bareHost(new URL(web.links.origin))
    if (bareHost(source) === home) return say(400, 'source is a page of this blog itself.')
    const { addressGroup } = senderOf(c, web.config.trustProxy)
    const wait = budget.take(addressGroup)
    if (wait > 0) return say(429, `Try again in ${wait} s.`, { 'retry-after': String(wait) })
    let isLate = false
    let timer: Timer | undefined
    try {
      const open = async (path: string): Promise<Response> => app.request(path)
      const postId = bareHost(target) === home ? await postAt(web, target, open) : undefined
      if (postId === undefined) return say(400, 'target is no post of this blog.')
      const followed = turn(() => follow(web, downloads, { source, target, postId }))
      followed.catch((error: unknown) => {
        if (isLate)
          log.write('warn', 'a mention is lost', { source: source.href, error: String(error) })
      })
      // A site that tells of a page before it can serve it would wait for itself.
      const late = new Promise<Response>((resolve) => {
        timer = clock.after(mentionAnswerMs, () => {
          isLate = true
          resolve(say(202, 'Thank you. The source is still being read.'))
        })
      })
      return await Promise.race([followed, late])
    } catch (error) {
      if (describeError(error).problem.status >= 500) budget.giveBack(addressGroup)
      throw error
    } finally {
      timer?.cancel()
    }
  }
}
