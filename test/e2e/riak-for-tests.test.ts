/**
 * Runs the examples in `docs/riak-for-tests.md` in a project that has the `src/embedded` package and its dependencies,
 * but no blog code.
 */

import { execFileSync, spawnSync } from 'node:child_process'
import {
  chmodSync,
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { freshFolder } from '../support/program.ts'

interface Manifest {
  readonly version: string
  readonly bin: Readonly<Record<string, string>>
  readonly dependencies: Readonly<Record<string, string>>
}

const root = fileURLToPath(new URL('../..', import.meta.url))
const page = readFileSync(join(root, 'docs/riak-for-tests.md'), 'utf8')
const folder = freshFolder('example')
const project = join(folder.path, 'shop')
const installed = join(project, 'node_modules/ringpost-riak')

const readManifest = (packageFolder: string): Manifest =>
  JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8')) as Manifest

function link(target: string, path: string): void {
  mkdirSync(dirname(path), { recursive: true })
  symlinkSync(target, path)
}

/**
 * Packs a copy, because `npm pack` writes next to sources that other tests are reading. @returns the tarball's path.
 */
function pack(): string {
  const checkout = join(folder.path, 'checkout')
  for (const name of ['src', 'package.json', 'tsconfig.json', 'LICENSE']) {
    cpSync(join(root, name), join(checkout, name), { recursive: true })
  }
  link(join(root, 'node_modules'), join(checkout, 'node_modules'))
  const cwd = join(checkout, 'src/embedded')
  execFileSync('npm', ['pack', '--no-update-notifier'], { cwd, stdio: 'pipe' })
  return join(cwd, `ringpost-riak-${readManifest(root).version}.tgz`)
}

beforeAll(() => {
  mkdirSync(installed, { recursive: true })
  execFileSync('tar', ['-xzf', pack(), '--strip-components=1', '-C', installed])
  // Reproduce the result of `npm init -y` and `npm install` without a registry.
  writeFileSync(join(project, 'package.json'), '{ "name": "shop", "type": "commonjs" }')
  const { bin, dependencies } = readManifest(installed)
  for (const [name, file] of Object.entries(bin)) {
    chmodSync(join(installed, file), 0o755)
    link(join(installed, file), join(project, 'node_modules/.bin', name))
  }
  for (const name of [...Object.keys(dependencies), 'vitest', 'basho-riak-client']) {
    link(join(root, 'node_modules', name), join(project, 'node_modules', name))
  }
  for (const [, text = ''] of page.matchAll(/```(?:js|py|go)\n([^]*?)```/g)) {
    const [, name] = /^(?:\/\/|#) (\S+)\n/.exec(text) ?? []
    if (name !== undefined) writeFileSync(join(project, name), text)
  }
})
afterAll(folder.remove)

function expectToPass(program: string, args: readonly string[], cwd = project): string {
  const { VITEST: _, ...env } = process.env
  const { status, stdout, stderr } = spawnSync(program, args, { cwd, env, encoding: 'utf8' })
  expect(status, stdout + stderr).toBe(0)
  return stdout
}

const commandSucceeds = (program: string, ...args: readonly string[]): boolean =>
  spawnSync(program, args).status === 0

test.for([
  ['vitest', ['node', 'node_modules/vitest/vitest.mjs', 'run', 'carts.test.mjs'], true],
  ['node:test', ['node', '--test', 'failover.test.mjs'], true],
  ['users', ['node', '--test', 'users.test.mjs'], true],
  ['pytest', ['python3', '-m', 'pytest', '-q'], commandSucceeds('python3', '-c', 'import pytest')],
  ['Go', ['go', 'test', 'carts_test.go'], commandSucceeds('go', 'version')],
] as const)('the example for %s passes', ([, [program, ...args], isInstalled], { skip }) => {
  if (!isInstalled) skip(`${program} is not installed`)
  expectToPass(program, args)
})

test('the package contains no blog code and uses the same dependency versions as the blog', () => {
  expect(readdirSync(join(installed, 'dist'))).toEqual(['src'])
  expect(readdirSync(join(installed, 'dist/src'))).toEqual(['common', 'embedded', 'riak'])
  expect(readdirSync(join(installed, 'dist/src/riak'))).toEqual(['protocol'])
  expect(readManifest(root).dependencies).toMatchObject(readManifest(installed).dependencies)
})

test("the package's CLI prints its version", () => {
  const printed = expectToPass(join(project, 'node_modules/.bin/ringpost'), ['--version'])
  expect(printed.trim()).toBe(readManifest(root).version)
})

test.for([
  ['ringpost-riak', project],
  ['ringpost/riak', root],
] as const)('%s persists data in a folder and runs JavaScript MapReduce on it', ([name, cwd]) => {
  const program = `
    import { startRiak } from '${name}'
    const options = { folder: process.argv[1], javascript: true }
    const send = ({ httpPort }, method, path, body) =>
      fetch('http://127.0.0.1:' + httpPort + path, { method, body, headers: { 'content-type': 'application/json' } })
    const first = await startRiak(options)
    await send(first, 'PUT', '/buckets/shop/keys/ann', '"tea"')
    await first.stop()
    const second = await startRiak(options)
    const job = { inputs: 'shop', query: [{ map: { language: 'javascript', name: 'Riak.mapValuesJson' } }] }
    console.log(await (await send(second, 'POST', '/mapred', JSON.stringify(job))).text())
    await second.stop()`
  expect(
    expectToPass('node', ['--input-type=module', '-e', program, join(folder.path, name)], cwd),
  ).toBe('["tea"]\n')
})
