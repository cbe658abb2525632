/**
 * Reports `pw` and `node_confirms` on the bucket types or the blog's buckets. Both make Riak reject requests in a
 * partition.
 *
 * Protocol Buffers does not expose `node_confirms`, but Riak also applies it to reads: one with `n_val=1` fails with
 * `{insufficient_nodes,1,need,2}`. The values `quorum` and `all` pass that test, so only `cluster/health.sh` finds them.
 *
 * Source: basho/riak_kv src/riak_kv_get_fsm.erl, `validate_quorum`.
 */

import { bucketTypes } from '../../../../buckets/bucket-types.ts'
import { mapConcurrent } from '../../../common/concurrency/async.ts'
import { ignoreStoreError, QuorumUnmetError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { Quorum, RiakKv } from '../../../riak/riak-kv.ts'
import { adviseBucketReset } from './bucket-types.ts'
import { probeBucket, type CheckContext } from './check.ts'
import { formatNames, note, type Findings } from './finding.ts'

interface Bucket {
  readonly type: string
  readonly bucket: string
}

/** Keys that are tried to find one whose first owner is up. */
const keysTried = 8

const properties = [
  {
    name: 'pw',
    effect: 'Riak can reject writes while primary replicas are unreachable',
    read: async (riak: RiakKv, bucket: Bucket) => (await riak.bucketProps(bucket)).pw,
  },
  {
    name: 'node_confirms',
    effect: 'Riak rejects reads and writes whose reachable replicas are on too few nodes',
    read: probeNodeConfirms,
  },
]

export async function checkWriteQuorums({ riak, site, admin }: CheckContext): Promise<Findings> {
  const findings = properties.map(async ({ name, effect, read }) => {
    // Other checks report missing types and unreachable nodes.
    const readValue = async (type: string, bucket: string): Promise<Quorum> =>
      (await read(riak, { type, bucket }).catch(ignoreStoreError)) ?? 0
    const found = await mapConcurrent(bucketTypes, limits.storeConcurrency, async ({ type }) => {
      const value = await readValue(type, site)
      if (value === 0) return []
      // The probe bucket has no properties of its own.
      const advice =
        value === (await readValue(type, probeBucket))
          ? `${admin} bucket-type update ${type} '{"props":{"${name}":0}}'`
          : `the bucket ${site} overrides its type; ${adviseBucketReset(type, site)}`
      return [{ type, value, advice }]
    })
    return [...Map.groupBy(found.flat(), ({ value }) => value)].map(([value, types]) =>
      note(
        `${name} is ${value} for ${formatNames(types.map(({ type }) => type))}: ${effect}`,
        types.map(({ advice }) => advice).join('\n'),
      ),
    )
  })
  return (await Promise.all(findings)).flat()
}

/** @returns undefined unless the value is known to exceed 1. */
async function probeNodeConfirms(riak: RiakKv, bucket: Bucket): Promise<number | undefined> {
  const options = { r: 1, pr: 0, firstOwnerOnly: true, timeoutMs: limits.ringProbeMs }
  for (let tried = 0; tried < keysTried; tried++) {
    try {
      await riak.get({ ...bucket, key: `${probeBucket}/${tried}` }, options)
      break
    } catch (error) {
      if (!(error instanceof QuorumUnmetError)) throw error
      if (error.required > 1) return error.required
    }
  }
  return undefined
}
