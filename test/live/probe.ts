/** Probes a cluster's members and capabilities. */

import { jobInputs, jobPhases, type JobLanguage } from '../../mapreduce/job.ts'
import { StoreError } from '../../src/common/errors.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { until } from '../support/program.ts'
import type { Capability } from './cluster.ts'
import { connectTo } from './connection.ts'

/** Enough keys to cover all 64 partitions. */
const manyKeys: readonly string[] = Array.from({ length: 400 }, (_, n) => `key-${n}`)
const reapMsMax = 20_000

/** Describes the node at each address. @throws an error that lists the unreachable ones. */
export async function probeNodes(nodes: readonly string[]): Promise<readonly string[]> {
  const results = await Promise.all(
    nodes.map(async (address) => {
      try {
        const riak = await connectTo([address])
        const { node, version } = await riak.serverInfo().finally(() => riak.stop())
        return { line: `${address} is ${node}, Riak ${version}`, answers: true }
      } catch (error) {
        return { line: `${address}: ${errorMessage(error)}`, answers: false }
      }
    }),
  )
  const unreachable = results.filter(({ answers }) => !answers)
  if (unreachable.length > 0) {
    const lines = unreachable.map(({ line }) => line).join('; ')
    throw new Error(`all nodes in RIAK_NODES must be reachable: ${lines}`)
  }
  return results.map(({ line }) => line)
}

/** @throws if a node is down, since a run must start on a healthy cluster. */
export async function listMembers(riak: RiakKv, bucket: string): Promise<readonly string[]> {
  const lists = await Promise.all(
    manyKeys.slice(0, 100).map((key) => riak.preflist({ type: 'posts', bucket, key })),
  )
  const entries = lists.flat()
  const members = [...new Set(entries.map(({ node }) => node))].sort()
  if (!entries.every(({ isPrimary }) => isPrimary)) {
    throw new Error(
      `a node is down and some of ${members.join(', ')} are acting as fallbacks; start it first`,
    )
  }
  return members
}

/** @throws if the storage backend has no secondary indexes. */
export async function assertIndexes(riak: RiakKv, bucket: string): Promise<void> {
  const at = { type: 'posts', bucket, key: 'indexed' }
  const content = { value: Buffer.from('probe'), contentType: 'text/plain' }
  await riak.put(at, { ...content, indexes: [{ field: 'probe_int', value: '1' }] }, { dw: 'all' })
  const query = { type: 'posts', bucket, field: 'probe_int', equals: '1' }
  let found: readonly string[]
  try {
    found = (await riak.queryIndex(query)).entries.map(({ key }) => key)
  } catch (error) {
    throw new Error(
      `the storage backend has no secondary indexes (${errorMessage(error)}): ` +
        'set storage_backend = leveled (or leveldb) in riak.conf; Ringpost does not support bitcask',
      { cause: error },
    )
  }
  if (found.join() !== at.key) throw new Error('an index query did not find the object just stored')
}

/** Finds the languages in which index jobs run on every node, using keys that cover all partitions. */
export async function probeJobLanguages(
  riak: RiakKv,
  bucket: string,
): Promise<{ readonly languages: readonly JobLanguage[]; readonly refusals: readonly string[] }> {
  const languages: JobLanguage[] = []
  const refusals: string[] = []
  const of = { type: 'posts', bucket }
  for (const language of ['erlang', 'javascript'] as const) {
    try {
      await riak.mapReduce({
        inputs: jobInputs(of, manyKeys),
        query: jobPhases(language, 'map_posts', of),
      })
      languages.push(language)
    } catch (error) {
      refusals.push(`${language}: ${errorMessage(error)}`)
    }
  }
  return { languages, refusals }
}

export async function reapsTombstones(riak: RiakKv, bucket: string): Promise<Capability> {
  const at = { type: 'posts', bucket, key: 'reaped' }
  await riak.put(at, { value: Buffer.from('probe'), contentType: 'text/plain' }, { dw: 'all' })
  await riak.delete(at, { rw: 'all' })
  try {
    await until('the tombstone is gone', reapMsMax, async () => (await riak.get(at)) === undefined)
    return true
  } catch {
    return `a tombstone still existed after ${reapMsMax / 1_000} s: delete_mode is not Riak’s default`
  }
}

/** Whether the contract suite's MapReduce functions are loaded on every node. */
export async function hasContractJobs(riak: RiakKv, bucket: string): Promise<Capability> {
  const phase = { language: 'erlang', module: 'contract_jobs', function: 'keys' } as const
  const inputs = manyKeys.map((key) => ({ type: 'posts', bucket, key }))
  try {
    await riak.mapReduce({ inputs, query: [{ map: phase }] })
    return true
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    return 'the contract_jobs module is not loaded on this cluster, or MapReduce is blocked'
  }
}

export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}
