/** `refill-node.sh`, `send-all.sh`, `backup.sh` and `check-machines.sh` of `cluster/`, on what the nodes of a cluster may say. */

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

/** @param says - what `riak eval` prints where the expression has the word; each is noted when it is asked. */
function run(
  script: ClusterScript,
  says: Readonly<Record<string, string>>,
  ...args: readonly string[]
): ScriptRun & { readonly asked: readonly string[] } {
  const log = join(folder.path, 'evaluated')
  const cases = Object.entries(says).map(
    ([word, text]) => `*'${word}'*) echo '${word}' >>'${log}'; printf '%s\\n' '${text}' ;;`,
  )
  writeFileSync(log, '')
  addFakeAdmin(own, answers, ['case $2 in', ...cases, 'esac'].join('\n'))
  const env = { RIAK_ADMIN: 'riak admin', RIAK_LOOK_S: '0' }
  const ended = own.run(script, env, { args, input: 'posts {}\ncomments {}\n' })
  return { ...ended, asked: readFileSync(log, 'utf8').split('\n').slice(0, -1) }
}

describe('refill-node.sh', () => {
  const says = {
    '{repair_node, 0}': 'refill valid 13 true',
    remove_node_from_coverage: 'refill out',
    'riak_kv_vnode, repair,': 'refill []',
    repair_status: 'refill 0 false 4711 <0.9.0>',
    reset_node_for_coverage: 'refill back',
  }

  test('says what it will do, and changes nothing without --apply', () => {
    const { code, stdout, asked } = run('refill-node', says, node)
    expect([code, asked]).toEqual([0, ['{repair_node, 0}']])
    expect(stdout).toContain(`${node} owns 13 partitions. With --apply:`)
  })

  test('the node answers no index query before it is filled, and does afterwards', () => {
    const { code, stderr, asked } = run('refill-node', says, '--apply', node)
    expect([code, stderr]).toEqual([0, ''])
    expect(asked).toEqual(Object.keys(says))
  })

  test('partitions beside each other are filled once more: the first time, their neighbour was empty, too', () => {
    const answer = { ...says, '{repair_node, 0}': 'refill valid 13 true 4' }
    const { code, asked } = run('refill-node', answer, '--apply', node)
    const [can, out, copy, look, back] = Object.keys(says)
    expect([code, asked]).toEqual([0, [can, out, copy, look, copy, look, back]])
  })

  test.each([
    ['a neighbour that is down', 'refill [{down,[{0,riak2}]}]', 'is down'],
    ['partitions that move', 'refill [ownership_change_in_progress]', 'partitions are moving'],
  ])('%s: it is not called filled, and is as it was before', (_, refused, why) => {
    const answer = { ...says, 'riak_kv_vnode, repair,': refused }
    const { code, stderr, asked } = run('refill-node', answer, '--apply', node)
    expect([code, stderr]).toEqual([1, expect.stringContaining(why)])
    expect(stderr).toContain('is not filled, and answers index queries as before')
    expect(asked.at(-1)).toBe('reset_node_for_coverage')
  })

  test('a node that answered no index queries before answers none after an early end', () => {
    const answer = {
      ...says,
      '{repair_node, 0}': 'refill valid 13 true 0 false',
      'riak_kv_vnode, repair,': 'refill [{down,[{0,riak2}]}]',
      tictacaae_resume_node: 'refill as before',
    }
    const { stderr, asked } = run('refill-node', answer, '--apply', node)
    expect(stderr).toContain('is not filled, and answers no index queries, as before')
    expect(asked.at(-1)).toBe('tictacaae_resume_node')
  })

  test.each(['INT', 'TERM', 'HUP', 'QUIT', 'PIPE'])(
    'SIG%s while it copies: the node is as it was before',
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

  test('partitions that begin to move end the copying: it is not called filled', () => {
    const answer = { ...says, repair_status: 'refill 0 true 4711 <0.9.0>' }
    const { code, stderr, asked } = run('refill-node', answer, '--apply', node)
    expect([code, stderr]).toEqual([1, expect.stringContaining('it is not filled')])
    expect(asked.at(-1)).toBe('reset_node_for_coverage')
  })

  test.each([
    ['refill invalid 0 true', 'no member of this cluster'],
    ['refill joining 0 true', 'commit the plan'],
    ['refill valid 13 away', 'does not answer: start it'],
    ['refill valid 13 false', 'Riak 3.0.13 and later'],
  ])('a node of which Riak says "%s" is left alone', (said, why) => {
    const answer = { ...says, '{repair_node, 0}': said }
    const { code, stderr, asked } = run('refill-node', answer, '--apply', node)
    expect([code, stderr]).toEqual([1, expect.stringContaining(why)])
    expect(asked).toHaveLength(1)
  })
})

describe('send-all.sh', () => {
  const says = {
    object_stats: 'sent posts 6\nsent posts 3\nsent comments 8\ndone',
    repl_keys_range: 'sent posts 7\nsent posts 3\nsent comments 8\ndone',
  }

  test('says how much of all sites it will send, and sends with --apply only', () => {
    const told = run('send-all', says)
    expect([told.code, told.asked]).toEqual([0, ['object_stats']])
    expect(told.stdout).toContain('17 objects of all sites')
    const sent = run('send-all', says, '--apply')
    expect([sent.code, sent.asked]).toEqual([0, ['repl_keys_range']])
    expect(sent.stdout).toContain('18 objects are on their way')
  })

  test.each([
    ['has no queue for another one', 'sent nothing\ndone', 'cluster/replication.conf'],
    ['could not look through a type', 'sent posts {error,timeout}\ndone', 'run this again'],
    ['did not name its sites', 'exception error: {error,timeout}', 'run this again'],
  ])('a cluster that %s is told so', (_, said, why) => {
    const { code, stderr } = run('send-all', { object_stats: said })
    expect([code, stderr]).toEqual([1, expect.stringContaining(why)])
  })
})

describe('backup.sh', () => {
  const says = {
    hotbackup: 'backed up',
    'Wrong =:= []': 'node riak1@h /var/lib/riak/backup/monday',
  }

  test('says where it will write, and writes with --apply only', () => {
    const told = run('backup', says, 'monday')
    expect([told.code, told.asked]).toEqual([0, ['Wrong =:= []']])
    expect(told.stdout).toContain('riak1@h /var/lib/riak/backup/monday')
    const done = run('backup', says, '--apply', 'monday')
    expect([done.code, done.stderr]).toEqual([0, ''])
    expect(done.stdout).toContain('All nodes are backed up.')
  })

  test('a node that cannot be backed up: nothing is written anywhere', () => {
    const wrong = 'wrong riak2@h has another backend than leveled'
    const { code, stderr, asked } = run(
      'backup',
      { 'Wrong =:= []': wrong, hotbackup: '' },
      '--apply',
      'monday',
    )
    expect([code, stderr]).toEqual([1, expect.stringContaining('nothing was done')])
    expect(asked).toEqual(['Wrong =:= []'])
  })

  test('half a backup is not called one', () => {
    const answer = { ...says, hotbackup: 'wrong hotbackup answers {ok,false}' }
    const { code, stderr } = run('backup', answer, '--apply', 'monday')
    expect([code, stderr]).toEqual([1, expect.stringContaining('the backup is not whole')])
  })

  test.each(['', '../monday', 'a b', '"'])('"%s" is no name of a folder', (name) => {
    expect(run('backup', says, '--apply', name)).toMatchObject({ code: 2, asked: [] })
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

  test('machines that are as Riak needs them: exit 0, and their ports for the firewall', () => {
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
  ])('%j is found, with its node and the remedy', (facts, remedy) => {
    const said = `${machine('riak1@h')}\n${machine('riak2@h', facts)}`
    const { code, stdout } = run('check-machines', { '/proc/swaps': said })
    expect(code).toBe(1)
    expect(stdout).toMatch(new RegExp(`^! riak2@h: .*${remedy}`, 'm'))
  })
})
