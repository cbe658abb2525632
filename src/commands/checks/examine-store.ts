/** Runs the checks of a store. Their findings are reported in the order of these lists. */

import { throwLater, waitAtMost } from '../../kernel/async.ts'
import { StoreError, type StoreErrorCode } from '../../kernel/errors.ts'
import { enablingSetting } from '../../riak/to-store-error.ts'
import type { Environment } from '../../bootstrap/environment.ts'
import type { Machine } from '../../bootstrap/machine.ts'
import {
  checkAdministrators,
  checkAccounts,
  checkWaiting,
  checkExports,
  checkSites,
} from './blog.ts'
import { askNodes, type NodeFacts } from './ask-nodes.ts'
import { checkBucketTypes, checkSynced, checkDotted } from './bucket-types.ts'
import { checkSettled, checkDisks, judgeCentres } from './ring.ts'
import type { Check, Subject, StoreToExamine } from './check.ts'
import { checkClocks } from './clocks.ts'
import { checkCluster } from './cluster.ts'
import { checkJobs } from './jobs.ts'
import { checkListings } from './listings.ts'
import { judgeNodes, judgeVersions, isRiak2 } from './nodes.ts'
import { checkIndexes } from './secondary-indexes.ts'
import { checkSendingCentre } from './sending-centre.ts'
import { checkStored } from './walk.ts'
import {
  inOneLine,
  named,
  note,
  wrong,
  type Finding,
  type NamedFinding,
  type Findings,
} from './finding.ts'
import { checkRestore } from './restore.ts'
import { openStateFile } from '../../bootstrap/state-file.ts'

/** The timeout for one check. */
export const checkMs = 10_000
/** The longest a check waits for the previous one before starting. */
export const checkAloneMs = 500

/** These run first, because the load of the others would change the measured times. */
const first: readonly Check[] = [
  { name: 'nodes', isQuick: true, run: (subject) => judgeNodes(subject.nodes, subject) },
  { name: 'cluster', isQuick: true, run: checkCluster },
  {
    name: 'versions',
    isQuick: true,
    run: (of) => (of.isEmbedded ? [] : judgeVersions(of.answering)),
  },
  { name: 'clocks', isQuick: true, run: checkClocks },
]
const then: readonly Check[] = [
  { name: 'bucket-types', isQuick: true, run: checkBucketTypes },
  { name: 'synced-writes', isQuick: true, run: checkSynced },
  { name: 'dotted-versions', isQuick: false, run: checkDotted },
  { name: 'secondary-indexes', isQuick: true, run: checkIndexes },
  { name: 'jobs', isQuick: true, run: checkJobs },
  { name: 'settled', isQuick: false, run: checkSettled },
  { name: 'disks', isQuick: true, run: checkDisks },
  { name: 'centres', isQuick: true, run: ({ blog }) => judgeCentres(blog.ring.state()) },
  { name: 'restore', isQuick: false, run: checkRestore },
  {
    name: 'centres',
    isQuick: true,
    run: ({ centre, sendingCentre, blog }) =>
      checkSendingCentre(sendingCentre, {
        ...blog.ring.state(),
        ...(centre !== undefined && { centre }),
      }),
  },
  { name: 'accounts', isQuick: true, run: checkAdministrators },
  { name: 'accounts', isQuick: false, run: checkAccounts },
  { name: 'comments', isQuick: false, run: checkWaiting },
  { name: 'siblings', isQuick: false, run: checkStored },
  { name: 'listings', isQuick: false, run: checkListings },
  { name: 'export', isQuick: false, run: checkExports },
  { name: 'sites', isQuick: false, run: checkSites },
]

/** `quick` runs only the startup checks. `whole` scans every object, with no time limit. */
export type Depth = 'quick' | 'usual' | 'whole'

export function storeToExamine(
  { site, riakAdmin, riakNodes, dataFolder, centre, sendingCentre, riakLogin: login }: Environment,
  { clock, random }: Machine,
  { riak, blog }: Pick<StoreToExamine, 'riak' | 'blog'>,
  addresses: readonly string[],
): StoreToExamine {
  const isEmbedded = riakNodes === undefined
  return {
    site,
    clock,
    random,
    addresses,
    login,
    riak,
    blog,
    isEmbedded,
    centre,
    sendingCentre,
    stateFile: openStateFile(dataFolder, site),
    riakAdmin,
  }
}

/**
 * If no node is reachable, only the node checks run.
 *
 * @param signal - closes the connections, so that running checks fail.
 * @returns the probe result of every node.
 */
export async function examineStore(
  store: StoreToExamine,
  depth: Depth,
  report: (finding: NamedFinding) => void,
  signal?: AbortSignal,
): Promise<readonly NodeFacts[]> {
  const nodes = await askNodes(store.addresses, store)
  const answering = nodes.filter((node) => node.kind === 'answers')
  const disconnect = () => Promise.all(answering.map(({ riak }) => riak.stop()))
  const close = (): void => void disconnect()
  signal?.addEventListener('abort', close)
  try {
    if (signal?.aborted === true) return nodes
    const subject = {
      ...store,
      nodes,
      answering,
      isThorough: depth !== 'quick',
      isWhole: depth === 'whole',
      admin: adminOf(store.riakAdmin, nodes),
    }
    const wanted = (check: Check): boolean => check.isQuick || subject.isThorough
    await runChecks(first.filter(wanted), subject, report)
    if (answering.length === 0) return nodes
    // In a server the ring is watched already. Without it, "not found" is not reliable.
    if (subject.isThorough) await store.blog.ring.start()
    await runChecks(then.filter(wanted), subject, report)
    return nodes
  } finally {
    signal?.removeEventListener('abort', close)
    await disconnect()
  }
}

/** `riak admin` since 3.0, `riak-admin` before. */
export function adminOf(riakAdmin: string | undefined, nodes: readonly NodeFacts[]): string {
  return (
    riakAdmin ??
    (isRiak2(nodes.find((node) => node.kind === 'answers')) ? 'riak-admin' : 'riak admin')
  )
}

/**
 * Runs checks sequentially, because running all at once can overload a small cluster and make "not found" unreliable. A
 * slow check delays the next only briefly. A failure or timeout becomes a finding.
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
  // Report in list order, whichever check finishes first.
  for (const findings of running) for (const finding of await findings) report(finding)
}

async function inTime(check: Check, subject: Subject): Promise<Findings> {
  const work = Promise.resolve(check.run(subject)).catch((error: unknown) => failed(check, error))
  if (subject.isWhole) return work
  // Unexpected errors are rethrown, even after the timeout.
  const waited = await waitAtMost(subject.clock, checkMs, work, throwLater)
  return waited.kind === 'done' ? waited.value : [late(check)]
}

function late({ name }: Check): Finding {
  const seconds = Math.round(checkMs / 1_000)
  const what = `${name}: timed out after ${seconds} s`
  return wrong(what, 'see the node findings, and try again when the nodes respond')
}

/** @throws `error` unless it is a StoreError. */
function failed({ name }: Check, error: unknown): Findings {
  if (!(error instanceof StoreError)) throw error
  // `checkBucketTypes` reports this.
  if (error.code === 'BLOG_NO_BUCKET_TYPE') return []
  if (error.code === 'BLOG_UNSETTLED') {
    const what = `${name}: cannot be checked now, because "not found" is not reliable`
    const why =
      'a node is down or recovering (try again in five minutes), or the cluster is responding slowly'
    return [note(what, why)]
  }
  if (error.code === 'BLOG_NO_INDEXES') {
    return [note(`${name}: cannot be checked without secondary indexes`)]
  }
  return [wrong(`${name}: ${inOneLine(error.message)}`, adviceFor(error))]
}

const advices: Partial<Record<StoreErrorCode, string>> = {
  BLOG_OVERLOADED:
    'a node is overloaded: check its disk and CPU, and try again when imports and transfers have finished',
  BLOG_UNREADABLE_VALUE:
    'for a listing, run ringpost index rebuild; otherwise a newer version of Ringpost wrote the value',
}

function adviceFor({ code, message }: StoreError): string {
  const setting = enablingSetting(message)
  if (setting !== undefined) return `${setting} in riak.conf of every node, then restart it`
  return advices[code] ?? 'see the node findings'
}
