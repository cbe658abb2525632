/** Computes percentiles within a round and medians across rounds. */

/** The result of repeating one operation for a few seconds. */
export interface Round {
  /** The number of completed operations. */
  readonly operations: number
  readonly seconds: number
  /** Latency in ms. */
  readonly p50: number
  readonly p99: number
}

export interface Summary {
  readonly perSecond: number
  /** Latency in ms. */
  readonly p50: number
  readonly p99: number
}

/**
 * Nearest rank: the smallest value that at least this share of all values do not exceed.
 *
 * @param sorted - ascending, at least one.
 * @param share - 0 < share ≤ 1.
 */
export function percentile(sorted: ArrayLike<number>, share: number): number {
  const rank = Math.max(1, Math.ceil(share * sorted.length))
  const value = sorted[rank - 1]
  if (value === undefined) throw new RangeError('cannot compute a percentile of no values')
  return value
}

/** For an even count, returns the mean of the two middle values. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b)
  const upper = sorted[Math.floor(sorted.length / 2)]
  const lower = sorted[Math.ceil(sorted.length / 2) - 1]
  if (upper === undefined || lower === undefined)
    throw new RangeError('cannot compute the median of no values')
  return (upper + lower) / 2
}

/** @param latencies - at least one latency in ms, in any order. */
export function summariseRound(latencies: Float64Array, seconds: number): Round {
  const sorted = latencies.toSorted()
  return {
    operations: sorted.length,
    seconds,
    p50: percentile(sorted, 0.5),
    p99: percentile(sorted, 0.99),
  }
}

/** Takes the median of each metric, so that one slow round has no effect. */
export function summarise(rounds: readonly Round[]): Summary {
  return {
    perSecond: median(rounds.map(throughput)),
    p50: median(rounds.map((round) => round.p50)),
    p99: median(rounds.map((round) => round.p99)),
  }
}

/** Operations per second. */
export const throughput = (round: Round): number => round.operations / round.seconds

export interface Pair {
  readonly value: number
  readonly floor: number
}

/**
 * Pairs each round with the baseline's round, and takes the median of each side.
 *
 * @param floors - one per round, or a fixed target.
 */
export function pairRounds(
  values: readonly number[],
  floors: readonly number[] | number,
): Pair & { readonly pairs: readonly Pair[] } {
  const pairs = values.map((value, round) => ({
    value,
    floor: typeof floors === 'number' ? floors : floors[round]!,
  }))
  return { value: median(values), floor: median(pairs.map(({ floor }) => floor)), pairs }
}
