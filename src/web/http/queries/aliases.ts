/** Looks up the former paths of posts. */

import { isSlug } from '../../../../buckets/names.ts'
import type { SlugResolution } from '../../../store/blog/blog.ts'
import type { AppContext } from '../context/app-context.ts'
import { listFormerPaths } from '../urls/links.ts'

/** Some generators keep spaces and punctuation in their URLs. */
export const mayBeAlias = (slug: string): boolean => isSlug(slug.replace(/[ ',:&+@]/g, '-'))

/** @param paths - without a leading slash, most likely first. */
export async function resolveAlias(
  { blog, links }: AppContext,
  ...paths: readonly string[]
): Promise<SlugResolution> {
  for (const alias of listFormerPaths(links, ...paths)) {
    const resolution = await blog.posts.byAlias(alias)
    if (resolution.kind !== 'none') return resolution
  }
  return { kind: 'none' }
}
