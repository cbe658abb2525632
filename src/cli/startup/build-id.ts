/** Distinguishes builds that have the same package version. */

import { existsSync, readFileSync } from 'node:fs'

/** @returns the hash of the compiled code that `build.js` stored, or `source` when running without a build. */
export function readBuildId(): string {
  const file = new URL('../../../build-id', import.meta.url)
  return existsSync(file) ? readFileSync(file, 'utf8').trim() : 'source'
}
