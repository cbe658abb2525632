/**
 * `npm run surface`: takes what was added into the two records, so that it is held from now on.
 *
 * Run after `tsc`: where a program written for the recorded package no longer compiles, nothing is recorded.
 * With `--check` it writes nothing, and fails if the record of the types is stale. That takes most of a minute, so the gate
 * runs it and `npm test` does not.
 */

import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { generateDtsBundle } from 'dts-bundle-generator'
import { format, type FormatConfig } from 'oxfmt'
import ts from 'typescript'

const at = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

/** The types of all exports in one text, without comments. */
function declarations(): string {
  const [bundle = ''] = generateDtsBundle(
    [
      {
        filePath: at('../../src/index.ts'),
        output: { sortNodes: true, noBanner: true, exportReferencedTypes: false },
      },
    ],
    { preferredConfigPath: at('../../tsconfig.json') },
  )
  const parsed = ts.createSourceFile('package.d.ts', bundle, ts.ScriptTarget.Latest)
  return (
    ts
      .createPrinter({ removeComments: true })
      .printFile(parsed)
      .replace('declare const brand: unique symbol;\n', '')
      .replace(
        // Made by Riak and only handed back: whatever it is now will do.
        /type CausalContext = Uint8Array & \{[^}]*\};/,
        "type CausalContext = import('../../src/riak/riak-kv.ts').Fetched['context'];",
      )
      // Programs are told that posts may get further fields.
      .replace(/declare const unnamed: readonly \[[^\]]*\];\n/, '')
      .replace(
        /type PostFieldName = [^;]*;/,
        "type PostFieldName = import('../../buckets/post-fields.ts').PostFieldName;",
      )
  )
}

const record = at('package.d.ts')
const style = JSON.parse(readFileSync(at('../../.oxfmtrc.json'), 'utf8')) as FormatConfig
const { code } = await format(record, declarations(), style)

if (process.argv.includes('--check')) {
  const { status } = spawnSync('diff', ['-u', record, '-'], { input: code, stdio: ['pipe', 1, 2] })
  if (status !== 0) console.error('test/surface/package.d.ts is stale: run `npm run surface`.')
  process.exitCode = status ?? 1
} else {
  writeFileSync(record, code)
  const options = { stdio: 'inherit', env: { ...process.env, SURFACE: 'record' } } as const
  const lines = ['vitest', 'run', '--project', 'unit', at('surface.test.ts')]
  process.exitCode = spawnSync('npx', lines, options).status ?? 1
}
