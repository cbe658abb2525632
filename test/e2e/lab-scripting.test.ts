/** What shell scripts use to observe a cluster: `riak status --json`, `riak heal --wait` and `/stats`. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Laboratory } from '../support/laboratory.ts'
import { run, runToEnd, serve, stage, until } from '../support/program.ts'

interface Status {
  readonly nodes: readonly { readonly http: string }[]
}

const sandbox = stage('lab-scripting')
const dev2 = 'dev2@127.0.0.1'

test('status and connected_nodes show a partition, and heal --wait returns after handoff', async () => {
  const lab = await Laboratory.start(sandbox.path(), sandbox.remember, { nodes: 2 })
  onTestFinished(() => lab.killAll())
  const status = async () => JSON.parse(await lab.riak('status', '--json')) as Status
  await expect(lab.riak('partition', '1', '--', '1,2')).rejects.toThrow('dev1 is on both sides')
  await lab.riak('partition', '1')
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
  await fetch(`${url}/buckets/b/keys/k`, { method: 'PUT', body: 'written in a partition' })
  const arePrimaries = async () =>
    (await lab.replicas('default', 'b', 'k')).map(({ isPrimary }) => isPrimary)
  await expect.poll(arePrimaries).toContain(false)

  expect(await lab.riak('heal', '--wait')).toContain('the cluster has settled')
  expect(await arePrimaries()).toEqual([true, true, true])
  expect(await stats()).toMatchObject({ connected_nodes: [dev2] })
  expect(await status()).toMatchObject({
    settled: true,
    nodes: [{ connectedNodes: [dev2] }, { hints: 0 }],
  })

  await lab.kill(2)
  expect(await runToEnd(['riak', 'heal', '--wait', '1'], lab.env)).toMatchObject({
    code: 1,
    output: expect.stringContaining('not settled after 1 s: dev1 cannot reach dev2; dev2 is down'),
  })
  expect((await runToEnd(['riak', 'heal', '--wait', 'soon'], lab.env)).code).toBe(2)
})

test('status --json fails without a node, and shows the node inside a blog server', async () => {
  const env = { RINGPOST_DATA: sandbox.path() }
  const status = () => runToEnd(['riak', 'status', '--json'], env)
  expect((await status()).code).toBe(1)
  sandbox.remember(await serve(env))
  expect(JSON.parse((await status()).output)).toMatchObject({
    settled: true,
    nodes: [{ state: 'up' }],
  })
})

test('network faults say that the node of a blog server is not part of a lab cluster', async () => {
  const { env } = sandbox.remember(await serve(sandbox.env()))
  for (const command of [['heal'], ['lag', '1', '100']]) {
    const { code, output } = await runToEnd(['riak', ...command], env)
    expect([code, output]).toEqual([1, expect.stringContaining('not part of a lab cluster')])
  }
})

test('partition and heal control an in-memory cluster through its ready file', async () => {
  const file = join(sandbox.path(), 'riak.json')
  const riak = (command: string, ...args: readonly string[]) =>
    runToEnd(['riak', command, '--ready-file', file, ...args], sandbox.env())
  expect(await riak('heal')).toMatchObject({ code: 1, output: expect.stringContaining(file) })
  const options = ['--in-memory', '--nodes', '3', '--port', '0', '--ready-file', file]
  sandbox.remember(run(['riak', 'start', ...options], sandbox.env()))
  const ready = await until('the cluster is ready', 60_000, () => readFileSync(file, 'utf8'))
  const { nodes } = JSON.parse(ready) as { nodes: { http: { port: number } }[] }
  const url = (index: number) => `http://127.0.0.1:${nodes[index]!.http.port}/buckets/b/keys/k`

  expect((await riak('partition', '1', '--', '2,3')).stdout).toBe(
    'no connection between dev1 and dev2, dev3\n',
  )
  expect((await fetch(url(0), { method: 'PUT', body: 'tea' })).status).toBe(204)
  expect((await fetch(url(2))).status).toBe(404)

  expect((await riak('heal', '--wait')).stdout).toContain('the cluster has settled')
  // Only handoff can have moved the value to this side.
  expect((await riak('partition', '1')).code).toBe(0)
  expect(await (await fetch(url(2))).text()).toBe('tea')
})
