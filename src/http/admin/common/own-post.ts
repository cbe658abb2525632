/** Reads the post that an address of `/admin` names, and checks that this person may change it. */

import { setCookie } from 'hono/cookie'

import type { PostView } from '../../../store/blog/blog.ts'
import { cookieOptions, readCookie } from '../../request/cookies.ts'
import { existing, WebError } from '../../request/problem.ts'
import type { AdminForm, AdminVisit } from './admin-page.tsx'
import { demandPost } from './signed-in.ts'
import { ignoreUnsettled } from '../../../kernel/errors.ts'
import { reason } from '../../../kernel/faults.ts'

export function postIdOf({ c }: Pick<AdminVisit, 'c'>): string {
  return existing(c.req.param('id'))
}

/** @returns undefined: nothing was saved under this id yet. @throws WebError BLOG_ROLE_TOO_LOW */
export async function readOwnPost(visit: AdminVisit): Promise<PostView | undefined> {
  const id = postIdOf(visit)
  const seen = seenOf(visit.c.req.raw.headers, id)
  const post = await visit.web.blog.posts.read(id, { seen })
  if (post !== undefined) demandPost(visit.signedIn, post)
  return post
}

/** As `readOwnPost`, but a new id need not be proven to be free while a part of the store is away. */
export function readOwnOrNew(visit: AdminVisit, isNew: boolean): Promise<PostView | undefined> {
  const read = readOwnPost(visit)
  return isNew ? read.catch(ignoreUnsettled) : read
}

/** @throws WebError BLOG_NOT_FOUND, BLOG_ROLE_TOO_LOW */
export async function demandOwnPost(visit: AdminVisit): Promise<PostView> {
  return existing(await readOwnPost(visit))
}

/** Nothing is saved under the name of somebody who signed in since it was typed. @throws WebError BLOG_OTHER_WRITER */
export function demandWriter({ form, signedIn }: AdminForm): void {
  const writer = form.get('writer') ?? ''
  if (writer === '' || writer === signedIn.name) return
  throw new WebError('BLOG_OTHER_WRITER', reason('otherWriter', { name: signedIn.name, writer }))
}

/*
 * A cookie with the revisions that a browser saved last: so whoever saved a text sees it, even where the store answers
 * from a replica that does not have it yet.
 *
 *     ringpost_seen=<post id>.<revision>[.<revision>]~<another post>…     newest first, five posts
 *
 * It gives no rights: these are checked for the post as usual.
 */

const seenCookie = 'ringpost_seen'
const postsMax = 5
/** Every node that is up has the save long before. */
const seenSeconds = 3_600

/** Anything else in the cookie is ignored. */
const entryForm = /^[0-9A-Z]{26}(?:\.[0-9a-f]{64}){1,2}$/

function entriesOf(headers: Headers): readonly (readonly string[])[] {
  return (readCookie(headers.get('cookie'), seenCookie) ?? '')
    .split('~')
    .slice(0, postsMax)
    .flatMap((entry) => (entryForm.test(entry) ? [entry.split('.')] : []))
}

/** The revisions of a post that this browser saved last. */
export function seenOf(headers: Headers, postId: string): readonly string[] {
  return (
    entriesOf(headers)
      .find(([id]) => id === postId)
      ?.slice(1) ?? []
  )
}

/** Call it after a save: it adds the cookie to the answer. */
export function noteSeen({ c, web }: AdminVisit, post: Pick<PostView, 'id' | 'revision'>): void {
  const others = entriesOf(c.req.raw.headers).filter(([id]) => id !== post.id)
  // Several heads are merged soon: two of them are enough.
  const revisions = post.revision.split('.').slice(0, 2)
  const entries = [[post.id, ...revisions], ...others].slice(0, postsMax)
  const value = entries.map((entry) => entry.join('.')).join('~')
  const { isHttps } = web.links
  setCookie(c, seenCookie, value, cookieOptions({ path: '/admin', seconds: seenSeconds, isHttps }))
}
