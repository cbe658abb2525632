/**
 * Whether the addresses of RIAK_NODES belong to one cluster, whether nodes are missing in RIAK_NODES, and whether any member
 * is away. A node of another cluster is reported only as that.
 *
 *     each node ──preflist of a key──▶ the owners of its replicas, up or not
 *               ──get, pr=all──▶ refused at once if one of these owners is away
 *
 * A preflist over Protocol Buffers does not show who is away.
 *
 * Source: basho/riak_core src/riak_core_apl.erl, `get_apl_ann_with_pnum/1`; basho/riak_kv
 * src/riak_kv_get_fsm.erl (`pr_val_unsatisfied`).
 */

import { postType, bucketTypes } from '../../../buckets/bucket-types.ts'
import { StoreError } from '../../kernel/errors.ts'
import { limits } from '../../kernel/limits.ts'
import type { Random } from '../../kernel/ports.ts'
import { classifyNodes, ringMembers, type RingReport } from '../../riak/cluster-identity.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import { mapConcurrent } from '../../kernel/async.ts'
import type { AnsweringNode } from './ask-nodes.ts'
import { probeBucket, withProbe, type Subject, probeAt, probeContent } from './check.ts'
import { inOneLine, list, note, ok, wrong, type Finding, type Findings } from './finding.ts'

/** The owners of a key, and whether all of them are up. */
export interface KeyLook {
  readonly owners: readonly string[]
  readonly isMet: boolean
}

/** The cluster as one node shows it. */
export interface ClusterFacts {
  readonly address: string
  readonly node: string
  /** Undefined if it did not tell them. All nodes are asked about the same keys. */
  readonly looks: readonly KeyLook[] | undefined
  /** Why not; absent if its version has no preflists. */
  readonly failure?: string
  /** Bucket types of the blog that it does not know. */
  readonly lacks?: readonly string[]
  /** Whether it finds a post; absent if that is not known. */
  readonly hasData?: boolean | undefined
}

/** Keys whose owners each node is asked for: enough to meet each of 20 members. */
const checkRingKeys = 48

interface Judged {
  readonly facts: readonly ClusterFacts[]
  /** Addresses of RIAK_NODES that do not answer. */
  readonly silent: readonly string[]
  /** Whether two addresses whose nodes have the same name lead to the same node. */
  readonly isOne: (a: string, b: string) => boolean
  readonly admin: string
}

/** A cluster with fewer members has two replicas of a key on one node. */
const membersMin = 3

export async function checkCluster({
  answering,
  nodes,
  isEmbedded,
  admin,
  random,
  site,
}: Subject): Promise<Findings> {
  if (isEmbedded || answering.length === 0) return []
  const facts = await Promise.all(answering.map((node) => lookAt(node, site)))
  const twins = new Set<string>()
  for (const [a, b] of namesakes(answering)) {
    if (await isSameStore(a.riak, b.riak, random)) twins.add(`${a.address} ${b.address}`)
  }
  const silent = nodes.flatMap((node) => (node.kind === 'silent' ? [node.address] : []))
  return judgeCluster({ facts, silent, isOne: (a, b) => twins.has(`${a} ${b}`), admin })
}

const lookKeys: readonly string[] = Array.from({ length: checkRingKeys }, (_, at) => `ring-${at}`)

async function lookAt({ address, node, riak }: AnsweringNode, site: string): Promise<ClusterFacts> {
  try {
    const looks = await mapConcurrent(lookKeys, limits.storeConcurrency, (key) => lookUp(riak, key))
    const lacks = await lackingOf(riak)
    const hasData = lacks.length > 0 ? false : await hasPosts(riak, site)
    return { address, node, looks, lacks, hasData }
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    const why = hasNoPreflists(error) ? {} : { failure: inOneLine(error.message) }
    return { address, node, looks: undefined, ...why }
  }
}

async function lookUp(riak: RiakKv, key: string): Promise<KeyLook> {
  const at = { type: 'default', bucket: probeBucket, key }
  const preflist = await riak.preflist(at)
  const owners = [...new Set(preflist.map(({ node }) => node))]
  try {
    await riak.get(at, { pr: 'all' })
    return { owners, isMet: true }
  } catch (error) {
    if (error instanceof StoreError && error.code === 'BLOG_QUORUM_UNMET') {
      return { owners, isMet: false }
    }
    throw error
  }
}

async function lackingOf(riak: RiakKv): Promise<readonly string[]> {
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
  try {
    return (await riak.queryIndex(query)).entries.length > 0
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    return undefined
  }
}

/** The members as one node shows them. */
function ownersSeenBy({ looks }: ClusterFacts): readonly string[] | undefined {
  return looks && [...new Set(looks.flatMap(({ owners }) => owners))].sort()
}

/** Nodes that may be away: each of their keys lacks an owner, and no other owner of it is silent towards us. `unseen` ones answer us, but not the node that was asked. */
function suspectsOf({ node, looks = [] }: ClusterFacts, answering: ReadonlySet<string>) {
  const up = new Set(looks.filter(({ isMet }) => isMet).flatMap(({ owners }) => owners))
  const unmet = looks
    .filter(({ isMet }) => !isMet)
    .map(({ owners }) => owners.filter((owner) => !up.has(owner)))
  const away = new Set(unmet.flat().filter((owner) => !answering.has(owner)))
  const unexplained = unmet.filter((owners) => !owners.some((owner) => away.has(owner)))
  const unseen = new Set(unexplained.flat().filter((owner) => owner !== node))
  return { away: [...away].sort(), unseen: [...unseen].sort() }
}

/** Stores an object through one address and reads it through the other: in Docker, different nodes may have the same name. */
function isSameStore(writer: RiakKv, reader: RiakKv, random: Random): Promise<boolean> {
  const at = probeAt('default', 'twin', random)
  return withProbe(writer, at, async () => {
    await writer.put(at, probeContent)
    return (await reader.get(at, { r: 1, notFoundOk: false })) !== undefined
  })
}

/** Each two addresses whose nodes have the same name. */
function namesakes<T extends { readonly node: string }>(all: readonly T[]): (readonly [T, T])[] {
  return all.flatMap((a, at) =>
    all.slice(at + 1).flatMap((b) => (a.node === b.node ? [[a, b] as const] : [])),
  )
}

export function judgeCluster(cluster: Judged): Findings {
  const { facts: all, silent, isOne, admin } = cluster
  const { strangers, ours: facts } = tellStrangers(all, admin)
  const findings = [...judgeNames(all, isOne), ...strangers, ...judgeIdle(facts, admin)]
  const members = [...new Set(facts.flatMap((each) => ownersSeenBy(each) ?? []))]
  if (members.length === 0) return [...findings, judgeNothing(facts)]
  const answering = new Set(all.map(({ node }) => node))
  const unnamed = members.filter((member) => !answering.has(member))
  // An address that does not answer is one of them, but does not say which.
  const missing = unnamed.length - silent.length
  if (missing > 0 && findings.length === 0) {
    findings.push(
      note(
        silent.length === 0
          ? `the cluster has members that RIAK_NODES does not name: ${list(unnamed)}`
          : `RIAK_NODES names ${members.length - missing} of the ${members.length} members of the cluster`,
        'name more of them: those that are named carry all requests, and are all that can be asked when one is lost',
      ),
    )
  }
  findings.push(...judgeAway(facts, cluster))
  if (silent.length === 0 && members.length < membersMin && findings.length === 0) {
    findings.push(
      note(
        `${members.length === 1 ? 'one node has' : 'two nodes have'} all three replicas of everything: losing a machine loses copies that should be on different ones`,
        'five nodes lose two machines quietly, three lose one (cluster/README.md, growing)',
      ),
    )
  }
  if (findings.length > 0) return findings
  return [ok(`one cluster of ${members.length}: ${list(members)}; all are up`)]
}

/** No node told who owns a key. */
function judgeNothing(facts: readonly ClusterFacts[]): Finding {
  const failed = facts.find(({ failure }) => failure !== undefined)
  if (failed?.failure === undefined) {
    const what =
      'the cluster does not show where keys lie (before 2.1): nodes away are noticed late'
    return note(what)
  }
  return note(
    `no node said in time who belongs to the cluster; ${failed.node}: ${failed.failure}`,
    'ask again when the nodes, or this machine, have less to do',
  )
}

function judgeNames(facts: readonly ClusterFacts[], isOne: Judged['isOne']): Finding[] {
  return namesakes(facts).map(([a, b]) =>
    isOne(a.address, b.address)
      ? note(
          `${a.address} and ${b.address} are one node, ${a.node}`,
          'name each node once in RIAK_NODES: two addresses of one are lost together',
        )
      : wrong(
          `${a.address} and ${b.address} are two nodes of the same name, ${a.node}, that do not know each other`,
          'nodename in the riak.conf of each must be its own (riak@<its address>), before it has data; then join them: cluster/README.md',
        ),
  )
}

/** Nodes that have joined, but own no partitions yet, or that are leaving and own none any more. */
function judgeIdle(facts: readonly ClusterFacts[], admin: string): Finding[] {
  const owners = new Set(facts.flatMap((each) => ownersSeenBy(each) ?? []))
  if (owners.size === 0) return []
  return facts
    .filter(({ node }) => !owners.has(node))
    .map(({ node, address }) =>
      note(
        `${node} (${address}) owns no partition`,
        `a member that was just joined gets them by: ${admin} cluster plan, then ${admin} cluster commit. One that leaves ends by itself`,
      ),
    )
}

function judgeAway(
  facts: readonly ClusterFacts[],
  { facts: all, silent, admin }: Judged,
): Findings {
  const answering = new Set(all.map(({ node }) => node))
  // A stranger may have the name of a member: it is reported already.
  const hasStranger = all.some(({ node }) => !facts.some((each) => each.node === node))
  const findings: Finding[] = []
  const away = new Set<string>()
  for (const each of facts) {
    const suspects = suspectsOf(each, answering)
    for (const node of suspects.away) away.add(node)
    for (const node of suspects.unseen) {
      if (hasStranger) continue
      findings.push(
        wrong(
          `${each.node} counts ${node} as away, though it answers here: it is still starting, or the two do not reach each other`,
          `${admin} cluster status on both machines; between them the ports of Erlang must be open (epmd 4369, and those of erlang.distribution in riak.conf)`,
        ),
      )
    }
  }
  if (away.size === 0) return findings
  const are = `${list([...away])} ${away.size === 1 ? 'is' : 'are'}`
  const until =
    'until five minutes after the return "not found" is not reliable: pages answer 503 instead of 404'
  findings.push(
    silent.length > 0
      ? note(`${are} away; others stand in, and hand the data over later`, until)
      : wrong(
          `${are} away, although every address of RIAK_NODES answers; others stand in`,
          `there: riak ping, riak start; ${admin} cluster status marks it down! (member-status calls even a dead node valid); ${until}`,
        ),
  )
  return findings
}

/** Whether a preflist failed because the node does not know such requests: Riak before 2.1. */
export function hasNoPreflists(error: StoreError): boolean {
  return error.code === 'BLOG_REFUSED_BY_RIAK'
}

/** More than any key has. */
const replicasMax = 16

/** Numbers the replicas instead of the partitions: all nodes were asked about the same keys in the same order. */
function reportOf({ node, looks = [], lacks = [], hasData }: ClusterFacts): RingReport {
  const owners = looks.flatMap(({ owners: names }, key) =>
    names.map((name, at) => [key * replicasMax + at, name] as const),
  )
  return { node, owners: new Map(owners), lacks, hasData }
}

/**
 * Finds the nodes that belong to another cluster, and says what to do about each. They get no requests.
 *
 * A node that came back with an empty disk should join again under its old name: then it also hands over what it stored
 * while it was alone. If it is replaced instead, that is lost.
 */
function tellStrangers(facts: readonly ClusterFacts[], admin: string) {
  const verdicts = classifyNodes(facts.map(reportOf))
  const ours = facts.filter((_, at) => verdicts[at] === undefined)
  const members = [...new Set(ours.flatMap((each) => ringMembers(reportOf(each))))].sort()
  const strangers = facts.filter((_, at) => verdicts[at] !== undefined)
  return { ours, strangers: strangers.map((each) => tellStranger(each, members, admin)) }
}

function tellStranger(facts: ClusterFacts, members: readonly string[], admin: string): Finding {
  const { node, address, lacks = [] } = facts
  const own = ringMembers(reportOf(facts))
  const who = `${node} (${address})`
  const kept = `the blog sends ${node} no requests`
  const [member = 'another node'] = members.filter((name) => name !== node)
  if (own.length > 0 && !own.some((name) => name !== node)) {
    if (members.includes(node)) {
      return wrong(
        `${who} is a cluster of its own, though ${list(members)} count it as a member: its disk was emptied, or put back from before it joined; ${kept}, and the others do without it`,
        `on it: ${admin} cluster join ${member}, and on as cluster/README.md says ("A node that comes back empty"); it is not to be emptied or replaced before: what other programs stored there exists nowhere else`,
      )
    }
    return wrong(
      `${who} and ${list(members)} are of different clusters: they were never joined, and never see what the other stores; ${kept}`,
      `where it is empty, on it: ${admin} cluster join ${member}, and on as cluster/README.md says ("The first time"); else take it out of RIAK_NODES`,
    )
  }
  if (lacks.length > 0 && own.some((name) => members.includes(name))) {
    return wrong(
      `${who} has lost its bucket types (${list(lacks)}), which the others have; ${kept}`,
      `the others tell it them within a minute; if not, ${admin} bucket-type list on it, and riak restart`,
    )
  }
  return wrong(
    `${who} is of another cluster (${list(own)}) than ${list(members)}: they never see what the other stores; ${kept}`,
    'correct RIAK_NODES: it may name the nodes of one cluster only',
  )
}
