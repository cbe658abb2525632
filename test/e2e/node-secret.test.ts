/** However a blog's node is started, it requires its secret. */

import { expect, onTestFinished, test } from 'vitest'

import { readNodeFile, type NodeFile } from '../../src/embedded/index.ts'
import { terminateNode } from '../../src/embedded/laboratory/node-process.ts'
import { openStore } from '../../src/library/open-store.ts'
import { freeBasePort, run, runToEnd, serve, stage, until } from '../support/program.ts'
import { connect } from '../support/riak-client.ts'

const { env, remember } = stage('node-secret')
const dataFolder = (): string => env()['RINGPOST_DATA']!
const findNode = () => until('the node is up', 60_000, () => readNodeFile(dataFolder()))

async function expectClosed({ pb, http }: NodeFile): Promise<void> {
  await expect(connect([`${pb.host}:${pb.port}`])).rejects.toThrow('requires the secret')
  if (http === undefined) return
  expect((await fetch(`http://${http.host}:${http.port}/buckets/b/keys/k`)).status).toBe(401)
}

test('the node of serve admits commands on its folder, also by RIAK_NODES, and prints no secret', async () => {
  const server = remember(await serve({ ...env(), LOG_LEVEL: 'debug' }))
  const file = await findNode()
  await expectClosed(file)
  const byAddress = { ...server.env, RIAK_NODES: `localhost:${server.pbPort}` }
  const results = await Promise.all([
    runToEnd(['token', 'list'], server.env),
    runToEnd(['token', 'list'], byAddress),
    runToEnd(['riak-admin', 'member-status'], server.env),
  ])
  expect(results).toMatchObject([{ code: 0 }, { code: 0 }, { code: 0 }])
  const printed = [server.output(), ...results.map(({ output }) => output)]
  expect(printed.join()).not.toContain(file.control.secret)
})

test('the node of a store requires the secret', async () => {
  const store = await openStore({ data: dataFolder(), log: { write: () => undefined } })
  onTestFinished(() => store.close())
  await expectClosed(await findNode())
})

test('a single riak start requires the secret, also after riak restart', async () => {
  remember(run(['riak', 'start', '--base-port', String(await freeBasePort())], env()))
  await expectClosed(await findNode())
  expect(await runToEnd(['riak', 'restart', '1'], env())).toMatchObject({ code: 0 })
  const restarted = await findNode()
  await expectClosed(restarted).finally(() => terminateNode(restarted, 'SIGKILL'))
})
