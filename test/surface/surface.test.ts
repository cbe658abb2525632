/**
 * What others rely on is still there: each line of `surface.txt` is one promise to them.
 *
 * `npm run surface` records what is added, and from then on it is held as well.
 */

import { readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { surfaceNow } from './surface.ts'

const file = new URL('./surface.txt', import.meta.url)

const advice =
  'These lines of test/surface/surface.txt no longer hold. Programs, scripts or bookmarks of others need them: ' +
  'keep what they name. Where nobody can miss it, delete the line, and say so in CHANGELOG.md.'

const offered = await surfaceNow()
const readRecord = (): string[] => readFileSync(file, 'utf8').trimEnd().split('\n')
if (process.env['SURFACE'] === 'record') {
  writeFileSync(file, `${[...new Set([...readRecord(), ...offered])].sort().join('\n')}\n`)
}
const recorded = readRecord()

function without(lines: readonly string[], others: readonly string[]): string[] {
  const known = new Set(others)
  return lines.filter((line) => !known.has(line))
}

test('every address, command, flag, variable, metric and format that was offered is offered still', () => {
  expect(without(recorded, offered), advice).toEqual([])
})

test('what is offered is recorded', () => {
  expect(without(offered, recorded), 'Run `npm run surface` to record these lines.').toEqual([])
})
