/** Long tests are shortened in CI. Before a release, `npm run test:all` sets TEST_ALL to run them in full. */

export const isFullRun = process.env['TEST_ALL'] === '1'

/** Chooses a count, duration or size: `all` under `npm run test:all`, otherwise `short`. */
export const rounds = (short: number, all: number): number => (isFullRun ? all : short)

/** Returns the first `count` test cases, or all of them under `npm run test:all`. */
export const variants = <T>(count: number, all: readonly T[]): readonly T[] =>
  isFullRun ? all : all.slice(0, count)

/**
 * Samples a cross product, so that any two values of different dimensions still meet in one case. The sample depends only on
 * the cases and their order. Returns all of them under `npm run test:all`.
 *
 * @param dimensions - names a case's value in each dimension.
 */
export function pairwise<T>(
  all: readonly T[],
  dimensions: (testCase: T) => readonly (string | number | boolean)[],
): readonly T[] {
  if (isFullRun) return all
  const pairsOf = all.map((testCase) => {
    const values = dimensions(testCase).map((value, dimension) => `${dimension}=${value}`)
    return values.flatMap((value, at) => values.slice(at + 1).map((other) => `${value}\n${other}`))
  })
  const met = new Set<string>()
  const chosen = new Set<number>()
  for (let wanted = pairsOf[0]?.length ?? 0; wanted > 0; wanted--) {
    for (const [at, pairs] of pairsOf.entries()) {
      if (pairs.filter((pair) => !met.has(pair)).length < wanted) continue
      chosen.add(at)
      for (const pair of pairs) met.add(pair)
    }
  }
  return all.filter((_, at) => chosen.has(at))
}

/**
 * Samples a table with two dimensions, which `pairwise` cannot shorten. Each row gets every `stride`th case, so that any `stride`
 * successive rows have all of them. Returns all cases under `npm run test:all`.
 */
export const staggered = <T>(row: number, stride: number, all: readonly T[]): readonly T[] =>
  isFullRun ? all : all.filter((_, at) => (at + row) % stride === 0)
