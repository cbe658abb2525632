/** Tests how `npm pack` rewrites package.json, because `overrides` do not apply to an installed package. */

import { execFileSync } from 'node:child_process'
import { copyFileSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, expect, test } from 'vitest'
import { freshFolder } from '../../../support/program.ts'

interface Package {
  readonly files: readonly string[]
  readonly bundleDependencies?: readonly string[]
}

const root = fileURLToPath(new URL('../../../../', import.meta.url))
const read = (path: string): string => readFileSync(path, 'utf8')
const { path: folder, remove } = freshFolder('package')
afterAll(remove)

const pack = (moment: 'before' | 'after'): void => {
  execFileSync(process.execPath, [join(root, 'pack.js'), moment], { cwd: folder })
}

test('packing bundles the Riak client, removes the prepare script and then restores package.json', () => {
  const file = join(folder, 'package.json')
  copyFileSync(join(root, 'package.json'), file)
  const original = read(file)
  const bundled = (): unknown => (JSON.parse(read(file)) as Package).bundleDependencies
  pack('before')
  expect(bundled()).toEqual(['basho-riak-client'])
  expect(read(file)).not.toContain('"prepare"')
  // Simulates packing again after an interrupted run.
  pack('before')
  pack('after')
  expect(read(file)).toBe(original)
  expect(bundled()).toBeUndefined()
})

test('the package includes the cluster scripts and the Erlang module', () => {
  const { files } = JSON.parse(read(join(root, 'package.json'))) as Package
  for (const path of ['cluster', 'mapreduce/ringpost_mapreduce.erl']) {
    expect(files).toContain(path)
    expect([path, existsSync(join(root, path))]).toEqual([path, true])
  }
})
