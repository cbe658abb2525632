/**
 * Scans each bucket type for siblings, tombstones, unreadable values and quarantined objects.
 *
 *     $bucket, pages of keys ──▶ get (head): siblings ──some of them──▶ get: values, parsed
 *
 * The scan has count and time limits unless `isFullScan` is set. Mutable types come first. Immutable types are sampled:
 * half the newest objects (ids sort by time), half random ones. Values are read last.
 */

import { bucketTypes } from '../../../../buckets/bucket-types.ts'
import { resolveSiblings } from '../../../../buckets/bucket.ts'
import { findKind, loadBucket } from '../../../../buckets/registry/lookup.ts'
import { mapConcurrent } from '../../../common/concurrency/async.ts'
import { StoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { Random } from '../../../common/ports.ts'
import { pageKeys } from '../../../riak/index-pages.ts'
import type { RiakKv, Sibling } from '../../../riak/riak-kv.ts'
import type { CheckContext } from './check.ts'
import type { Location } from '../../../common/cluster/location.ts'
import { pluralise, joinWithAnd } from '../../../common/encoding/text.ts'
import {
  toSingleLine,
  formatNames,
  withCheckName,
  note,
  ok,
  withOutageRole,
  wrong,
  type Finding,
  type Findings,
  truncateFindings,
} from './finding.ts'

const readConcurrency = 32
/** How many values of each type are parsed. */
const checkValuesMax = 100
/** Limits on the keys listed per type, and on the objects read per immutable type. */
const checkKeysMax = 10_000
export const checkObjectsMax = 500

/** The result for one bucket type. */
export interface TypeFacts {
  readonly type: string
  /** Number of keys that were listed; there are more unless `isComplete`. */
  readonly keys: number
  readonly isComplete: boolean
  /** Number of objects that were read. */
  checked: number
  /** Objects with siblings, those with the most first. */
  readonly siblings: { readonly key: string; readonly count: number }[]
  readonly tombstones: string[]
  readonly unreadable: { readonly key: string; readonly reason: string; readonly isNewer?: true }[]
  /** Why the type could not be read. */
  failure?: string
}

/** A key to read, and the result record of its type. */
type Candidate = readonly [key: string, facts: TypeFacts]

/** Siblings of these types are always identical. */
const immutableTypes: ReadonlySet<string> = new Set(['revisions', 'media', 'quarantine'])

/** All types but counters, which have no siblings. */
const scannedTypes: readonly string[] = bucketTypes
  .map(({ type }) => type)
  .filter((type) => type !== 'counters')
const typeConcurrency = 4

export async function scanStore(
  context: Pick<CheckContext, 'riak' | 'site' | 'clock' | 'random' | 'isFullScan'>,
): Promise<readonly TypeFacts[]> {
  const { riak, site, clock, random, isFullScan } = context
  const startedMs = clock.monotonicMs()
  const isAfter = (ms: number): boolean => !isFullScan && clock.monotonicMs() - startedMs >= ms
  // Listing all keys of a large blog would take all the time.
  const hasEnoughKeys = (count: number): boolean =>
    (!isFullScan && count >= checkKeysMax) || isAfter(limits.checkScanMs / 2)
  const lists = await mapConcurrent(scannedTypes, typeConcurrency, async (type) => {
    const { keys, ...end } = await listKeys(riak, { type, bucket: site }, hasEnoughKeys)
    const facts: TypeFacts = {
      type,
      keys: keys.length,
      ...end,
      checked: 0,
      siblings: [],
      tombstones: [],
      unreadable: [],
    }
    const chosen = isFullScan || !immutableTypes.has(type) ? keys : sample(keys, random)
    return { facts, candidates: chosen.map((key): Candidate => [key, facts]) }
  })

  const readAll = (
    candidates: readonly Candidate[],
    head: boolean,
    inspect: (candidate: Candidate, siblings: readonly Sibling[]) => Promise<void>,
  ) =>
    mapConcurrent(candidates, readConcurrency, async ([key, facts]) => {
      if (isAfter(limits.checkScanMs)) return
      try {
        const object = await riak.get(
          { type: facts.type, bucket: site, key },
          { r: 'quorum', head },
        )
        await inspect([key, facts], object?.siblings ?? [])
      } catch (error) {
        if (!(error instanceof StoreError)) throw error
        facts.failure ??= error.message
      }
    })

  const readable: Candidate[] = []
  for (const isImmutable of [false, true]) {
    const selected = lists.filter(({ facts }) => immutableTypes.has(facts.type) === isImmutable)
    await readAll(
      interleave(selected.map(({ candidates }) => candidates)),
      true,
      async ([key, facts], siblings) => {
        const count = siblings.length
        facts.checked++
        if (count > 1) facts.siblings.push({ key, count })
        if (siblings.some(({ isTombstone }) => isTombstone)) facts.tombstones.push(key)
        // An object with many siblings is reported without reading its value.
        if (count === 0 || count > limits.siblingsNote) return
        if ((await loadBucket(findKind({ type: facts.type, key }))) !== undefined)
          readable.push([key, facts])
      },
    )
  }
  const byType = [...Map.groupBy(readable, ([, facts]) => facts).values()]
  const values = interleave(
    isFullScan ? byType : byType.map((item) => item.slice(0, checkValuesMax)),
  )
  await readAll(values, false, async ([key, facts], siblings) => {
    const bucket = await loadBucket(findKind({ type: facts.type, key }))
    const sibling = bucket && resolveSiblings(bucket, siblings).unreadable[0]
    if (sibling === undefined) return
    const { index: _index, ...problem } = sibling
    facts.unreadable.push({ key, ...problem })
  })
  for (const { facts } of lists) facts.siblings.sort((a, b) => b.count - a.count)
  return lists.map(({ facts }) => facts)
}

async function listKeys(
  riak: RiakKv,
  bucket: Omit<Location, 'key'>,
  isEnough: (count: number) => boolean,
) {
  const keys: string[] = []
  try {
    for await (const page of pageKeys(riak, bucket)) {
      if (isEnough(keys.push(...page))) return { keys, isComplete: false }
    }
    return { keys, isComplete: true }
  } catch (error) {
    // `runChecks` reports a backend without indexes.
    if (!(error instanceof StoreError) || error.code === 'BLOG_NO_INDEXES') throw error
    // `checkBucketTypes` reports this.
    if (error.code === 'BLOG_NO_BUCKET_TYPE') return { keys, isComplete: true }
    return { keys, isComplete: false, failure: error.message }
  }
}

function sample(keys: readonly string[], random: Random): readonly string[] {
  if (keys.length <= checkObjectsMax) return keys
  const half = checkObjectsMax / 2
  const newest = keys.slice(-half).reverse()
  const older = keys.slice(0, -half)
  const drawn = newest.flatMap(() => older.splice(random.uint32() % older.length, 1))
  return interleave([newest, drawn])
}

/** Merges lists round-robin, so that every type is covered if time runs out. */
function interleave<T>(lists: readonly (readonly T[])[]): T[] {
  const longest = Math.max(0, ...lists.map((item) => item.length))
  const all: T[] = []
  for (let at = 0; at < longest; at++) {
    for (const item of lists) if (at < item.length) all.push(item[at] as T)
  }
  return all
}

/** From this count on, the finding warns about Riak's limit of 100 siblings. */
const siblingsNearMax = 80

export async function checkStored(context: CheckContext): Promise<Findings> {
  // Replicating clusters retain all tombstones (`delete_mode`, docs/data-centres.md).
  const areDeletionsKept = context.blog.ring.state().centre !== undefined
  return assessStored(await scanStore(context), context.site, areDeletionsKept)
}

/** Types whose siblings `index rebuild` merges. */
const rebuildableTypes = new Set(['posts', 'comments', 'slugs', 'threads', 'indexes'])

export function assessStored(
  facts: readonly TypeFacts[],
  site: string,
  areDeletionsKept = false,
): Findings {
  const tombstones = areDeletionsKept ? [] : assessTombstones(facts, site)
  return [
    ...assessSiblings(facts, site),
    ...withCheckName('values', [...assessValues(facts, site), ...tombstones]),
    ...withCheckName('quarantine', assessQuarantine(facts)),
    ...assessFailures(facts),
  ]
}

function assessSiblings(facts: readonly TypeFacts[], site: string): Findings {
  const withSiblings = facts
    .flatMap(({ type, siblings }) => siblings.map((item) => ({ type, ...item })))
    .filter((item) => item.count > limits.siblingsNote)
    .sort((a, b) => b.count - a.count)
  const looked = facts.reduce((sum, item) => sum + item.checked, 0)
  const scope = `${pluralise(looked, 'object')} of ${formatKeyCount(facts)} checked${isFullScan(facts) ? '' : '; --all checks everything'}`
  if (withSiblings.length === 0) {
    if (formatKeyCount(facts) === '0') return [ok('siblings: nothing is stored yet')]
    if (looked === 0) return [note(`siblings: ${scope}`)]
    const most = Math.max(1, ...facts.flatMap(({ siblings }) => siblings.map((item) => item.count)))
    const message = most === 1 ? 'no siblings' : `at most ${most} siblings`
    return [ok(`siblings: ${message} (${scope})`)]
  }
  const findings = truncateFindings(
    withSiblings.map((item) => assessObject(item, site)),
    (rest) => `${pluralise(rest, 'more object')} with more than ${limits.siblingsNote} siblings`,
  )
  return [...findings, note(`siblings: ${scope}`)]
}

function assessObject(
  { type, key, count: siblings }: { type: string; key: string; count: number },
  site: string,
): Finding {
  const message = `${type}/${site}/${key} has ${siblings} siblings`
  if (immutableTypes.has(type)) {
    return note(`${message}, all equal`, 'no action needed: they only slow reads slightly')
  }
  const near =
    siblings >= siblingsNearMax
      ? `: Riak rejects new siblings at ${limits.siblingsMax}, until a write resolves the existing ones`
      : ''
  const advice =
    (rebuildableTypes.has(type)
      ? 'ringpost index rebuild merges them'
      : 'the next save merges them') +
    '. Writes during an outage create siblings; if they recur while all nodes are up, another client writes without a causal context, or dvv_enabled is off'
  return siblings >= limits.siblingsLogThreshold
    ? wrong(message + near, advice)
    : note(message, advice)
}

function assessValues(facts: readonly TypeFacts[], site: string): Findings {
  const all = facts.flatMap(({ type, unreadable }) => unreadable.map((item) => ({ type, ...item })))
  const findings = all.map(({ type, key, reason, isNewer }) => {
    const advice = isNewer
      ? 'a newer Ringpost wrote it: run that version on every server (the value is not lost or overwritten)'
      : rebuildableTypes.has(type) && type !== 'posts' && type !== 'comments'
        ? 'ringpost index rebuild recreates it; the original bytes are quarantined'
        : 'restore it from a backup, or save it again; the original bytes are quarantined before being overwritten'
    return wrong(`${type}/${site}/${key} cannot be read: ${reason}`, advice)
  })
  return truncateFindings(findings, (rest) => `${rest} more cannot be read`)
}

function assessTombstones(facts: readonly TypeFacts[], site: string): Findings {
  const paths = facts.flatMap(({ type, tombstones }) =>
    tombstones.map((key) => `${type}/${site}/${key}`),
  )
  if (paths.length === 0) return []
  return [
    note(
      `${pluralise(paths.length, 'tombstone')}: ${formatNames(paths, limits.checkNamedMax)}`,
      'Ringpost deletes only erased objects, and Riak reaps those tombstones within seconds. Others come from manual deletes: save a post again to restore it, or run ringpost index rebuild for derived data',
    ),
  ]
}

function assessQuarantine(facts: readonly TypeFacts[]): Findings {
  const quarantined = facts.find(({ type }) => type === 'quarantine')
  if (quarantined === undefined || quarantined.keys === 0) return []
  const more = quarantined.isComplete ? '' : 'more than '
  return [
    note(
      `quarantine holds ${more}${pluralise(quarantined.keys, 'value')} that could not be read`,
      'each was copied there before its object was updated; the server log from that time has the key',
    ),
  ]
}

function assessFailures(facts: readonly TypeFacts[]): Findings {
  const failed = facts.filter(({ failure }) => failure !== undefined)
  const [first] = failed
  if (first?.failure === undefined) return []
  const types = joinWithAnd(failed.map(({ type }) => type))
  const message = `could not check all of ${types}: ${toSingleLine(first.failure)}`
  return [withOutageRole('unchecked', wrong(message, 'see above'))]
}

function formatKeyCount(facts: readonly TypeFacts[]): string {
  const keys = facts.reduce((sum, item) => sum + item.keys, 0)
  return facts.every(({ isComplete }) => isComplete) ? `${keys}` : `more than ${keys}`
}

function isFullScan(facts: readonly TypeFacts[]): boolean {
  return facts.every(({ isComplete, checked, keys }) => isComplete && checked >= keys)
}
