/**
 * Whether the cluster has all bucket types, active and with the right properties.
 *
 * Protocol Buffers have no field for two of them: `dotted-versions.ts` tests `dvv_enabled`, and a job reads `sync_on_write`.
 */

import { bucketTypes } from '../../../buckets/bucket-types.ts'
import type { BucketTypeProps, BucketType } from '../../../buckets/bucket.ts'
import { StoreError } from '../../kernel/errors.ts'
import type { BucketProps, RiakKv } from '../../riak/riak-kv.ts'
import { type Subject, probeAt, askByJob } from './check.ts'
import { isRiak2 } from './nodes.ts'
import { list, ok, wrong, type Finding, note, type Findings } from './finding.ts'

type PropertyValue = string | number | boolean | undefined

interface Difference {
  readonly property: keyof BucketTypeProps
  /** The actual value; `not set` if there is none. */
  readonly shown: string
  readonly wanted: PropertyValue
}

export type BucketTypeFault =
  | { readonly kind: 'missing'; readonly type: string }
  | ({ readonly kind: 'type'; readonly type: string } & Difference)
  /** The type is right, but the blog's bucket in it has another value. */
  | ({ readonly kind: 'bucket'; readonly type: string; readonly bucket: string } & Difference)

/** The command that creates all types, and shows what differs. */
export const bucketTypeAdvice = 'npx ringpost riak bucket-types | cluster/bucket-types.sh'

/**
 * @param site - the bucket that the blog has in each type.
 * @returns what is missing or differs.
 * @throws StoreError if the cluster does not answer.
 */
export async function bucketTypeFaults(
  riak: RiakKv,
  site: string,
): Promise<readonly BucketTypeFault[]> {
  const found = await Promise.all(bucketTypes.map((bucket) => faultsOf(riak, bucket, site)))
  return found.flat()
}

async function faultsOf(
  riak: RiakKv,
  { type, props: wanted }: BucketType,
  bucket: string,
): Promise<readonly BucketTypeFault[]> {
  try {
    const ofType = differences(await riak.typeProps(type), wanted)
    if (ofType.length > 0) return ofType.map((each) => ({ kind: 'type', type, ...each }))
    const ofBucket = differences(await riak.bucketProps({ type, bucket }), wanted)
    return ofBucket.map((each) => ({ kind: 'bucket', type, bucket, ...each }))
  } catch (error) {
    if (!(error instanceof StoreError) || error.code !== 'BLOG_NO_BUCKET_TYPE') throw error
    return [{ kind: 'missing', type }]
  }
}

function differences(props: BucketProps, wanted: BucketTypeProps): readonly Difference[] {
  const there = new Map(Object.entries(props) as [string, PropertyValue][])
  const entries = Object.entries(wanted) as [keyof BucketTypeProps, PropertyValue][]
  return entries.flatMap(([property, value]) => {
    const isShown = there.has(property) || property === 'datatype'
    const found = there.get(property)
    if (!isShown || found === value) return []
    return [{ property, shown: found === undefined ? 'not set' : String(found), wanted: value }]
  })
}

export async function checkBucketTypes({ riak, site, admin }: Subject): Promise<Findings> {
  return judgeBucketTypes(await bucketTypeFaults(riak, site), admin)
}

/** Properties that must not be changed once there is data. */
const fixed = new Set(['n_val', 'datatype'])

export function judgeBucketTypes(faults: readonly BucketTypeFault[], admin: string): Findings {
  if (faults.length === 0) {
    return [ok(`${bucketTypes.length} bucket types are active, with our properties`)]
  }
  const findings: Finding[] = []
  const missing = faults.flatMap((fault) => (fault.kind === 'missing' ? [fault.type] : []))
  if (missing.length > 0) {
    const [first = ''] = missing
    findings.push(
      wrong(
        missing.length === bucketTypes.length
          ? 'none of the bucket types exists yet, or is active'
          : `bucket type ${list(missing)} does not exist, or is not active`,
        `${bucketTypeAdvice}\n${admin} bucket-type status ${first} says whether it was created and not activated`,
      ),
    )
  }
  for (const fault of faults) if (fault.kind !== 'missing') findings.push(differs(fault, admin))
  return findings
}

function differs(
  fault: Extract<BucketTypeFault, { readonly kind: 'type' | 'bucket' }>,
  admin: string,
): Finding {
  const { type, property, shown, wanted } = fault
  const must = `${property} is ${shown}, must be ${String(wanted)}`
  if (fault.kind === 'bucket') {
    return wrong(
      `bucket ${fault.bucket} of type ${type} has a property of its own: ${must}`,
      `it is reset to the type’s by: curl -X DELETE http://<node>:8098/types/${type}/buckets/${fault.bucket}/props`,
    )
  }
  const what = `bucket type ${type}: ${must}`
  if (fixed.has(property)) {
    return wrong(
      what,
      `${property} cannot be changed where there is data: take another cluster, or one without these types, and move the blog there`,
    )
  }
  const props = JSON.stringify({ props: { [property]: wanted } })
  return wrong(what, `${admin} bucket-type update ${type} '${props}'`)
}

const sources = bucketTypes.flatMap(({ type, props }) =>
  props.sync_on_write === undefined ? [] : [type],
)

/** Unless sources are on the disk before Riak acknowledges them, a power cut of all nodes takes what was written last. */
export async function checkSynced({ riak, random, answering }: Subject): Promise<Findings> {
  if (isRiak2(answering[0])) return judgeSynced('riak 2')
  const inputs = sources.map((type) => ({ ...probeAt(type, 'synced', random), keyData: type }))
  const rows = await askByJob(riak, 'synced', inputs)
  return judgeSynced(rows?.map(([type = '', copies = '']) => ({ type, copies })) ?? 'no job')
}

const inRiakConf =
  'in riak.conf of each node, then restart it: leveldb.sync_on_write = on (leveled: leveled.sync_strategy = riak_sync)'

/** @param facts - what each node says of a type (`one` or `all` copies are synced, or `backend`: none), or why none does. */
export function judgeSynced(
  facts: readonly { readonly type: string; readonly copies: string }[] | 'riak 2' | 'no job',
): Findings {
  const unknown = 'whether acknowledged posts survive a power cut of all nodes cannot be told'
  if (facts === 'riak 2') return [note(`${unknown} on Riak 2.x`, inRiakConf)]
  if (facts === 'no job') return [note(unknown, `${bucketTypeAdvice} says it`)]
  const unsynced = new Set(facts.flatMap(({ type, copies }) => (copies === 'all' ? [] : [type])))
  if (unsynced.size === 0) return [ok('acknowledged posts and comments are on the disks')]
  return [
    wrong(
      `${list([...unsynced], 9)}: Riak acknowledges a write before its disks have it (sync_on_write): a power cut of all nodes takes the last ones`,
      `${bucketTypeAdvice} --apply\nRiak before 3.0.8: ${inRiakConf}\nan embedded node: --storage-sync on`,
    ),
  ]
}
