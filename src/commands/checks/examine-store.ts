/** Runs the checks of a store. Their findings are reported in the order of these lists. */

import { throwLater, waitAtMost } from '../../kernel/async.ts'
import { StoreError, type StoreErrorCode } from '../../kernel/errors.ts'
import type { Clock, Random } from '../../kernel/ports.ts'
import type { RiakLogin, RiakKv } from '../../riak/riak-kv.ts'
import { settingFor } from '../../riak/to-store-error.ts'
import type { Blog } from '../../store/blog/blog.ts'
import type { Environment } from '../machine/environment.ts'
import type { Machine } from '../machine/machine.ts'
import { accountsCheck, administratorsCheck } from './accounts.ts'
import { askNodes, type NodeFacts } from './ask-nodes.ts'
import { bucketTypesCheck } from './bucket-types.ts'
import { centresCheck } from './centres.ts'
import type { Check, Subject } from './check.ts'
import { clocksCheck } from './clocks.ts'
import { clusterCheck } from './cluster.ts'
import { dottedVersionsCheck } from './dotted-versions.ts'
import { exportsCheck } from './exports.ts'
import { inOneLine, named, note, wrong, type Finding, type NamedFinding } from './finding.ts'
import { incompleteNodesCheck } from './incomplete-nodes.ts'
import { jobsCheck } from './jobs.ts'
import { listingsCheck } from './listings.ts'
import { nodesCheck } from './nodes.ts'
import { secondaryIndexesCheck } from './secondary-indexes.ts'
import { settledCheck } from './settled.ts'
import { sitesCheck } from './sites.ts'
import { storedObjectsCheck } from './stored-objects.ts'
import { majorMinor, versionsCheck } from './versions.ts'
import { syncedWritesCheck } from './synced-writes.ts'
import { waitingCommentsCheck } from './waiting-comments.ts'

/** The longest time for a check of the store. */
export const checkMs = 10_000
/** A check waits this long for the one before it. */
export const checkAloneMs = 500

/** These run first, because the load of the others would change the measured times. */
const first: readonly Check[] = [nodesCheck, clusterCheck, versionsCheck, clocksCheck]
const then: readonly Check[] = [
  bucketTypesCheck,
  syncedWritesCheck,
  dottedVersionsCheck,
  secondaryIndexesCheck,
  jobsCheck,
  settledCheck,
  incompleteNodesCheck,
  centresCheck,
  administratorsCheck,
  accountsCheck,
  waitingCommentsCheck,
  storedObjectsCheck,
  listingsCheck,
  exportsCheck,
  sitesCheck,
]

export interface StoreToExamine {
  readonly site: string
  readonly clock: Clock
  readonly random: Random
  /** `host:port` each. */
  readonly addresses: readonly string[]
  readonly riak: RiakKv
  readonly blog: Blog
  readonly isEmbedded: boolean
  readonly login?: RiakLogin | undefined
  readonly riakAdmin: string | undefined
}

/** `quick`: checks that are quick enough for every start. `whole`: looks at every object, however long it takes. */
export type Depth = 'quick' | 'usual' | 'whole'

export function storeToExamine(
  { site, riakAdmin, riakNodes, riakLogin: login }: Environment,
  { clock, random }: Machine,
  { riak, blog }: Pick<StoreToExamine, 'riak' | 'blog'>,
  addresses: readonly string[],
): StoreToExamine {
  const isEmbedded = riakNodes === undefined
  return { site, clock, random, addresses, login, riak, blog, isEmbedded, riakAdmin }
}

/**
 * If no node answers, only the first checks run.
 *
 * @param signal - closes the connections, so that running checks fail.
 * @returns the nodes that answered, and those that did not.
 */
export async function examineStore(
  store: StoreToExamine,
  depth: Depth,
  report: (finding: NamedFinding) => void,
  signal?: AbortSignal,
): Promise<readonly NodeFacts[]> {
  const asked = await askNodes(store.addresses, store)
  const close = (): void => {
    for (const { riak } of asked.answering) void riak.stop()
  }
  signal?.addEventListener('abort', close)
  try {
    if (signal?.aborted === true) return asked.nodes
    const subject = {
      ...store,
      nodes: asked.nodes,
      answering: asked.answering,
      isThorough: depth !== 'quick',
      isWhole: depth === 'whole',
      admin: adminOf(store.riakAdmin, asked.nodes),
    }
    const wanted = (check: Check): boolean => check.isQuick || subject.isThorough
    await runChecks(first.filter(wanted), subject, report)
    if (asked.answering.length === 0) return asked.nodes
    // In a server the ring is watched already. Without it, "not found" is not reliable.
    if (subject.isThorough) await store.blog.ring.start()
    await runChecks(then.filter(wanted), subject, report)
    return asked.nodes
  } finally {
    signal?.removeEventListener('abort', close)
    await asked.close()
  }
}

/** `riak admin` since 3.0, `riak-admin` before. */
export function adminOf(riakAdmin: string | undefined, nodes: readonly NodeFacts[]): string {
  if (riakAdmin !== undefined) return riakAdmin
  const answering = nodes.find((node) => node.kind === 'answers')
  const [major = 3] = majorMinor(answering?.version ?? '') ?? []
  return major < 3 ? 'riak-admin' : 'riak admin'
}

/**
 * Runs checks one after another: all at once they would keep a small cluster so busy that "not found" is in doubt. The next
 * one does not wait long for one that is slow. One that fails or takes too long is a finding, and the others go on.
 */
export async function runChecks(
  checks: readonly Check[],
  subject: Subject,
  report: (finding: NamedFinding) => void,
): Promise<void> {
  let turn: Promise<unknown> = Promise.resolve()
  const running = checks.map((check) => {
    const run = turn.then(async () => named(check.name, await inTime(check, subject)))
    // Its errors are thrown below.
    turn = turn.then(() => waitAtMost(subject.clock, checkAloneMs, run, () => undefined))
    return run
  })
  // In the order of the list: findings of the second check wait for the first one.
  for (const findings of running) for (const finding of await findings) report(finding)
}

async function inTime(check: Check, subject: Subject): Promise<readonly Finding[]> {
  const work = check.run(subject).catch((error: unknown) => failed(check, error))
  if (subject.isWhole) return work
  // Unexpected errors are thrown by `failed`, also after the timeout.
  const waited = await waitAtMost(subject.clock, checkMs, work, throwLater)
  return waited.kind === 'done' ? waited.value : [late(check)]
}

function late({ name }: Check): Finding {
  const seconds = Math.round(checkMs / 1_000)
  const what = `${name}: no answer within ${seconds} s`
  return wrong(what, 'see what is said of the nodes; ask again when they answer')
}

/** @throws `error` unless it is a StoreError. */
function failed({ name }: Check, error: unknown): readonly Finding[] {
  if (!(error instanceof StoreError)) throw error
  // The check of the bucket types reports this, with what to do.
  if (error.code === 'BLOG_NO_BUCKET_TYPE') return []
  if (error.code === 'BLOG_UNSETTLED') {
    const what = `${name}: cannot be checked now, because "not found" is not reliable`
    const why =
      'a node is away or came back lately (ask again in five minutes), or the cluster is slow to say'
    return [note(what, why)]
  }
  if (error.code === 'BLOG_NO_INDEXES') {
    return [note(`${name}: cannot be checked without secondary indexes`)]
  }
  return [wrong(`${name}: ${inOneLine(error.message)}`, adviceFor(error))]
}

const advices: Partial<Record<StoreErrorCode, string>> = {
  BLOG_OVERLOADED:
    'a node has more to do than it can: see its disk and its load; ask again when imports and transfers are done',
  BLOG_UNREADABLE_VALUE:
    'ringpost index rebuild, where it is a listing; else a newer version of this program wrote it',
}

function adviceFor({ code, message }: StoreError): string {
  const setting = settingFor(message)
  if (setting !== undefined) return `${setting} in riak.conf of every node, then restart it`
  return advices[code] ?? 'see what is said of the nodes'
}
