/** The findings of `ringpost doctor` while a member of the cluster is down or hung. */

import { expect, onTestFinished, test } from 'vitest'

import { examineStore } from '../../src/cli/commands/checks/examine-store.ts'
import type { NamedFinding } from '../../src/cli/commands/checks/finding.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { blogOn } from '../support/open-blog.ts'
import { connect, stub } from '../support/riak-client.ts'
import { openRiakLike, rejecting, without, type Persona } from '../support/stub-riak-versions.ts'

const members = ['riak@127.0.0.1', 'riak@second', 'riak@failed']
const quorumUnmet = '{pr_val_unsatisfied,3,2}'
const jobsTimeOut = rejecting(['RpbMapRedReq'], 'timeout')

/** A ring of three, in which every read that needs the last member fails with `error`. */
function withFailedMember(error: string): Persona {
  return (request) => {
    const { key, pr, n_val } = request.message as { key?: Uint8Array; pr?: number; n_val?: number }
    const first = (key?.at(-1) ?? 0) % 3
    if (request.name === 'RpbGetBucketKeyPreflistReq') {
      const preflist = [0, 1, 2]
        .map((offset) => (first + offset) % 3)
        .map((partition) => ({ partition, node: Buffer.from(members[partition]!), primary: true }))
      request.reply('RpbGetBucketKeyPreflistResp', { preflist })
      return true
    }
    const fails = request.name === 'RpbGetReq' && (n_val === 1 ? first === 2 : (pr ?? 0) > 2)
    if (fails) request.error(error)
    return fails
  }
}

/** @param listsFailedNode - whether RIAK_NODES has a second address, which drops every connection. */
async function examine(personas: readonly Persona[], listsFailedNode: boolean) {
  const clock = systemClock()
  const node = await openRiakLike(() => false, { hasModule: true })
  const failed = await stub()
  failed.onConnection((socket) => socket.destroy())
  const riak = await connect([node.address], { clock })
  const blog = await blogOn(riak, { clock, isSingleNode: false })
  onTestFinished(() => blog.stop())
  await blog.authors.add({ name: 'ana', role: 'admin', password: 'a few good words' }, 'operator')
  for (const persona of personas) node.addPersona(persona)
  const addresses = listsFailedNode ? [node.address, failed.address] : [node.address]
  const store = { site: 'blog', clock, random: seededRandom(9), addresses, riak, blog }
  const findings: NamedFinding[] = []
  await examineStore({ ...store, isEmbedded: false, riakAdmin: undefined }, 'whole', (finding) =>
    findings.push(finding),
  )
  return { findings, problems: findings.filter(({ state }) => state === 'wrong') }
}

test.each([
  ['down', 'nodes', quorumUnmet, true],
  ['down', 'cluster', quorumUnmet, false],
  ['not responding', 'nodes', 'timeout', true],
  ['not responding', 'cluster', 'timeout', false],
])('a member that is %s is one finding of the %s check', async (state, check, error, isListed) => {
  const { findings, problems } = await examine([withFailedMember(error), jobsTimeOut], isListed)
  expect(problems).toEqual([
    {
      check,
      state: 'wrong',
      what: expect.stringContaining(`riak@failed is ${state}`) as string,
      advice: expect.stringMatching(/not checked because of this: .*jobs/) as string,
    },
  ])
  // These two also appear on a healthy cluster.
  expect(findings.filter((each) => each.state === 'note').map(({ what }) => what)).toEqual([
    expect.stringContaining('RIAK_NODES'),
    expect.stringContaining('handoff status is unknown'),
  ])
  expect(findings.map(({ what }) => what)).toContain('no account uses a reserved name')
  expect(JSON.stringify(findings)).not.toMatch(/install-module|firewall|outageRole/)
})

test('a member that is down does not hide an unrelated problem', async () => {
  const { problems } = await examine([withFailedMember(quorumUnmet), without('slugs')], true)
  expect(problems.map(({ check }) => check)).toEqual(['nodes', 'bucket-types'])
})

test('a job that times out while all members are up is not blamed on an address or the module', async () => {
  const { problems } = await examine([jobsTimeOut], true)
  expect(problems.map(({ check }) => check)).toContain('jobs')
  expect(JSON.stringify(problems)).not.toMatch(/install-module|outageRole/)
})
