/**
 * Compares the newest listing entries with their posts, and all listings if time allows. Also reports when a server
 * last verified them.
 */

import { pluralise } from '../../../common/encoding/text.ts'
import { StoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { Blog, IndexDifference, PostEntry } from '../../../store/blog/blog.ts'
import { mapConcurrent, waitAtMost } from '../../../common/concurrency/async.ts'
import type { CheckContext } from './check.ts'
import { dayMs } from '../../../common/time/time-zone.ts'
import {
  formatAge,
  withCheckName,
  note,
  ok,
  wrong,
  type Findings,
  truncateFindings,
} from './finding.ts'

interface ListingFacts {
  /** Number of posts, and how many of the newest were compared. */
  readonly posts: number
  readonly compared: number
  /** Ids of posts whose entries are wrong. */
  readonly differing: readonly string[]
  /** The result of a full verification, or undefined if it timed out. */
  readonly differences: readonly IndexDifference[] | undefined
}

interface VerificationFacts {
  readonly nowMs: number
  /** When a server last verified all listings, epoch ms; undefined if that is not known. */
  readonly verifiedAtMs: number | undefined
  readonly posts: number
}

const comparedMax = 20

export async function checkListings(context: CheckContext): Promise<Findings> {
  const { blog, clock } = context
  // Run concurrently to stay within the timeout.
  const [page, differences, verifiedAtMs] = await Promise.all([
    blog.listings.page({ kind: 'all' }, { limit: comparedMax, page: 1 }),
    verify(context),
    blog.indexScheduler.verifiedAtMs(),
  ])
  const { entries, total: posts } = page
  const ids = await mapConcurrent(entries, limits.storeConcurrency, async (entry) =>
    (await matchesPost(blog, entry)) ? [] : [entry.id],
  )
  return [
    ...assessListings({ posts, compared: entries.length, differing: ids.flat(), differences }),
    ...withCheckName(
      'verification',
      assessVerification({ nowMs: clock.nowMs(), verifiedAtMs, posts }),
    ),
  ]
}

async function matchesPost(blog: Blog, entry: PostEntry): Promise<boolean> {
  const post = await blog.posts.read(entry.id)
  return post?.status === 'published' && post.title === entry.title && post.slug === entry.slug
}

/** @returns undefined on timeout. */
async function verify(context: CheckContext): Promise<readonly IndexDifference[] | undefined> {
  const { blog, clock, isFullScan } = context
  const work = blog.jobs.verify()
  if (isFullScan) return work
  let failure: unknown
  const waited = await waitAtMost(clock, limits.checkScanMs, work, (error) => {
    failure = error
  })
  if (waited.kind === 'done') return waited.value
  if (failure instanceof StoreError) throw failure
  return undefined
}

export function assessListings(facts: ListingFacts): Findings {
  const { posts, compared: comparedCount, differing, differences } = facts
  const prefix = `listings: ${pluralise(posts, 'post')}`
  const rebuild =
    'ringpost index rebuild repairs them now; a running server does so within a minute, or overnight'
  if (differences !== undefined) {
    if (differences.length === 0) return [ok(`${prefix}, all verified, no differences`)]
    const all = differences.map(({ object, kind, id, detail }) =>
      wrong(`${object} is ${kind} for ${id}: ${detail}`, rebuild),
    )
    return truncateFindings(
      all,
      (rest) => `${pluralise(rest, 'more difference')}: ringpost index verify`,
    )
  }
  if (differing.length > 0) {
    const message = `${prefix}, of the newest ${comparedCount} these differ from their posts: ${differing.join(', ')}`
    return [wrong(message, rebuild)]
  }
  const message = `${prefix}, the newest ${comparedCount} match their posts`
  return [ok(`${message} (to check all: ringpost index verify, or --all)`)]
}

export function assessVerification(facts: VerificationFacts): Findings {
  const { nowMs, verifiedAtMs, posts } = facts
  if (verifiedAtMs === undefined) {
    const message =
      'the scheduled verification of the listings has not run yet: a server runs it during its first night'
    return [ok(message)]
  }
  const ageMs = Math.max(0, nowMs - verifiedAtMs)
  const message = `a server last verified the listings ${formatAge(ageMs)}`
  if (ageMs <= limits.verificationOverdueMs + dayMs || posts === 0) return [ok(message)]
  const advice =
    'run ringpost index verify; a server does so automatically after ten minutes of uptime'
  return [note(message, advice)]
}
