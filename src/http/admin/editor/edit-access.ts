/**
 * Decides who may save a post while none of its replicas is reachable. Editors may change every post. For authors the
 * post itself says whether it is theirs, so a signed cookie records the last posts for which that check succeeded.
 */

import { getCookie, setCookie } from 'hono/cookie'

import { ignoreUnsettled } from '../../../kernel/errors.ts'
import type { PostView } from '../../../store/blog/blog.ts'
import { cookieOptions } from '../../request/cookies.ts'
import { isSignedBy, signatureOf } from '../../request/security.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { postIdOf, seenOf } from '../common/own-post.ts'
import { demandPost, mayWrite, reaches } from '../common/signed-in.ts'

const cookieName = 'ringpost_editable'
const purpose = 'editable post 1'
const postsMax = 10
const cookieSeconds = 7 * 86_400

const describeAccess = (visit: AdminContext): string => `${postIdOf(visit)} ${visit.signedIn.name}`

function readSignatures({ c }: AdminContext): readonly string[] {
  return (
    getCookie(c, cookieName)
      ?.match(/[\w-]+/g)
      ?.slice(0, postsMax) ?? []
  )
}

/** Adds the cookie to the response, if the post is this author's. */
export function recordAccess(visit: AdminContext, post: PostView | undefined): void {
  const { c, web, signedIn } = visit
  if (reaches(signedIn.role, 'editor') || post?.isPending !== false || !mayWrite(signedIn, post))
    return
  const signature = signatureOf(purpose, describeAccess(visit), web.config.secret)
  const value = [...new Set([signature, ...readSignatures(visit)])].slice(0, postsMax).join('~')
  setCookie(
    c,
    cookieName,
    value,
    cookieOptions({
      path: '/admin',
      seconds: cookieSeconds,
      isHttps: web.links.isHttps,
    }),
  )
}

function hasAccess(visit: AdminContext): boolean {
  const isValid = (signature: string): boolean =>
    isSignedBy(signature, purpose, describeAccess(visit), visit.web.config.secret)
  return reaches(visit.signedIn.role, 'editor') || readSignatures(visit).some(isValid)
}

/**
 * @returns `post`: undefined where it is unreachable, or certainly does not exist (`isAbsent`).
 * @throws WebError BLOG_ROLE_TOO_LOW; OperationError BLOG_UNSETTLED where the permission cannot be checked.
 */
export async function readForSave(
  visit: AdminContext,
): Promise<{ readonly post: PostView | undefined; readonly isAbsent: boolean }> {
  const { c, web, signedIn } = visit
  const id = postIdOf(visit)
  try {
    const post = await web.blog.posts.read(id, { seen: seenOf(c.req.raw.headers, id) })
    // A post that was rebuilt from a later save does not say who created it.
    const isOwnerUnknown = post?.startedBy === undefined
    if (post !== undefined && !(isOwnerUnknown && hasAccess(visit))) demandPost(signedIn, post)
    return { post, isAbsent: post === undefined }
  } catch (error) {
    ignoreUnsettled(error)
    if (!hasAccess(visit)) throw error
    return { post: undefined, isAbsent: false }
  }
}
