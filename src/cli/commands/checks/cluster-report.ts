/**
 * The report for /admin/cluster: nodes, partition owners, latencies and the findings of the quick checks.
 *
 *     each address ──ping, version──▶ nodes
 *     some keys ──preflist──▶ owners of partitions
 *     HTTP port of each node ──/stats──▶ its counters and the ring members; this port is often closed
 *
 * A report is cached for a few seconds, because building it opens new connections.
 */

import { ignoreStoreError } from '../../../common/errors.ts'
import type {
  ClusterReport,
  ReportedNodeStats,
  ReportedNode,
  ReportedServers,
} from '../../../web/http/app.tsx'
import type { ServerIdentity } from '../../../store/blog/blog.ts'
import type { RiakKv } from '../../../riak/riak-kv.ts'
import type { NodeFacts } from './probe-nodes.ts'
import { fetchStats } from './riak-stats.ts'
import { runTransfersCommand } from '../../../assembly/store/transfers-command.ts'
import { toHandoffStatus } from './handoff.ts'
import { findPartitionOwners } from './ring-placement.ts'
import { chooseAdminCommand, examineStore } from './examine-store.ts'
import type { StoreToExamine } from './check.ts'
import type { Finding, Findings } from './finding.ts'

/** How long a report is cached. */
export const clusterReportMs = 5_000

interface ClusterReportOptions {
  /** Riak's HTTP port: one for all nodes, or one for each of the store's addresses. */
  readonly httpPorts?: readonly number[] | undefined
  readonly server?: ServerIdentity
  /** What is wrong with the server itself, such as a full disk. */
  readonly serverFindings?: () => Promise<Findings>
}

export function createClusterReporter(
  store: StoreToExamine,
  options: ClusterReportOptions = {},
): () => Promise<ClusterReport> {
  let last: { readonly report: Promise<ClusterReport>; untilMs: number } | undefined
  return () => {
    if (last !== undefined && store.clock.monotonicMs() < last.untilMs) return last.report
    const entry = { report: buildReport(store, options), untilMs: Infinity }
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
  { httpPorts = [], server, serverFindings }: ClusterReportOptions,
): Promise<ClusterReport> {
  const { transfersCommand } = store
  const findings = [...((await serverFindings?.()) ?? [])]
  const [nodes, owners, servers, transfers] = await Promise.all([
    examineStore(store, 'quick', (finding) => findings.push(finding)),
    findPartitionOwners(store.riak),
    server && listServers(store, server),
    transfersCommand === undefined ? undefined : runTransfersCommand(transfersCommand, store.clock),
  ])
  const stats = await Promise.all(
    nodes.map(async (node) => {
      const port = httpPorts[store.addresses.indexOf(node.address)] ?? httpPorts[0]
      return node.kind === 'silent' ? undefined : fetchStats(node, port)
    }),
  )
  const reported = nodes.map((node, index) =>
    describeNode(store.riak, node, stats[index]?.counters),
  )
  const filterByState = (wanted: Finding['state']) =>
    findings.filter(({ state }) => state === wanted)
  return {
    isEmbedded: store.isEmbedded,
    nodes: reported,
    members: stats.find(
      (found, index) => found !== undefined && reported[index]?.isForeignNode !== true,
    )?.members,
    transfers,
    handoff: store.isEmbedded ? { state: 'none' } : toHandoffStatus(transfers),
    servers,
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

function describeNode(
  riak: RiakKv,
  node: NodeFacts,
  numbers: ReportedNodeStats | undefined,
): ReportedNode {
  const { address } = node
  if (node.kind === 'silent') {
    const nothing = { name: undefined, reads: undefined, writes: undefined, numbers: undefined }
    return { address, version: '', roundTripMs: 0, ...nothing }
  }
  const times = riak.times?.().find((candidate) => candidate.address === address)
  const { node: name, version, roundTripMs } = node
  const health = riak.health().nodes?.find((candidate) => candidate.address === address)
  const foreignFlag = health?.isForeignNode === true ? { isForeignNode: true } : {}
  const details = { address, name, version, roundTripMs, numbers, ...foreignFlag }
  return { ...details, reads: times?.reads, writes: times?.writes }
}

async function listServers(
  { blog }: StoreToExamine,
  own: ServerIdentity,
): Promise<ReportedServers> {
  const listed = await blog.monitoring.servers.list().catch(ignoreStoreError)
  return { own, others: listed?.filter(({ name }) => name !== own.name) }
}
