import { createJobRunner, type JobRunner } from '../../src/common/jobs/job-runner.ts'
import type { Clock } from '../../src/common/ports.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'

/** A runner without a store, for jobs that need no lease. */
export function localJobRunner(clock: Clock): JobRunner {
  return createJobRunner({
    clock,
    clockCheck: { verify: () => undefined, isCorrect: () => true },
    random: seededRandom(1),
    log: { write: () => undefined },
    openLease({ key }) {
      throw new Error(`the lease ${key} needs a store: use the job runner of a blog`)
    },
  })
}
