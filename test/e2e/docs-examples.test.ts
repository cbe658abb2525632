/** Runs every example in the README and the manual that imports `ringpost`. */

import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { marked, type Tokens } from 'marked'
import { expect, test } from 'vitest'

import { freePort, run, runToEnd, stage, until } from '../support/program.ts'

const root = join(import.meta.dirname, '../..')
const { path, remember } = stage('docs-examples')

function listExamples(page: string) {
  const blocks: Tokens.Code[] = []
  void marked.walkTokens(marked.lexer(readFileSync(join(root, page), 'utf8')), (token) => {
    if (token.type === 'code') blocks.push(token as Tokens.Code)
  })
  return blocks
    .filter(({ text }) => /(?:from |import\()['"]ringpost['"/]/.test(text))
    .map(({ text }, at) => ({ page, number: at + 1, code: text }))
}

const pages = ['README.md', ...readdirSync(join(root, 'docs')).map((name) => `docs/${name}`)]
const examples = pages.flatMap(listExamples)

test('the search for examples finds each kind', () => {
  for (const call of ['openStore(', 'createApp(', 'startCluster(', 'export default'])
    expect(examples.map(({ code }) => code).join()).toContain(call)
})

test.each(examples)('example $number of $page runs', async ({ code }) => {
  const [cwd, script, port] = [path(), join(path(), 'example.mjs'), await freePort()]
  mkdirSync(join(cwd, 'node_modules'))
  symlinkSync(root, join(cwd, 'node_modules/ringpost'))
  symlinkSync(join(root, 'node_modules/@hono'), join(cwd, 'node_modules/@hono'))
  const isServer = code.includes('port: 3000')
  writeFileSync(script, isServer ? code.replaceAll('3000', String(port)) : code)

  if (isServer) {
    const server = remember(run([], { SESSION_SECRET: 's'.repeat(32) }, { script, cwd }))
    const isReady = async () => (await fetch(`http://127.0.0.1:${port}`)).ok
    await until(
      'it responds or exits',
      60_000,
      async () => server.child.exitCode !== null || isReady(),
    )
    expect(server.child.exitCode, server.output()).toBeNull()
    return
  }
  const simulation = '--seed 1 --nodes 3 --faults none --duration 5'.split(' ')
  const { code: exitCode, output } = code.includes('export default')
    ? await runToEnd(['simulate', '--scenario', script, ...simulation], {}, { cwd })
    : await runToEnd([], {}, { script, cwd })
  expect(exitCode, output).toBe(0)
})
