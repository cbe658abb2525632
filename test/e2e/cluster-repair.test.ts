/**
 * Tests `refill-node.sh`, `send-all.sh`, `backup.sh` and `check-machines.sh` in `cluster/` against scripted node
 * output.
 */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { addFakeAdmin, createMockCommands } from '../support/cluster-scripts.ts'
import type { ClusterScript, MockCommands, ScriptRun } from '../support/cluster-scripts.ts'
import { freshFolder } from '../support/program.ts'

const adminOutputs = {
  'bucket-type list': 'default (active)\nok\n',
  status: 'sys_system_version : <<"Erlang/OTP 25 [erts-13.1.5] [source]">>\nok\n',
}
const node = 'riak6@127.0.0.1'

let folder: ReturnType<typeof freshFolder>
let commands: MockCommands
beforeEach(() => {
  folder = freshFolder('cluster-repair')
  commands = createMockCommands(folder.path)
})
afterEach(() => {
  folder.remove()
})

/** @param outputs - maps a substring of a `riak eval` expression to its output. Matches are recorded in `calls`. */
function run(
  script: ClusterScript,
  outputs: Readonly<Record<string, string>>,
  ...args: readonly string[]
): ScriptRun & { readonly calls: readonly string[] } {
  const log = join(folder.path, 'evaluated')
  const cases = Object.entries(outputs).map(
    ([word, text]) => `*'${word}'*) echo '${word}' >>'${log}'; printf '%s\\n' '${text}' ;;`,
  )
  writeFileSync(log, '')
  addFakeAdmin(commands, adminOutputs, ['case $2 in', ...cases, 'esac'].join('\n'))
  const env = { RIAK_ADMIN: 'riak admin', RIAK_LOOK_S: '0' }
  const result = commands.run(script, env, { args, input: 'posts {}\ncomments {}\n' })
  return { ...result, calls: readFileSync(log, 'utf8').split('\n').slice(0, -1) }
}

describe('refill-node.sh', () => {
  const outputs = {
    '{repair_node, 0}': 'refill valid 13 true',
    remove_node_from_coverage: 'refill out',
    'riak_kv_vnode, repair,': 'refill []',
    repair_status: 'refill 0 false 4711 <0.9.0>',
    reset_node_for_coverage: 'refill back',
  }

  test('prints its plan and changes nothing without --apply', () => {
    const { code, stdout, calls } = run('refill-node', outputs, node)
    expect([code, calls]).toEqual([0, ['{repair_node, 0}']])
    expect(stdout).toContain(`${node} owns 13 partitions. With --apply:`)
  })

  test('excludes the node from coverage queries until the repair is complete', () => {
    const { code, stderr, calls } = run('refill-node', outputs, '--apply', node)
    expect([code, stderr]).toEqual([0, ''])
    expect(calls).toEqual(Object.keys(outputs))
  })

  test('repairs twice when the node owns adjacent partitions', () => {
    const overridden = { ...outputs, '{repair_node, 0}': 'refill valid 13 true 4' }
    const { code, calls } = run('refill-node', overridden, '--apply', node)
    const [precheck, exclude, repair, poll, restore] = Object.keys(outputs)
    expect([code, calls]).toEqual([0, [precheck, exclude, repair, poll, repair, poll, restore]])
  })

  test.each([
    ['a neighbour that is down', 'refill [{down,[{0,riak2}]}]', 'is down'],
    ['a crash of the node', 'refill [{badrpc,nodedown}]', 'is not responding'],
    ['a timeout of the node', 'refill [{badrpc,timeout}]', 'is not responding'],
    ['an ownership change', 'refill [ownership_change_in_progress]', 'partitions are moving'],
  ])('fails and restores coverage after %s', (_, repairOutput, message) => {
    const overridden = { ...outputs, 'riak_kv_vnode, repair,': repairOutput }
    const { code, stderr, calls } = run('refill-node', overridden, '--apply', node)
    expect([code, stderr]).toEqual([1, expect.stringContaining(message)])
    expect(stderr).toContain('is not repaired, and serves index queries as before')
    expect(calls.at(-1)).toBe('reset_node_for_coverage')
  })

  test('leaves a previously excluded node out of coverage after a failure', () => {
    const overridden = {
      ...outputs,
      '{repair_node, 0}': 'refill valid 13 true 0 false',
      'riak_kv_vnode, repair,': 'refill [{down,[{0,riak2}]}]',
      tictacaae_resume_node: 'refill as before',
    }
    const { stderr, calls } = run('refill-node', overridden, '--apply', node)
    expect(stderr).toContain('is not repaired, and is excluded from index queries, as before')
    expect(calls.at(-1)).toBe('tictacaae_resume_node')
  })

  test.each(['INT', 'TERM', 'HUP', 'QUIT', 'PIPE'])(
    'restores coverage on SIG%s during the repair',
    (signal) => {
      const pid = join(folder.path, 'pid')
      const log = join(folder.path, 'evaluated')
      addFakeAdmin(
        commands,
        adminOutputs,
        [
          'case $2 in',
          "*'{repair_node, 0}'*) echo 'refill valid 13 true' ;;",
          "*remove_node_from_coverage*) echo 'refill out' ;;",
          "*'riak_kv_vnode, repair,'*) echo 'refill []' ;;",
          `*repair_status*) kill -${signal} "$(cat '${pid}')"; echo 'refill 3 false 4711 <0.9.0>' ;;`,
          `*reset_node_for_coverage*) echo back >'${log}'; echo 'refill as before' ;;`,
          'esac',
        ].join('\n'),
      )
      const script = `echo $$ >'${pid}'; exec sh cluster/refill-node.sh --apply ${node}`
      const { code, stderr } = commands.shell(script, {
        RIAK_ADMIN: 'riak admin',
        RIAK_LOOK_S: '0',
      })
      expect(code).toBe({ INT: 130, TERM: 143, HUP: 129, QUIT: 131, PIPE: 141 }[signal])
      expect(stderr).toContain('serves index queries as before')
      expect(readFileSync(log, 'utf8')).toBe('back\n')
    },
  )

  test('fails if an ownership change starts during the repair', () => {
    const overridden = { ...outputs, repair_status: 'refill 0 true 4711 <0.9.0>' }
    const { code, stderr, calls } = run('refill-node', overridden, '--apply', node)
    expect([code, stderr]).toEqual([1, expect.stringContaining('it is not repaired')])
    expect(calls.at(-1)).toBe('reset_node_for_coverage')
  })

  test.each([
    ['refill invalid 0 true', 'not a member of this cluster'],
    ['refill joining 0 true', 'commit the plan'],
    ['refill valid 13 away', 'is not responding: start it'],
    ['refill valid 13 false', 'Riak 3.0.13 and later'],
  ])('changes nothing when the precondition check returns "%s', (output, message) => {
    const overridden = { ...outputs, '{repair_node, 0}': output }
    const { code, stderr, calls } = run('refill-node', overridden, '--apply', node)
    expect([code, stderr]).toEqual([1, expect.stringContaining(message)])
    expect(calls).toHaveLength(1)
  })
})

describe('send-all.sh', () => {
  const outputs = {
    object_stats: 'sent posts 6\nsent posts 3\nsent comments 8\ndone',
    repl_keys_range: 'sent posts 7\nsent posts 3\nsent comments 8\ndone',
  }

  test('prints the object count for all sites and sends only with --apply', () => {
    const dryRun = run('send-all', outputs)
    expect([dryRun.code, dryRun.calls]).toEqual([0, ['object_stats']])
    expect(dryRun.stdout).toContain('17 objects of all sites')
    const sent = run('send-all', outputs, '--apply')
    expect([sent.code, sent.calls]).toEqual([0, ['repl_keys_range']])
    expect(sent.stdout).toContain('18 objects were queued')
  })

  test.each([
    ['has no replication queue', 'sent nothing\ndone', 'cluster/replication.conf'],
    ['times out scanning a bucket type', 'sent posts {error,timeout}\ndone', 'run this again'],
    ['cannot list its sites', 'exception error: {error,timeout}', 'run this again'],
  ])('fails with advice when the cluster %s', (_, output, message) => {
    const { code, stderr } = run('send-all', { object_stats: output })
    expect([code, stderr]).toEqual([1, expect.stringContaining(message)])
  })
})

describe('backup.sh', () => {
  const outputs = {
    hotbackup: 'backed up',
    'Wrong =:= []': 'node riak1@h /var/lib/riak/backup/monday',
  }

  test('prints the target folders and writes only with --apply', () => {
    const dryRun = run('backup', outputs, 'monday')
    expect([dryRun.code, dryRun.calls]).toEqual([0, ['Wrong =:= []']])
    expect(dryRun.stdout).toContain('riak1@h /var/lib/riak/backup/monday')
    const done = run('backup', outputs, '--apply', 'monday')
    expect([done.code, done.stderr]).toEqual([0, ''])
    expect(done.stdout).toContain('All nodes are backed up.')
  })

  test('writes nothing if any node cannot be backed up', () => {
    const wrong = 'wrong riak2@h does not use the leveled backend'
    const { code, stderr, calls } = run(
      'backup',
      { 'Wrong =:= []': wrong, hotbackup: '' },
      '--apply',
      'monday',
    )
    expect([code, stderr]).toEqual([1, expect.stringContaining('nothing was done')])
    expect(calls).toEqual(['Wrong =:= []'])
  })

  test('omits a down node only with --allow-node-down, and names it', () => {
    const nodeDown = {
      '[Down], false]': 'wrong riak2@h is not responding',
      '[Down], true]': `skipped riak2@h\n${outputs['Wrong =:= []']}`,
      '["riak2@h"]': 'backed up',
    }
    const rejected = run('backup', nodeDown, '--apply', 'monday')
    expect([rejected.code, rejected.calls.length]).toEqual([1, 1])
    const dryRun = run('backup', nodeDown, 'monday', '--allow-node-down')
    expect([dryRun.code, dryRun.calls.length]).toEqual([0, 1])
    const done = run('backup', nodeDown, '--allow-node-down', '--apply', 'monday')
    expect([done.code, done.stderr]).toEqual([0, expect.stringContaining('riak2@h is down')])
    expect(done.stdout).toContain('All nodes except riak2@h are backed up.')
  })

  test('makes a complete backup with --allow-node-down if all nodes are up', () => {
    const done = run('backup', outputs, '--apply', '--allow-node-down', 'monday')
    expect([done.code, done.stderr]).toEqual([0, ''])
    expect(done.stdout).toContain('All nodes are backed up.')
  })

  test('reports a partial backup as a failure', () => {
    const overridden = { ...outputs, hotbackup: 'wrong hotbackup returned {ok,false}' }
    const { code, stderr } = run('backup', overridden, '--apply', 'monday')
    expect([code, stderr]).toEqual([1, expect.stringContaining('the backup is incomplete')])
  })

  test.each(['', '../monday', 'a b', '"'])('rejects the folder name "%s', (name) => {
    expect(run('backup', outputs, '--apply', name)).toMatchObject({ code: 2, calls: [] })
  })
})

describe('check-machines.sh', () => {
  const machine = (name: string, facts: Readonly<Record<string, string>> = {}): string =>
    Object.entries({
      files: '524288',
      swap: '0',
      pages: 'madvise',
      cookie: 'own',
      range: '6000-6010',
      handoff: '8099',
      clients: '10.0.0.1:8087',
      ...facts,
    })
      .map(([key, value]) => `node ${name} ${key} ${value}`)
      .join('\n')

  test('exits with 0 and lists the firewall ports when all machines pass', () => {
    const { code, stdout } = run('check-machines', { '/proc/swaps': machine('riak1@h') })
    expect([code, stdout]).toEqual([0, expect.stringContaining('4369, 8099, 6000-6010')])
  })

  test.each([
    [{ files: '1024' }, 'LimitNOFILE'],
    [{ swap: '1' }, 'swapoff -a'],
    [{ pages: 'always' }, 'transparent_hugepage'],
    [{ cookie: 'known' }, 'distributed_cookie'],
    [{ range: 'none-none' }, 'erlang.distribution.port_range.minimum'],
    [{ failed: 'nodedown' }, 'could not be queried: nodedown'],
  ])('reports %j with the node and a fix', (facts, remedy) => {
    const output = `${machine('riak1@h')}\n${machine('riak2@h', facts)}`
    const { code, stdout } = run('check-machines', { '/proc/swaps': output })
    expect(code).toBe(1)
    expect(stdout).toMatch(new RegExp(`^! riak2@h: .*${remedy}`, 'm'))
  })
})
