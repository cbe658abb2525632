/**
 * A replicated cluster metadata record: the properties of a bucket or bucket type, with a version vector.
 *
 *     dev1 sets n_val=2  ──┐            values    [dev1#a 4: n_val=2] [dev2#7 1: r=1]   concurrent
 *     dev2 sets r=1      ──┴─ merged ─▶ clock     {dev1#a: 4, dev2#7: 1}
 *                                       resolved  n_val=2, r=1                          per property
 *
 * Invariants: merging is commutative, associative and idempotent, so that every member ends with the same
 * entry; no dot is used twice. Where two changes differ, the safer value wins: siblings rather than loss, more
 * replicas, the larger quorum.
 *
 * Source: basho/riak_core src/riak_core_metadata_object.erl, riak_core_bucket_props.erl `resolve/2`;
 * Almeida et al. 2014 (dotted version vector sets).
 */

import { z } from 'zod'
import { compareText, sortedEntries } from '../../common/encoding/text.ts'
import { mergeClocks, tickClock, type RingClock } from './ring-state.ts'
import { sortedProps, type BucketPropsMap, type PropValue } from './bucket-props.ts'

export interface MetadataValue {
  readonly actor: string
  readonly count: number
  /** Undefined for a deletion. */
  readonly props: BucketPropsMap | undefined
}

export interface MetadataEntry {
  readonly clock: RingClock
  /** Ascending by actor; several after concurrent changes. */
  readonly values: readonly MetadataValue[]
}

const emptyEntry: MetadataEntry = { clock: new Map(), values: [] }

/** The entry after a change that replaces all values of `entry`. */
export function overwriteEntry(
  entry: MetadataEntry | undefined,
  actor: string,
  props: BucketPropsMap | undefined,
): MetadataEntry {
  const clock = tickClock((entry ?? emptyEntry).clock, actor)
  return { clock, values: [{ actor, count: clock.get(actor) ?? 1, props }] }
}

export function mergeEntries(a: MetadataEntry, b: MetadataEntry): MetadataEntry {
  const holds = (entry: MetadataEntry, { actor, count }: MetadataValue): boolean =>
    entry.values.some((value) => value.actor === actor && value.count === count)
  /** The other side knows this change and no longer holds it: it was overwritten there. */
  const isSuperseded = (entry: MetadataEntry, value: MetadataValue): boolean =>
    !holds(entry, value) && (entry.clock.get(value.actor) ?? 0) >= value.count
  const values = [
    ...a.values.filter((value) => !isSuperseded(b, value)),
    ...b.values.filter((value) => !isSuperseded(a, value) && !holds(a, value)),
  ]
  return {
    clock: mergeClocks(a.clock, b.clock),
    values: values.toSorted((x, y) => compareText(x.actor, y.actor)),
  }
}

/**
 * Resolves concurrent values into one set of properties.
 * @returns undefined if the entry was deleted.
 */
export function resolveEntry({ values }: MetadataEntry): BucketPropsMap | undefined {
  const live = values.flatMap(({ props }) => (props === undefined ? [] : [props]))
  const [only] = live
  if (only === undefined || live.length === 1) return only
  return live.reduce((a, b) => {
    const names = new Set([...a.keys(), ...b.keys()])
    return sortedProps(
      [...names].map((name) => [name, resolveProp(name, a.get(name), b.get(name))]),
    )
  })
}

/** Flags whose conflicts resolve by logical OR. */
const orFlags = new Set(['active', 'allow_mult', 'dvv_enabled', 'notfound_ok'])
/** Flags whose conflicts resolve by logical AND. */
const andFlags = new Set(['basic_quorum', 'last_write_wins'])
const hooks = new Set(['precommit', 'postcommit'])
const syncs: readonly PropValue[] = ['backend', 'one', 'all']

function resolveProp(name: string, a: PropValue | undefined, b: PropValue | undefined): PropValue {
  if (a === undefined || b === undefined) return a ?? b ?? false
  if (orFlags.has(name)) return a === true || b === true
  if (andFlags.has(name)) return a === true && b === true
  if (hooks.has(name) && isHooks(a) && isHooks(b)) return union([...a, ...b])
  if (name === 'sync_on_write') return syncs.indexOf(a) > syncs.indexOf(b) ? a : b
  return isAfter(a, b) ? a : b
}

function isHooks(value: PropValue): value is readonly PropValue[] {
  return Array.isArray(value)
}

function union(all: readonly PropValue[]): PropValue {
  const byText = new Map(all.map((hook) => [JSON.stringify(hook), hook]))
  return sortedEntries(byText).map(([, hook]) => hook)
}

/** Compares in Erlang term order, in which numbers sort before atoms. */
function isAfter(a: PropValue, b: PropValue): boolean {
  if (typeof a === 'number' && typeof b === 'number') return a > b
  if (typeof a === 'number' || typeof b === 'number') return typeof b === 'number'
  return JSON.stringify(a) > JSON.stringify(b)
}

/** The form on the disk: `entrySchema`. */
export function entryToJson({ clock, values }: MetadataEntry): unknown {
  return [
    [...clock],
    values.map(({ actor, count, props }) => [actor, count, props ? [...props] : null]),
  ]
}

const propSchema: z.ZodType<PropValue> = z.lazy(() =>
  z.union([
    z.number(),
    z.boolean(),
    z.string(),
    z.object({ mod: z.string(), fun: z.string() }),
    z.array(propSchema),
  ]),
)
const propsSchema = z.array(z.tuple([z.string(), propSchema])).nullable()
const entrySchema = z.tuple([
  z.array(z.tuple([z.string(), z.int()])),
  z.array(z.tuple([z.string(), z.int(), propsSchema])),
])

export function entryFromJson(json: unknown): MetadataEntry | undefined {
  const { data } = entrySchema.safeParse(json)
  if (data === undefined) return undefined
  const values = data[1].map(([actor, count, props]) => {
    return { actor, count, props: props === null ? undefined : new Map(props) }
  })
  return { clock: new Map(data[0]), values }
}

const sentProps = z.union([z.map(z.string(), propSchema), z.undefined()])
/** Validates an entry received from another member. */
export const metadataEntrySchema: z.ZodType<MetadataEntry> = z.object({
  clock: z.map(z.string(), z.int()),
  values: z.array(z.object({ actor: z.string(), count: z.int(), props: sentProps })),
})
