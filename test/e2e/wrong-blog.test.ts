/** Commands with a wrong data folder or a misspelt site. */

import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command } from 'commander'
import { expect, onTestFinished, test } from 'vitest'

import { createProgram } from '../../src/cli/commands/program.ts'
import { systemTerminal } from '../../src/common/terminal/terminal.ts'
import { startRiak } from '../../src/embedded/testing/index.ts'
import { bucketTypes } from '../../src/testing/bucket-types.ts'
import { createToken, runToEnd, stage } from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'

const { path, env } = stage('wrong-blog')

const mayCreate = ['serve', 'import', 'author add', 'site add', 'token create', 'riak start']
const useOwnNodes = ['simulate', 'chaos']
const opensNoBlog = /^riak(?! checkpoint)/

/** Every command with a value for each required argument and option. */
function listCommands(parent: Command, names: readonly string[] = []): [string, string[]][] {
  return parent.commands.flatMap((command): [string, string[]][] => {
    const words = [...names, command.name()]
    if (command.commands.length > 0) return listCommands(command, words)
    const values = command.registeredArguments.filter(({ required }) => required).map(() => 'title')
    const options = command.options
      .filter(({ mandatory }) => mandatory)
      .flatMap(({ long = '', argChoices }) => [long, argChoices?.[0] ?? 'NODE'])
    return [[words.join(' '), [...words, ...values, ...options]]]
  })
}

const commands = listCommands(createProgram(systemTerminal(), '0.0.0')).filter(
  ([name]) => ![...mayCreate, ...useOwnNodes].includes(name),
)

/** The first command of each group runs as a process, which shows that the bundle can load the group's code. */
const isFirstOfGroup = (name: string): boolean =>
  commands.find(([, [group]]) => group === name.split(' ')[0])?.[0] === name

async function expectExit(code: number, command: string, variables = {}): Promise<string> {
  const result = await runInProcess(command.split(' '), { ...env(), ...variables }, { cwd: path() })
  expect(result.code, result.output).toBe(code)
  return result.output
}

async function startNode(): Promise<string> {
  const node = await startRiak({ ringSize: 8, bucketTypes })
  onTestFinished(() => node.stop())
  return `${node.host}:${node.pbPort}`
}

const writePost = (): void => {
  mkdirSync(join(path(), 'posts'))
  writeFileSync(join(path(), 'posts/ferry.md'), '---\ntitle: Ferry\ndate: 2019-05-01\n---\n\nNoon.')
}

test.each(commands)('%s creates nothing in a folder without a blog', async (name, words) => {
  const args = words.includes('NODE') ? words.with(words.indexOf('NODE'), await startNode()) : words
  const runCommand = isFirstOfGroup(name) ? runToEnd : runInProcess
  const { code, output } = await runCommand(args, env(), { cwd: path() })
  expect(readdirSync(path())).toEqual([])
  if (opensNoBlog.test(name)) return
  expect(output).toContain(join(path(), 'data'))
  expect(code, output).toBe(name === 'doctor' ? 1 : 2)
})

test('import --dry-run and a command for a misspelt site create no blog', async () => {
  writePost()
  const variables = { TMPDIR: path(), NODE_DISABLE_COMPILE_CACHE: '1' }
  const args = ['import', 'posts', '--dry-run']
  const { code, output } = await runToEnd(args, { ...env(), ...variables }, { cwd: path() })
  expect(code, output).toBe(0)
  expect(output).toContain('created 1,')
  expect(output).not.toContain('Created a new blog')
  await expectExit(2, 'token create --name me --site blgo')
  expect(readdirSync(path())).toEqual(['posts'])
})

test('a site must be served or have data, except for import', async () => {
  writePost()
  await expectExit(0, 'site add garden --url https://garden.example')
  await expectExit(0, 'settings set title Garden --site garden')
  await expectExit(0, 'site remove garden')
  await expectExit(0, 'export garden.zip --site garden')
  await expectExit(0, 'import posts --site ferries')
  await expectExit(0, 'index verify --site ferries')

  await expectExit(0, 'import posts --dry-run --site blgo')
  const sites = 'available sites: blog, ferries, garden'
  for (const command of ['settings set title Typo', 'token create --name me', 'export typo.zip'])
    expect(await expectExit(2, `${command} --site blgo`)).toContain(sites)
  expect(await expectExit(1, 'doctor --site blgo')).toContain(sites)
  expect(await expectExit(2, 'export typo.zip', { RINGPOST_SITE: 'blgo' })).toContain(sites)
})

test('on a cluster, export fails for a site without data, also after other commands', async () => {
  const cluster = { RIAK_NODES: await startNode() }
  await createToken({ ...env(), ...cluster })
  const misspelt = { ...cluster, RINGPOST_SITE: 'blgo' }
  await expectExit(0, 'cache reset', misspelt)
  for (const command of ['export blog.zip', 'graph export --format cypher'])
    expect(await expectExit(2, command, misspelt)).toContain('the site "blgo" has no data')
  expect(await expectExit(2, 'token list --site blgo', cluster)).toContain('available sites: blog')
  await expectExit(0, 'export blog.zip', cluster)
})
