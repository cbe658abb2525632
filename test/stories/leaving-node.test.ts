/**
 * A node of three leaves the cluster while a blog writes through it. As a Riak node does, it becomes a cluster of its own
 * for a second, acknowledges whatever it is given, and stops: nothing of that may be lost.
 */

import { afterEach, expect, test } from 'vitest'

import { Traffic, findMissingWrites } from '../support/blog-traffic.ts'
import { Laboratory } from '../support/laboratory.ts'
import { createToken, riakAdmin, runToEnd, serve, stage, until } from '../support/program.ts'

const own = stage('leaving-node')
let lab: Laboratory | undefined
afterEach(async () => {
  await lab?.killAll()
  lab = undefined
})

test('a node that leaves takes no acknowledged write with it, and none is refused', async () => {
  const laboratory = await Laboratory.start(`${own.path()}/data`, own.remember, { nodes: 3 })
  lab = laboratory
  const env = {
    RIAK_NODES: (await laboratory.addresses()).join(','),
    RINGPOST_DATA: `${own.path()}/blog`,
    SESSION_SECRET: 'a secret of thirty-two characters!!',
  }
  const server = own.remember(await serve(env))
  const token = await createToken(env)
  const traffic = [1, 2, 3].map((seed) => {
    return new Traffic({ url: server.url, token, readers: 1, seed, writePauseMs: 5 })
  })
  for (const each of traffic) await each.prepare()
  for (const each of traffic) each.start()
  const admin = async (...words: readonly string[]): Promise<string> => {
    return (await runToEnd(['cluster', ...words], laboratory.env, { script: riakAdmin })).output
  }
  expect(await admin('leave', 'dev3@127.0.0.1')).toContain('Success')
  await until('the plan is committed', 30_000, async () => {
    await admin('plan')
    return (await admin('commit')).includes('committed')
  })
  for (const each of traffic) each.phase('it leaves')
  await until('it has stopped', 60_000, async () => (await laboratory.addresses()).length === 2)
  for (const each of traffic) each.phase('it is gone')
  await until('writes go on', 30_000, () => {
    return traffic.every((each) => each.writesOf('it is gone').taken > 20)
  })
  for (const each of traffic) await each.stop()
  for (const each of traffic) console.log(each.report())

  for (const each of traffic) {
    expect(each.broken).toEqual([])
    expect(each.writesOf('it leaves').refused + each.writesOf('it is gone').refused).toBe(0)
  }
  await until('everything acknowledged is there without it', 60_000, async () => {
    const missing = await Promise.all(
      traffic.map((each) => findMissingWrites(server.url, each.acknowledged)),
    )
    if (missing.flat().length > 0) throw new Error(missing.flat().slice(0, 20).join('\n'))
    return true
  })

  await laboratory.riak('start', '3')
  const status = await until('it is said to be alone', 60_000, async () => {
    const { stdout } = await runToEnd(['riak', 'status'], laboratory.env)
    return stdout.includes('dev3 is alone') && stdout
  })
  expect(status).not.toMatch(/dev[12] is alone/)
})
