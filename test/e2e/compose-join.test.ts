/** Runs `cluster/compose-join.sh` against output captured from a real riak-admin. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readAdminCapture } from '../support/admin-captures.ts'
import { addFakeAdmin, createMockCommands } from '../support/cluster-scripts.ts'
import type { CommandOutputs } from '../support/cluster-scripts.ts'
import { freshFolder } from '../support/program.ts'

const captured = (path: string): string => readAdminCapture(path).stdout
const twoJoining = captured('admin-cluster/04-member-status-staged')
const allValid = twoJoining.replaceAll(/^joining/gm, 'valid  ')
const joinPlan = captured('admin-cluster/07-plan')
const committed = captured('admin-cluster/08-commit')
const coordinatorFile = 'dev1-0a-coordinator'

/** By default, the script polls once, and two of its three nodes are joining. */
function runScript(
  outputs: CommandOutputs,
  { nodes = '3', seconds = '0', controlFiles = [coordinatorFile] } = {},
) {
  const folder = freshFolder('compose-join')
  onTestFinished(() => folder.remove())
  for (const name of controlFiles) writeFileSync(join(folder.path, name), '')
  const shell = createMockCommands(folder.path)
  const admin = addFakeAdmin(shell, {
    'member-status': twoJoining,
    'cluster plan': joinPlan,
    'cluster commit': committed,
    ...outputs,
  })
  const env = {
    RIAK_JOIN_WAIT_S: seconds,
    RIAK_LOOK_S: '0',
    OPENRIAK_CLUSTER_CONTROL_DIR: folder.path,
  }
  const result = shell.run('compose-join', env, { args: [nodes] })
  return { ...result, calls: admin.asked().flatMap((line) => line.split(' cluster ').slice(1)) }
}

test('commits joins after a node restart, a rejected plan and a rejected commit', () => {
  const outputs = {
    'member-status': ['Node is not running!\n', twoJoining, twoJoining, twoJoining, allValid],
    'cluster plan': ['Cannot plan until cluster state has converged.\nok\n', joinPlan],
    'cluster commit': [captured('admin-membership/119-commit-changed-plan'), committed],
  }
  expect(runScript(outputs, { seconds: '60' })).toMatchObject({
    code: 0,
    calls: ['plan', 'plan', 'commit', 'plan', 'commit'],
  })
})

test('does not query the first node while its image is still starting it', () => {
  const { code, stderr } = runScript({ 'member-status': allValid }, { controlFiles: [] })
  expect([code, stderr]).toEqual([1, expect.stringContaining('the first node is starting')])
})

test('does not plan once all nodes are valid', () => {
  expect(runScript({ 'member-status': allValid })).toMatchObject({ code: 0, calls: [] })
})

test.each([
  ['leave', '154-plan'],
  ['replace', '167-plan'],
  ['force-replace', '173-plan'],
  ['force-remove', '193-plan'],
  ['set-location', '214-location-plan'],
])('reports a staged %s and commits nothing', (action, capture) => {
  const { code, calls, stderr } = runScript({
    'cluster plan': captured(`admin-membership/${capture}`),
  })
  expect([code, calls]).toEqual([1, ['plan']])
  expect(stderr).toContain(`changes other than joins are staged:\n${action} `)
})

test.each([
  ['empty', captured('admin-membership/100-plan-nothing')],
  ['truncated', joinPlan.slice(0, joinPlan.lastIndexOf('join '))],
])('does not commit a plan that is %s', (_, plan) => {
  expect(runScript({ 'cluster plan': plan })).toMatchObject({ code: 1, calls: ['plan'] })
})

test.each([
  ['a node is missing', { nodes: '4' }],
  ['the image has approved a join', { controlFiles: [coordinatorFile, 'dev2-0a-approved'] }],
  ['the image is about to commit', { controlFiles: [coordinatorFile, 'dev2-0a-joined'] }],
])('waits without planning while %s, until the timeout', (_, options) => {
  const { code, calls, stderr } = runScript({}, options)
  expect([code, calls]).toEqual([1, []])
  expect(stderr).toMatch(/did not join within 0 s .*1 valid, 2 joining/)
})
