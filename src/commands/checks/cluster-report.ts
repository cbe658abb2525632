/**
 * The report for /admin/cluster: nodes, partition owners, latencies and the findings of the quick checks.
 *
 *     each address ──ping, version──▶ nodes
 *     some keys ──preflist──▶ owners of partitions
 *     HTTP port of each node ──/stats──▶ its counters; this port is often closed
 *
 * A report is cached for a few seconds, because building it opens new connections.
 */

import { StoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { ClusterReport, ReportedNodeStats, ReportedNode } from '../../http/app.tsx'
import type { RiakKv } from '../../riak/riak-kv.ts'
import { mapConcurrent } from '../../kernel/async.ts'
import { RingView } from '../../store/ring/ring-view.ts'
import type { ReachableNode, NodeFacts } from './probe-nodes.ts'
import { hasNoPreflists } from './cluster.ts'
import { chooseAdminCommand, examineStore } from './examine-store.ts'
import type { StoreToExamine } from './check.ts'
import type { Finding, Findings } from './finding.ts'

/** The timeout for a /stats request. */
const clusterStatsMs = 500
/** How many batches of `ringKeysMax` keys to sample. This covers a ring of 256 partitions. */
const ringSampleRounds = 12
/** How long a report is cached. */
export const clusterReportMs = 5_000

/**
 * @param statsPort - the HTTP port of the embedded node.
 * @param serverFindings - what is wrong with the server itself, such as a full disk.
 */
export function createClusterReporter(
  store: StoreToExamine,
  statsPort?: number,
  serverFindings: () => Promise<Findings> = () => Promise.resolve([]),
): () => Promise<ClusterReport> {
  let last: { readonly report: Promise<ClusterReport>; untilMs: number } | undefined
  return () => {
    if (last !== undefined && store.clock.monotonicMs() < last.untilMs) return last.report
    const entry = { report: buildReport(store, statsPort, serverFindings), untilMs: Infinity }
    last = entry
    entry.report.then(
      () => {
        entry.untilMs = store.clock.monotonicMs() + clusterReportMs
      },
      () => {
        last = undefined
      },
    )
    return entry.report
  }
}

async function buildReport(
  store: StoreToExamine,
  statsPort: number | undefined,
  serverFindings: () => Promise<Findings>,
): Promise<ClusterReport> {
  const findings = [...(await serverFindings())]
  const [nodes, owners] = await Promise.all([
    examineStore(store, 'quick', (finding) => findings.push(finding)),
    findPartitionOwners(store.riak, store.site),
  ])
  const filterByState = (wanted: Finding['state']) =>
    findings.filter(({ state }) => state === wanted)
  return {
    isEmbedded: store.isEmbedded,
    nodes: await Promise.all(nodes.map((node) => describeNode(store.riak, node, statsPort))),
    owners,
    findings: [...filterByState('wrong'), ...filterByState('note')].map(
      ({ state, what, advice }) => ({
        isWrong: state === 'wrong',
        what,
        advice,
      }),
    ),
    admin: chooseAdminCommand(store.riakAdmin, nodes),
  }
}

/** Samples preflists until every partition's owner is known, for at most `ringSampleRounds` rounds. */
async function findPartitionOwners(
  riak: RiakKv,
  site: string,
): Promise<readonly (string | undefined)[]> {
  const view = new RingView()
  try {
    for (let round = 0; round < ringSampleRounds; round++) {
      const keys = view.nextKeys(limits.ringKeysMax)
      const preflists = await mapConcurrent(keys, limits.storeConcurrency, (key) =>
        riak.preflist({ type: 'default', bucket: site, key }),
      )
      for (const [index, key] of keys.entries()) view.recordOwners(key, preflists[index] ?? [])
      if (round > 0 && !view.owners().includes(undefined)) break
    }
    return view.owners()
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    return hasNoPreflists(error) ? [] : view.owners()
  }
}

async function describeNode(
  riak: RiakKv,
  node: NodeFacts,
  statsPort: number | undefined,
): Promise<ReportedNode> {
  const { address } = node
  if (node.kind === 'silent') {
    const nothing = { name: undefined, reads: undefined, writes: undefined, numbers: undefined }
    return { address, version: '', roundTripMs: 0, ...nothing }
  }
  const times = riak.times?.().find((candidate) => candidate.address === address)
  const { node: name, version, roundTripMs } = node
  const numbers = await fetchNodeStats(node, statsPort)
  const health = riak.health().nodes?.find((candidate) => candidate.address === address)
  const foreignFlag = health?.isStranger === true ? { isStranger: true } : {}
  const details = { address, name, version, roundTripMs, numbers, ...foreignFlag }
  return { ...details, reads: times?.reads, writes: times?.writes }
}

/** Riak's HTTP port is 8098; with several nodes on one machine, usually the one after the Protocol Buffers port. */
async function fetchNodeStats(
  { address, node }: Omit<ReachableNode, 'riak'>,
  statsPort: number | undefined,
): Promise<ReportedNodeStats | undefined> {
  const colon = address.lastIndexOf(':')
  const host = address.slice(0, colon)
  const port = Number(address.slice(colon + 1))
  const ports = statsPort === undefined ? [...new Set([port + 1, 8098])] : [statsPort]
  for (const candidate of ports) {
    const numbers = await readStats(`http://${host}:${candidate}/stats`, node)
    if (numbers !== undefined) return numbers
  }
  return undefined
}

async function readStats(url: string, node: string): Promise<ReportedNodeStats | undefined> {
  try {
    const response = await fetch(url, {
      headers: { accept: 'application/json' },
      redirect: 'error',
      signal: AbortSignal.timeout(clusterStatsMs),
    })
    const stats = (response.ok ? await response.json() : {}) as Readonly<Record<string, unknown>>
    const gets = stats['node_gets']
    const puts = stats['node_puts']
    const readRepairs = stats['read_repairs']
    // The port may belong to another node on the same machine.
    if ((stats['nodename'] ?? node) !== node) return undefined
    if (typeof gets !== 'number' || typeof puts !== 'number') return undefined
    return { gets, puts, readRepairs: typeof readRepairs === 'number' ? readRepairs : 0 }
  } catch {
    // The port is closed, or something else listens there.
    return undefined
  }
}
