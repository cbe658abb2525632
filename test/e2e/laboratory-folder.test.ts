/** A lab cluster and a blog in one working directory, each using its default data folder. */

import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { parseNodeName, readNodeFiles } from '../../src/embedded/commands/node-file.ts'
import { isAlive } from '../../src/common/terminal/processes.ts'
import { freeRange, killNodes } from '../support/laboratory.ts'
import {
  createPost,
  createToken,
  run,
  runToEnd,
  serve,
  stage,
  until,
  type Run,
} from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'

const sandbox = stage('laboratory-folder')
afterEach(async () => {
  for (const folder of ['lab', 'data']) await killNodes(join(sandbox.path(), folder))
})

async function startLab(
  workDir: string,
  options: { readonly nodes: number; readonly args?: readonly string[] },
): Promise<Run> {
  const { nodes, args = [] } = options
  const base = ['--nodes', String(nodes), '--base-port', String(await freeRange())]
  const lab = sandbox.remember(run(['riak', 'start', ...base, ...args], {}, { cwd: workDir }))
  await until('the lab prints its example commands', 160_000, () => {
    if (lab.child.exitCode !== null) throw new Error(lab.output())
    return lab.stdout().includes('riak status')
  })
  return lab
}

test('neither faults nor a lab cluster affect the blog, and the lab’s printed commands work from any folder', async () => {
  const workDir = realpathSync(sandbox.path())
  const data = join(workDir, 'data')
  const blog = sandbox.remember(await serve({ RINGPOST_DATA: data }))
  await createPost(blog.url, await createToken(blog.env), { title: 'Kept' })
  for (const subcommand of ['pause', 'kill', 'wipe']) {
    const { code, output } = await runToEnd(['riak', subcommand, '1'], {}, { cwd: workDir })
    expect([code, output]).toEqual([1, expect.stringContaining('dev1 is part of ringpost serve')])
    expect((await fetch(blog.url)).status).toBe(200)
  }
  const lab = await startLab(workDir, { nodes: 2 })
  expect((await readNodeFiles(join(workDir, 'lab'))).map(({ name }) => name)).toHaveLength(2)
  expect(existsSync(join(data, 'riak/dev2'))).toBe(false)

  const printedCommands = /in another terminal:\n((?: {2}.*\n)+)/.exec(lab.stdout())?.[1] ?? ''
  const commandOutput = execFileSync('sh', ['-ec', printedCommands], {
    cwd: '/',
    env: { PATH: process.env['PATH'] },
    encoding: 'utf8',
  })
  expect(commandOutput).toMatch(
    /^dev2 was killed\ndev2 is up .*\nno connection between dev1 and dev2\n/,
  )
  expect(commandOutput).toContain('2 members, 2 up')
  expect((await fetch(`${blog.url}/posts/kept`)).status).toBe(200)

  const memberStatus = (folder: string) =>
    runInProcess(
      ['riak', 'admin', 'member-status'],
      folder === '' ? {} : { RINGPOST_DATA: folder },
      {
        cwd: workDir,
      },
    )
  expect((await memberStatus('')).output).toContain('RINGPOST_DATA=./lab')
  expect((await memberStatus('./lab')).stdout).toContain('dev2@127.0.0.1')
  expect((await memberStatus('./data')).stdout).not.toContain('dev2@127.0.0.1')
})

test("a blog's data folder can become a cluster and return to one node without data loss", async () => {
  const workDir = sandbox.path()
  const data = join(workDir, 'data')
  const blog = sandbox.remember(await serve({ RINGPOST_DATA: data }))
  await createPost(blog.url, await createToken(blog.env), { title: 'Kept' })
  await blog.kill('SIGTERM')
  const named = await runToEnd(['riak', 'start', '--nodes', '3'], { RINGPOST_DATA: data })
  expect([named.code, named.output]).toEqual([1, expect.stringContaining('which holds a blog')])

  const lab = await startLab(workDir, { nodes: 2, args: ['--data', data] })
  await until('the command to revert is printed', 60_000, () =>
    lab.output().includes('riak start --nodes 1'),
  )
  await lab.kill('SIGINT')
  const rejected = await runToEnd(['serve'], { PORT: '0' }, { cwd: workDir })
  expect(rejected.output).toMatch(/a cluster of 2 nodes.* riak start --nodes 1 --data \.\/data /)

  const singleNode = await startLab(workDir, { nodes: 1 })
  await until('all data is on one node', 60_000, () =>
    singleNode.output().includes('is on one node'),
  )
  await singleNode.kill('SIGINT')
  const again = sandbox.remember(await serve({ RINGPOST_DATA: data }))
  expect(await (await fetch(`${again.url}/posts/kept`)).text()).toContain('Kept')
})

/** Returns the PIDs of a process's children (Linux only). */
function listChildPids({ child: { pid } }: Run): readonly number[] {
  const file = `/proc/${pid}/task/${pid}/children`
  return readFileSync(file, 'utf8').trim().split(' ').map(Number).filter(Boolean)
}

test.runIf(process.platform === 'linux').each(['are spawned', 'start listening', 'are joined'])(
  'nodes exit when their parent is killed just after they %s',
  async (moment) => {
    const workDir = sandbox.path()
    const args = ['--nodes', '2', '--base-port', String(await freeRange())]
    const lab = sandbox.remember(run(['riak', 'start', ...args], {}, { cwd: workDir }))
    await until(`the nodes ${moment}`, 60_000, async () => {
      if (moment === 'are spawned') return listChildPids(lab).length === 2
      if (moment === 'start listening')
        return (await readNodeFiles(join(workDir, 'lab'))).length > 0
      return /joining .* to dev1/.test(lab.output())
    })
    const nodes = listChildPids(lab)
    await lab.kill('SIGKILL')
    await until('all nodes exit', 30_000, () => !nodes.some(isAlive))
  },
)

test('a restarted node also exits when the lab is killed', async () => {
  const workDir = sandbox.path()
  const lab = await startLab(workDir, { nodes: 2 })
  for (const subcommand of ['kill', 'start']) {
    expect((await runToEnd(['riak', subcommand, '2'], {}, { cwd: workDir })).code).toBe(0)
  }
  const files = await readNodeFiles(join(workDir, 'lab'))
  expect(files.map(({ name }) => name)).toContain(parseNodeName('2'))
  await lab.kill('SIGKILL')
  await until('both nodes exit', 30_000, () => !files.some(({ pid }) => isAlive(pid)))
})
