/** Optional real-world content. `TEST_CORPUS` names a folder that contains it: see test/README.md. */

import { existsSync } from 'node:fs'
import { resolve } from 'node:path'

const folder = process.env['TEST_CORPUS'] ?? ''

/**
 * @returns undefined if `TEST_CORPUS` is not set.
 * @throws if it is set and the entry is missing, so that a typo cannot skip tests.
 */
export function corpusPath(entry: 'nodejs-blog' | 'theme-preview.xml'): string | undefined {
  if (folder === '') return undefined
  const path = resolve(folder, entry)
  if (!existsSync(path)) throw new Error(`TEST_CORPUS is set, but ${path} does not exist`)
  return path
}
