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

const answers = {
  'bucket-type list': 'default (active)\nok\n',
  status: 'sys_system_version : <<"Erlang/OTP 25 [erts-13.1.5] [source]">>\nok\n',
}
const node = 'riak6@127.0.0.1'

let folder: ReturnType<typeof freshFolder>
let own: MockCommands
beforeEach(() => {
  folder = freshFolder('cluster-repair')
  own = createMockCommands(folder.path)
})
afterEach(() => {
  folder.remove()
})

/** @param outputs - maps a substring of a `riak eval` expression to its output. Matches are recorded in `calls`. */
function run(
  script: ClusterScript,
  says: Readonly<Record<string, string>>,
  ...args: readonly string[]
): ScriptRun & { readonly calls: readonly string[] } {
  const log = join(folder.path, 'evaluated')
  const cases = Object.entries(says).map(
    ([word, text]) => `*'${word}'*) echo '${word}' >>'${log}'; printf '%s\\n' '${text}' ;;`,
  )
  writeFileSync(log, '')
  addFakeAdmin(own, answers, ['case $2 in', ...cases, 'esac'].join('\n'))
  const env = { RIAK_ADMIN: 'riak admin', RIAK_LOOK_S: '0' }
  const ended = own.run(script, env, { args, input: 'posts {}\ncomments {}\n' })
  return { ...ended, calls: readFileSync(log, 'utf8').split('\n').slice(0, -1) }
}

describe('refill-node.sh', () => {
  const says = {
    '{repair_node, 0}': 'refill valid 13 true',
    remove_node_from_coverage: 'refill out',
    'riak_kv_vnode, repair,': 'refill []',
    repair_status: 'refill 0 false 4711 <0.9.0>',
    reset_node_for_coverage: 'refill back',
  }

  test('prints its plan and changes nothing without --apply', () => {
    const { code, stdout, calls } = run('refill-node', says, node)
    expect([code, calls]).toEqual([0, ['{repair_node, 0}']])
    expect(stdout).toContain(`${node} owns 13 partitions. With --apply:`)
  })

  test('excludes the node from coverage queries until the repair is complete', () => {
    const { code, stderr, calls } = run('refill-node', says, '--apply', node)
    expect([code, stderr]).toEqual([0, ''])
    expect(calls).toEqual(Object.keys(says))
  })

  test('repairs twice when the node owns adjacent partitions', () => {
    const answer = { ...says, '{repair_node, 0}': 'refill valid 13 true 4' }
    const { code, calls } = run('refill-node', answer, '--apply', node)
    const [can, out, copy, look, back] = Object.keys(says)
    expect([code, calls]).toEqual([0, [can, out, copy, look, copy, look, back]])
  })

  test.each([
    ['a neighbour that is down', 'refill [{down,[{0,riak2}]}]', 'is down'],
    ['an ownership change', 'refill [ownership_change_in_progress]', 'partitions are moving'],
  ])('fails and restores coverage after %s', (_, refused, why) => {
    const answer = { ...says, 'riak_kv_vnode, repair,': refused }
    const { code, stderr, calls } = run('refill-node', answer, '--apply', node)
    expect([code, stderr]).toEqual([1, expect.stringContaining(why)])
    expect(stderr).toContain('is not filled, and answers index queries as before')
    expect(calls.at(-1)).toBe('reset_node_for_coverage')
  })

  test('leaves a previously excluded node out of coverage after a failure', () => {
    const answer = {
      ...says,
      '{repair_node, 0}': 'refill valid 13 true 0 false',
      'riak_kv_vnode, repair,': 'refill [{down,[{0,riak2}]}]',
      tictacaae_resume_node: 'refill as before',
    }
    const { stderr, calls } = run('refill-node', answer, '--apply', node)
    expect(stderr).toContain('is not filled, and answers no index queries, as before')
    expect(calls.at(-1)).toBe('tictacaae_resume_node')
  })

  test.each(['INT', 'TERM', 'HUP', 'QUIT', 'PIPE'])(
    'restores coverage on SIG%s during the repair',
    (signal) => {
      const pid = join(folder.path, 'pid')
      const log = join(folder.path, 'evaluated')
      addFakeAdmin(
        own,
        answers,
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
      const { code, stderr } = own.shell(script, { RIAK_ADMIN: 'riak admin', RIAK_LOOK_S: '0' })
      expect(code).toBe({ INT: 130, TERM: 143, HUP: 129, QUIT: 131, PIPE: 141 }[signal])
      expect(stderr).toContain('answers index queries as before')
      expect(readFileSync(log, 'utf8')).toBe('back\n')
    },
  )

  test('fails if an ownership change starts during the repair', () => {
    const answer = { ...says, repair_status: 'refill 0 true 4711 <0.9.0>' }
    const { code, stderr, calls } = run('refill-node', answer, '--apply', node)
    expect([code, stderr]).toEqual([1, expect.stringContaining('it is not filled')])
    expect(calls.at(-1)).toBe('reset_node_for_coverage')
  })

  test.each([
    ['refill invalid 0 true', 'no member of this cluster'],
    ['refill joining 0 true', 'commit the plan'],
    ['refill valid 13 away', 'does not answer: start it'],
    ['refill valid 13 false', 'Riak 3.0.13 and later'],
  ])('changes nothing when the precondition check returns "%s', (said, why) => {
    const answer = { ...says, '{repair_node, 0}': said }
    const { code, stderr, calls } = run('refill-node', answer, '--apply', node)
    expect([code, stderr]).toEqual([1, expect.stringContaining(why)])
    expect(calls).toHaveLength(1)
  })
})

describe('send-all.sh', () => {
  const says = {
    object_stats: 'sent posts 6\nsent posts 3\nsent comments 8\ndone',
    repl_keys_range: 'sent posts 7\nsent posts 3\nsent comments 8\ndone',
  }

  test('prints the object count for all sites and sends only with --apply', () => {
    const told = run('send-all', says)
    expect([told.code, told.calls]).toEqual([0, ['object_stats']])
    expect(told.stdout).toContain('17 objects of all sites')
    const sent = run('send-all', says, '--apply')
    expect([sent.code, sent.calls]).toEqual([0, ['repl_keys_range']])
    expect(sent.stdout).toContain('18 objects are on their way')
  })

  test.each([
    ['has no replication queue', 'sent nothing\ndone', 'cluster/replication.conf'],
    ['times out scanning a bucket type', 'sent posts {error,timeout}\ndone', 'run this again'],
    ['cannot list its sites', 'exception error: {error,timeout}', 'run this again'],
  ])('fails with advice when the cluster %s', (_, said, why) => {
    const { code, stderr } = run('send-all', { object_stats: said })
    expect([code, stderr]).toEqual([1, expect.stringContaining(why)])
  })
})

describe('backup.sh', () => {
  const says = {
    hotbackup: 'backed up',
    'Wrong =:= []': 'node riak1@h /var/lib/riak/backup/monday',
  }

  test('prints the target folders and writes only with --apply', () => {
    const told = run('backup', says, 'monday')
    expect([told.code, told.calls]).toEqual([0, ['Wrong =:= []']])
    expect(told.stdout).toContain('riak1@h /var/lib/riak/backup/monday')
    const done = run('backup', says, '--apply', 'monday')
    expect([done.code, done.stderr]).toEqual([0, ''])
    expect(done.stdout).toContain('All nodes are backed up.')
  })

  test('writes nothing if any node cannot be backed up', () => {
    const wrong = 'wrong riak2@h has another backend than leveled'
    const { code, stderr, calls } = run(
      'backup',
      { 'Wrong =:= []': wrong, hotbackup: '' },
      '--apply',
      'monday',
    )
    expect([code, stderr]).toEqual([1, expect.stringContaining('nothing was done')])
    expect(calls).toEqual(['Wrong =:= []'])
  })

  test('reports a partial backup as a failure', () => {
    const answer = { ...says, hotbackup: 'wrong hotbackup answers {ok,false}' }
    const { code, stderr } = run('backup', answer, '--apply', 'monday')
    expect([code, stderr]).toEqual([1, expect.stringContaining('the backup is not whole')])
  })

  test.each(['', '../monday', 'a b', '"'])('rejects the folder name "%s', (name) => {
    expect(run('backup', says, '--apply', name)).toMatchObject({ code: 2, calls: [] })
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
    [{ failed: 'nodedown' }, 'could not be asked: nodedown'],
  ])('reports %j with the node and a fix', (facts, remedy) => {
    const said = `${machine('riak1@h')}\n${machine('riak2@h', facts)}`
    const { code, stdout } = run('check-machines', { '/proc/swaps': said })
    expect(code).toBe(1)
    expect(stdout).toMatch(new RegExp(`^! riak2@h: .*${remedy}`, 'm'))
  })
})
