/**
 * `index verify`: compares derived objects with their sources. Each difference is rechecked before it is reported,
 * because MapReduce sees only one replica and a derived write may be in progress.
 */

import { sleep } from '../../common/concurrency/async.ts'
import { mapPaced } from '../../common/jobs/background-pace.ts'
import type { IndexDifference } from '../blog/blog.ts'
import { locateInCatalog } from '../listings/catalog-counts.ts'
import { libraryDifferences } from '../media/media-library.ts'
import { emptyExpectations, expectSource, type IndexRun } from './expectations.ts'
import { checksumPosts } from './index-checksums.ts'
import {
  catalogDifferences,
  inspectClaims,
  inspectListings,
  toSourceKey,
  toCountedListing,
  type IndexJobsOptions,
} from './index-compare.ts'
import { compareCommentRanges, comparePostRanges, type RangeComparison } from './index-ranges.ts'
import type { SourceType } from './rederiver.ts'
import { unindexedDifferences } from './unindexed.ts'

const rechecksMax = 3
export const recheckDelayMs = 500

type Differences = readonly IndexDifference[]
type Recheck = (differences: Differences) => Promise<Differences>

/**
 * @param returnedMax - how many differences to return. `run.progress.differences` counts all of them.
 */
export async function verifyIndexes(
  options: IndexJobsOptions,
  run: IndexRun,
  returnedMax: number = Infinity,
): Promise<Differences> {
  const { pace, progress } = run
  const confirmed: IndexDifference[] = []
  /** Objects that are damaged as a whole, which every range finds again. */
  const damagedObjects = new Set<string>()
  const queue = createRecheckQueue(options, run, (difference) => {
    if (difference.id === '') {
      if (damagedObjects.has(difference.object)) return
      damagedObjects.add(difference.object)
    }
    if (++progress.differences <= returnedMax) confirmed.push(difference)
  })
  const recheck: Record<SourceType, Recheck> = {
    posts: (found) => recheckSources(options, run, 'posts', found),
    comments: (found) => recheckSources(options, run, 'comments', found),
  }
  const visit = (comparison: RangeComparison): Promise<void> =>
    queue.add(listDifferences(comparison), recheck[comparison.type])
  const findUnindexed = async (): Promise<Differences> => [
    ...(await unindexedDifferences(options, pace)),
    ...(await libraryDifferences(options, pace)),
  ]

  await pace(() => options.settle())
  const sums = await checksumPosts(options, run)
  await comparePostRanges(options, sums, run, visit)
  await compareCommentRanges(options, run, visit)
  progress.phase = 'catalogs'
  const miscounted = await pace(() => catalogDifferences(options, sums.counts))
  await queue.add(miscounted, (found) => recheckCounts(options, run, found))
  await queue.add(await findUnindexed(), findUnindexed)
  await queue.flush()
  return confirmed
}

function listDifferences({ expected, inspections, claims }: RangeComparison): Differences {
  const found = [...inspections, claims].flatMap(({ differences }) => differences)
  return [...expected.unreadable, ...found]
}

/** Collects about one range's worth of differences, so that they share the delays between rechecks. */
function createRecheckQueue(
  { clock, rangeKeys }: IndexJobsOptions,
  { pace }: IndexRun,
  onConfirmed: (difference: IndexDifference) => void,
): { add(differences: Differences, recheck: Recheck): Promise<void>; flush(): Promise<void> } {
  let pending: { differences: Differences; readonly recheck: Recheck }[] = []
  const identify = ({ object, id }: IndexDifference): string => `${object}\n${id}`

  async function flush(): Promise<void> {
    // A difference caused by an in-flight write disappears on a recheck.
    for (let attempt = 0; attempt < rechecksMax && pending.length > 0; attempt++) {
      await pace(() => sleep(clock, recheckDelayMs))
      for (const group of pending) {
        const before = new Set(group.differences.map(identify))
        const after = await group.recheck(group.differences)
        group.differences = after.filter((difference) => before.has(identify(difference)))
      }
      pending = pending.filter(({ differences }) => differences.length > 0)
    }
    for (const { differences } of pending.splice(0)) differences.forEach(onConfirmed)
  }

  return {
    flush,
    async add(differences, recheck) {
      if (differences.length > 0) pending.push({ differences, recheck })
      const count = pending.reduce((sum, group) => sum + group.differences.length, 0)
      if (count >= rangeKeys) await flush()
    },
  }
}

/** Reads the sources, listings and slugs of these differences from a quorum, and compares them again. */
async function recheckSources(
  options: IndexJobsOptions,
  run: IndexRun,
  type: SourceType,
  differences: Differences,
): Promise<Differences> {
  const kind = type === 'posts' ? 'listings' : 'threads'
  const names = new Set<string>()
  const keys = new Set<string>()
  for (const { object, id } of differences) {
    const [objectType, , ...path] = object.split('/')
    const key = path.join('/')
    if (objectType === 'indexes' || objectType === 'threads') names.add(key)
    if (objectType === type) keys.add(key)
    else if (id !== '') keys.add(toSourceKey({ kind, name: key }, id))
  }
  const expected = emptyExpectations()
  await mapPaced(run.pace, [...keys], (key) => expectSource(options, expected, type, key))
  // While nodes are down or recovering, a source that is not found may still exist.
  if (!options.cluster.isSettled()) {
    const entries = [...expected[kind].values()].flatMap((listing) => [...listing.values()])
    const found = new Set(entries.map(({ id }) => id))
    for (const { id } of differences) if (!found.has(id)) expected.unresolved.add(id)
  }
  const includes = (key: string): boolean => keys.has(key)
  const inspections = await inspectListings(options, expected, run, { kind, names, includes })
  const claims = await inspectClaims(options, expected, 'reading', run.pace)
  return listDifferences({ type, expected, inspections, claims })
}

/** Counts the listings of these catalog entries again. */
async function recheckCounts(
  options: IndexJobsOptions,
  { pace }: IndexRun,
  differences: Differences,
): Promise<Differences> {
  const counts = new Map<string, number>()
  await mapPaced(pace, differences.map(toCountedListing), async (name) => {
    const at = locateInCatalog(name)
    if (at !== undefined) counts.set(name, (await options.counts.countAllSegments(name, at)).count)
  })
  return pace(() => catalogDifferences(options, counts))
}
