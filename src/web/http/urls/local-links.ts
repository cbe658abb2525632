/**
 * Checks whether a link in a post leads to something that this blog serves. It follows `../routes/post-routes.tsx`
 * and `unmatched-urls.ts` without rendering a page. Listings count as served even if they are empty.
 */

import { contentTypeFromName } from '../../../../buckets/media/file-types.ts'
import { parseMediaId } from '../../../../buckets/media/urls.ts'
import { resolveLegacyPath } from '../../../../buckets/sites/listing-paths.ts'
import type { Blog, PostLocator } from '../../../store/blog/blog.ts'
import { getParentPath, guessSlug, listEquivalentPaths } from './legacy-urls.ts'

const builtInPath =
  /^(?:|index\.php|about|search|subscribe|robots\.txt|sitemap\.xml|feed\.(?:atom|rss|json)|(?:tags|archive|admin|api)(?:\/.*)?|(?:authors|preview)\/.+)$/i

/** The slugs and aliases under which the server looks for a post at this path. */
function listLocators(path: string): readonly PostLocator[] {
  const [, name] = /^(?:posts|pages)\/([^/]+)$/.exec(path) ?? []
  if (name !== undefined) return [{ slug: name.toLowerCase() }, { alias: path }]
  const parent = getParentPath(path)
  return [path, ...listEquivalentPaths(path), ...(parent === undefined ? [] : [parent])].flatMap(
    (alias) => {
      const slug = guessSlug(alias)
      return slug === undefined ? [{ alias }] : [{ slug }, { alias }]
    },
  )
}

/**
 * @param localPath - the result of `toLocalPath`.
 * @param isImported - finds posts that a dry run has not stored.
 * @throws StoreError
 */
export async function isServed(
  { posts, media }: Pick<Blog, 'posts' | 'media'>,
  localPath: string,
  isImported: (locator: PostLocator) => boolean = () => false,
): Promise<boolean> {
  const path = localPath.replace(/^\/+|(?<!\/)\/+$/g, '')
  if (builtInPath.test(path) || parseMediaId(localPath) !== undefined) return true
  const locators = listLocators(path)
  if (resolveLegacyPath(path) !== undefined || locators.some(isImported)) return true
  if (contentTypeFromName(path) !== undefined && (await media.findByFormerPath(path))) return true
  for (const locator of locators) {
    const { kind } = await ('slug' in locator
      ? posts.bySlug(locator.slug)
      : posts.byAlias(locator.alias))
    if (kind === 'post' || kind === 'moved') return true
  }
  return false
}
