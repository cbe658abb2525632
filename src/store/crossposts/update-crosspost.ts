/**
 * Brings one crosspost up to date with its original. It reads the current state of both, so it is safe to repeat.
 *
 *     original listed                 ─▶ its title, byline, tags and revision are copied
 *     original hidden, site removed   ─▶ `carries.hiddenBy` is set, and nothing is copied
 *     original erased                 ─▶ the crosspost is erased
 */

import { isSameJson } from '../../../buckets/canonical-json.ts'
import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import {
  omitOverridden,
  pickCopiedValues,
  withOriginal,
} from '../../../buckets/posts/crossposts.ts'
import { isListed, type Crosspost } from '../../../buckets/posts/fields/post-fields.ts'
import { getHeads, parseHeads } from '../../common/blog/heads.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type { Blog, OriginalSites, PostView } from '../blog/blog.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { StoreCore } from '../objects/core.ts'
import { isIndexed } from '../objects/merged-object.ts'
import type { History } from '../posts/history.ts'
import type { MergedPost } from '../posts/merged-post.ts'
import type { PostSource } from '../posts/post-source.ts'

export interface CrosspostUpdateOptions extends StoreCore, Pick<Blog, 'posts' | 'erasures'> {
  readonly source: PostSource
  readonly history: History
}

type Original = PostView | 'erased' | 'absent' | 'site removed'

/**
 * Does nothing if the post is not a crosspost.
 * @throws StoreError
 */
export async function updateCrosspost(
  options: CrosspostUpdateOptions,
  sites: OriginalSites,
  id: string,
): Promise<void> {
  const { source, posts, erasures, clock } = options
  const read = await source.find(id, 'edit')
  const merged = read?.merged
  if (read === undefined || merged === undefined) return
  const { post } = merged
  if (post.carries === undefined) return
  // Stored crossposts may lack their index entry.
  if (!isIndexed(postBucket, read.found)) await posts.complete(id)

  const original = await readOriginal(sites, post.carries, clock.nowMs())
  if (original === 'erased') {
    // defence: erased-originals
    await erasures.erase({ kind: 'post', id }, systemActors.server)
    return
  }
  if (!merged.isDerivable) throw unsettled(`crosspost ${id}`)
  // A save would count as a new retraction, and win over a concurrent restore. A restore is followed in its turn.
  if (post.status !== 'published') return

  const before = { ...post, carries: await completeCarries(options, merged, post.carries) }
  const carries = observeOriginal(before, original, clock.nowMs())
  if (isSameJson(carries, post.carries)) return
  const { title, author, tags } = pickCopiedValues(withOriginal(before, carries))
  const originalTime =
    typeof original === 'string' || carries.hiddenBy !== undefined ? '' : original.updatedAt
  const revisedAt = originalTime > post.updatedAt ? originalTime : post.updatedAt
  await posts.save(
    id,
    { title, author, tags, tagNames: tags, carries, revisedAt },
    { ifMatch: getHeads(post), mode: 'change', by: systemActors.server, keepsSlug: true },
  )
}

async function readOriginal(
  sites: OriginalSites,
  { site, post: id, revision, hiddenBy }: Crosspost,
  nowMs: number,
): Promise<Original> {
  if (!sites.sites().some(({ name }) => name === site)) return 'site removed'
  const { posts, postScan } = await sites.open(site)
  const original = await posts.read(id)
  if (original === undefined)
    return (await postScan.readMany([id])).get(id)?.isErased === true ? 'erased' : 'absent'
  if (!isListed(original, nowMs)) return original
  if (original.isPending) throw unsettled(`the original post ${id}`)
  if (hiddenBy === undefined || revision === undefined) return original
  // These replicas may lack the retraction that hid the crosspost.
  const latest = await posts.read(id, { seen: parseHeads(revision) })
  if (latest === undefined || !isListed(latest, nowMs)) throw unsettled(`the original post ${id}`)
  return original
}

/** The new value of `carries`. */
function observeOriginal(
  post: PostView & { readonly carries: Crosspost },
  original: Exclude<Original, 'erased'>,
  nowMs: number,
): Crosspost {
  const { hiddenBy, hiddenUntil, ...known } = post.carries
  if (original === 'site removed') return { ...known, hiddenBy: 'site' }
  if (original === 'absent' || original.carries !== undefined) return { ...known, hiddenBy: 'post' }
  const { revision, publishedAt } = original
  // defence: hidden-originals
  if (isListed(original, nowMs))
    return { ...known, ...omitOverridden(post, pickCopiedValues(original)), revision }
  const until = isListed(original, Infinity) ? (publishedAt ?? undefined) : undefined
  // This site learns nothing about the edits to a hidden original.
  if (hiddenBy === 'post' && hiddenUntil === until) return post.carries
  return { ...known, revision, hiddenBy: 'post', ...(until && { hiddenUntil: until }) }
}

/** A stored crosspost may not record the byline and tags that it copied, but its first revision has them. */
async function completeCarries(
  { history, cluster }: CrosspostUpdateOptions,
  { value, post }: MergedPost,
  carries: Crosspost,
): Promise<Crosspost> {
  if (carries.author !== undefined) return carries
  const root = [...value.heads, ...value.ancestors].findLast(({ parents }) => parents.length === 0)
  const first = root && (await history.find(value, root.id))
  if (first === undefined) {
    await cluster.assertSettled(`the first revision of crosspost ${value.id}`)
    // Without it, the tags may be the site's own.
    return { ...carries, author: post.author }
  }
  const { author, tags } = pickCopiedValues(first.fields)
  return { ...carries, author, tags }
}
