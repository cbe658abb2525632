/**
 * All intervals and timeouts of a cluster: Riak's own, and shorter ones for a local test cluster.
 *
 * All in ms, except counts. A test cluster does in seconds what a real cluster takes minutes for, in the
 * same order; nothing else differs.
 *
 * Source: basho/riak_core priv/riak_core.schema, src/riak_core_claimant.erl,
 * riak_core_vnode_manager.erl, basho/riak_kv priv/riak_kv.schema.
 */

export interface ClusterTimers {
  /** A node that sent nothing for this long is down (`net_ticktime`). */
  readonly tickMs: number
  /** The maximum backoff between attempts to reconnect to a member. */
  readonly redialMs: number
  /** Interval of gossip to a random member. */
  readonly gossipMs: number
  /** How often the claimant processes joins, leaves and finished transfers. */
  readonly claimantTickMs: number
  /** How often a node checks for pending handoffs. */
  readonly handoffTickMs: number
  /** A fallback vnode starts hinted handoff after this long without a write (`vnode_inactivity_timeout`). */
  readonly vnodeInactivityMs: number
  /** Maximum concurrent transfers in each direction. */
  readonly handoffConcurrency: number
  /** How often two vnodes compare their hash trees. */
  readonly exchangeTickMs: number
  /** Shortest time between two builds of hash trees. */
  readonly treeBuildMs: number
  /** A hash tree is rebuilt after this time (`anti_entropy.tree.expiry`). */
  readonly treeExpiryMs: number
  /** A put goes to another coordinator when the first one does not confirm it in this time. */
  readonly coordinatorMs: number
}

/** The defaults of Riak 3.2. */
export const riakTimers: ClusterTimers = {
  tickMs: 60_000,
  redialMs: 10_000,
  gossipMs: 60_000,
  claimantTickMs: 10_000,
  handoffTickMs: 10_000,
  vnodeInactivityMs: 60_000,
  handoffConcurrency: 2,
  exchangeTickMs: 15_000,
  treeBuildMs: 3_600_000,
  treeExpiryMs: 604_800_000,
  coordinatorMs: 3_000,
}

/** Timers short enough to watch a cluster recover interactively. */
export const laboratoryTimers: ClusterTimers = {
  tickMs: 2_000,
  redialMs: 500,
  gossipMs: 2_000,
  claimantTickMs: 200,
  handoffTickMs: 200,
  vnodeInactivityMs: 1_000,
  handoffConcurrency: 8,
  exchangeTickMs: 500,
  treeBuildMs: 100,
  treeExpiryMs: 3_600_000,
  coordinatorMs: 500,
}

/** Timeout for peer calls made on behalf of an admin command. */
export const callTimeoutMs = 10_000
/** How long a plan waits until every member has seen the changes that were just staged. */
export const convergeMsMax = 5_000
