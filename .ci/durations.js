/** A vitest reporter that appends each file's duration to `$TEST_DURATIONS`. The JSON report omits imports and setup hooks. */
import { appendFileSync } from 'node:fs'

export default class DurationsReporter {
  onTestModuleEnd(file) {
    const { collectDuration, duration } = file.diagnostic()
    const seconds = String(Math.round((collectDuration + duration) / 1_000))
    appendFileSync(
      process.env.TEST_DURATIONS,
      `${seconds.padStart(5)} s  ${file.relativeModuleId}\n`,
    )
  }
}
