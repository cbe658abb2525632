/**
 * The number of active subscribers, for the menu. Counting scans an index, so the result is cached and refreshed in the
 * background (stale-while-revalidate).
 */

import { waitAtMost } from '../../../../common/concurrency/async.ts'
import type { AppContext } from '../../context/app-context.ts'

export const subscriberCountTtlMs = 300_000
/** How long a page waits for the first count. */
const firstCountMsMax = 250

export interface SubscriberCount {
  /**
   * Never throws.
   * @returns undefined until a count has succeeded.
   */
  get(): Promise<number | undefined>
  /** Caches a count that a page has computed anyway. */
  set(count: number): void
}

export function createSubscriberCount({ blog, clock, log }: AppContext): SubscriberCount {
  let last: number | undefined
  let freshUntilMs = -Infinity

  const set = (count: number | undefined): void => {
    last = count
    freshUntilMs = clock.monotonicMs() + subscriberCountTtlMs
  }
  const refresh = async (): Promise<void> => {
    // Renewing the old value first prevents concurrent scans.
    set(last)
    try {
      set((await blog.subscribers.count('each')) + (await blog.subscribers.count('weekly')))
    } catch (error) {
      log.write('debug', 'failed to count subscribers', { error: String(error) })
    }
  }

  return {
    set,
    async get() {
      if (clock.monotonicMs() < freshUntilMs) return last
      const refreshing = refresh()
      if (last === undefined) await waitAtMost(clock, firstCountMsMax, refreshing, () => undefined)
      return last
    },
  }
}
