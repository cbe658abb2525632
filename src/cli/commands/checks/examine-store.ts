/** Runs the checks of a store. Their findings are reported in the order of these lists. */

import { throwLater, waitAtMost } from '../../../common/concurrency/async.ts'
import { StoreError, type StoreErrorCode } from '../../../common/errors.ts'
import { enablingSetting } from '../../../riak/to-store-error.ts'
import type { Environment } from '../../../assembly/startup/environment.ts'
import type { Machine } from '../../../assembly/startup/machine.ts'
import { explainUnsettled } from './unsettled.ts'
import {
  checkAdministrators,
  checkAccounts,
  checkQueues,
  checkExports,
  checkSites,
} from './blog.ts'
import { probeNodes, type NodeFacts } from './probe-nodes.ts'
import { checkBucketTypes, checkSyncOnWrite, checkDvv } from './bucket-types.ts'
import { checkSettled, checkDisks, assessCentres } from './ring.ts'
import type { Check, CheckContext, StoreToExamine } from './check.ts'
import { checkClocks } from './clocks.ts'
import { checkCluster } from './cluster.ts'
import { checkHandoff } from './handoff.ts'
import { checkJobs } from './jobs.ts'
import { checkListings } from './listings.ts'
import { assessNodes, assessUnusedSeeds, checkVersions, isRiak2 } from './nodes.ts'
import { checkIndexes } from './secondary-indexes.ts'
import { checkSendingCentre } from './sending-centre.ts'
import { checkStored } from './scan-store.ts'
import {
  toSingleLine,
  withCheckName,
  withOutageRole,
  note,
  wrong,
  type Finding,
  type NamedFinding,
  type Findings,
} from './finding.ts'
import { isOutageError, summariseOutage } from './outage.ts'
import { checkRingPlacement } from './ring-placement.ts'
import { checkWriteQuorums } from './write-quorums.ts'
import { checkRestore } from './restore.ts'
import { findLocalSecret } from '../../../assembly/store/connect.ts'
import { openStateFile } from '../../../assembly/startup/state-file.ts'

export const checkTimeoutMs = 10_000
/** The longest a check waits for the previous one before starting. */
export const checkStaggerMs = 500

/** These run first, because the load of the others would change the measured times. */
const nodeChecks: readonly Check[] = [
  { name: 'nodes', isQuick: true, run: (context) => assessNodes(context.nodes, context) },
  { name: 'nodes', isQuick: true, run: ({ riak }) => assessUnusedSeeds(riak.health()) },
  { name: 'cluster', isQuick: true, run: checkCluster },
  { name: 'versions', isQuick: true, run: checkVersions },
  { name: 'clocks', isQuick: true, run: checkClocks },
]
const storeChecks: readonly Check[] = [
  { name: 'ring', isQuick: false, run: checkRingPlacement },
  { name: 'bucket-types', isQuick: true, run: checkBucketTypes },
  { name: 'write-quorums', isQuick: false, run: checkWriteQuorums },
  { name: 'synced-writes', isQuick: true, run: checkSyncOnWrite },
  { name: 'dotted-versions', isQuick: false, run: checkDvv },
  { name: 'secondary-indexes', isQuick: true, run: checkIndexes },
  { name: 'jobs', isQuick: true, run: checkJobs },
  { name: 'settled', isQuick: false, run: checkSettled },
  { name: 'handoff', isQuick: false, run: checkHandoff },
  { name: 'disks', isQuick: true, run: checkDisks },
  { name: 'centres', isQuick: true, run: ({ blog }) => assessCentres(blog.ring.state()) },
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
  { name: 'comments', isQuick: false, run: checkQueues },
  { name: 'siblings', isQuick: false, run: checkStored },
  { name: 'listings', isQuick: false, run: checkListings },
  { name: 'export', isQuick: false, run: checkExports },
  { name: 'sites', isQuick: false, run: checkSites },
]

/** `quick` runs only the startup checks. `whole` scans every object, with no time limit. */
export type Depth = 'quick' | 'usual' | 'whole'

export function storeToExamine(
  {
    site,
    riakAdmin,
    riakTransfersCommand,
    riakNodes,
    dataFolder,
    centre,
    sendingCentre,
    riakLogin: login,
  }: Environment,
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
    findEndpoint: findLocalSecret(dataFolder),
    riak,
    blog,
    isEmbedded,
    centre,
    sendingCentre,
    stateFile: openStateFile(dataFolder, site),
    riakAdmin,
    transfersCommand: isEmbedded ? undefined : riakTransfersCommand,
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
  const nodes = await probeNodes(store.addresses, store.riak, store)
  const reachable = nodes.filter((node) => node.kind === 'answers')
  const disconnect = () => Promise.all(reachable.map(({ riak }) => riak.stop()))
  const close = (): void => void disconnect()
  // The summary of an outage needs all later findings, so they wait for it to stay in order.
  const deferred: NamedFinding[] = []
  const collect = (finding: NamedFinding): void => {
    if (deferred.length === 0 && finding.outageRole === undefined) report(finding)
    else deferred.push(finding)
  }
  signal?.addEventListener('abort', close)
  try {
    if (signal?.aborted === true) return nodes
    const context = {
      ...store,
      nodes,
      reachable,
      isThorough: depth !== 'quick',
      isFullScan: depth === 'whole',
      admin: chooseAdminCommand(store.riakAdmin, nodes),
      localAdmin: chooseAdminCommand(undefined, nodes),
    }
    const isSelected = (check: Check): boolean => check.isQuick || context.isThorough
    await runChecks(nodeChecks.filter(isSelected), context, collect)
    if (reachable.length === 0) return nodes
    // The ring monitor determines whether "not found" is reliable. A server has already started it.
    if (context.isThorough) await store.blog.ring.start()
    await runChecks(storeChecks.filter(isSelected), context, collect)
    return nodes
  } finally {
    signal?.removeEventListener('abort', close)
    await disconnect()
    for (const finding of summariseOutage(deferred)) report(finding)
  }
}

/** `riak admin` since 3.0, `riak-admin` before. */
export function chooseAdminCommand(
  riakAdmin: string | undefined,
  nodes: readonly NodeFacts[],
): string {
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
  context: CheckContext,
  report: (finding: NamedFinding) => void,
): Promise<void> {
  let turn: Promise<unknown> = Promise.resolve()
  const running = checks.map((check) => {
    const run = turn.then(async () =>
      withCheckName(check.name, await runWithTimeout(check, context)),
    )
    // The check's errors are thrown below.
    turn = turn.then(() => waitAtMost(context.clock, checkStaggerMs, run, () => undefined))
    return run
  })
  // Report in list order, whichever check finishes first.
  for (const findings of running) for (const finding of await findings) report(finding)
}

async function runWithTimeout(check: Check, context: CheckContext): Promise<Findings> {
  const work = Promise.resolve(check.run(context)).catch((error: unknown) =>
    reportFailure(check, context, error),
  )
  if (context.isFullScan) return work
  // Unexpected errors are rethrown, even after the timeout.
  const waited = await waitAtMost(context.clock, checkTimeoutMs, work, throwLater)
  return waited.kind === 'done' ? waited.value : [reportTimeout(check)]
}

function reportTimeout({ name }: Check): Finding {
  const seconds = Math.round(checkTimeoutMs / 1_000)
  const message = `${name}: timed out after ${seconds} s`
  const advice = 'see the node findings, and try again when the nodes respond'
  return withOutageRole('unchecked', wrong(message, advice))
}

/** @throws `error` unless it is a StoreError. */
function reportFailure({ name }: Check, { blog, riak }: CheckContext, error: unknown): Findings {
  if (!(error instanceof StoreError)) throw error
  // `checkBucketTypes` reports this.
  if (error.code === 'BLOG_NO_BUCKET_TYPE') return []
  if (error.code === 'BLOG_UNSETTLED') {
    const message = `${name}: cannot be checked now, because too few replicas are reliable`
    const advice =
      explainUnsettled(blog, riak.testSettleMs) ?? 'try again, or see the other findings'
    return [withOutageRole('unchecked', note(message, advice))]
  }
  if (error.code === 'BLOG_NO_INDEXES') {
    return [note(`${name}: cannot be checked without secondary indexes`)]
  }
  const finding = wrong(`${name}: ${toSingleLine(error.message)}`, adviceFor(error))
  return [isOutageError(error) ? withOutageRole('unchecked', finding) : finding]
}

const adviceByCode: Partial<Record<StoreErrorCode, string>> = {
  BLOG_OVERLOADED:
    'a node is overloaded: check its disk and CPU, and try again when imports and transfers have finished',
  BLOG_UNREADABLE_VALUE:
    'for a listing, run ringpost index rebuild; otherwise a newer version of Ringpost wrote the value',
}

function adviceFor({ code, message }: StoreError): string {
  const setting = enablingSetting(message)
  if (setting !== undefined)
    return `${setting} in riak.conf of every node, then restart them one at a time`
  return adviceByCode[code] ?? 'see the node findings'
}
