/**
 * Decides which nodes belong to the cluster that has the blog, by comparing their rings.
 *
 *     d1 reports: d1 d2 d3 d1 d2 …  ┐ the same ring: members
 *     d3 reports: d1 d2 d3 d1 d2 …  ┘
 *     d2 reports: d2 d2 d2 d2 d2 …    foreign: its writes never reach another node
 *
 * A node with a wiped disk restarts under its old name as a single-node cluster. It even receives the bucket types from
 * the others, and acknowledges every write.
 *
 * Rings are compared by their members, because Riak can delay the gossip of ownership transfers for 10 seconds.
 *
 * Invariant: at least one node is a member.
 *
 * Source: basho/riak_core src/riak_core_ring_manager.erl, riak_core_gossip.erl (rings of another cluster name are
 * ignored), riak_core_node_watcher.erl (a node tells only its own ring that it is up).
 */

/** One node's view of the cluster. */
export interface RingReport {
  /** The node's name. */
  readonly node: string
  /** The owner of each sampled partition. Empty if the node has no preflist API (Riak 2.0). */
  readonly owners: ReadonlyMap<number, string>
  /** The blog's bucket types that the node is missing. */
  readonly lacks: readonly string[]
  /** Whether the node has any of the blog's data, if known. */
  readonly hasData?: boolean | undefined
  /** For a node that was found through the ring: how many seeds have led to that ring. */
  readonly seedCount?: number | undefined
}

/** Undefined for a member. Otherwise the reason for its exclusion, as a clause starting with "it". */
export type Verdict = string | undefined

export function ringMembers({ owners }: RingReport): readonly string[] {
  return [...new Set(owners.values())].sort()
}

/** A report omits the partitions of nodes that it cannot reach. */
function listComparableOwners({ owners }: RingReport, other: RingReport): ReadonlySet<string> {
  return new Set([...owners].flatMap(([at, owner]) => (other.owners.has(at) ? owner : [])))
}

function isSameRing(a: RingReport, b: RingReport): boolean {
  if (a.owners.size === 0 || b.owners.size === 0) return true
  // Without this check, a single-node ring would resemble a cluster in which that node owns most partitions.
  if ((ringMembers(a).length === 1) !== (ringMembers(b).length === 1)) return false
  const ours = listComparableOwners(a, b)
  const theirs = listComparableOwners(b, a)
  const shared = [...ours].filter((owner) => theirs.has(owner))
  return shared.length > Math.min(ours.size, theirs.size) / 2
}

/** The nodes, grouped by their ring. */
export function groupByCluster<T extends RingReport>(
  reports: readonly T[],
): readonly (readonly T[])[] {
  const clusters: T[][] = []
  for (const report of reports) {
    const cluster = clusters.find(([first]) => first !== undefined && isSameRing(first, report))
    if (cluster === undefined) clusters.push([report])
    else cluster.push(report)
  }
  return clusters
}

/**
 * The highest-scoring cluster is assumed to be the blog's. The criteria, in order: has the bucket types, responding
 * seeds, has blog data, ring members. Ties go to the first cluster.
 *
 * The nodes that were found through seeds stand in for those, but add no votes. Otherwise one wrong seed could outvote
 * all others.
 */
function scoreCluster(cluster: readonly RingReport[]): readonly number[] {
  const seeds = cluster.flatMap(({ node, seedCount }) => (seedCount === undefined ? node : []))
  const votes = Math.max(new Set(seeds).size, ...cluster.map(({ seedCount = 0 }) => seedCount))
  const hasBucketTypes = cluster.some(({ lacks }) => lacks.length === 0)
  // A failed query must not let a seed on an old disk win against the ring that it led to.
  const hasData = cluster.some((report) => report.hasData ?? report.seedCount !== undefined)
  const members = Math.max(...cluster.map((report) => ringMembers(report).length))
  return [Number(hasBucketTypes), votes, Number(hasData), members]
}

function hasHigherScore(a: readonly number[], b: readonly number[]): boolean {
  const at = a.findIndex((weight, index) => weight !== b[index])
  return at >= 0 && (a[at] ?? 0) > (b[at] ?? 0)
}

/** @returns a verdict for each node, in the same order. */
export function classifyNodes(reports: readonly RingReport[]): readonly Verdict[] {
  const [first = [], ...others] = groupByCluster(reports)
  const ours = others.reduce(
    (best, cluster) => (hasHigherScore(scoreCluster(cluster), scoreCluster(best)) ? cluster : best),
    first,
  )
  const members = [...new Set(ours.flatMap(ringMembers))].sort()
  const hasBucketTypes = ours.some(({ lacks }) => lacks.length === 0)
  return reports.map((report) => {
    if (!ours.includes(report)) return describeForeignNode(report, members)
    if (!hasBucketTypes || report.lacks.length === 0) return undefined
    return `it has lost its bucket types (${report.lacks.join(', ')}), which the others have`
  })
}

export function describeForeignNode(report: RingReport, members: readonly string[]): string {
  const itsMembers = ringMembers(report)
  const others = `the others are ${members.join(', ')}`
  return itsMembers.length === 1 && itsMembers[0] === report.node
    ? `it is a single-node cluster, possibly after losing its disk; ${others}`
    : `it belongs to another cluster (${itsMembers.join(', ')}); ${others}`
}
