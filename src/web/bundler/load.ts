/** Loads browser bundles from `dist/browser`, or compiles them when running from source (`npm run dev`, tests). */

import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { compileBundle, type Esbuild } from './compile.ts'

const isRunningFromSource = new URL(import.meta.url).pathname.endsWith('.ts')
/** The repository root when running from source, otherwise `dist`. */
const root = fileURLToPath(new URL('../../../', import.meta.url))

/** @param name - a bundle listed in `compile.ts`. The result is not cached. */
export function loadBundle(name: string): string {
  return isRunningFromSource
    ? compileBundle(createRequire(import.meta.url)('esbuild') as Esbuild, root, name)
    : readFileSync(join(root, 'browser', name), 'utf8')
}
