/**
 * The job that keeps a site's crossposts up to date. It finds those that may be outdated in three ways:
 *
 *     the change follower of this site       new, restored and merged crossposts; at first, all of them
 *     the change follower of each source     crossposts whose original has changed
 *     the crosspost index                    a source was removed or added, or a scheduled original is due
 *
 * The checkpoints are stored with this site, so any server can take over.
 */

import { posts as postBucket } from '../../../buckets/posts/bucket.ts'
import {
  crosspostIndexField,
  crosspostIndexRange,
  parseCrosspostTerm,
  type IndexedCrosspost,
} from '../../../buckets/posts/crossposts.ts'
import { ignoreUnsettled } from '../../common/errors.ts'
import { unique } from '../../common/encoding/text.ts'
import { mapPaced, pacedPages, unpaced, type Pace } from '../../common/jobs/background-pace.ts'
import { warnOnError, type JobGroup, type JobRun } from '../../common/jobs/job-runner.ts'
import { pageEntries } from '../../riak/index-pages.ts'
import type { ChangeFollower, ChangeSubscription, OriginalSites, OtherSites } from '../blog/blog.ts'
import { updateCrosspost, type CrosspostUpdateOptions } from './update-crosspost.ts'

interface CrosspostFollowerOptions extends CrosspostUpdateOptions {
  readonly follower: ChangeFollower
  readonly otherSites: OtherSites
  readonly isSingleNode: boolean
}

/** A write that was still spreading when it was delivered, or that arrived late, is found by a recheck. */
const recheckEveryMs = 3_600_000

interface Entry extends IndexedCrosspost {
  /** The id of the crosspost. */
  readonly id: string
}

export function followOriginals(options: CrosspostFollowerOptions, sites: OriginalSites): JobGroup {
  const { riak, site: here, clock, log, follower, jobRunner } = options
  const failedItems = jobRunner.failedItems('update-crossposts')
  const subscriptions = new Map<string, ChangeSubscription>()
  /** As of the last run, by `<site>/<post id>` of the crosspost and of its original. */
  let entriesByPost: ReadonlyMap<string, readonly Entry[]> = new Map()
  let pace: Pace = unpaced
  let recheckAtMs = clock.monotonicMs() + recheckEveryMs

  /** @returns the ids that failed. */
  async function update(ids: readonly string[]): Promise<readonly string[]> {
    const results = await mapPaced(pace, unique(ids), async (id) => {
      const work = () => updateCrosspost(options, sites, id).then(() => true)
      return (await failedItems.attempt(id, work)) === undefined ? [id] : []
    })
    return results.flat()
  }

  /** @param findIds - returns the crossposts that a changed post of the site concerns. */
  function subscribe(
    site: string,
    changed: ChangeFollower,
    findIds: (postId: string) => readonly string[],
  ): ChangeSubscription {
    const subscription = changed.follow({
      types: ['posts'],
      checkpoint: follower.storedCheckpoint(`crossposts/from/${site}`),
      includesImports: true,
      async handle({ changes }) {
        const keys = changes.map(({ key }) => key)
        const failed = new Set(await update(keys.flatMap(findIds)))
        return { failedKeys: keys.filter((key) => findIds(key).some((id) => failed.has(id))) }
      },
    })
    subscriptions.set(site, subscription)
    return subscription
  }

  async function findSubscription(site: string): Promise<ChangeSubscription> {
    const findIds = (postId: string): readonly string[] =>
      entriesByPost.get(`${site}/${postId}`)?.map(({ id }) => id) ?? []
    return subscriptions.get(site) ?? subscribe(site, (await sites.open(site)).follower, findIds)
  }

  async function readIndex(): Promise<readonly Entry[]> {
    const target = { type: postBucket.type, bucket: here, field: crosspostIndexField }
    const pages = pageEntries(riak, { ...target, ...crosspostIndexRange, returnTerms: true })
    const entries: Entry[] = []
    for await (const page of pacedPages(pace, pages))
      entries.push(...page.map(({ key, term = '' }) => ({ ...parseCrosspostTerm(term), id: key })))
    return entries
  }

  const local = subscribe(here, follower, (id) => [id])

  async function run(round: JobRun): Promise<void> {
    pace = round.pace
    const recheck = clock.monotonicMs() >= recheckAtMs ? 'day' : undefined
    // A crosspost that the index lacks below is new, so the next run reads its original.
    await local.catchUp({ pace, recheck })
    const entries = await readIndex()
    entriesByPost = new Map([
      ...Map.groupBy(entries, ({ id }) => `${here}/${id}`),
      ...Map.groupBy(entries, ({ site, post }) => `${site}/${post}`),
    ])
    const listed = new Set(sites.sites().map(({ name }) => name))
    const isOutdated = ({ site, state }: Entry): boolean =>
      state !== 'retracted' &&
      (listed.has(site) === (state === 'site') || Date.parse(state) <= clock.nowMs())
    await update(entries.filter(isOutdated).map(({ id }) => id))
    for (const site of unique(entries.map(({ site }) => site)))
      if (listed.has(site)) await (await findSubscription(site)).catchUp({ pace, recheck })
    if (recheck !== undefined) recheckAtMs = clock.monotonicMs() + recheckEveryMs
  }

  function hasHadOtherSites(): boolean {
    try {
      return sites.sites().length > 1 || options.otherSites.hasRemovedSites()
    } catch (error) {
      // The list of sites has not loaded yet.
      ignoreUnsettled(error)
      return false
    }
  }

  return jobRunner.define('update-crossposts', {
    isDue: hasHadOtherSites,
    run,
    onDue: (wake) =>
      sites.onTold((site, postId) => {
        if (entriesByPost.has(`${site}/${postId}`)) wake()
      }),
    skipsLease: options.isSingleNode,
    onError: warnOnError(jobRunner, log, 'updating crossposts failed and will be retried'),
  })
}
