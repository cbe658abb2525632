import { expect, test } from 'vitest'

import { checkHandoff } from '../../../../../src/cli/commands/checks/handoff.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'

const context = { isEmbedded: false, clock: fakeClock(), admin: 'riak admin' }
const idle = 'echo No transfers active'
const waiting = 'echo a waiting to handoff 12 partitions; echo b waiting to handoff 3 partitions'

test.each([
  ['status is unknown', 'there is no transfers command', undefined, 'note'],
  ['status is unknown', 'the command fails', `${idle}; exit 1`, 'note'],
  ['status is unknown', 'the output is unrelated', 'echo hello', 'note'],
  ['status is unknown', 'a node is down', `echo Nodes b are currently down.; ${idle}`, 'note'],
  ['pending for 15 partitions', 'two nodes are waiting', waiting, 'note'],
  ['no handoff is pending', 'all nodes are idle', idle, 'ok'],
])('the handoff check reports "%s" if %s', async (what, _case, transfersCommand, state) => {
  const [finding] = await checkHandoff({ ...context, transfersCommand })
  expect(finding?.what).toContain(what)
  expect(finding?.state).toBe(state)
})

test('the handoff check is skipped on a single embedded node', async () => {
  expect(await checkHandoff({ ...context, isEmbedded: true })).toEqual([])
})
