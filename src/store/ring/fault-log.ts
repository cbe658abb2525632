/** Logs the course of a fault in a few lines, however many requests it affects. */

import type { StoreErrorCode } from '../../common/errors.ts'
import { formatSettleTime } from '../../common/cluster/unsettled.ts'
import type { StoreCore } from '../objects/core.ts'
import { hasFault } from '../objects/cluster-trust.ts'

type FaultLogOptions = Pick<StoreCore, 'cluster' | 'log' | 'riak'>

export class FaultLog {
  readonly #options: FaultLogOptions
  #isRebalancing = false
  /** Undefined between faults. */
  #fault: { unconfirmedLookups: number; failedRequests: number } | undefined
  readonly #logged = new Set<string>()

  constructor(options: FaultLogOptions) {
    this.#options = options
  }

  /** Call it after each periodic probe. */
  update(): void {
    const { cluster, log } = this.#options
    this.#logRebalancing()
    if (hasFault(cluster.snapshot())) this.#fault ??= { unconfirmedLookups: 0, failedRequests: 0 }
    if (this.#fault === undefined || !cluster.isSettled()) return
    log.write('info', 'the cluster has settled', this.#fault)
    this.#fault = undefined
    this.#logged.clear()
  }

  /** @returns whether the log already explains it. */
  countFailure(code: StoreErrorCode, source?: 'request'): boolean {
    const { cluster } = this.#options
    if (cluster.isSettled()) return false
    this.#fault ??= { unconfirmedLookups: 0, failedRequests: 0 }
    const isUnconfirmed = code === 'BLOG_UNSETTLED'
    if (isUnconfirmed) this.#fault.unconfirmedLookups += 1
    if (source === 'request') this.#fault.failedRequests += 1
    const key = [code, source].join()
    const isRepeated = this.#logged.has(key)
    this.#logged.add(key)
    return isRepeated || (isUnconfirmed && cluster.phase() === 'rebalancing')
  }

  #logRebalancing(): void {
    const { cluster, log, riak } = this.#options
    if (!this.#isRebalancing && cluster.phase() === 'rebalancing') {
      this.#isRebalancing = true
      const event = `the cluster is rebalancing; unknown URLs may get 503 until ${formatSettleTime(riak.testSettleMs)} after the last transfer`
      log.write('info', event, {})
    } else if (this.#isRebalancing && cluster.isCaughtUp()) {
      this.#isRebalancing = false
      log.write('info', 'the cluster has finished rebalancing', {})
    }
  }
}
