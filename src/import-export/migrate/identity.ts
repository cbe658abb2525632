/** Checks that a target is empty or was migrated from this source. Blogs have no id, so the evidence is their data. */

import { authors } from '../../../buckets/authors/bucket.ts'
import { resolveSiblings } from '../../../buckets/bucket.ts'
import { classifyRevision, posts } from '../../../buckets/posts/bucket.ts'
import { limits } from '../../common/limits.ts'
import { equalBytes } from '../../common/encoding/bytes.ts'
import { formatLocation, type Location } from '../../common/cluster/location.ts'
import type { Clock } from '../../common/ports.ts'
import type { Sibling } from '../../riak/riak-kv.ts'
import { hasErasure, isDeletionRecorded } from './deletions.ts'
import { MigrationError } from './errors.ts'
import { isDeletedOnlyByErasure, isEpoch, isPermanent, mergeValues } from './key-rules.ts'
import { readObject, type RiakReader } from './raw-objects.ts'
import { findUserData } from './source.ts'
import { siteStateLocation } from './target.ts'

interface Stores {
  readonly source: RiakReader
  readonly target: RiakReader
  readonly clock: Clock
}

/**
 * Only reads, because the target may turn out to be the source.
 * @throws MigrationError
 */
export async function checkStores(stores: Stores, siteNames: readonly string[]): Promise<void> {
  const { source, target, clock } = stores
  let hasData = false
  for (const site of siteNames) {
    const sample = await findUserData(source, site, clock)
    if (sample === undefined) continue
    hasData = true
    await assertSeparate(stores, sample)
  }
  if (!hasData) {
    throw new MigrationError(
      'empty-source',
      'the source has no posts, accounts or settings. RINGPOST_DATA, RINGPOST_SITE and RIAK_NODES must be set as for the old server',
    )
  }
  for (const site of siteNames) {
    const existing = await findUserData(target, site, clock)
    if (existing === undefined) continue
    if ((await readObject(target, siteStateLocation(site))).siblings.length > 0) continue
    throw new MigrationError(
      'different-blog',
      `the target holds a different blog: its site "${site}" has data that no migration wrote, such as ${formatLocation(existing)}. ` +
        'Migrate to a cluster without that site, or combine the blogs with export and import',
    )
  }
}

/** Each put gets a unique vtag. The source is read twice in case the object changes in between. */
async function assertSeparate({ source, target }: Stores, at: Location): Promise<void> {
  const readVersions = async (riak: RiakReader) =>
    (await readObject(riak, at)).siblings.map(
      ({ vtag, lastModifiedMs }) => `${vtag} ${lastModifiedMs}`,
    )
  const before = await readVersions(source)
  const inTarget = await readVersions(target)
  if (![...before, ...(await readVersions(source))].some((version) => inTarget.includes(version)))
    return
  throw new MigrationError(
    'same-store',
    'the source and the target are the same store, or replicas of it. --to must name the new cluster, and RIAK_NODES must be set only if the old server uses it',
  )
}

export interface Versions {
  readonly current: readonly Sibling[]
  /** The target's unmodified copies from an earlier pass. */
  readonly copied: readonly Sibling[]
  /** When the source had last modified the object at that pass, if known. */
  readonly copiedModifiedMs: number | undefined
}

/**
 * Checks that a changed object can have evolved from the version that was copied. Otherwise, another blog or an old
 * backup would overwrite the target.
 *
 * @throws MigrationError
 */
export async function assertSameHistory(
  stores: Omit<Stores, 'target'>,
  at: Location,
  versions: Versions,
): Promise<void> {
  if (await isSameHistory(stores, at, versions)) return
  throw new MigrationError(
    'different-blog',
    `the target holds a different blog, or a newer copy of this one: the source lacks the version of ${formatLocation(at)} that an earlier pass copied, and no recorded deletion explains that. ` +
      'Use the source of that pass, or migrate to an empty cluster',
  )
}

async function isSameHistory(
  { source, clock }: Omit<Stores, 'target'>,
  at: Location,
  versions: Versions,
): Promise<boolean> {
  if (isEpoch(at)) return true
  const { current, copied, copiedModifiedMs: modifiedMs = 0 } = versions
  const deletion = { source, at, copied, modifiedMs, nowMs: clock.nowMs() }
  if (current.length > 0) {
    if (lacksRevisions(at, versions) || (await hasRegressed(at, versions))) return false
    return !isOtherAccount(at, versions) || isDeletionRecorded(deletion)
  }
  if (copied.length > 0) return isDeletionRecorded(deletion)
  // The target has replaced or deleted its copy, so the pass deletes nothing.
  return isDeletedOnlyByErasure(at) ? hasErasure(deletion) : !isPermanent(at)
}

function lacksRevisions(at: Location, { current, copied }: Versions): boolean {
  const post = at.type === posts.type ? resolveSiblings(posts, current).value : undefined
  if (
    post === undefined ||
    post.erased !== undefined ||
    post.ancestors.length >= limits.postAncestorsMax
  )
    return false
  const heads = resolveSiblings(posts, copied).value?.heads ?? []
  return heads.some(({ id }) => classifyRevision(post, id) === undefined)
}

function isOtherAccount(at: Location, { current, copied }: Versions): boolean {
  if (at.type !== authors.type) return false
  const account = resolveSiblings(authors, current).value
  const id = resolveSiblings(authors, copied).value?.id
  if (account === undefined || id === undefined) return false
  return ![account, ...(account.rivals ?? [])].some((known) => known.id === id)
}

/** Requires both an earlier timestamp and less content, because clocks can be set back and values can be pruned. */
async function hasRegressed(
  at: Location,
  { current, copied, copiedModifiedMs = 0 }: Versions,
): Promise<boolean> {
  if (current.some(({ lastModifiedMs }) => lastModifiedMs >= copiedModifiedMs)) return false
  const [now, before, both] = await Promise.all(
    [current, copied, [...current, ...copied]].map(
      async (siblings) => (await mergeValues(at, siblings))?.value,
    ),
  )
  if (now === undefined || before === undefined || both === undefined) return false
  return equalBytes(both, before) && !equalBytes(both, now)
}
