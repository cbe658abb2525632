/** A node crash during cluster startup. */

import { expect, test } from 'vitest'
import { readNodeFiles } from '../../src/embedded/commands/node-file.ts'
import { freeBasePort, run, stage, until } from '../support/program.ts'

const sandbox = stage('lost-start')

test('riak start reports a node killed before joining and forms a cluster from the others', async () => {
  const data = sandbox.path()
  const args = ['--nodes', '3', '--base-port', String(await freeBasePort())]
  const started = sandbox.remember(run(['riak', 'start', ...args], { RINGPOST_DATA: data }))
  await until('dev2 is up', 60_000, async () => {
    const lost = (await readNodeFiles(data)).find(({ name }) => name.startsWith('dev2'))
    if (lost === undefined) return false
    process.kill(lost.pid, 'SIGKILL')
    return true
  })
  await until('the remaining nodes form a cluster', 60_000, () =>
    started.stdout().includes('2 nodes form one cluster'),
  )
  expect(started.output()).toMatch(/dev2 (has exited|did not start)/)
  started.child.kill('SIGINT')
  await started.ended
})
