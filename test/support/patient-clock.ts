import { limits } from '../../src/common/limits.ts'
import type { Clock } from '../../src/common/ports.ts'
import { realClock } from './real-clock.ts'

/** The system clock with a longer deadline for derived writes, so that a save waits for them even on a busy machine. */
export function patientClock(): Clock {
  const clock = realClock()
  const { derivedInlineMsMax } = limits
  return {
    ...clock,
    after: (ms, task) => clock.after(ms === derivedInlineMsMax ? 20 * ms : ms, task),
  }
}
