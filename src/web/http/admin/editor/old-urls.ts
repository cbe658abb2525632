/** Checks that the old URLs which a save adds will redirect to the post. */

import { isSlug } from '../../../../../buckets/names.ts'
import { parseLegacyIdQuery } from '../../../../../buckets/sites/listing-paths.ts'
import { mapConcurrent } from '../../../../common/concurrency/async.ts'
import { decodeUri } from '../../../../common/encoding/text.ts'
import { limits } from '../../../../common/limits.ts'
import { reason } from '../../../../common/validation/faults.ts'
import { Issues } from '../../../../common/validation/input-issues.ts'
import type { PostView } from '../../../../store/blog/blog.ts'
import { aliasPath } from '../../../../store/blog/input/post-input.ts'
import { mayBeAlias, resolveAlias } from '../../queries/aliases.ts'
import { listFormerPaths, normalisePath } from '../../urls/links.ts'
import type { AdminContext } from '../common/admin-page.tsx'
import { attempt } from '../common/best-effort.ts'

const findSlug = (path: string): string | undefined =>
  /^\/(?:posts|pages)\/([^/]+)$/.exec(path)?.[1]

/** Whether a request for the path, which has no base path, is looked up among the aliases. */
function reachesAliases({ allowedMethods }: AdminContext, path: string): boolean {
  const slug = findSlug(path)
  if (slug !== undefined) return mayBeAlias(slug)
  if (/^\/(?:admin|api)(?:\/|$)/.test(path)) return false
  // The routes of files pass on the paths that they do not know.
  return /^\/(?:assets|media)\//.test(path) || allowedMethods(normalisePath(path)).length === 0
}

/** Whether the path leads to another public post, and would continue to. */
async function isTaken({ web }: AdminContext, id: string, path: string): Promise<boolean> {
  const { posts } = web.blog
  const slug = findSlug(path)?.toLowerCase() ?? ''
  const bySlug = isSlug(slug) ? await posts.bySlug(slug) : undefined
  const hasSlug = bySlug?.kind === 'post' || bySlug?.kind === 'moved'
  const found = hasSlug ? bySlug : await resolveAlias(web, aliasPath(path))
  const owner = found.kind === 'moved' ? await posts.bySlug(found.slug) : found
  if (owner.kind !== 'post' || owner.post.id === id) return false
  const aliases = listFormerPaths(web.links, aliasPath(path))
  return hasSlug || owner.post.aliases.some((alias) => aliases.includes(alias))
}

/**
 * @returns the lines, with the new ones in the form in which requests are looked up.
 * @throws InvalidInputError
 */
export async function checkOldUrls(
  context: AdminContext,
  id: string,
  lines: readonly string[],
  saved: PostView | undefined,
): Promise<readonly string[]> {
  // The store rejects such a list.
  if (lines.length > limits.aliasesMax) return lines
  const { origin, basePath } = context.web.links
  const issues = new Issues()
  const added = new Map<string, string>()
  const aliases = lines.map((line) => {
    if (saved?.aliases.includes(aliasPath(line))) return line
    const local = `${line}/`.startsWith(`${origin}/`) ? line.slice(origin.length) : line
    const full = `/${aliasPath(decodeUri(local))}`
    const hasBase = `${full}/`.startsWith(`${decodeUri(basePath)}/`)
    const path = (hasBase ? full.slice(decodeUri(basePath).length) : full) || '/'
    const idQuery = parseLegacyIdQuery(path)
    if (idQuery === undefined && /[?#]|\*$|^(?:https?:|\/\/|www\.)/i.test(local))
      issues.add('aliases', reason('aliasForm', { path: line }))
    else if (idQuery === undefined && !reachesAliases(context, path))
      issues.add('aliases', reason('aliasInUse', { path: line }))
    else added.set(line, idQuery ?? path)
    return idQuery ?? full
  })
  issues.throwIfAny()
  const findTaken = async ([line, path]: readonly [string, string]) =>
    (await isTaken(context, id, path)) ? [line] : []
  const taken = await attempt(
    context,
    mapConcurrent([...added], limits.storeConcurrency, findTaken),
  )
  for (const path of taken?.flat() ?? []) issues.add('aliases', reason('aliasInUse', { path }))
  issues.throwIfAny()
  return aliases
}
