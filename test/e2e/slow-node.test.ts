import { setTimeout } from 'node:timers/promises'
import { expect, test } from 'vitest'

import { readEnvironment } from '../../src/assembly/startup/environment.ts'
import { systemMachine } from '../../src/assembly/startup/machine.ts'
import { withBlog } from '../../src/assembly/store/open-store.ts'
import { riakProbeMs } from '../../src/riak/client/node-pool.ts'
import { systemTerminal } from '../../src/common/terminal/terminal.ts'
import { serve, stage } from '../support/program.ts'

const { env, remember } = stage('slow-node')

test('a command waits while the embedded node of a running server is paused', async () => {
  const { child } = remember(await serve(env()))
  const request = {
    environment: readEnvironment(env()),
    machine: systemMachine('error'),
    program: 'ringpost import',
    terminal: systemTerminal(),
  }
  await withBlog(request, async (blog) => {
    child.kill('SIGSTOP')
    const results = await Promise.allSettled([
      blog.settings(),
      blog.posts.create({ title: 'Late' }, { by: 'ann' }),
      setTimeout(2 * riakProbeMs).then(() => child.kill('SIGCONT')),
    ])
    expect(results.filter(({ status }) => status === 'rejected')).toEqual([])
  })
})
