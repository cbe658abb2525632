/** Tests `cluster/install-module.sh` and the cookie check on a real Erlang VM, and the former against scripted node output. */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { addFakeAdmin, clusterFolder, createMockCommands } from '../support/cluster-scripts.ts'
import type { MockCommands, ScriptRun } from '../support/cluster-scripts.ts'
import { whyNoErlang } from '../support/erlang-jobs.ts'
import { useFakeRiak } from '../support/fake-riak-eval.ts'
import { freshFolder } from '../support/program.ts'

if (whyNoErlang !== undefined) console.log(`skipped: ${whyNoErlang}`)

const otp25 = { status: 'sys_system_version : <<"Erlang/OTP 25 [erts-13.1.5] [source]">>\nok\n' }
const listed = { 'bucket-type list': 'default (active)\nok\n' }

let folder: ReturnType<typeof freshFolder>
let commands: MockCommands
beforeEach(() => {
  folder = freshFolder('cluster-module')
  commands = createMockCommands(folder.path)
})
afterEach(() => {
  folder.remove()
})

describe.skipIf(whyNoErlang !== undefined)(
  `cluster scripts on an Erlang VM${whyNoErlang === undefined ? '' : ` (skipped: ${whyNoErlang})`}`,
  () => {
    const data = (): string => join(folder.path, 'node/data')
    const config = (): string => join(folder.path, 'node/etc/advanced.config')

    const fakeRiak = useFakeRiak()

    beforeEach(() => {
      for (const path of [data(), join(folder.path, 'node/etc')])
        mkdirSync(path, { recursive: true })
      addFakeAdmin(commands, { ...listed, ...otp25 }, fakeRiak(join(folder.path, 'node')))
    })

    const install = (env: Readonly<Record<string, string>> = {}, ...args: readonly string[]) =>
      commands.run('install-module', { RIAK_ADMIN: 'ssh riak1 riak admin', ...env }, { args })

    test('compiles, loads and runs the module, and prints the config that makes it persistent', () => {
      expect(install({}, '--check')).toMatchObject({
        code: 1,
        stderr: expect.stringContaining(
          'nonode@nohost: has no module ringpost_mapreduce',
        ) as string,
      })
      expect(existsSync(join(data(), 'ringpost'))).toBe(false)

      const first = install()
      expect(first.code, first.stderr).toBe(0)
      expect(first.stdout).toMatch(
        /^nonode@nohost: installed \(module [0-9a-f]{12} in .*, OTP \d+\)$/m,
      )
      expect(first.stdout).toContain('A test job succeeded across the cluster.')
      expect(existsSync(join(data(), 'ringpost/ringpost_mapreduce.beam'))).toBe(true)
      expect(first.stderr).toContain(`a restart would lose the module. In ${config()}`)

      const suggestedConfig = /\{riak_kv, .*\}/.exec(first.stderr)?.[0] ?? ''
      writeFileSync(config(), `[${suggestedConfig}].\n`)
      const checked = install({}, '--check')
      expect(checked.stderr).toBe('')
      expect(checked.stdout).toContain('nonode@nohost: up to date')
      expect(checked.code).toBe(0)
    })

    test('accepts a code path in ERL_FLAGS as persistent', () => {
      const moduleFolder = join(folder.path, 'kept/ringpost')
      const started = { ERL_FLAGS: `-pa ${moduleFolder}` }
      const { code, stdout, stderr } = install(started)
      expect([code, stderr]).toEqual([0, ''])
      expect(stdout).toContain(`in ${moduleFolder}, OTP`)
      expect(install(started, '--check').code).toBe(0)
    })

    test('names the MapReduce block of Riak 3.4.2 in its last line, unless security is on', () => {
      const blocked = {
        ERL_AFLAGS: '-eval application:set_env(riak_kv,api_block_list,[mapreduce])',
      }
      expect(install(blocked)).toMatchObject({
        code: 0,
        stdout: expect.stringMatching(
          /\nA test job succeeded across the cluster, .* on nonode@nohost \(api_block_list\).*\n$/,
        ) as string,
      })
      expect(install({ ...blocked, SECURITY: 'on' }).stdout).toMatch(/across the cluster\.\n$/)
    })

    test('reports a different version with --check and replaces it otherwise', () => {
      const moduleFolder = join(folder.path, 'modules')
      writeFileSync(config(), `[{riak_kv, [{add_paths, ["${moduleFolder}"]}]}].\n`)
      const other = join(folder.path, 'other.erl')
      const source = join(clusterFolder, '../mapreduce/ringpost_mapreduce.erl')
      writeFileSync(other, `${readFileSync(source, 'utf8')}\n%% older\n`)
      expect(install({ RINGPOST_MODULE: other }).stdout).toContain(`in ${moduleFolder}, OTP`)
      const checked = install({}, '--check')
      expect([checked.code, checked.stdout]).toEqual([1, ''])
      expect(checked.stderr).toContain('has another version')
      expect(install().stdout).toContain('another version was replaced')
      expect(install({}, '--check').code).toBe(0)
    })

    test("fails with the compiler's error if the source does not compile", () => {
      const broken = join(folder.path, 'broken.erl')
      writeFileSync(broken, '-module(ringpost_mapreduce).\n-export([x/0]).\n')
      const { code, stderr } = install({ RINGPOST_MODULE: broken })
      expect([code, stderr]).toEqual([1, expect.stringMatching(/compile.*undefined_function/)])
    })

    test('reports a folder that cannot be created', () => {
      writeFileSync(join(folder.path, 'file'), '')
      const path = join(folder.path, 'file/ringpost')
      const { code, stderr } = install({ RINGPOST_MODULE_DIR: path })
      expect(code).toBe(1)
      expect(stderr).toContain(`{make_folder,"${path}"}`)
    })

    test('installs on reachable members, exits with 1 if one is down, and does not report that it lacks the module', () => {
      const down = { MEMBERS: 'dev2@127.0.0.1' }
      expect(install(down, '--check').stderr).toContain('1 of the members lack this module')
      const installed = install(down)
      expect(installed.code).toBe(1)
      expect(installed.stdout).toContain('nonode@nohost: installed')
      expect(installed.stderr).toContain(
        'dev2@127.0.0.1 (valid): is not responding; run this again',
      )
      const { code, stderr } = install(down, '--check')
      expect(code).toBe(1)
      expect(stderr).toContain('could not confirm the module on dev2@127.0.0.1')
      expect(stderr).not.toMatch(/lack|without MapReduce/)
    })

    const suggested = /^distributed_cookie = (.+)$/m.exec(
      readFileSync(join(clusterFolder, 'riak.conf'), 'utf8'),
    )?.[1]
    test.each([
      ['riak', true],
      ['ringpost', true],
      [suggested, true],
      ['ringpost-5f0c9a7e41d2', false],
    ])('check-machines.sh rates the cookie %s as public: %s', (cookie, isPublic) => {
      // A node has a cookie only if it has a name. This one opens no port.
      const node = '-sname n@localhost -dist_listen false -start_epmd false'
      const { stdout } = commands.run('check-machines', {
        RIAK_ADMIN: 'riak admin',
        ERL_AFLAGS: `${node} -setcookie ${cookie} -eval application:set_env(riak_api,pb,[])`,
      })
      expect(stdout).toContain('open files')
      expect(stdout.includes('distributed_cookie')).toBe(isPublic)
      expect(stdout).not.toContain('5f0c9a7e41d2')
    })
  },
)

describe('install-module.sh with scripted node output', () => {
  /** @param state - the installation state that node `n@h` reports. */
  const runWithState = (state: string, more = '', job = 'job 256 rows'): ScriptRun => {
    const evaluate = [
      `case $2 in`,
      `*'"member '*) echo 'member n@h valid up' ;;`,
      `*'"job '*) echo '${job}' ;;`,
      `*) printf '%s\\n' 'state n@h ${state}' 'at ${'a'.repeat(64)} /lib/x' 'erlang 25' ${more} ;;`,
      `esac`,
    ].join('\n')
    addFakeAdmin(commands, { ...listed, ...otp25 }, evaluate)
    return commands.run('install-module', { RIAK_ADMIN: 'riak admin' })
  }
  const persistent = `'mode interactive' 'kept true /etc/riak/advanced.config'`

  test('succeeds without warnings when the module is persistent and a job runs', () => {
    expect(runWithState('has', persistent)).toEqual({
      code: 0,
      stdout:
        'n@h: up to date (module aaaaaaaaaaaa in /lib/x, OTP 25)\nA test job succeeded across the cluster.\n',
      stderr: '',
    })
  })

  test('warns that add_paths has no effect in embedded code loading mode', () => {
    const { code, stderr } = runWithState('installed', `'mode embedded' 'kept true /etc/x'`)
    expect([code, stderr]).toEqual([0, expect.stringContaining('CODE_LOADING_MODE=interactive')])
  })

  test.each([
    ['{{write,"/lib/x"},{error,eacces}}', 'Riak cannot write to /lib/x'],
    ['old_jobs_still_run', 'run this again when they are done'],
    ['timeout', 'n@h: timeout'],
  ])('explains the state %s and exits with 1', (state, message) => {
    const { code, stderr } = runWithState(state, persistent)
    expect([code, stderr]).toEqual([1, expect.stringContaining(message)])
  })

  test.each(['nodedown', 'timeout'])('does not take %s for a missing module', (state) => {
    const { code, stderr } = runWithState(state, persistent)
    expect([code, stderr]).toEqual([1, expect.stringContaining('not confirm the module on n@h')])
    expect(stderr).not.toMatch(/lack|without MapReduce/)
  })

  test('exits with 1 and prints the error when the test job fails', () => {
    const { code, stderr } = runWithState('has', persistent, 'job failed: {error,x}')
    expect([code, stderr]).toEqual([1, expect.stringContaining('failed: {error,x}')])
  })

  test('exits with 0 on Riak 2.x, which does not need the module', () => {
    const status = 'sys_system_version : <<"Erlang R16B02_basho10 (erts-5.10.3) [source]">>\nok\n'
    addFakeAdmin(commands, { ...listed, status })
    expect(commands.run('install-module', { RIAK_ADMIN: 'riak-admin' })).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('JavaScript') as string,
    })
  })

  test('explains when the riak command cannot be derived from RIAK_ADMIN', () => {
    addFakeAdmin(commands, { ...listed, ...otp25 })
    const { code, stderr } = commands.run('install-module', {
      RIAK_ADMIN: commands.add('wrapped', 'exec riak-admin "$@"'),
    })
    expect(code).toBe(1)
    expect(stderr).toContain("does not end in 'riak admin' or 'riak-admin'")
  })
})
