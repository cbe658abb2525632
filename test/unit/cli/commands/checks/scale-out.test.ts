import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { readEnvironment } from '../../../../../src/assembly/startup/environment.ts'
import { parseStats } from '../../../../../src/cli/commands/checks/riak-stats.ts'
import {
  runTransfersCommand,
  showsHandoffToReachableNode,
} from '../../../../../src/assembly/store/transfers-command.ts'
import { freshFolder, until } from '../../../../support/program.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'

test('parseStats includes members that own no partition or are disconnected', () => {
  const stats = {
    nodename: 'riak@10.0.0.1',
    node_gets: 1,
    node_puts: 2,
    connected_nodes: ['riak@db2'],
    ring_members: ['riak@10.0.0.1', 'riak@db2', 'riak@db3'],
    ring_ownership: "[{'riak@10.0.0.1',9},\n {riak@db2,7}]",
  }
  expect(parseStats(stats, 'riak@10.0.0.1')?.members).toEqual([
    { name: 'riak@10.0.0.1', partitions: 9, isConnected: true },
    { name: 'riak@db2', partitions: 7, isConnected: true },
    { name: 'riak@db3', partitions: 0, isConnected: false },
  ])
  expect(parseStats(stats, 'riak@db2')).toBeUndefined()
  expect(parseStats(null, 'riak@db2')).toBeUndefined()
})

test('RIAK_HTTP_PORTS accepts one port, or one for each node', () => {
  const read = (RIAK_HTTP_PORTS: string) =>
    readEnvironment({ RIAK_NODES: 'a,b,c', RIAK_HTTP_PORTS }).riakHttpPorts
  expect(read('9000')).toEqual([9000])
  expect(read('1, 2,3')).toEqual([1, 2, 3])
  expect(() => read('1,2')).toThrow('has 2 entries and RIAK_NODES has 3')
  for (const text of ['0', ',', 'a:8098']) expect(() => read(text)).toThrow('expected port numbers')
})

test('the transfers command reports limited output, and standard error only on failure', async () => {
  const run = (command: string) => runTransfersCommand(command, fakeClock())
  expect(await run('echo out; echo err >&2')).toEqual({ text: 'out', hasFailed: false })
  expect(await run('echo out; echo err >&2; exit 1')).toEqual({ text: 'out\nerr', hasFailed: true })
  expect((await run('yes')).text).toHaveLength(65_535)
})

test('a timeout kills the child processes of the transfers command', async () => {
  const folder = freshFolder('transfers')
  onTestFinished(folder.remove)
  const [file, clock] = [join(folder.path, 'pid'), fakeClock()]
  const result = runTransfersCommand(`sleep 120 & echo $! > '${file}'; wait`, clock)
  const pid = await until(
    'the child has started',
    30_000,
    () => /^\d+$/m.exec(readFileSync(file, 'utf8'))?.[0],
  )
  clock.advance(10_000)
  expect(await result).toEqual({ text: '', hasFailed: true })
  // Unlike the directory, this link also disappears for a zombie.
  await until('the child has exited', 30_000, () => !existsSync(`/proc/${pid}/exe`))
})

const waiting = "'riak@db1' waiting to handoff 20 partitions"
const down = "Nodes ['riak@db3'] are currently down."

test.each([
  [[waiting], false, true],
  [[waiting], true, false],
  [[down, waiting], false, false],
  [[down, waiting, 'transfer type: hinted'], false, true],
  [['No transfers active'], false, false],
  [['ok'], false, false],
])(
  'the transfers output %j (failed: %s) proves handoff to a reachable node: %s',
  (lines, hasFailed, isPending) => {
    expect(showsHandoffToReachableNode({ text: lines.join('\n'), hasFailed })).toBe(isPending)
  },
)
