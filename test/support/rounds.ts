/** Long tests are shortened in CI. Before a release, `npm run test:all` sets TEST_ALL to run them in full. */

export const isFullRun = process.env['TEST_ALL'] === '1'

/** Chooses a count, duration or size: `all` under `npm run test:all`, otherwise `short`. */
export const rounds = (short: number, all: number): number => (isFullRun ? all : short)

/** Returns the first `count` test cases, or all of them under `npm run test:all`. */
export const variants = <T>(count: number, all: readonly T[]): readonly T[] =>
  isFullRun ? all : all.slice(0, count)
