/**
 * `index verify`: compares derived objects with their sources. Each difference is rechecked before it is reported,
 * because MapReduce sees only one replica and a derived write may be in progress.
 */

import { postListings } from '../../../buckets/indexes/bucket.ts'
import { threads as threadBucket } from '../../../buckets/threads/bucket.ts'
import { showLocation } from '../../kernel/location.ts'
import type { IndexDifference } from '../blog/blog.ts'
import { collectExpectations, expectSource, noExpectations } from './expectations.ts'
import type { ExpectedEntry, Expectations } from './expectations.ts'
import {
  catalogDifferences,
  claimDifferences,
  lookAtListings,
  derivedNames,
  type IndexJobsOptions,
  type Names,
} from './index-look.ts'
import { libraryDifferences } from '../media/media-library.ts'
import { eachPaced, unpaced, type Pace } from '../../kernel/background-pace.ts'
import { sleep } from '../../kernel/async.ts'
import { pageKeys } from '../../riak/index-pages.ts'
import { unindexedDifferences } from './unindexed.ts'
import { idOfKey } from '../objects/keys.ts'
import { countedAt } from '../listings/catalog-counts.ts'

const verifyLooks = 3
const verifyRestMs = 500

export async function verifyIndexes(
  options: IndexJobsOptions,
  progress: (done: number) => void,
  pace: Pace = unpaced,
): Promise<readonly IndexDifference[]> {
  await pace(() => options.settle())
  const expected = await collectExpectations(options, progress, pace)
  const names = await pace(() => derivedNames(options, expected))
  let differences = await differencesOf(options, expected, names, { how: 'rows', pace })
  // A difference caused by an in-flight write disappears on a recheck.
  for (let look = 0; look < verifyLooks && differences.length > 0; look++) {
    await pace(() => sleep(options.clock, verifyRestMs))
    differences = await confirm(options, expected, differences, pace)
  }
  return differences
}

interface Look {
  readonly how: 'rows' | 'reading'
  readonly pace: Pace
  /** The tags and months to compare with the catalogs; all by default. */
  readonly onlyIds?: ReadonlySet<string>
}

async function differencesOf(
  options: IndexJobsOptions,
  expected: Expectations,
  names: Names,
  { how, pace, onlyIds }: Look,
): Promise<readonly IndexDifference[]> {
  const found: IndexDifference[] = [...expected.unreadable]
  const counts = new Map<string, number>()
  for (const kind of ['listings', 'threads'] as const) {
    const of = { kind, names: names[kind] }
    const looks = await lookAtListings(options, expected, of, { pace, mayBeUnsettled: false })
    for (const look of looks) {
      found.push(...look.differences)
      if (kind === 'listings') counts.set(look.name, look.count)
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
  const again = noExpectations()
  await readSources(options, again, ids, pace)
  // The key listing misses a source if the responding vnode lacks it.
  const unexplained = differences.filter(({ kind }) => kind === 'extra')
  await eachPaced(pace, unexplained, async ({ object, id }) => {
    const [type, , postId = ''] = object.split('/')
    if (type === threadBucket.type)
      await expectSource(options, again, 'comments', `${postId}/${id}`)
    else await expectSource(options, again, 'posts', id)
  })
  // While nodes are down or recovering, a source that is not found may still exist.
  if (!options.cluster.isSettled()) {
    const said = [...again.listings.values(), ...again.threads.values()]
    const explained = new Set(
      said.flatMap((entries) => [...entries.values()].map((each) => each.id)),
    )
    for (const { id } of unexplained) if (!explained.has(id)) again.unresolved.add(id)
  }
  // Reuse the first pass for everything else.
  for (const kind of ['listings', 'threads'] as const) {
    for (const [name, entries] of first[kind]) {
      const merged = again[kind].get(name) ?? new Map<string, ExpectedEntry>()
      for (const [key, entry] of entries) if (!ids.has(entry.id)) merged.set(key, entry)
      again[kind].set(name, merged)
    }
  }
  const objects = new Set(differences.map(({ object }) => object))
  const names = await pace(() => derivedNames(options, again))
  const isInDoubt = (type: string, name: string): boolean =>
    objects.has(showLocation({ type, bucket: site, key: name }))
  // For a wrong count, the counted listing is read again as well.
  const isCounted = (name: string): boolean => {
    const at = countedAt(name)
    return at !== undefined && ids.has(at.id)
  }
  const doubtful: Names = {
    listings: names.listings.filter(
      (name) => isInDoubt(postListings.type, name) || isCounted(name),
    ),
    threads: names.threads.filter((name) => isInDoubt(threadBucket.type, name)),
  }
  const still = await differencesOf(options, again, doubtful, {
    how: 'reading',
    pace,
    onlyIds: ids,
  })
  const before = new Set(differences.map(({ object, id }) => `${object}\n${id}`))
  return still.filter(({ object, id }) => before.has(`${object}\n${id}`))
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
      await eachPaced(pace, keys, (key) => expectSource(options, into, type, key))
    }
  }
}
