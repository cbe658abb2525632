/** Measures several systems in alternating rounds, so that changes in machine speed affect all of them. */

import { setTimeout as rest } from 'node:timers/promises'
import { formatNumber } from './report.ts'
import { type Round, median, pairRounds, summarise, throughput } from './statistics.ts'
import type { Context } from './suite.ts'

const restMs = 300

/** A system under test, such as `wordpress` in `peer.home@wordpress`. */
export interface Contender {
  readonly name: string
  /** The total CPU time of its processes. */
  readonly cpuMs: () => number
}

/** WordPress and Ghost complete too few requests in a short round. */
export const roundSeconds = ({ seconds }: Context): number => Math.max(seconds, 1.5)

/**
 * @param contenders - the first is the baseline.
 * @param runRound - round 0 is the warm-up.
 */
export async function compareInRounds<T extends Contender>(
  { logProgress, addResult, rounds }: Context,
  benchmark: string,
  contenders: readonly T[],
  runRound: (contender: T, round: number) => Promise<Round>,
): Promise<void> {
  logProgress(benchmark)
  const measured = contenders.map((contender) => ({
    contender,
    results: [] as Round[],
    micros: [] as number[],
  }))
  for (let round = 0; round <= rounds; round++) {
    for (const { contender, results, micros } of measured) {
      const before = contender.cpuMs()
      const result = await runRound(contender, round)
      if (round > 0) {
        results.push(result)
        micros.push(((contender.cpuMs() - before) * 1_000) / result.operations)
      }
      await rest(restMs)
    }
  }
  const floors = measured[0]!.results.map(throughput)
  for (const { contender, results, micros } of measured) {
    const name = `${benchmark}@${contender.name}`
    logProgress(`${name}: CPU µs by round: ${micros.map(formatNumber).join('; ')}`)
    const { p50, p99 } = summarise(results)
    const rates = pairRounds(results.map(throughput), floors)
    addResult({ name, ...rates, unit: 'requests/s', p50, p99, cpuMicros: median(micros) })
  }
}
