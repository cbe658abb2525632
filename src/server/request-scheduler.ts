/** Spreads bursts of requests over event loop turns, in FIFO order. */

/**
 * @param perTurn - how many requests may start per turn, given the oldest one's waiting time.
 * @returns a function that calls `begin` immediately or in a later turn.
 */
export function createTurns(perTurn: (waitedMs: number) => number): (begin: () => void) => void {
  const waiting: { readonly begin: () => void; readonly sinceMs: number }[] = []
  let left = perTurn(0)
  let isTurnAhead = false
  const turn = (): void => {
    const [first] = waiting
    left = perTurn(first === undefined ? 0 : performance.now() - first.sinceMs)
    isTurnAhead = first !== undefined
    if (isTurnAhead) setImmediate(turn)
    for (const { begin } of waiting.splice(0, left)) {
      left -= 1
      begin()
    }
  }
  return (begin) => {
    if (!isTurnAhead) {
      isTurnAhead = true
      setImmediate(turn)
    }
    if (left > 0 && waiting.length === 0) {
      left -= 1
      begin()
    } else waiting.push({ begin, sinceMs: performance.now() })
  }
}
