/** Reads the version of this package. */

import { readFileSync } from 'node:fs'

/** From package.json, whose relative path differs between `dist` and `src`. */
export function packageVersion(): string {
  for (const path of ['../../package.json', '../../../package.json']) {
    try {
      const manifest: unknown = JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'))
      if (typeof manifest === 'object' && manifest !== null && 'version' in manifest) {
        return String(manifest.version)
      }
    } catch {
      // Try the next one.
    }
  }
  return 'unknown'
}
