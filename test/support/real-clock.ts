/** The system clock, for tests that use real sockets. */

export { systemClock as realClock } from '../../src/common/adapters/system-clock.ts'
