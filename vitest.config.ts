import { defineConfig } from 'vitest/config'
import { BaseSequencer } from 'vitest/node'
import type { TestSpecification } from 'vitest/node'

/** Files of minutes, the longest first. None of them may be left over when all others are done. */
const long = [
  'live/live',
  'stories/commands',
  'simulator/simulator',
  'browser/pages',
  'browser/walk',
  'browser/leaving',
  'browser/hostile',
  'stories/hostile-riak',
  'stories/cluster-words',
  'stories/failover-servers',
  'browser/weight',
  'browser/writing',
  'stories/failover-all-gone',
  'integration/page-reads',
  'integration/import-size',
  'integration/index-jobs-pb',
]

class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const place = ({ moduleId }: TestSpecification): number => {
      const at = long.findIndex((name) => moduleId.endsWith(`/test/${name}.test.ts`))
      return at === -1 ? long.length : at
    }
    return (await super.sort(files)).sort((a, b) => place(a) - place(b))
  }
}

const project = (name: string, include: string[], testTimeout: number) => ({
  test: { name, include, testTimeout, hookTimeout: testTimeout },
})

export default defineConfig({
  test: {
    // As many as the gate has cores; unit tests wait now and then, so `npm test` takes more.
    maxWorkers: 2,
    sequence: { sequencer: LongFirst },
    coverage: {
      provider: 'v8',
      include: ['src/**', 'buckets/**', 'mapreduce/**'],
      reporter: ['text-summary'],
    },
    projects: [
      {
        test: {
          name: 'unit',
          include: [
            'test/{unit,surface}/**/*.test.{ts,tsx}',
            'test/tidy.test.ts',
            'src/embedded/test/**/*.test.ts',
          ],
          setupFiles: ['test/support/seed.ts', 'test/support/stop-blogs.ts'],
          testTimeout: 60_000,
          hookTimeout: 60_000,
          // Sources are loaded once a process, not once a file: no module of ours may keep what a test did.
          isolate: false,
          // A process that has compiled many patterns gets its next ones unoptimised from V8; they need more room.
          execArgv: ['--no-regexp-optimization'],
        },
      },
      project('budgets', ['test/bench/budgets/*.test.ts'], 60_000),
      project('contract', ['test/contract/**/*.test.ts'], 60_000),
      {
        test: {
          name: 'integration',
          include: ['test/integration/**/*.test.{ts,tsx}'],
          testTimeout: 300_000,
          hookTimeout: 300_000,
          isolate: false,
        },
      },
      {
        test: {
          name: 'stories',
          include: ['test/{stories,scenario}/**/*.test.ts'],
          testTimeout: 1_200_000,
          hookTimeout: 1_200_000,
          isolate: false,
        },
      },
      {
        test: {
          name: 'browser',
          include: ['test/browser/**/*.test.ts'],
          globalSetup: ['test/browser/set-up.ts'],
          testTimeout: 300_000,
          hookTimeout: 300_000,
          isolate: false,
        },
      },
      project('simulator', ['test/simulator/**/*.test.ts'], 600_000),
      project('containers', ['test/containers/**/*.test.ts'], 600_000),
      {
        test: {
          name: 'live',
          include: ['test/live/**/*.test.ts'],
          globalSetup: ['test/live/set-up.ts'],
          testTimeout: 1_200_000,
          hookTimeout: 600_000,
        },
      },
    ],
  },
})
