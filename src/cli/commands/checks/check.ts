/**
 * The context and probe objects shared by all checks.
 *
 *     CheckContext ──▶ check.run ──facts──▶ assess… (pure) ──▶ findings
 */

import type { Clock, Random, AtomicFile } from '../../../common/ports.ts'
import type { Location } from '../../../common/cluster/location.ts'
import type { FindEndpoint } from '../../../riak/client/connect-riak.ts'
import type { Content, RiakKv, RiakLogin } from '../../../riak/riak-kv.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import type { ReachableNode, ProbedNode } from './probe-nodes.ts'
import { ringpostModuleName } from '../../../../mapreduce/ringpost-mapreduce.ts'
import { JobRefusedError } from '../../../common/errors.ts'
import type { CheckName, Findings } from './finding.ts'

export interface StoreToExamine {
  readonly site: string
  readonly clock: Clock
  readonly random: Random
  /** The `host:port` of each seed, or of the embedded node. */
  readonly addresses: readonly string[]
  /** A client connected to all nodes. */
  readonly riak: RiakKv
  readonly blog: Blog
  /** Whether the store is an embedded node, in this process or in a running server. */
  readonly isEmbedded: boolean
  readonly login?: RiakLogin | undefined
  readonly findEndpoint?: FindEndpoint
  readonly riakAdmin: string | undefined
  readonly transfersCommand?: string | undefined
  /** The configured data centre. A single node's ring state does not include it. */
  readonly centre?: string | undefined
  readonly sendingCentre?: string | undefined
  /** The writes observed by the server that uses this data folder. */
  readonly stateFile?: AtomicFile
}

export interface CheckContext extends StoreToExamine {
  /** One probe result for each seed that is in use, and for each member that the client has found. */
  readonly nodes: readonly ProbedNode[]
  readonly reachable: readonly ReachableNode[]
  /** Whether to include steps that are too slow for server startup. */
  readonly isThorough: boolean
  /** Whether to scan every object, with no time limit. */
  readonly isFullScan: boolean
  /** The command for Riak's own tool: `riak admin`, `riak-admin` (2.x), or RIAK_ADMIN. */
  readonly admin: string
  /** For advice that must run on a particular node. RIAK_ADMIN may reach another one, or one that is down. */
  readonly localAdmin: string
}

export interface Check {
  readonly name: CheckName
  /** Whether the check is fast enough to run at server startup. */
  readonly isQuick: boolean
  /** @throws StoreError, which becomes a finding. */
  readonly run: (subject: CheckContext) => Findings | Promise<Findings>
}

/** The bucket for probe objects. It is not a valid site name. */
export const probeBucket = '~doctor'
export const probeContent: Content = { value: new Uint8Array([49]), contentType: 'text/plain' }

/** The key is random because several `doctor` processes may run concurrently. */
export function createProbeLocation(type: string, purpose: string, random: Random): Location {
  const key = `${purpose}/${Buffer.from(random.bytes(9)).toString('base64url')}`
  return { type, bucket: probeBucket, key }
}

/** Runs `work`, which may store a probe object, and then deletes the object. */
export async function withProbe<T>(
  riak: RiakKv,
  location: Location,
  work: () => Promise<T>,
): Promise<T> {
  try {
    return await work()
  } finally {
    // A leftover probe object is harmless.
    await riak.delete(location).catch(() => undefined)
  }
}

/**
 * Uses a MapReduce job to read node settings that Protocol Buffers does not expose.
 *
 * @returns the rows of `map_TOPIC` without their tag, or undefined if the job is rejected (`checkJobs` reports that).
 */
export async function queryByJob(
  riak: RiakKv,
  topic: 'synced' | 'unqueried',
  inputs: readonly Location[],
): Promise<readonly string[][] | undefined> {
  const map = { language: 'erlang', module: ringpostModuleName, function: `map_${topic}` } as const
  try {
    const rows = await riak.mapReduce({ inputs, query: [{ map }] })
    return rows.flatMap((row) =>
      Array.isArray(row) && row[0] === topic ? [row.slice(1).map(String)] : [],
    )
  } catch (error) {
    if (error instanceof JobRefusedError) return undefined
    throw error
  }
}
