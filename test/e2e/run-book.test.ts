/** Checks the commands and settings in `cluster/README.md`, `docker-compose.yml` and the Riak configuration files. */

import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { bucketTypes } from '../../buckets/bucket-types.ts'
import helpTexts from '../../src/embedded/console/help-texts.json' with { type: 'json' }
import {
  addEmbeddedAdmin,
  clusterFolder,
  createMockCommands,
  type MockCommands,
} from '../support/cluster-scripts.ts'
import { whyNoErlang } from '../support/erlang-jobs.ts'
import { freeBasePort, freshFolder, run, runToEnd, until, type Run } from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'

const read = (path: string): string =>
  readFileSync(fileURLToPath(new URL(`../../${path}`, import.meta.url)), 'utf8')
const runBook = read('cluster/README.md')
/** The runbook's shell code blocks, without indentation. */
const blocks = [...runBook.matchAll(/^( *)```sh\n([^]*?)^ *```$/gm)].map((block) =>
  (block[2] ?? '').replaceAll(new RegExp(`^${block[1] ?? ''}`, 'gm'), ''),
)
const code = [...blocks, ...[...runBook.matchAll(/`([^`\n]+)`/g)].map((found) => found[1] ?? '')]

/** Returns the distinct matches of a pattern in the runbook's code. */
const findInCode = (pattern: RegExp): readonly string[] => [
  ...new Set(code.flatMap((text) => [...text.matchAll(pattern)].map((found) => found[1] ?? ''))),
]

const scripts = readdirSync(clusterFolder).filter((name) => name.endsWith('.sh'))
const adminCommands = findInCode(/\briak admin ([a-z-]+(?: [a-z][a-z_-]+)?)/g)
/** These commands need several nodes. On a single embedded node, they print their usage. */
const multiNodeCommands = [
  'cluster force-replace',
  'cluster join',
  'cluster leave',
  'cluster location',
  'cluster replace',
  'down riak',
]

const claimSettings = ['choose_claim_fun = choose_claim_v4', 'full_rebalance_onleave = on']

describe('cluster runbook', () => {
  test.each(blocks.map((block) => [block.split('\n')[0], block]))(
    'the block starting with "%s" is valid shell syntax',
    (_, block) => {
      const { status, stderr } = spawnSync('sh', ['-n'], { input: block, encoding: 'utf8' })
      expect([status, stderr]).toEqual([0, ''])
    },
  )

  test('mentions every script in cluster/, and only scripts and options that exist', () => {
    const mentioned = findInCode(/\b(?:cluster\/)?([a-z-]+\.sh)\b/g)
    expect([...mentioned].sort()).toEqual(scripts)
    for (const option of findInCode(/\.sh (--[a-z-]+)/g)) {
      const texts = scripts.map((name) => read(`cluster/${name}`))
      expect(
        texts.some((text) => text.includes(`${option}) `)),
        option,
      ).toBe(true)
    }
  })

  test.each(
    findInCode(/\bringpost ((?:index|riak|doctor|token|author|serve|import)(?: [a-z-]+)?)/g),
  )('`ringpost %s` exists', async (command) => {
    const { code: exitCode, output } = await runToEnd([...command.split(' '), '--help'])
    expect(exitCode).toBe(0)
    expect(output).toMatch(new RegExp(`^Usage: ringpost ${command}\\b`))
  })

  test.each(['README.md', 'cluster/README.md'])(
    '%s installs the MapReduce module before a new node receives partitions',
    (path) => {
      const procedures = read(path)
        .split(/^(?:## |\*\*If )/m)
        .filter((text) => text.includes('cluster join'))
      expect(procedures).not.toEqual([])
      for (const text of procedures) {
        expect(text.split('cluster commit')[0]).toContain('cluster/install-module.sh')
      }
    },
  )

  test('improves an existing ring with the settings of riak.conf and a distinct location per node', () => {
    const section = runBook.split(/^## /m).find((text) => text.startsWith('Improve the ring')) ?? ''
    expect(section.match(/\w+ = \w+/g)).toEqual(claimSettings)
    expect(new Set(section.match(/cluster location \w+/g)).size).toBe(3)
  })

  test('the rolling restart waits for the blog around each restart, and stops at the first failed step', () => {
    const folder = freshFolder('rolling-restart')
    onTestFinished(() => folder.remove())
    const commands = createMockCommands(folder.path)
    // Like Riak's, this chkconfig exits with 0 even if the configuration is invalid.
    commands.add(
      'step',
      `echo "$*" >>"$LOG"
      [ "$(grep -c . "$LOG")" != "$FAILING_STEP" ] && echo 'config is OK' || [ "$4" = chkconfig ]\n`,
    )
    const block = blocks.find((text) => text.includes('systemctl restart riak')) ?? ''
    const script = block.replaceAll(/^ *(?:cluster\/|ssh )/gm, 'step ')
    const restart = (failingStep: number) => {
      const env = { FAILING_STEP: String(failingStep), LOG: `${folder.path}/${failingStep}.log` }
      return [commands.shell(script, env).code, readFileSync(env.LOG, 'utf8').trimEnd().split('\n')]
    }
    const steps = [1, 2, 3, 4, 5].flatMap((node) => [
      'wait-settled.sh https://blog.example.net',
      `riak${node} sudo riak chkconfig`,
      `riak${node} sudo systemctl restart riak`,
      'wait-settled.sh https://blog.example.net',
    ])
    expect(restart(0)).toEqual([0, steps])
    for (const step of [1, 2, 3, 4, 20]) expect(restart(step)).toEqual([1, steps.slice(0, step)])
  })

  test('uses only riak admin commands that Riak has', () => {
    const [adminUsage, clusterUsage] = [helpTexts.admin.join('\n'), helpTexts.cluster.join('\n')]
    const known = new Set(`${adminUsage} ${clusterUsage}`.split(/[\s|<>]+/))
    expect(adminCommands.length).toBeGreaterThan(10)
    for (const command of adminCommands) {
      const [first = '', second] = command.split(' ')
      expect(known, command).toContain(first)
      if (first === 'cluster') expect(clusterUsage, command).toContain(`   ${second} `)
    }
  })
})

describe('runbook commands on an embedded node', () => {
  let folder: ReturnType<typeof freshFolder>
  let commands: MockCommands
  let node: Run
  let env: Readonly<Record<string, string>>

  beforeAll(async () => {
    folder = freshFolder('run-book')
    env = { RINGPOST_DATA: `${folder.path}/data`, RIAK_ADMIN: 'riak admin', RIAK_LOOK_S: '0' }
    commands = createMockCommands(folder.path)
    addEmbeddedAdmin(commands)
    const base = await freeBasePort()
    node = run(['riak', 'start', '--riak-open', '--base-port', String(base)], env)
    await until('the node is up', 60_000, () => node.stdout().includes(`127.0.0.1:${base + 17}`))
  })
  afterAll(async () => {
    await node.kill('SIGINT')
    folder.remove()
  })

  const sh = (command: string): ReturnType<MockCommands['shell']> => commands.shell(command, env)

  test('every riak admin command succeeds unless it needs several nodes', async () => {
    const failed: string[] = []
    for (const command of adminCommands) {
      const result = await runInProcess(['riak', 'admin', ...command.split(' ')], env)
      if (result.code !== 0) failed.push(command)
    }
    expect(failed.sort()).toEqual(multiNodeCommands)
  })

  test('the nightly backup replaces its export, and keeps it if the environment is missing', () => {
    const script = blocks.find((block) => /ringpost export .*--allow-node-down/.test(block)) ?? ''
    const backups = `${folder.path}/backups`
    const command = script.replace('/mnt/backup', `'${backups}'`)
    expect([sh(command).code, sh(command).code]).toEqual([0, 0])
    expect(commands.shell(command, { RINGPOST_DATA: `${folder.path}/none` }).code).toBe(2)
    expect(readdirSync(backups)).toEqual(['blog.zip'])
  })

  const outputs: Readonly<Record<string, RegExp>> = {
    'npx ringpost riak bucket-types | cluster/bucket-types.sh': new RegExp(
      `^${bucketTypes.map(({ type }) => `${type} is active and correctly configured\n`).join('')}$`,
    ),
    'cluster/health.sh': /dev1@127\.0\.0\.1: Ringpost, .*eleveldb_backend.*\nhealthy\n$/,
    'cluster/wait-settled.sh': /^settled after \d+ s\n$/,
    'cluster/install-module.sh': /has the module built in/,
  }
  const scriptCalls = findInCode(/^((?:npx ringpost .* \| )?cluster\/[a-z-]+\.sh(?: --check)?)$/gm)

  test.each([...new Set([...scriptCalls, ...Object.keys(outputs)])])(
    '%s exits with 0',
    (command) => {
      const { code: exitCode, stdout, stderr } = sh(command)
      expect([exitCode, stderr]).toEqual([0, ''])
      if (command in outputs) expect(stdout).toMatch(outputs[command]!)
    },
  )
})

describe('configuration', () => {
  test('riak.conf sets each key once, and selects leveled and claim v4', () => {
    const lines = read('cluster/riak.conf').split('\n')
    const set = lines.filter((line) => line !== '' && !line.startsWith('##'))
    const keys = set.map((line) => /^([a-z_.]+) = \S+$/.exec(line)?.[1])
    expect(keys).not.toContain(undefined)
    expect(new Set(keys).size).toBe(keys.length)
    expect(set).toEqual(expect.arrayContaining(['storage_backend = leveled', ...claimSettings]))
  })

  test.skipIf(whyNoErlang !== undefined)('advanced.config is one Erlang term', () => {
    const consult = `io:format("~0p", [file:consult("${clusterFolder}advanced.config")]), halt().`
    const { stdout } = spawnSync('erl', ['-noshell', '-eval', consult], { encoding: 'utf8' })
    expect(stdout).toBe(
      '{ok,[[{kernel,[{prevent_overlapping_partitions,false}]},' +
        '{riak_kv,[{add_paths,["/var/lib/riak/ringpost"]}]}]]}',
    )
  })

  test('docker-compose.yml uses leveled, claim v4 and a ring size of 64, and connects the blog to all nodes', () => {
    interface Service {
      readonly environment: Readonly<Record<string, string>>
    }
    const text = read('docker-compose.yml')
    const { services } = parse(text, { merge: true }) as {
      readonly services: Readonly<Record<string, Service>>
    }
    const nodes = Object.keys(services).filter((name) => name.startsWith('riak'))
    expect(nodes).toEqual(['riak1', 'riak2', 'riak3', 'riak4', 'riak5'])
    for (const name of nodes) {
      expect(services[name]?.environment).toMatchObject({
        RIAK_STORAGE_BACKEND: 'leveled',
        RIAK_RING_SIZE: '${RIAK_RING_SIZE:-64}',
        CODE_LOADING_MODE: 'interactive',
        USE_NODETOOL: 'true',
      })
      expect(services[name]?.environment['ERL_FLAGS']).toContain(
        ' -riak_core choose_claim_fun choose_claim_v4 -riak_core full_rebalance_onleave true',
      )
    }
    expect(services['blog']?.environment['RIAK_NODES']).toBe(
      `\${RINGPOST_RIAK_NODES:-${nodes.map((name) => `${name}:8087`).join(',')}}`,
    )
    const mentioned = [...text.matchAll(/cluster\/([a-z-]+\.sh)/g)].map((found) => found[1])
    expect(scripts).toEqual(expect.arrayContaining(mentioned))
    expect(nodes.some((name) => text.includes(`exec -T ${name} riak admin`))).toBe(true)
  })
})
