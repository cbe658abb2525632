/** Spreads requests that arrive together over turns of the event loop, in their order. */

/** @returns a function that calls `begin` at once, or in a later turn if `perTurn` have begun in this one. */
export function createTurns(perTurn: number): (begin: () => void) => void {
  const waiting: (() => void)[] = []
  let left = perTurn
  let isTurnAhead = false
  const turn = (): void => {
    const now = waiting.splice(0, perTurn)
    left = perTurn - now.length
    isTurnAhead = now.length > 0
    if (isTurnAhead) setImmediate(turn)
    for (const begin of now) begin()
  }
  return (begin) => {
    if (!isTurnAhead) {
      isTurnAhead = true
      setImmediate(turn)
    }
    if (left > 0 && waiting.length === 0) {
      left -= 1
      begin()
    } else waiting.push(begin)
  }
}
