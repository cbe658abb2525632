/** What scripts use to break and observe a cluster: the faults, `riak status --json`, `riak heal --wait` and `/stats`. */

import { execFile, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { Laboratory } from '../support/laboratory.ts'
import { ringpost, run, serve, stage, until } from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'

interface Status {
  readonly nodes: readonly { readonly http: string }[]
}

const sandbox = stage('lab-scripting')
const dev2 = 'dev2@127.0.0.1'

test('status and connected_nodes show a partition, and heal --wait returns after handoff', async () => {
  const lab = await Laboratory.start(sandbox.path(), sandbox.remember, { nodes: 2 })
  onTestFinished(() => lab.killAll())
  const riak = async (...args: readonly string[]): Promise<string> => {
    const { code, output } = await runInProcess(['riak', ...args], lab.env)
    if (code !== 0) throw new Error(output)
    return output
  }
  const status = async () => JSON.parse(await riak('status', '--json')) as Status
  await expect(riak('partition', '1', '--', '1,2')).rejects.toThrow('dev1 is on both sides')
  await riak('partition', '1')
  const partitioned = await status()
  expect(partitioned).toMatchObject({
    settled: false,
    waitingFor: ['dev1 cannot reach dev2', 'dev2 cannot reach dev1'],
    nodes: [
      { state: 'up', connectedNodes: [], partitionedFrom: [dev2], partitions: 32 },
      { name: dev2 },
    ],
  })
  expect(JSON.stringify(partitioned)).not.toContain('secret')
  const url = `http://${partitioned.nodes[0]!.http}`
  const stats = async (): Promise<unknown> => (await fetch(`${url}/stats`)).json()
  expect(await stats()).toMatchObject({ connected_nodes: [] })
  await expect(riak('drop-responses', '1', '--type', 'post')).rejects.toThrow('no bucket type')
  expect(await riak('drop-responses', 'all', '--bucket', 'b', '--count', '1')).toContain(
    'dev2 drops responses to writes (bucket "b", 1 remaining)',
  )
  const write = fetch(`${url}/buckets/b/keys/k`, { method: 'PUT', body: 'written in a partition' })
  await expect(write).rejects.toThrow('fetch failed')
  const arePrimaries = async () =>
    (await lab.replicas('default', 'b', 'k')).map(({ isPrimary }) => isPrimary)
  await expect.poll(arePrimaries).toContain(false)

  expect(await riak('heal', '--wait')).toContain('the cluster has settled')
  expect(await arePrimaries()).toEqual([true, true, true])
  expect(await stats()).toMatchObject({ connected_nodes: [dev2] })
  expect(await status()).toMatchObject({
    settled: true,
    nodes: [
      { connectedNodes: [dev2], droppedResponses: 1 },
      { hints: 0, dropping: null },
    ],
  })

  await lab.kill(2)
  await expect(riak('kill', '2')).rejects.toThrow('dev2 is already down')
  expect(await runInProcess(['riak', 'heal', '--wait', '1'], lab.env)).toMatchObject({
    code: 1,
    output: expect.stringContaining('not settled after 1 s: dev1 cannot reach dev2; dev2 is down'),
  })
  expect((await runInProcess(['riak', 'heal', '--wait', 'soon'], lab.env)).code).toBe(2)
})

test('status --json fails without a node, and shows the node inside a blog server, which rejects network faults', async () => {
  const env = { RINGPOST_DATA: sandbox.path() }
  const status = () => runInProcess(['riak', 'status', '--json'], env)
  expect((await status()).code).toBe(1)
  sandbox.remember(await serve(env))
  expect(JSON.parse((await status()).output)).toMatchObject({
    settled: true,
    nodes: [{ state: 'up' }],
  })
  for (const command of [['heal'], ['lag', '1', '100']]) {
    const { code, output } = await runInProcess(['riak', ...command], env)
    expect([code, output]).toEqual([1, expect.stringContaining('not part of a lab cluster')])
  }
})

test('faults and status reach an in-memory cluster through its ready file', async () => {
  const file = join(sandbox.path(), 'riak.json')
  const riak = (command: string, ...args: readonly string[]) =>
    runInProcess(['riak', command, '--ready-file', file, ...args], sandbox.env())
  expect(await riak('heal')).toMatchObject({ code: 1, output: expect.stringContaining(file) })
  const options = ['--in-memory', '--nodes', '3', '--port', '0', '--ready-file', file]
  sandbox.remember(run(['riak', 'start', ...options], sandbox.env()))
  await until('the cluster is ready', 60_000, () => readFileSync(file, 'utf8'))

  const optionLast = ['riak', 'partition-one-way', '2', '--', '3', '--ready-file', file]
  expect((await runInProcess(optionLast, sandbox.env())).code).toBe(0)
  expect((await riak('partition', '1', '--', '2', '3')).code).toBe(2)
  expect((await riak('stop', '1')).stdout).toBe('dev1 has stopped\n')
  expect(await riak('pause', '1')).toMatchObject({
    code: 1,
    output: expect.stringContaining('dev1 is not running'),
  })
  expect((await riak('status')).stdout).toMatch(
    /dev1 is down: .* start dev1 --ready-file .*\n +dev2 cannot send to dev3/,
  )
  expect((await riak('start', '1')).stdout).toBe('dev1 is up\n')
})

test.runIf(spawnSync('python3', ['--version']).status === 0)(
  'the Python example survives a partition, a killed node and a lost response',
  async () => {
    const env = { PATH: process.env['PATH'], RINGPOST: `"${process.execPath}" "${ringpost}"` }
    const { stderr } = await promisify(execFile)('python3', ['examples/test_failover.py'], { env })
    expect(stderr).toMatch(/Ran 1 test.*OK/s)
  },
)
