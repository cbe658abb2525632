/**
 * Checks that every bucket type exists, is active and has the right properties.
 *
 * Protocol Buffers does not expose two of the properties, so three puts test `dvv_enabled` and a MapReduce job reads
 * `sync_on_write`.
 */

import { bucketTypes } from '../../../../buckets/bucket-types.ts'
import type { BucketTypeProps, BucketType } from '../../../../buckets/bucket.ts'
import { StoreError } from '../../../common/errors.ts'
import type { BucketProps, RiakKv } from '../../../riak/riak-kv.ts'
import {
  type CheckContext,
  createProbeLocation,
  queryByJob,
  withProbe,
  probeContent,
} from './check.ts'
import { isRiak2 } from './nodes.ts'
import {
  formatNames,
  ok,
  withOutageRole,
  wrong,
  type Finding,
  note,
  type Findings,
} from './finding.ts'
import type { Random } from '../../../common/ports.ts'
import { mapConcurrent } from '../../../common/concurrency/async.ts'

type PropertyValue = string | number | boolean | undefined

interface Difference {
  readonly property: keyof BucketTypeProps
  /** The actual value; `not set` if there is none. */
  readonly actual: string
  readonly expected: PropertyValue
}

export type BucketTypeFault =
  | { readonly kind: 'missing'; readonly type: string }
  | ({ readonly kind: 'type'; readonly type: string } & Difference)
  /** The type is correct, but the blog's bucket overrides the property. */
  | ({ readonly kind: 'bucket'; readonly type: string; readonly bucket: string } & Difference)

/** The command that creates all types, and shows what differs. */
export const bucketTypeAdvice = 'npx ringpost riak bucket-types | cluster/bucket-types.sh'

/**
 * Finds missing types and incorrect properties.
 *
 * @param site - the blog's bucket name in each type.
 * @throws StoreError if the cluster is unreachable.
 */
export async function findBucketTypeFaults(
  riak: RiakKv,
  site: string,
): Promise<readonly BucketTypeFault[]> {
  const found = await Promise.all(bucketTypes.map((bucket) => findTypeFaults(riak, bucket, site)))
  return found.flat()
}

async function findTypeFaults(
  riak: RiakKv,
  { type, props: expected }: BucketType,
  bucket: string,
): Promise<readonly BucketTypeFault[]> {
  try {
    const typeDifferences = compareProps(await riak.typeProps(type), expected)
    if (typeDifferences.length > 0)
      return typeDifferences.map((result) => ({ kind: 'type', type, ...result }))
    const bucketDifferences = compareProps(await riak.bucketProps({ type, bucket }), expected)
    return bucketDifferences.map((result) => ({ kind: 'bucket', type, bucket, ...result }))
  } catch (error) {
    if (!(error instanceof StoreError) || error.code !== 'BLOG_NO_BUCKET_TYPE') throw error
    return [{ kind: 'missing', type }]
  }
}

function compareProps(props: BucketProps, expected: BucketTypeProps): readonly Difference[] {
  const actual = new Map(Object.entries(props) as [string, PropertyValue][])
  const entries = Object.entries(expected) as [keyof BucketTypeProps, PropertyValue][]
  return entries.flatMap(([property, value]) => {
    const isExposed = actual.has(property) || property === 'datatype'
    const found = actual.get(property)
    if (!isExposed || found === value) return []
    return [{ property, actual: found === undefined ? 'not set' : String(found), expected: value }]
  })
}

export async function checkBucketTypes({ riak, site, admin }: CheckContext): Promise<Findings> {
  return assessBucketTypes(await findBucketTypeFaults(riak, site), admin)
}

/** Properties that must not be changed once there is data. */
const immutableProps = new Set(['n_val', 'datatype'])

export function assessBucketTypes(faults: readonly BucketTypeFault[], admin: string): Findings {
  if (faults.length === 0) {
    return [ok(`${bucketTypes.length} bucket types are active, with the required properties`)]
  }
  const missing = faults.flatMap((fault) => (fault.kind === 'missing' ? [fault.type] : []))
  const others = faults.flatMap((fault) =>
    fault.kind === 'missing' ? [] : describeFault(fault, admin),
  )
  const [first] = missing
  if (first === undefined) return others
  const message =
    missing.length === bucketTypes.length
      ? 'none of the bucket types exists or is active'
      : `bucket type ${formatNames(missing)} does not exist, or is not active`
  const status = `${admin} bucket-type status ${first} shows whether it was created but not activated`
  return [wrong(message, `${bucketTypeAdvice}\n${status}`), ...others]
}

function describeFault(
  fault: Exclude<BucketTypeFault, { kind: 'missing' }>,
  admin: string,
): Finding {
  const { type, property, actual, expected } = fault
  const mismatch = `${property} is ${actual}, must be ${String(expected)}`
  if (fault.kind === 'bucket') {
    return wrong(
      `bucket ${fault.bucket} of type ${type} overrides a property: ${mismatch}`,
      adviseBucketReset(type, fault.bucket),
    )
  }
  const message = `bucket type ${type}: ${mismatch}`
  if (immutableProps.has(property)) {
    return wrong(
      message,
      `${property} cannot be changed once there is data: migrate the blog to a cluster that does not have these types yet`,
    )
  }
  const props = JSON.stringify({ props: { [property]: expected } })
  return wrong(message, `${admin} bucket-type update ${type} '${props}'`)
}

export function adviseBucketReset(type: string, bucket: string): string {
  return `reset it with: curl -X DELETE http://<node>:8098/types/${type}/buckets/${bucket}/props`
}

const syncedTypes = bucketTypes.flatMap(({ type, props }) =>
  props.sync_on_write === undefined ? [] : [type],
)

/** Unless Riak syncs source data before acknowledging it, a power failure on all nodes loses the latest writes. */
export async function checkSyncOnWrite({
  riak,
  random,
  reachable,
}: CheckContext): Promise<Findings> {
  if (isRiak2(reachable[0])) return assessSyncOnWrite('riak 2')
  const inputs = syncedTypes.map((type) => ({
    ...createProbeLocation(type, 'synced', random),
    keyData: type,
  }))
  const rows = await queryByJob(riak, 'synced', inputs)
  return assessSyncOnWrite(rows?.map(([type = '', copies = '']) => ({ type, copies })) ?? 'no job')
}

const syncConfigAdvice =
  'in riak.conf of each node, then restart them one at a time: leveldb.sync_on_write = on (leveled: leveled.sync_strategy = riak_sync)'

/**
 * @param facts - how many replicas of each type are synced (`one`, `all`, or `backend` for none), or why that is
 *   unknown.
 */
export function assessSyncOnWrite(
  facts: readonly { readonly type: string; readonly copies: string }[] | 'riak 2' | 'no job',
): Findings {
  const unknown = 'cannot determine whether acknowledged posts survive a power failure on all nodes'
  if (facts === 'riak 2') return [note(`${unknown} on Riak 2.x`, syncConfigAdvice)]
  if (facts === 'no job')
    return [note(`${unknown} without MapReduce`, `check with: ${bucketTypeAdvice}`)]
  const unsynced = new Set(facts.flatMap(({ type, copies }) => (copies === 'all' ? [] : [type])))
  if (unsynced.size === 0) return [ok('acknowledged posts and comments are synced to disk')]
  return [
    wrong(
      `${formatNames([...unsynced], 9)}: Riak acknowledges writes before syncing them (sync_on_write): a power failure on all nodes loses the latest ones`,
      `${bucketTypeAdvice} --apply\nRiak before 3.0.8: ${syncConfigAdvice}\nan embedded node: --storage-sync on`,
    ),
  ]
}

/*
 * Whether `dvv_enabled` is on:
 *
 *     put x1              ctx {a:1}     x1
 *     put y1, no context  {a:2}         x1 y1
 *     put x2, ctx {a:1}   dvv on        y1 x2        x1's own dot is covered
 *                         dvv off       x1 y1 x2     {a:1} does not descend {a:2}: nothing is dropped
 *
 * If it is off, concurrent writes add more and more siblings, until Riak refuses the object.
 *
 * Source: basho/riak_kv src/riak_object.erl, `syntactic_merge/2` and `drop_causal_dupes`.
 */

type DvvFacts =
  | { readonly type: string; readonly siblings: number }
  /** The test failed. */
  | { readonly type: string; readonly reason: string }

const typeConcurrency = 4

export async function checkDvv({ riak, random, admin }: CheckContext): Promise<Findings> {
  const types = bucketTypes.flatMap(({ type, props }) => (props.dvv_enabled === true ? [type] : []))
  const facts = await mapConcurrent(types, typeConcurrency, (type) => probeDvv(riak, type, random))
  return assessDvv(facts.flat(), admin)
}

/** @returns nothing if the type does not exist. */
async function probeDvv(riak: RiakKv, type: string, random: Random): Promise<DvvFacts[]> {
  const location = createProbeLocation(type, 'dvv', random)
  const content = (text: string) => ({ ...probeContent, value: Buffer.from(text) })
  try {
    return await withProbe(riak, location, async () => {
      // Use `w=all` so that the coordinator of the next put has this value.
      const first = await riak.put(location, content('x1'), { w: 'all', returnBody: true })
      await riak.put(location, content('y1'), { w: 'all' })
      const context = first === undefined ? {} : { context: first.context }
      await riak.put(location, content('x2'), { w: 'all', ...context })
      const found = await riak.get(location, { r: 'quorum' })
      return [{ type, siblings: found?.siblings.length ?? 0 }]
    })
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    return error.code === 'BLOG_NO_BUCKET_TYPE' ? [] : [{ type, reason: error.message }]
  }
}

/** With dvv two siblings remain, without it three. */
const siblingsWithDvv = 2

export function assessDvv(facts: readonly DvvFacts[], admin: string): Findings {
  const off = facts.flatMap((result) =>
    'siblings' in result && result.siblings > siblingsWithDvv ? [result.type] : [],
  )
  const untried = facts.flatMap((result) => ('reason' in result ? [result] : []))
  const findings: Finding[] = off.map((type) =>
    wrong(
      `bucket type ${type}: dvv_enabled is off: siblings multiply under concurrent writes`,
      `${admin} bucket-type update ${type} '{"props":{"dvv_enabled":true}}'`,
    ),
  )
  const [first] = untried
  if (first !== undefined) {
    findings.push(
      withOutageRole(
        'unchecked',
        note(
          `could not test dvv_enabled of ${formatNames(untried.map(({ type }) => type))}: ${first.reason}`,
          `${admin} bucket-type status ${first.type} shows it`,
        ),
      ),
    )
  }
  const tried = facts.length - untried.length
  if (findings.length > 0 || tried === 0) return findings
  return [ok('dvv_enabled is on (tested with concurrent writes)')]
}
