/** Runs `cluster/*.sh` against the embedded node with each supported form of `RIAK_ADMIN`. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { bucketTypesForRiakAdmin } from '../../buckets/bucket-types.ts'
import {
  addEmbeddedAdmin,
  createMockCommands,
  type MockCommands,
} from '../support/cluster-scripts.ts'
import { freeBasePort, freshFolder, riakAdmin, run, until, type Run } from '../support/program.ts'
import { isFullRun, variants } from '../support/rounds.ts'

const forms = [
  'ssh riak1 riak-admin',
  'riak admin',
  'riak-admin',
  'docker exec riak1 riak admin',
  'docker exec -i riak1 riak-admin',
  'ssh riak1 riak admin',
  `${process.execPath} ${riakAdmin}`,
] as const
const types = bucketTypesForRiakAdmin()
  .map(({ type, json }) => `${type} ${json}\n`)
  .join('')

let folder: ReturnType<typeof freshFolder>
let node: Run
let commands: MockCommands
let data: Readonly<Record<string, string>>

beforeAll(async () => {
  folder = freshFolder('cluster-scripts')
  data = { RINGPOST_DATA: `${folder.path}/data` }
  commands = createMockCommands(folder.path)
  addEmbeddedAdmin(commands)
  const base = await freeBasePort()
  node = run(['riak', 'start', '--riak-open', '--base-port', String(base)], data)
  await until('the node is up', 60_000, () => node.stdout().includes(`127.0.0.1:${base + 17}`))
})

afterAll(async () => {
  await node.kill('SIGINT')
  folder.remove()
})

const envFor = (form: string): Record<string, string> => ({ ...data, RIAK_ADMIN: form })

// `cluster-script-output.test.ts` covers the forms with a mock Riak.
test.each(variants(1, forms))(
  'bucket-types.sh creates and activates a type idempotently (RIAK_ADMIN="%s")',
  (form) => {
    const name = `of_form_${forms.indexOf(form)}`
    const input = `${name} {"props":{"allow_mult":true,"n_val":3,"datatype":"counter"}}\n`
    expect(commands.run('bucket-types', envFor(form), { input })).toEqual({
      code: 0,
      stdout: `${name} was created and activated\n`,
      stderr: '',
    })
    expect(commands.run('bucket-types', envFor(form), { input })).toEqual({
      code: 0,
      stdout: `${name} is active and correctly configured\n`,
      stderr: '',
    })
  },
)

test.each(['ssh riak1 riak-admin'])(
  'bucket-types.sh prints a working command to fix a wrong property (RIAK_ADMIN="%s")',
  (form) => {
    const other = 'drafts {"props":{"n_val":3,"basic_quorum":true}}\n'
    const mismatch = commands.run('bucket-types', envFor(form), { input: other })
    expect(mismatch.code).toBe(1)
    expect(mismatch.stderr).toContain('drafts: basic_quorum is false, must be true\n')
    expect(commands.run('bucket-types', envFor(form), { input: other }).stderr).toBe(
      mismatch.stderr,
    )
    const command = /to change it: (.*)$/m.exec(mismatch.stderr)?.[1] ?? ''
    const pasted = commands.run('bucket-types', envFor(commands.add('pasted', command)), {
      input: other,
    })
    expect(pasted.stderr).toContain('drafts updated')
    expect(commands.run('bucket-types', envFor(form), { input: other }).code).toBe(0)
    const input = types.replace(/^(?!drafts ).*\n/gm, '')
    const reverted = commands.run('bucket-types', envFor(form), { args: ['--apply'], input })
    expect(reverted.stdout).toBe('drafts was changed: {"props":{"basic_quorum":false}}\n')
    expect(reverted.code).toBe(0)
  },
)

// `run-book.test.ts` checks the same output with one form of RIAK_ADMIN.
test.runIf(isFullRun)(
  'health.sh, wait-settled.sh and install-module.sh succeed on a healthy embedded node',
  () => {
    const health = commands.run('health', envFor('ssh riak1 riak-admin'))
    expect(health.stdout).toMatch(/dev1@127\.0\.0\.1: Ringpost, .*eleveldb_backend.*\nhealthy\n$/)
    expect(health.code).toBe(0)
    const settled = commands.run('wait-settled', { ...envFor('riak-admin'), RIAK_LOOK_S: '0' })
    expect(settled).toMatchObject({ code: 0, stderr: '' })
    expect(settled.stdout).toMatch(/^settled after \d+ s\n$/)
    const installed = commands.run('install-module', envFor('docker exec riak1 riak-admin'))
    expect(installed).toMatchObject({ code: 0, stderr: '' })
    expect(installed.stdout).toContain('has the module built in')
  },
)

describe('cluster script usage errors', () => {
  test('bucket-types.sh exits with 1 and shows its usage when stdin is empty', () => {
    const { code, stderr } = commands.run('bucket-types', { ...data, RIAK_ADMIN: 'riak-admin' })
    expect(code).toBe(1)
    expect(stderr).toContain('ringpost riak bucket-types | cluster/bucket-types.sh')
  })

  test("bucket-types.sh exits with 1 and prints Riak's error for invalid properties", () => {
    const input = 'bad {"props":{"n_val":0}}\n'
    const { code, stderr } = commands.run(
      'bucket-types',
      { ...data, RIAK_ADMIN: 'riak-admin' },
      { input },
    )
    expect(code).toBe(1)
    expect(stderr).toContain('n_val must be an integer')
  })

  const scripts = [
    'backup',
    'bucket-types',
    'check-machines',
    'compose-join',
    'health',
    'install-module',
    'refill-node',
    'repair-restore',
    'send-all',
    'wait-settled',
  ] as const
  test.each(scripts)('%s.sh exits with 0 for --help and with 2 for an unknown option', (script) => {
    const help = commands.run(script, data, { args: ['--help'] })
    expect(help.code).toBe(0)
    expect(help.stdout).toContain(`cluster/${script}.sh`)
    expect(help.stdout).not.toContain('set -eu')
    expect(commands.run(script, data, { args: ['--wrong'] }).code).toBe(2)
  })

  test('a non-numeric RIAK_TIMEOUT_S exits with 2', () => {
    const { code, stderr } = commands.run('health', { ...data, RIAK_TIMEOUT_S: 'soon' })
    expect([code, stderr]).toEqual([2, expect.stringContaining('RIAK_TIMEOUT_S')])
  })
})
