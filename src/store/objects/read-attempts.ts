/**
 * The Riak requests that one read may send, in order. `ReplicaReader` stops at the first attempt that finds the object
 * or whose "not found" is final. The quorums and timeouts come from the read's plan (`quorums.ts`).
 *
 * If no attempt is left, the result is "not found" even after a timeout. That is safe because writes merge with the
 * stored value, and readers get "unknown".
 */

import type { Fetched, GetOptions, Quorum } from '../../riak/riak-kv.ts'
import type { ClusterState } from './cluster-state.ts'
import {
  allPrimaries,
  everyVnode,
  isTimeout,
  withShortTimeout,
  isTimeoutOrUnmetQuorum,
  isRetryableError,
  avoidFailedNode,
  type ReadPlan,
} from './quorums.ts'

type AttemptName =
  | 'preferred'
  | 'confirmed'
  | 'allReplicas'
  | 'bestEffort'
  | 'regular'
  | 'primaries'
  | 'confirmAbsent'
  | 'lastResort'

/** One read in progress. */
export interface ReadState {
  readonly plan: ReadPlan
  readonly cluster: ClusterState
  /** The cached version, for a conditional request. */
  readonly known: Fetched | undefined
  /** The primaries that must respond to confirm a value, if that is wanted and possible. */
  readonly pr: Quorum | undefined
  readonly timedOutRecently: (options: GetOptions) => boolean
  /** The outcomes of earlier attempts. A skipped attempt appears in neither. */
  readonly notFound: Partial<Record<AttemptName, GetOptions>>
  readonly errors: Partial<Record<AttemptName, unknown>>
}

interface ReadAttempt {
  readonly name: AttemptName
  /** The request to send, or undefined to skip the attempt. */
  options(read: ReadState): GetOptions | undefined
  isNotFoundFinal(read: ReadState): boolean
  /** Whether the read continues after this error instead of throwing it. */
  tolerates(error: unknown, read: ReadState): boolean
  /** The key under which a tolerated timeout is recorded for `timedOutRecently`. */
  timeoutKey?(plan: ReadPlan): GetOptions | undefined
  /** The attempt is expected to fail while a node is down, so an unmet quorum does not mark the cluster as degraded. */
  readonly isOpportunistic?: true
  /** Whether a false "not found" is harmless, or is caught by a later attempt. */
  toleratesFalseMiss?(plan: ReadPlan): boolean
}

export const readAttempts: readonly ReadAttempt[] = [
  {
    name: 'preferred',
    options: ({ plan, cluster }) => plan.preferred && adaptTimeout(cluster, plan.preferred),
    isNotFoundFinal: () => false,
    tolerates: isRetryableError,
    isOpportunistic: true,
  },
  {
    name: 'confirmed',
    options: ({ cluster, pr }) =>
      pr === undefined ? undefined : adaptTimeout(cluster, { ...allPrimaries, pr }),
    isNotFoundFinal: ({ cluster }) => cluster.isCaughtUp(),
    tolerates: isRetryableError,
  },
  {
    // While even a quorum may be stale, wait briefly for every replica.
    name: 'allReplicas',
    options({ plan: { ifStale }, cluster, timedOutRecently, errors }) {
      if (ifStale === undefined || cluster.policy().reads !== 'all') return undefined
      if (timedOutRecently(ifStale) || isTimeout(errors.confirmed)) return undefined
      // Once the cluster has caught up, all nodes reach the same vnodes.
      return cluster.isCaughtUp() ? { ...ifStale, everywhere: false } : ifStale
    },
    isNotFoundFinal: () => true,
    tolerates: isRetryableError,
    timeoutKey: (plan) => plan.ifStale,
    isOpportunistic: true,
  },
  {
    // For objects that usually do not exist. It replaces all the attempts below.
    name: 'bestEffort',
    options: ({ plan, cluster }) =>
      plan.isBestEffort ? adaptTimeout(cluster, plan.first) : undefined,
    isNotFoundFinal: () => true,
    tolerates: isTimeoutOrUnmetQuorum,
    toleratesFalseMiss: () => true,
  },
  {
    // On a healthy cluster, this is the only request for an object that exists.
    name: 'regular',
    options({ plan, cluster, known, timedOutRecently }) {
      if (plan.isBestEffort || (plan.failsFast && timedOutRecently(plan.first))) return undefined
      const options = adaptTimeout(cluster, plan.first)
      return known === undefined ? options : { ...options, known }
    },
    isNotFoundFinal: ({ plan }) => plan.mayMiss === true,
    tolerates: (error, { plan }) => plan.ifFailed !== undefined && isRetryableError(error),
    timeoutKey: (plan) => plan.first,
    toleratesFalseMiss: (plan) => plan.mayMiss !== true,
  },
  {
    // A quorum can miss an object that a single vnode has. On a settled cluster, only a primary can have it.
    name: 'primaries',
    options: ({ cluster, notFound }) =>
      notFound.regular && cluster.isSettled() ? allPrimaries : undefined,
    isNotFoundFinal: () => true,
    tolerates: isTimeoutOrUnmetQuorum,
  },
  {
    // Otherwise a fallback may have it, which only some nodes may reach.
    name: 'confirmAbsent',
    options({ plan, cluster, errors }) {
      // After that timeout, this attempt would wait for the same vnode again.
      if (plan.isBestEffort || isTimeout(errors.primaries)) return undefined
      return { ...adaptTimeout(cluster, everyVnode), ...avoidFailedNode(errors.regular) }
    },
    isNotFoundFinal: ({ notFound }) => notFound.regular !== undefined,
    tolerates: isTimeoutOrUnmetQuorum,
  },
  {
    // One vnode and a longer timeout, avoiding the node that failed. Fail-fast plans ignore a failed confirmation.
    name: 'lastResort',
    options({ plan, notFound, errors }) {
      if (plan.ifFailed === undefined) return undefined
      const options = { ...plan.ifFailed, ...avoidFailedNode(errors.regular) }
      if (plan.failsFast) return notFound.regular ? undefined : options
      return { ...options, ...avoidFailedNode(errors.confirmAbsent ?? errors.primaries) }
    },
    isNotFoundFinal: () => true,
    tolerates: isTimeoutOrUnmetQuorum,
  },
]

/** Shortens the timeout while a vnode is suspected to be down. */
function adaptTimeout(cluster: ClusterState, options: GetOptions): GetOptions {
  return cluster.hasRecentTimeout() ? withShortTimeout(options) : options
}
