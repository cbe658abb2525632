import { describe, expect, test } from 'vitest'
import { runConsole, type ConsoleNode } from '../../../../src/embedded/console/console.ts'
import { adminUsage } from '../../../../src/embedded/console/usage.ts'
import {
  validateProps,
  newTypeProps,
  defaultTypeProps,
  sortedProps,
  type BucketPropsMap,
} from '../../../../src/embedded/ring/bucket-props.ts'
import type { BucketTypes, BucketTypeStatus } from '../../../../src/embedded/ring/bucket-types.ts'
import { RiakError } from '../../../../src/embedded/objects/requests.ts'
import { readAdminCapture } from '../../../support/admin-captures.ts'
import { dev, buildRing } from '../../../support/captured-rings.ts'
import { consoleNode } from '../../../support/console-node.ts'

const captured = (name: string): string => readAdminCapture(`admin-single/${name}`).stdout

/** Bucket types in memory, with the life cycle and the validation of the real ones. */
function memoryTypes(): Pick<
  BucketTypes,
  'activate' | 'anyActivated' | 'create' | 'list' | 'status' | 'update'
> {
  const types = new Map<string, BucketPropsMap>()
  const status = (type: string): BucketTypeStatus => {
    if (type === 'default') return { kind: 'active', props: defaultTypeProps }
    const props = types.get(type)
    if (props === undefined) return { kind: 'undefined' }
    return { kind: props.get('active') === true ? 'active' : 'ready', props }
  }
  return {
    status: async (type) => status(type),
    list: () => [
      { type: 'default', active: true },
      ...[...types].map(([type, props]) => ({ type, active: props.get('active') === true })),
    ],
    anyActivated: () => [...types.values()].some((props) => props.get('active') === true),
    create: async (type, props) => {
      if (type === 'default') return { kind: 'refused', reason: 'default_type' }
      if (status(type).kind === 'active') return { kind: 'refused', reason: 'already_active' }
      const checked = validateProps('create', newTypeProps, props)
      if (checked.kind === 'invalid') return checked
      const stateProps = [
        ['active', false],
        ['claimant', 'single@127.0.0.1'],
      ] as const
      types.set(type, new Map([...newTypeProps, ...checked.props, ...stateProps]))
      return { kind: 'done' }
    },
    activate: async (type) => {
      const props = types.get(type)
      if (props === undefined) return { kind: 'refused', reason: 'undefined' }
      types.set(type, new Map([...props, ['active', true]]))
      return { kind: 'done' }
    },
    update: async (type, props) => {
      const before = types.get(type)
      if (type === 'default') return { kind: 'refused', reason: 'default_type' }
      if (before === undefined) return { kind: 'refused', reason: 'undefined' }
      const checked = validateProps('update', before, props)
      if (checked.kind === 'invalid') return checked
      types.set(type, sortedProps([...before, ...checked.props]))
      return { kind: 'done' }
    },
  }
}

function singleNode(overrides: Partial<ConsoleNode> = {}): ConsoleNode {
  return {
    ...consoleNode('single@127.0.0.1'),
    bucketTypes: memoryTypes() as BucketTypes,
    ...overrides,
  }
}

describe('console output matches a captured riak-admin', () => {
  test.each([
    ['usage', [], 1],
    ['nosuchcmd', ['frobnicate'], 1],
    ['bt-usage', ['bucket-type'], 1],
    ['cluster-usage', ['cluster'], 1],
    ['wait-bad', ['wait-for-service'], 1],
    ['wait-for-service-kv', ['wait-for-service', 'riak_kv'], 0],
    ['ringready', ['ringready'], 0],
    ['member-status', ['member-status'], 0],
    ['ring-status', ['ring-status'], 0],
    ['transfers', ['transfers'], 0],
    ['cluster-status', ['cluster', 'status'], 0],
    ['cluster-partitions', ['cluster', 'partitions'], 0],
    ['cluster-clear', ['cluster', 'clear'], 0],
    ['transfer-limit', ['transfer-limit'], 0],
    ['cluster-partition-count', ['cluster', 'partition-count'], 0],
    ['test', ['test'], 0],
    ['bt-list', ['bucket-type', 'list'], 0],
    ['bt-status-default', ['bucket-type', 'status', 'default'], 0],
    ['bt-status-nosuch', ['bucket-type', 'status', 'nosuch'], 1],
    ['bt-activate-nosuch', ['bucket-type', 'activate', 'nosuch'], 1],
    ['handoff-config', ['handoff', 'config'], 0],
    ['handoff-details', ['handoff', 'details'], 0],
    ['handoff-summary', ['handoff', 'summary'], 0],
    ['show-all-ring', ['show', 'ring_size'], 0],
    ['show-n', ['show', 'n_val'], 1],
    ['describe', ['describe', 'storage_backend'], 0],
    ['ensemble-status', ['ensemble-status'], 0],
    ['security-status', ['security', 'status'], 0],
    ['repair-2i-status', ['repair-2i', 'status'], 0],
    ['tictacaae', ['tictacaae'], 1],
  ] as const)('%s', async (name, argv, exitCode) => {
    const result = await runConsole(singleNode(), argv)
    expect(result).toEqual({ stdout: captured(name), exitCode })
  })

  test('for the bucket type lifecycle', async () => {
    const node = singleNode()
    const steps = [
      'bt-create-sib',
      'bt-status-sib-created',
      'bt-create-sib-again',
      'bt-activate-sib',
      'bt-status-sib',
      'bt-activate-again',
      'bt-create-badjson',
      'bt-create-badprop',
      'bt-create-badprop2',
      'bt-create-lww',
      'bt-create-lww2',
      'bt-activate-lww2',
      'bt-create-noprops',
      'bt-create-maps',
      'bt-activate-maps',
      'bt-status-maps',
      'bt-update-sib',
      'bt-status-sib-nval2',
      'bt-update-dt',
      'bt-update-back',
    ]
    for (const step of steps) {
      const { argv } = readAdminCapture(`admin-single/${step}`)
      const result = await runConsole(node, argv)
      expect([step, result.stdout]).toEqual([step, captured(step)])
      const isError = /^(error|\{error,.*\})$/.test(
        result.stdout.trimEnd().split('\n').at(-1) ?? '',
      )
      expect([step, result.exitCode]).toEqual([step, isError ? 1 : 0])
    }
  })
})

describe('riak-admin', () => {
  test('security cannot be enabled without a TLS certificate', async () => {
    const result = await runConsole(consoleNode(dev(1)), ['security', 'enable'])
    expect(result.exitCode).toBe(1)
    expect(result.stdout).toMatch(/has no TLS certificate.*\n\{error,no_certificate\}\n$/)
  })

  test.each([
    'diag',
    'reip dev1@127.0.0.1 dev9@127.0.0.1',
    'reip_manual dev1@127.0.0.1 dev9@127.0.0.1 /ring cluster',
    'cluster-info /tmp/info',
    'stat show riak.**',
    'top',
    'erl-reload',
    'repair-2i',
    'reformat-indexes',
    'downgrade-objects',
    'cluster resize-ring 128',
  ])('the unsupported command %s fails with an explanation', async (command) => {
    const ring = buildRing({ owners: [1, 2, 3] })
    const result = await runConsole(consoleNode(dev(1), ring), command.split(' '))
    expect(result.exitCode).toBe(1)
    expect(result.stdout).toMatch(/^[^:]+[.:][^]*\nerror\n$/)
    expect(result.stdout).not.toContain('Usage')
  })

  test('recognises every command in the usage text', async () => {
    const commands = adminUsage.replace(/\[[^\]]*\]/g, '').match(/[a-z][\w-]*(?= *[|}])/g) ?? []
    // These two commands use files and are handled outside the console.
    const consoleCommands = commands.filter(
      (command) => command !== 'backup' && command !== 'restore',
    )
    expect(consoleCommands).toHaveLength(33)
    for (const command of consoleCommands) {
      const { stdout } = await runConsole(singleNode(), [command])
      expect([command, stdout === adminUsage]).toEqual([command, false])
    }
  })

  test("a failed command prints 'error' and exits with 1", async () => {
    const result = await runConsole(singleNode(), ['bucket-type', 'update', 'x', '{"props":{}}'])
    expect(result).toEqual({
      stdout: 'Error updating bucket type x:\nundefined\nerror\n',
      exitCode: 1,
    })
  })

  test.each([
    ['create', 'Error creating bucket type default:\nalready_active\nerror\n'],
    ['update', 'Error updating bucket type default:\nno_default_update\nerror\n'],
  ])('bucket-type %s rejects the default type', async (verb, stdout) => {
    const result = await runConsole(singleNode(), ['bucket-type', verb, 'default', '{"props":{}}'])
    expect(result).toEqual({ stdout, exitCode: 1 })
  })

  test('bucket-type create rejects JSON without props', async () => {
    const result = await runConsole(singleNode(), ['bucket-type', 'create', 't', '{"n_val":3}'])
    expect(result.stdout).toBe('Cannot create bucket type t: no props field found in json\nerror\n')
  })

  test('hooks and functions are printed as Erlang terms', async () => {
    const node = singleNode()
    const props = {
      precommit: [{ mod: 'm', fun: 'f' }, { name: 'js' }],
      linkfun: { mod: 'a', fun: 'B' },
    }
    await runConsole(node, ['bucket-type', 'create', 't', JSON.stringify({ props })])
    const { stdout } = await runConsole(node, ['bucket-type', 'status', 't'])
    expect(stdout).toContain(
      'precommit: [{struct,[{<<"mod">>,<<"m">>},{<<"fun">>,<<"f">>}]},{struct,[{<<"name">>,<<"js">>}]}]\n',
    )
    expect(stdout).toContain("linkfun: {modfun,a,'B'}\n")
  })

  test('status prints statistics as Erlang terms, with versions last', async () => {
    const node = singleNode({
      stats: () => ({
        node_gets: 12,
        nodename: 'single@127.0.0.1',
        riak_kv_version: '3.2.3',
        connected_nodes: [],
        ring_members: ['single@127.0.0.1'],
        ring_ownership: "[{'single@127.0.0.1',64}]",
        storage_backend: 'riak_kv_eleveldb_backend',
      }),
    })
    expect(await runConsole(node, ['status'])).toEqual({
      exitCode: 0,
      stdout: [
        "1-minute stats for 'single@127.0.0.1'",
        '-------------------------------------------',
        'connected_nodes : []',
        'node_gets : 12',
        "nodename : 'single@127.0.0.1'",
        "ring_members : ['single@127.0.0.1']",
        'ring_ownership : <<"[{\'single@127.0.0.1\',64}]">>',
        'storage_backend : riak_kv_eleveldb_backend',
        'riak_kv_version : <<"3.2.3">>',
        '',
        'ok',
        '',
      ].join('\n'),
    })
  })

  test('wait-for-service requests a retry in 3 s if the service is not up', async () => {
    expect(await runConsole(singleNode(), ['wait-for-service', 'yokozuna'])).toEqual({
      stdout: 'yokozuna is not up: [riak_kv,riak_pipe]\n',
      exitCode: 0,
      retryAfterMs: 3_000,
    })
  })

  test('test reports the error if the node cannot write', async () => {
    const node = singleNode({ put: () => Promise.reject(new RiakError('timeout')) })
    expect(await runConsole(node, ['test'])).toEqual({
      stdout: 'Failed to write test value: timeout\nerror\n',
      exitCode: 1,
    })
  })
})
