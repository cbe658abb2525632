/**
 * `index verify`: compares derived objects with their sources. Each difference is rechecked before it is reported,
 * because MapReduce sees only one replica and a derived write may be in progress.
 */

import { postListings } from '../../../buckets/indexes/bucket.ts'
import { threads as threadBucket } from '../../../buckets/threads/bucket.ts'
import { formatLocation } from '../../kernel/location.ts'
import type { IndexDifference } from '../blog/blog.ts'
import { collectExpectations, expectSource, emptyExpectations } from './expectations.ts'
import type { ExpectedEntry, Expectations } from './expectations.ts'
import {
  catalogDifferences,
  claimDifferences,
  inspectListings,
  derivedNames,
  type IndexJobsOptions,
  type DerivedNames,
} from './index-compare.ts'
import { libraryDifferences } from '../media/media-library.ts'
import { mapPaced, unpaced, type Pace } from '../../kernel/background-pace.ts'
import { sleep } from '../../kernel/async.ts'
import { pageKeys } from '../../riak/index-pages.ts'
import { unindexedDifferences } from './unindexed.ts'
import { idOfKey } from '../objects/keys.ts'
import { locateInCatalog } from '../listings/catalog-counts.ts'

const rechecksMax = 3
export const recheckDelayMs = 500

export async function verifyIndexes(
  options: IndexJobsOptions,
  progress: (done: number) => void,
  pace: Pace = unpaced,
): Promise<readonly IndexDifference[]> {
  await pace(() => options.settle())
  const expected = await collectExpectations(options, progress, pace)
  const names = await pace(() => derivedNames(options, expected))
  let differences = await findDifferences(options, expected, names, { how: 'rows', pace })
  // A difference caused by an in-flight write disappears on a recheck.
  for (let attempt = 0; attempt < rechecksMax && differences.length > 0; attempt++) {
    await pace(() => sleep(options.clock, recheckDelayMs))
    differences = await confirm(options, expected, differences, pace)
  }
  return differences
}

interface ComparisonOptions {
  readonly how: 'rows' | 'reading'
  readonly pace: Pace
  /** The tags and months to compare with the catalogs; all by default. */
  readonly onlyIds?: ReadonlySet<string>
}

async function findDifferences(
  options: IndexJobsOptions,
  expected: Expectations,
  names: DerivedNames,
  { how, pace, onlyIds }: ComparisonOptions,
): Promise<readonly IndexDifference[]> {
  const found: IndexDifference[] = [...expected.unreadable]
  const counts = new Map<string, number>()
  for (const kind of ['listings', 'threads'] as const) {
    const selection = { kind, names: names[kind] }
    const inspections = await inspectListings(options, expected, selection, {
      pace,
      mayBeUnsettled: false,
    })
    for (const inspection of inspections) {
      found.push(...inspection.differences)
      if (kind === 'listings') counts.set(inspection.name, inspection.count)
    }
  }
  found.push(...(await claimDifferences(options, expected, how, pace)))
  found.push(...(await pace(() => catalogDifferences(options, counts, onlyIds))))
  found.push(...(await unindexedDifferences(options, pace)))
  found.push(...(await libraryDifferences(options, pace)))
  return found
}

/** Reads sources and listings of these differences again. @returns those that remain. */
async function confirm(
  options: IndexJobsOptions,
  first: Expectations,
  differences: readonly IndexDifference[],
  pace: Pace,
): Promise<readonly IndexDifference[]> {
  const { site } = options
  const ids = new Set(differences.map(({ id }) => id))
  const reread = emptyExpectations()
  await readSources(options, reread, ids, pace)
  // The key listing misses a source if the responding vnode lacks it.
  const unexplained = differences.filter(({ kind }) => kind === 'extra')
  await mapPaced(pace, unexplained, async ({ object, id }) => {
    const [type, , postId = ''] = object.split('/')
    if (type === threadBucket.type)
      await expectSource(options, reread, 'comments', `${postId}/${id}`)
    else await expectSource(options, reread, 'posts', id)
  })
  // While nodes are down or recovering, a source that is not found may still exist.
  if (!options.cluster.isSettled()) {
    const expectedEntries = [...reread.listings.values(), ...reread.threads.values()]
    const explained = new Set(
      expectedEntries.flatMap((entries) => [...entries.values()].map((entry) => entry.id)),
    )
    for (const { id } of unexplained) if (!explained.has(id)) reread.unresolved.add(id)
  }
  // Reuse the first pass for everything else.
  for (const kind of ['listings', 'threads'] as const) {
    for (const [name, entries] of first[kind]) {
      const merged = reread[kind].get(name) ?? new Map<string, ExpectedEntry>()
      for (const [key, entry] of entries) if (!ids.has(entry.id)) merged.set(key, entry)
      reread[kind].set(name, merged)
    }
  }
  const objects = new Set(differences.map(({ object }) => object))
  const names = await pace(() => derivedNames(options, reread))
  const isSuspect = (type: string, name: string): boolean =>
    objects.has(formatLocation({ type, bucket: site, key: name }))
  // For a wrong count, the counted listing is read again as well.
  const isCounted = (name: string): boolean => {
    const at = locateInCatalog(name)
    return at !== undefined && ids.has(at.id)
  }
  const suspects: DerivedNames = {
    listings: names.listings.filter(
      (name) => isSuspect(postListings.type, name) || isCounted(name),
    ),
    threads: names.threads.filter((name) => isSuspect(threadBucket.type, name)),
  }
  const remaining = await findDifferences(options, reread, suspects, {
    how: 'reading',
    pace,
    onlyIds: ids,
  })
  const before = new Set(differences.map(({ object, id }) => `${object}\n${id}`))
  return remaining.filter(({ object, id }) => before.has(`${object}\n${id}`))
}

async function readSources(
  options: IndexJobsOptions,
  into: Expectations,
  ids: ReadonlySet<string>,
  pace: Pace,
): Promise<void> {
  const { riak, site } = options
  for (const type of ['posts', 'comments'] as const) {
    for await (const page of pageKeys(riak, { type, bucket: site })) {
      const keys = page.filter((key) => ids.has(idOfKey(key)))
      await mapPaced(pace, keys, (key) => expectSource(options, into, type, key))
    }
  }
}
