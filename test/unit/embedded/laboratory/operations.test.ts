import { spawn, spawnSync, type ChildProcess } from 'node:child_process'
import type * as fs from 'node:fs/promises'
import { createServer, type AddressInfo, type Server } from 'node:net'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { readEnvironment } from '../../../../src/assembly/startup/environment.ts'
import { systemClock } from '../../../../src/common/adapters/system-clock.ts'
import { createLabNodes } from '../../../../src/embedded/laboratory/lab-nodes.ts'
import { isPaused } from '../../../../src/embedded/laboratory/node-process.ts'
import { applyLabFault } from '../../../../src/embedded/laboratory/operations.ts'
import type { NodeCommandContext } from '../../../../src/embedded/commands/host.ts'
import { writeNodeFile } from '../../../../src/embedded/commands/node-file.ts'
import { overrideLimits } from '../../../support/limits.ts'
import { freshFolder } from '../../../support/program.ts'

const system = vi.hoisted(() => ({ hasProc: true }))
vi.mock('node:fs/promises', async (importOriginal) => {
  const original = await importOriginal<typeof fs>()
  const readFile = (path: string, encoding: 'utf8'): Promise<string> =>
    system.hasProc || !path.startsWith('/proc/')
      ? original.readFile(path, encoding)
      : Promise.reject(new Error('ENOENT'))
  return { ...original, readFile }
})

let folder: ReturnType<typeof freshFolder>
let servers: Server[]
let sleeper: ChildProcess
/** The commands that each node received. */
let received: string[]

beforeEach(() => {
  folder = freshFolder('laboratory')
  system.hasProc = true
  servers = []
  received = []
  sleeper = spawn('sleep', ['600'], { stdio: 'ignore' })
})

afterEach(() => {
  vi.restoreAllMocks()
  sleeper.kill('SIGKILL')
  for (const server of servers) server.close()
  folder.remove()
})

/** Starts a mock node that has only a control port. */
async function startMockNode(
  name: string,
  pid: number,
  respond: (command: string | undefined) => string | undefined = () => '',
): Promise<void> {
  const server = createServer((socket) => {
    socket.on('data', (chunk) => {
      const { argv } = JSON.parse(chunk.toString()) as { readonly argv: readonly string[] }
      received.push([name, ...argv].join(' '))
      const stdout = respond(argv[1])
      if (stdout !== undefined) socket.end(JSON.stringify({ stdout, exitCode: 0 }))
    })
  })
  servers.push(server)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  await writeNodeFile(folder.path, {
    ...{ pid, name: `${name}@127.0.0.1`, lifetime: 'server', program: 'ringpost riak start' },
    pb: { host: '127.0.0.1', port: 1 },
    control: { host: '127.0.0.1', port, secret: 'the secret' },
  })
}

const laboratory = (): NodeCommandContext => ({
  environment: readEnvironment({ RINGPOST_DATA: folder.path }),
  machine: { clock: systemClock() } as never,
  terminal: { print: () => undefined } as never,
})

test('wiping a node that never existed fails', async () => {
  for (const alone of [false, true]) {
    await expect(applyLabFault(laboratory(), 'wipe', ['9'], { alone })).rejects.toThrow(
      'dev9 has no data in',
    )
  }
})

test('with a paused node, partition changes nothing, and heal reaches the other nodes before failing', async () => {
  const pid = sleeper.pid ?? 0
  await startMockNode('dev1', process.pid)
  await startMockNode('dev2', pid)
  await startMockNode('dev3', process.pid)
  const lab = laboratory()
  await applyLabFault(lab, 'pause', ['2'])
  const expected = /^dev2 is paused: run .* riak resume dev2 first$/
  await expect(applyLabFault(lab, 'partition', ['1'])).rejects.toThrow(expected)
  expect(received).toEqual([])
  await expect(applyLabFault(lab, 'heal', [])).rejects.toThrow(expected)
  expect(received.toSorted()).toEqual(['dev1 laboratory heal', 'dev3 laboratory heal'])
})

async function readLabStates(): Promise<readonly string[]> {
  const texts = { at: { type: 'posts', bucket: 'lab', key: 'post' } }
  const { nodes } = await createLabNodes(laboratory(), texts as never).inspect()
  return nodes.map(({ state }) => state)
}

test.runIf(spawnSync('ps').error === undefined)(
  'without /proc, the Lab shows a paused node and sends it no request',
  async () => {
    system.hasProc = false
    await startMockNode('dev1', sleeper.pid!)
    expect(await isPaused({ pid: sleeper.pid! })).toBe(false)
    await applyLabFault(laboratory(), 'pause', ['1'])
    expect(await readLabStates()).toEqual(['paused'])
    expect(received).toEqual([])
  },
)

test('pause returns only when the process has stopped, although the signal is delivered late', async () => {
  await startMockNode('dev1', sleeper.pid!)
  vi.spyOn(process, 'kill').mockImplementation((_pid, signal) => {
    if (signal === 'SIGSTOP') setTimeout(() => sleeper.kill(signal), 50)
    return true
  })
  await applyLabFault(laboratory(), 'pause', ['1'])
  expect(await isPaused({ pid: sleeper.pid! })).toBe(true)
})

test.each([
  ['report', 'paused'],
  ['replicas', 'paused'],
  ['report', 'silent'],
])(
  'the Lab stops waiting for the %s of a node that becomes %s during the request',
  async (request, state) => {
    overrideLimits({ labReportMsMax: 400 })
    await startMockNode('dev1', sleeper.pid!, (command) => {
      if (command !== request) return JSON.stringify({ members: [], blocked: [] })
      if (state === 'paused') sleeper.kill('SIGSTOP')
      return undefined
    })
    expect(await readLabStates()).toEqual([state])
  },
)
