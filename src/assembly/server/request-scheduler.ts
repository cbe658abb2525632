/** Spreads bursts of requests over event loop turns, in FIFO order. */

/**
 * @param perTurn - how many requests may start per turn, given the oldest one's waiting time.
 * @returns a function that calls `begin` immediately or in a later turn.
 */
export function createRequestScheduler(
  perTurn: (waitedMs: number) => number,
): (begin: () => void) => void {
  const waiting: { readonly begin: () => void; readonly sinceMs: number }[] = []
  let budget = perTurn(0)
  let isScheduled = false
  const turn = (): void => {
    const [first] = waiting
    budget = perTurn(first === undefined ? 0 : performance.now() - first.sinceMs)
    isScheduled = first !== undefined
    if (isScheduled) setImmediate(turn)
    for (const { begin } of waiting.splice(0, budget)) {
      budget -= 1
      begin()
    }
  }
  return (begin) => {
    if (!isScheduled) {
      isScheduled = true
      setImmediate(turn)
    }
    if (budget > 0 && waiting.length === 0) {
      budget -= 1
      begin()
    } else waiting.push({ begin, sinceMs: performance.now() })
  }
}
