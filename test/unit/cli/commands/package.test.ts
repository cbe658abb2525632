/** Tests how `npm pack` rewrites package.json, and restores it. */

import { execFileSync, spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, expect, test } from 'vitest'
import manifest from '../../../../package.json' with { type: 'json' }
import { freshFolder, until } from '../../../support/program.ts'

interface Package {
  readonly files: readonly string[]
  readonly bundleDependencies?: readonly string[]
}

const root = fileURLToPath(new URL('../../../../', import.meta.url))
const read = (path: string): string => readFileSync(path, 'utf8')
const { path: folder, remove } = freshFolder('package')
const file = join(folder, 'package.json')
const original = read(join(root, 'package.json'))

beforeAll(() => {
  for (const name of ['package.json', 'package-lock.json', 'pack.js'])
    copyFileSync(join(root, name), join(folder, name))
  for (const name of ['build.js', ...Object.values(manifest.exports).map(({ types }) => types)]) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), '')
  }
})
afterAll(remove)

const pack = (moment: 'before' | 'after'): void => {
  execFileSync(process.execPath, [join(root, 'pack.js'), moment], { cwd: folder })
}

test('packing bundles the Riak client, removes the prepare script and then restores package.json', () => {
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

test('package.json is restored when npm fails before postpack', async () => {
  const args = ['pack', '--no-update-notifier', '--loglevel=error', '--pack-destination', 'missing']
  expect(spawnSync('npm', args, { cwd: folder, encoding: 'utf8' }).stderr).toMatch(/ENOENT.*\.tgz/)
  await until('package.json is restored', 30_000, () => read(file) === original)
})

test('the package includes the cluster scripts and the Erlang module', () => {
  const { files } = JSON.parse(read(join(root, 'package.json'))) as Package
  for (const path of ['cluster', 'mapreduce/ringpost_mapreduce.erl']) {
    expect(files).toContain(path)
    expect([path, existsSync(join(root, path))]).toEqual([path, true])
  }
})
