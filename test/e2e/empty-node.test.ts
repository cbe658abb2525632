/**
 * One of three nodes restarts with an empty disk under its old name. As in Riak, it forms a single-node cluster and
 * accepts writes, so the blog must not use it.
 */

import { afterEach, describe, expect, test } from 'vitest'

import { Traffic, findMissingWrites } from '../support/blog-traffic.ts'
import { Laboratory } from '../support/laboratory.ts'
import { createToken, runToEnd, serve, stage, until } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'

const sandbox = stage('empty-node')
let lab: Laboratory | undefined
afterEach(async () => {
  await lab?.killAll()
  lab = undefined
})

const sleep = (ms: number): Promise<void> => new Promise((over) => setTimeout(over, ms))

// `integration/riak/foreign-nodes.test.ts` covers the client, and `unit/cli/commands/checks` the doctor.
describe.runIf(isFullRun)('a node that restarts empty', () => {
  test('is excluded without rejected or lost writes, and is reported by the log and the doctor', async () => {
    const laboratory = await Laboratory.start(`${sandbox.path()}/data`, sandbox.remember, {
      nodes: 3,
    })
    lab = laboratory
    const addresses = await laboratory.addresses()
    const env = {
      RIAK_NODES: addresses.join(','),
      RINGPOST_DATA: `${sandbox.path()}/blog`,
      SESSION_SECRET: 'a secret of thirty-two characters!!',
    }
    const server = sandbox.remember(await serve(env))
    const token = await createToken(env)
    const traffic = new Traffic({ url: server.url, token, readers: 1, writePauseMs: 30 })
    await traffic.prepare()
    traffic.start()
    await until('several posts are acknowledged', 60_000, () => traffic.acknowledged.length >= 5)
    await laboratory.riak('wipe', '2', '--alone')
    const phase = 'node restarted empty'
    traffic.phase(phase)
    // The fault lasts at least this long, however fast the writes are.
    await sleep(6_000)
    await until('more writes are acknowledged', 60_000, () => traffic.writesOf(phase).taken > 10)
    await traffic.stop()
    console.log(traffic.report())
    const doctor = await runToEnd(['doctor'], env)

    // Replacing the node would discard anything written to it.
    await laboratory.riak('kill', '2')
    expect(traffic.broken).toEqual([])
    expect(traffic.writesOf(phase).taken).toBeGreaterThan(10)
    expect(traffic.writesOf(phase).refused).toBe(0)
    await until('all acknowledged writes are readable without the node', 60_000, async () => {
      const missing = await findMissingWrites(server.url, traffic.acknowledged)
      if (missing.length > 0) throw new Error(missing.slice(0, 20).join('\n'))
      return true
    })
    const [, address = ''] = addresses
    expect(server.output()).toContain(address)
    expect(doctor.output).toMatch(new RegExp(`dev2@127.0.0.1 \\(${address}\\).*cluster of its own`))
    expect(doctor.output).not.toContain('owns no partition')
  })
})
