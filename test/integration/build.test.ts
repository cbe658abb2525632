/** Tests `build.js` on a checkout whose source is a single line, so that each build is fast. */

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, existsSync, mkdirSync, readdirSync } from 'node:fs'
import { statSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { freshFolder } from '../support/program.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))

describe('build.js', () => {
  const { path, remove } = freshFolder('build')
  const checkout = join(path, 'ringpost')
  const main = join(checkout, 'dist/src/main.js')
  const writeMain = (word: string): void => {
    writeFileSync(join(checkout, 'src/main.ts'), `process.stdout.write('${word}\\n')\n`)
  }
  const build = (): void => {
    const { status, stderr } = spawnSync(process.execPath, ['build.js'], { cwd: checkout })
    expect(status, String(stderr)).toBe(0)
  }
  const npx = () => {
    const env = { PATH: process.env['PATH'] ?? '', npm_config_cache: join(path, 'cache') }
    return spawnSync('npx', ['ringpost'], { cwd: checkout, encoding: 'utf8', env })
  }
  const runBuilt = (): string =>
    spawnSync(process.execPath, ['bin/ringpost.js'], { cwd: checkout, encoding: 'utf8' }).stdout

  beforeAll(() => {
    mkdirSync(join(checkout, 'src'), { recursive: true })
    for (const part of ['package.json', 'tsconfig.json', 'build.js', 'bin']) {
      cpSync(join(root, part), join(checkout, part), { recursive: true })
    }
    symlinkSync(join(root, 'node_modules'), join(checkout, 'node_modules'))
  })
  afterAll(remove)

  test('`npx ringpost` runs the existing build without rebuilding', () => {
    writeMain('first')
    build()
    const before = statSync(main)
    writeMain('second')
    expect(npx().stdout).toBe('first\n')
    expect(statSync(main).ino).toBe(before.ino)
  })

  test('a rebuild replaces the output without ever removing the entry point', async () => {
    writeFileSync(join(checkout, 'src/part.ts'), `process.stdout.write('third\\n')\n`)
    writeFileSync(join(checkout, 'src/main.ts'), `await import('./part.js')\n`)
    const staleFile = join(checkout, 'dist/src/gone.js')
    writeFileSync(staleFile, '')
    const building = spawn(process.execPath, ['build.js'], { cwd: checkout, stdio: 'inherit' })
    const ended = once(building, 'exit')
    let missing = 0
    while (building.exitCode === null) {
      if (!existsSync(main)) missing++
      await new Promise((later) => setTimeout(later, 1))
    }
    expect(await ended).toEqual([0, null])
    expect(missing).toBe(0)
    expect(existsSync(staleFile)).toBe(false)
    expect(runBuilt()).toBe('third\n')
    expect(readdirSync(checkout).filter((name) => name.startsWith('.dist'))).toEqual([])
  })

  test('the same sources produce the same file names', () => {
    const names = () => readdirSync(join(checkout, 'dist/program')).toSorted()
    const first = names()
    expect(first.some((name) => name.startsWith('part-'))).toBe(true)
    build()
    expect(names()).toEqual(first)
  })

  test('a failed build leaves the previous output in place', () => {
    writeFileSync(join(checkout, 'src/main.ts'), 'const wrong: number = "text"\n')
    const { status } = spawnSync(process.execPath, ['build.js'], { cwd: checkout })
    expect(status).not.toBe(0)
    expect(runBuilt()).toBe('third\n')
  })

  test('an install builds the code and its declarations without checking types', () => {
    writeFileSync(join(checkout, 'src/unchecked.ts'), 'export const wrong: number = "text"\n')
    const env = { ...process.env, npm_command: 'ci', npm_lifecycle_event: 'prepare' }
    expect(spawnSync(process.execPath, ['build.js'], { cwd: checkout, env }).status).toBe(0)
    expect(readdirSync(join(checkout, 'dist/src'))).toEqual(
      expect.arrayContaining(['unchecked.js', 'unchecked.d.ts']),
    )
  })
})
