/** Closed-loop load: each loop starts its next operation when the previous one finishes. */

import { type Round, summariseRound } from './statistics.ts'

/**
 * @param operation - receives a sequence number.
 * @param options.batch - the round continues until its number of operations is a positive multiple of this.
 */
export async function measureLoops(
  operation: (n: number) => Promise<void>,
  options: { readonly concurrency: number; readonly seconds: number; readonly batch?: number },
): Promise<Round> {
  const { batch = 1 } = options
  const latencies: number[] = []
  const beganMs = performance.now()
  const endMs = beganMs + options.seconds * 1_000
  let n = 0
  async function loop(): Promise<void> {
    for (let now = performance.now(); n === 0 || n % batch !== 0 || now < endMs;) {
      await operation(n++)
      const then = now
      now = performance.now()
      latencies.push(now - then)
    }
  }
  await Promise.all(Array.from({ length: options.concurrency }, loop))
  return summariseRound(Float64Array.from(latencies), (performance.now() - beganMs) / 1_000)
}
