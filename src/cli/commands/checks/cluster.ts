/**
 * Checks that the nodes belong to one cluster, that the client has an address for every member, and that none
 * is down. A foreign node gets no other findings.
 *
 *     each node ──preflist of a key──▶ the owners of its replicas, up or not
 *               ──get, pr=all──▶ fails immediately if one of them is down
 *               ──get, n_val=1──▶ after a failure or timeout, tests each member alone
 *
 * A preflist over Protocol Buffers does not show which nodes are down.
 *
 * Source: basho/riak_core src/riak_core_apl.erl, `get_apl_ann_with_pnum/1`; basho/riak_kv
 * src/riak_kv_get_fsm.erl (`pr_val_unsatisfied`).
 */

import { postType, bucketTypes } from '../../../../buckets/bucket-types.ts'
import { ignoreStoreError, StoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { Location } from '../../../common/cluster/location.ts'
import type { Random } from '../../../common/ports.ts'
import { classifyNodes, ringMembers, type RingReport } from '../../../riak/cluster-identity.ts'
import type { GetOptions, RiakKv } from '../../../riak/riak-kv.ts'
import { mapConcurrent } from '../../../common/concurrency/async.ts'
import { formatSettleTime } from '../../../common/cluster/unsettled.ts'
import type { ReachableNode } from './probe-nodes.ts'
import {
  probeBucket,
  withProbe,
  type CheckContext,
  createProbeLocation,
  probeContent,
} from './check.ts'
import {
  toSingleLine,
  formatNames,
  note,
  ok,
  withOutageRole,
  wrong,
  type Finding,
  type Findings,
} from './finding.ts'
import { adviseLabRestart, startAdvice } from './nodes.ts'

/** The owners of a key, and whether all of them are up. */
export interface KeyProbe {
  readonly owners: readonly string[]
  readonly isMet: boolean
}

/** `hung`: requests time out, because Riak has not yet noticed that the member does not respond. */
type MemberState = 'up' | 'down' | 'hung'

/** One node's view of the cluster. */
export interface ClusterFacts {
  readonly address: string
  readonly node: string
  /** Undefined if the node returned no preflists. All nodes are queried for the same keys. */
  readonly probes: readonly KeyProbe[] | undefined
  /** The members that were tested alone, because a probe failed. */
  readonly members?: ReadonlyMap<string, MemberState>
  /** Why the query failed. Absent if the Riak version has no preflists. */
  readonly failure?: string
  /** Required bucket types that the node does not have. */
  readonly lacks?: readonly string[]
  /** Whether the node finds any post, if known. */
  readonly hasData?: boolean | undefined
}

/** How many keys to sample per node. This covers a cluster of 20 members. */
const checkRingKeys = 48

interface ClusterObservations {
  readonly facts: readonly ClusterFacts[]
  /** The addresses of unreachable nodes. */
  readonly unreachable: readonly string[]
  /** Whether two addresses whose nodes have the same name lead to the same node. */
  readonly isOne: (a: string, b: string) => boolean
  /** Riak's tool as it is run on a node, never RIAK_ADMIN. */
  readonly admin: string
  readonly testSettleMs?: number | undefined
}

/** A cluster with fewer members has two replicas of a key on one node. */
const membersMin = 3

export async function checkCluster({
  reachable,
  nodes,
  isEmbedded,
  localAdmin,
  random,
  riak,
  site,
}: CheckContext): Promise<Findings> {
  if (isEmbedded || reachable.length === 0) return []
  const names = reachable.map(({ node }) => node)
  const facts = await Promise.all(reachable.map((node) => inspectNode(node, site, names)))
  const aliases = new Set<string>()
  for (const [a, b] of findSameNamePairs(reachable)) {
    if (await isSameStore(a.riak, b.riak, random)) aliases.add(`${a.address} ${b.address}`)
  }
  const silent = nodes.flatMap((node) => (node.kind === 'silent' ? [node.address] : []))
  return assessCluster({
    facts,
    unreachable: silent,
    isOne: (a, b) => aliases.has(`${a} ${b}`),
    admin: localAdmin,
    testSettleMs: riak.testSettleMs,
  })
}

const probeKeys: readonly string[] = Array.from({ length: checkRingKeys }, (_, at) => `ring-${at}`)

async function inspectNode(
  { address, node, riak }: ReachableNode,
  site: string,
  reachable: readonly string[],
): Promise<ClusterFacts> {
  try {
    const { probes, members } = await probeRing(riak)
    const slow = reachable.find((name) => members.get(name) === 'hung')
    if (slow !== undefined) {
      return { address, node, probes: undefined, failure: `a read from ${slow} timed out` }
    }
    const lacks = await findMissingTypes(riak)
    // A coverage query would wait for the hung member.
    if ([...members.values()].includes('hung')) return { address, node, probes, members, lacks }
    const hasData = lacks.length > 0 ? false : await hasPosts(riak, site)
    return { address, node, probes, members, lacks, hasData }
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    const failureInfo = hasNoPreflists(error) ? {} : { failure: toSingleLine(error.message) }
    return { address, node, probes: undefined, ...failureInfo }
  }
}

async function probeRing(riak: RiakKv) {
  let hasTimedOut = false
  const keys = await mapConcurrent(probeKeys, limits.storeConcurrency, async (key) => {
    const at = { type: 'default', bucket: probeBucket, key }
    const owners = [...new Set((await riak.preflist(at)).map(({ node }) => node))]
    // Waiting for every key would exceed the timeout of the check.
    const state = hasTimedOut ? 'hung' : await readState(riak, at, allOwners)
    hasTimedOut ||= state === 'hung'
    return { at, owners, state }
  })
  const members = new Map<string, MemberState>()
  if (keys.some(({ state }) => state !== 'up')) {
    const byFirstOwner = new Map(keys.map(({ at, owners: [first = ''] }) => [first, at]))
    await mapConcurrent([...byFirstOwner], limits.storeConcurrency, async ([member, at]) => {
      members.set(member, await readState(riak, at, firstOwner))
    })
  }
  const isUp = (member: string): boolean => (members.get(member) ?? 'up') === 'up'
  const probes = keys.map(({ owners, state }): KeyProbe => ({
    owners,
    isMet: state === 'hung' ? owners.every(isUp) : state === 'up',
  }))
  return { probes, members }
}

const allOwners: GetOptions = { pr: 'all', timeoutMs: limits.ringProbeMs }
const firstOwner: GetOptions = { r: 1, firstOwnerOnly: true, timeoutMs: 2 * limits.ringProbeMs }

async function readState(riak: RiakKv, at: Location, options: GetOptions): Promise<MemberState> {
  try {
    await riak.get(at, options)
    return 'up'
  } catch (error) {
    if (error instanceof StoreError && error.code === 'BLOG_QUORUM_UNMET') return 'down'
    if (error instanceof StoreError && error.code === 'BLOG_TIMEOUT') return 'hung'
    throw error
  }
}

async function findMissingTypes(riak: RiakKv): Promise<readonly string[]> {
  const lacks = await mapConcurrent(bucketTypes, limits.storeConcurrency, async ({ type }) => {
    try {
      await riak.typeProps(type)
      return []
    } catch (error) {
      if (!(error instanceof StoreError) || error.code !== 'BLOG_NO_BUCKET_TYPE') throw error
      return [type]
    }
  })
  return lacks.flat()
}

async function hasPosts(riak: RiakKv, bucket: string): Promise<boolean | undefined> {
  const query = { type: postType.type, bucket, field: '$bucket', equals: bucket, maxResults: 1 }
  const page = await riak.queryIndex(query).catch(ignoreStoreError)
  return page && page.entries.length > 0
}

/** The cluster members according to one node. */
function ownersSeenBy({ probes = [] }: ClusterFacts): readonly string[] {
  return [...new Set(probes.flatMap(({ owners }) => owners))].sort()
}

/**
 * Infers which nodes are down from the keys that failed `pr=all`. `unseen` nodes are reachable from here, but not from
 * the queried node.
 */
function findSuspectNodes(
  { node, probes = [], members }: ClusterFacts,
  reachable: ReadonlySet<string>,
) {
  const up = new Set(probes.filter(({ isMet }) => isMet).flatMap(({ owners }) => owners))
  const unmet = probes
    .filter(({ isMet }) => !isMet)
    .map(({ owners }) => owners.filter((owner) => !up.has(owner) && members?.get(owner) !== 'up'))
  const downOwners = new Set(unmet.flat().filter((owner) => !reachable.has(owner)))
  const unexplained = unmet.filter((owners) => !owners.some((owner) => downOwners.has(owner)))
  const unseen = new Set(unexplained.flat().filter((owner) => owner !== node))
  return { away: [...downOwners].sort(), unseen: [...unseen].sort() }
}

/** Stores an object through one address and reads it through the other: in Docker, different nodes may have the same name. */
function isSameStore(writer: RiakKv, reader: RiakKv, random: Random): Promise<boolean> {
  const at = createProbeLocation('default', 'twin', random)
  return withProbe(writer, at, async () => {
    await writer.put(at, probeContent)
    return (await reader.get(at, { r: 1, notFoundOk: false })) !== undefined
  })
}

/** All pairs of addresses whose nodes have the same name. */
function findSameNamePairs<T extends { readonly node: string }>(
  all: readonly T[],
): (readonly [T, T])[] {
  return all.flatMap((a, at) =>
    all.slice(at + 1).flatMap((b) => (a.node === b.node ? [[a, b] as const] : [])),
  )
}

export function assessCluster(cluster: ClusterObservations): Findings {
  const { facts: all, unreachable, isOne, admin } = cluster
  const { foreignNodes, ours: facts } = findForeignNodes(all, admin)
  const findings = [...assessNames(all, isOne), ...foreignNodes]
  const members = [...new Set(facts.flatMap(ownersSeenBy))]
  if (members.length === 0) return [...findings, reportUnknownMembership(facts)]
  const idle = facts.filter(({ node }) => !members.includes(node))
  findings.push(...reportIdleNodes(idle, admin))
  const reachable = new Set(all.map(({ node }) => node))
  const unnamed = members.filter((member) => !reachable.has(member))
  // Each unreachable address accounts for one of these members, but we cannot tell which.
  const missing = unnamed.length - unreachable.length
  if (missing > 0 && findings.length === 0) {
    findings.push(
      note(
        unreachable.length === 0
          ? `the cluster has members that RIAK_NODES does not name: ${formatNames(unnamed)}`
          : `RIAK_NODES names ${members.length - missing} of the ${members.length} members of the cluster`,
        'this process does not follow the ring, so only the nodes that RIAK_NODES leads to receive requests ("When the ring is not followed" in docs/cluster.md)',
      ),
    )
  }
  findings.push(...assessDownNodes(facts, cluster))
  if (unreachable.length === 0 && members.length < membersMin && findings.length === 0) {
    findings.push(
      note(
        `${members.length === 1 ? 'one node has' : 'two nodes have'} all three replicas of everything: losing one machine loses several replicas`,
        'five nodes tolerate the loss of two machines, three nodes the loss of one (see cluster/README.md)',
      ),
    )
  }
  if (findings.length > 0) return findings
  return [ok(`one cluster of ${members.length}: ${formatNames(members)}; all are up`)]
}

function reportUnknownMembership(facts: readonly ClusterFacts[]): Finding {
  const failed = facts.find(({ failure }) => failure !== undefined)
  if (failed?.failure === undefined) {
    const message =
      'the cluster does not support preflists (Riak before 2.1): node failures are detected late'
    return note(message)
  }
  return note(
    `no node reported the cluster membership in time; ${failed.node}: ${failed.failure}`,
    'try again when the nodes and this machine are less busy',
  )
}

function assessNames(
  facts: readonly ClusterFacts[],
  isOne: ClusterObservations['isOne'],
): Finding[] {
  return findSameNamePairs(facts).map(([a, b]) =>
    isOne(a.address, b.address)
      ? note(
          `${a.address} and ${b.address} are one node, ${a.node}`,
          'list each node once in RIAK_NODES: a second address adds no redundancy',
        )
      : wrong(
          `${a.address} and ${b.address} are separate nodes with the same name, ${a.node}, and are not joined`,
          'give each a unique nodename in riak.conf (riak@<its address>) before it has data, then join them: see cluster/README.md',
        ),
  )
}

/** Nodes that have joined, but own no partitions yet, or that are leaving and own none any more. */
function reportIdleNodes(idle: readonly ClusterFacts[], admin: string): Finding[] {
  return idle.map(({ node, address }) =>
    note(
      `${node} (${address}) owns no partition`,
      `for a joining node, run ${admin} cluster plan, then ${admin} cluster commit, on any member. A leaving node stops automatically`,
    ),
  )
}

function assessDownNodes(
  facts: readonly ClusterFacts[],
  { facts: all, unreachable, admin, testSettleMs }: ClusterObservations,
): Findings {
  const reachable = new Set(all.map(({ node }) => node))
  // A foreign node may share a member's name, and has already been reported.
  const hasForeignNode = all.some(({ node }) => !facts.some((view) => view.node === node))
  const findings: Finding[] = []
  const down = new Set<string>()
  for (const view of facts) {
    const suspects = findSuspectNodes(view, reachable)
    for (const node of suspects.away) down.add(node)
    for (const node of suspects.unseen) {
      if (hasForeignNode) continue
      findings.push(
        wrong(
          `${view.node} considers ${node} down, although it is reachable from here: it is still starting, or the two are partitioned`,
          `run ${admin} cluster status on both machines; the Erlang ports between them must be open (epmd 4369, and erlang.distribution in riak.conf)`,
        ),
      )
    }
  }
  if (down.size === 0) return findings
  const subject = `${formatNames([...down])} ${down.size === 1 ? 'is' : 'are'}`
  const effect =
    down.size === 1
      ? `with one node down, the blog works normally after ${formatSettleTime(testSettleMs)}; if most primary replicas of a key are down, a missing page returns 503 instead of 404`
      : 'with several nodes down, some pages come from the cache or return 503, and lists in /admin may fail'
  const isHung = [...down].every((node) =>
    facts.some(({ members }) => members?.get(node) === 'hung'),
  )
  const hung = `${subject} not responding to the other nodes, so some requests time out`
  const hungEffect =
    'Riak usually marks such a node as down within a minute, and then uses fallback nodes'
  let cause: Finding
  if (unreachable.length > 0) {
    cause = isHung
      ? note(hung, hungEffect)
      : note(`${subject} down; fallback nodes accept writes and hand them off later`, effect)
  } else {
    const restart =
      adviseLabRestart(all) ??
      (isHung
        ? 'run riak ping on that machine, and restart the node if that fails'
        : `${startAdvice}; on another node, ${admin} cluster status shows it as down! (member-status lists even a dead node as valid)`)
    cause = isHung
      ? wrong(hung, `${restart}; ${hungEffect}`)
      : wrong(
          `${subject} down, although every address in RIAK_NODES responds; fallback nodes are in use`,
          `${restart}; ${effect}`,
        )
  }
  return [...findings, withOutageRole('cause', cause)]
}

/** Whether a preflist failed because the node does not support preflist requests (Riak before 2.1). */
export function hasNoPreflists(error: StoreError): boolean {
  return error.code === 'BLOG_REFUSED_BY_RIAK'
}

/** An upper bound on the replicas of a key. */
const replicasMax = 16

/**
 * Numbers replicas instead of partitions, which works because all nodes were queried for the same keys in the same
 * order.
 */
function toRingReport({ node, probes = [], lacks = [], hasData }: ClusterFacts): RingReport {
  const owners = probes.flatMap(({ owners: names }, key) =>
    names.map((name, at) => [key * replicasMax + at, name] as const),
  )
  return { node, owners: new Map(owners), lacks, hasData }
}

/**
 * Finds nodes that belong to another cluster, which the client excludes, and gives advice for each.
 *
 * A node that restarted with an empty disk should rejoin under its old name, so that it hands off what it stored while
 * isolated. Replacing it loses that data.
 */
function findForeignNodes(facts: readonly ClusterFacts[], admin: string) {
  const verdicts = classifyNodes(facts.map(toRingReport))
  const ours = facts.filter((_, at) => verdicts[at] === undefined)
  const members = [...new Set(ours.flatMap((view) => ringMembers(toRingReport(view))))].sort()
  const foreignNodes = facts.filter((_, at) => verdicts[at] !== undefined)
  return {
    ours,
    foreignNodes: foreignNodes.map((view) => reportForeignNode(view, members, ours, admin)),
  }
}

function reportForeignNode(
  facts: ClusterFacts,
  members: readonly string[],
  ours: readonly ClusterFacts[],
  admin: string,
): Finding {
  const { node, address, lacks = [] } = facts
  const peers = ringMembers(toRingReport(facts))
  const label = `${node} (${address})`
  const exclusionNote = `the blog sends ${node} no requests`
  // The other members may be down, or have been wiped too.
  const target = ours.find((view) => view.node !== node && members.includes(view.node))
  const join = `${admin} cluster join ${target?.node ?? 'MEMBER'}`
  if (peers.length > 0 && !peers.some((name) => name !== node)) {
    if (members.includes(node)) {
      return wrong(
        `${label} is a cluster of its own, though ${formatNames(members)} count it as a member: its disk was wiped, or restored from before it joined; ${exclusionNote}, and the cluster runs without it`,
        `follow "A node that comes back empty" in cluster/README.md, with this join command on ${node}: ${join}; do not wipe or replace it first: data that other clients stored there has no other replica`,
      )
    }
    return wrong(
      `${label} and ${formatNames(members)} belong to different clusters: they were never joined and share no data; ${exclusionNote}`,
      `if ${node} is empty, follow "${ours.some(({ hasData }) => hasData) ? 'Grow from three nodes to five' : 'The first time'}" in cluster/README.md, with this join command on it: ${join}; otherwise remove it from RIAK_NODES`,
    )
  }
  if (lacks.length > 0 && peers.some((name) => members.includes(name))) {
    return wrong(
      `${label} has lost its bucket types (${formatNames(lacks)}), which the others have; ${exclusionNote}`,
      `it should receive them by gossip within a minute; otherwise run ${admin} bucket-type list on ${node}, and restart that node`,
    )
  }
  return wrong(
    `${label} belongs to another cluster (${formatNames(peers)}) than ${formatNames(members)}: they share no data; ${exclusionNote}`,
    'correct RIAK_NODES: all its nodes must belong to one cluster',
  )
}
