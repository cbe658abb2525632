/** Long tests are shortened in CI. Before a release, `npm run test:all` sets TEST_ALL to run them in full. */

export const isFullRun = process.env['TEST_ALL'] === '1'

/** Chooses a count, duration or size: `all` under `npm run test:all`, otherwise `short`. */
export const rounds = (short: number, all: number): number => (isFullRun ? all : short)

/** Chooses the variants of a repeated check: all under `npm run test:all`, otherwise the first `short`. */
export const variants = <T>(short: number, all: readonly T[]): readonly T[] =>
  isFullRun ? all : all.slice(0, short)
