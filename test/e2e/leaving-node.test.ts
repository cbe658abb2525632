/**
 * One of three nodes leaves the cluster under write load. As in Riak, it acknowledges writes as a single-node cluster
 * for a second before it stops. Those writes must not be lost.
 */

import { afterEach, expect, test } from 'vitest'

import { Traffic, findMissingWrites } from '../support/blog-traffic.ts'
import { Laboratory } from '../support/laboratory.ts'
import { createToken, riakAdmin, runToEnd, serve, stage, until } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'

const sandbox = stage('leaving-node')
let lab: Laboratory | undefined
afterEach(async () => {
  await lab?.killAll()
  lab = undefined
})

// `integration/riak/foreign-nodes.test.ts` covers the client, and `scenario/membership.test.ts` the nodes.
test.runIf(isFullRun)('no write is lost or rejected while a node leaves the cluster', async () => {
  const laboratory = await Laboratory.start(`${sandbox.path()}/data`, sandbox.remember, {
    nodes: 3,
  })
  lab = laboratory
  const env = {
    RIAK_NODES: (await laboratory.addresses()).join(','),
    RINGPOST_DATA: `${sandbox.path()}/blog`,
    SESSION_SECRET: 'a secret of thirty-two characters!!',
  }
  const server = sandbox.remember(await serve(env))
  const token = await createToken(env)
  const traffic = [1, 2, 3].map((seed) => {
    return new Traffic({ url: server.url, token, readers: 1, seed, writePauseMs: 5 })
  })
  for (const client of traffic) await client.prepare()
  for (const client of traffic) client.start()
  const admin = async (...args: readonly string[]): Promise<string> => {
    return (await runToEnd(['cluster', ...args], laboratory.env, { script: riakAdmin })).output
  }
  expect(await admin('leave', 'dev3@127.0.0.1')).toContain('Success')
  await until('the plan is committed', 30_000, async () => {
    await admin('plan')
    return (await admin('commit')).includes('committed')
  })
  for (const client of traffic) client.phase('node leaving')
  await until('the node stops', 60_000, async () => (await laboratory.addresses()).length === 2)
  for (const client of traffic) client.phase('node removed')
  await until('writes continue', 30_000, () => {
    return traffic.every((client) => client.writesOf('node removed').taken > 20)
  })
  for (const client of traffic) await client.stop()
  for (const client of traffic) console.log(client.report())

  for (const client of traffic) {
    expect(client.broken).toEqual([])
    expect(client.writesOf('node leaving').refused + client.writesOf('node removed').refused).toBe(
      0,
    )
  }
  await until('all acknowledged writes are readable without the node', 60_000, async () => {
    const missing = await Promise.all(
      traffic.map((client) => findMissingWrites(server.url, client.acknowledged)),
    )
    if (missing.flat().length > 0) throw new Error(missing.flat().slice(0, 20).join('\n'))
    return true
  })

  await laboratory.riak('start', '3')
  const status = await until('the node is reported as standalone', 60_000, async () => {
    const { stdout } = await runToEnd(['riak', 'status'], laboratory.env)
    return stdout.includes('dev3 is standalone') && stdout
  })
  expect(status).not.toMatch(/dev[12] is standalone/)
})
