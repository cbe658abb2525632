/**
 * What all checks share: their subject, and test objects.
 *
 *     Subject ──▶ check.run asks ──facts──▶ judge…, which is pure and easy to test ──▶ findings
 */

import type { Clock, Random, AtomicFile } from '../../kernel/ports.ts'
import type { Location } from '../../kernel/location.ts'
import type { Content, RiakKv, RiakLogin } from '../../riak/riak-kv.ts'
import type { Blog } from '../../store/blog/blog.ts'
import type { AnsweringNode, AddressedNode } from './ask-nodes.ts'
import { ringpostModuleName } from '../../../mapreduce/ringpost-mapreduce.ts'
import { JobRefusedError } from '../../kernel/errors.ts'
import type { CheckName, Findings } from './finding.ts'

export interface StoreToExamine {
  readonly site: string
  readonly clock: Clock
  readonly random: Random
  /** `host:port` each. */
  readonly addresses: readonly string[]
  /** The store, through all nodes. */
  readonly riak: RiakKv
  readonly blog: Blog
  /** The store is an embedded node of this program or of a server. */
  readonly isEmbedded: boolean
  readonly login?: RiakLogin | undefined
  readonly riakAdmin: string | undefined
  /** As configured: the ring state of a single node has no centre. */
  readonly centre?: string | undefined
  readonly sendingCentre?: string | undefined
  /** What the server on this data folder has seen of the site. */
  readonly stateFile?: AtomicFile
}

/** What the checks can use. */
export interface Subject extends StoreToExamine {
  /** Each address of RIAK_NODES. */
  readonly nodes: readonly AddressedNode[]
  readonly answering: readonly AnsweringNode[]
  /** Also run parts that are too slow for the start of a server. */
  readonly isThorough: boolean
  /** Look at every object, however long it takes. */
  readonly isWhole: boolean
  /** The command for Riak's own tool: `riak admin`, `riak-admin` (2.x), or RIAK_ADMIN. */
  readonly admin: string
}

export interface Check {
  readonly name: CheckName
  /** Quick enough for every start of a server. */
  readonly isQuick: boolean
  /** @throws StoreError, which becomes a finding. */
  readonly run: (subject: Subject) => Findings | Promise<Findings>
}

/** For test objects. No site can have this name. */
export const probeBucket = '~doctor'
export const probeContent: Content = { value: new Uint8Array([49]), contentType: 'text/plain' }

/** The place of a test object. Its key is unique, because several doctors may run at the same time. */
export function probeAt(type: string, purpose: string, random: Random): Location {
  const key = `${purpose}/${Buffer.from(random.bytes(9)).toString('base64url')}`
  return { type, bucket: probeBucket, key }
}

/** Runs `work`, which may store a test object, and deletes the object afterwards. */
export async function withProbe<T>(riak: RiakKv, at: Location, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } finally {
    // If this fails, the object stays: it does no harm.
    await riak.delete(at).catch(() => undefined)
  }
}

/**
 * Asks the nodes by a job for what Protocol Buffers do not show.
 *
 * @returns the rows of `map_TOPIC` without their tag; undefined if the job is refused, which the check of the jobs reports.
 */
export async function askByJob(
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
