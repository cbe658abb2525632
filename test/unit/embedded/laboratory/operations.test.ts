import { spawn, type ChildProcess } from 'node:child_process'
import { createServer, type AddressInfo, type Server } from 'node:net'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { readEnvironment } from '../../../../src/assembly/startup/environment.ts'
import { isPaused } from '../../../../src/embedded/laboratory/node-process.ts'
import {
  emptyNode,
  healNodes,
  partitionNodes,
  wipeNode,
} from '../../../../src/embedded/laboratory/operations.ts'
import type { NodeCommandContext } from '../../../../src/embedded/commands/host.ts'
import { writeNodeFile } from '../../../../src/embedded/commands/node-file.ts'
import { freshFolder } from '../../../support/program.ts'

let folder: ReturnType<typeof freshFolder>
let servers: Server[]
let sleeper: ChildProcess
/** The commands that each node received. */
let received: string[]

beforeEach(() => {
  folder = freshFolder('laboratory')
  servers = []
  received = []
  sleeper = spawn('sleep', ['600'], { stdio: 'ignore' })
})

afterEach(() => {
  sleeper.kill('SIGKILL')
  for (const server of servers) server.close()
  folder.remove()
})

/** Starts a mock node that has only a control port. */
async function startMockNode(name: string, pid: number): Promise<void> {
  const server = createServer((socket) => {
    socket.on('data', (chunk) => {
      const { argv } = JSON.parse(chunk.toString()) as { readonly argv: readonly string[] }
      received.push([name, ...argv].join(' '))
      socket.end('{"stdout":"","exitCode":0}\n')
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
  machine: undefined as never,
  terminal: undefined as never,
})

test('wiping a node that never existed fails', async () => {
  for (const wipe of [wipeNode, emptyNode]) {
    await expect(wipe(laboratory(), '9')).rejects.toThrow('dev9 has no data in')
  }
})

// Only Linux can distinguish a paused process from a slow one.
test.runIf(process.platform === 'linux')(
  'with a paused node, partition changes nothing, and heal reaches the other nodes before failing',
  async () => {
    const pid = sleeper.pid ?? 0
    await startMockNode('dev1', process.pid)
    await startMockNode('dev2', pid)
    await startMockNode('dev3', process.pid)
    sleeper.kill('SIGSTOP')
    await vi.waitFor(async () => {
      expect(await isPaused({ pid })).toBe(true)
    }, 10_000)
    const lab = laboratory()
    const expected = /^dev2 is paused: run .* riak resume dev2 first$/
    await expect(partitionNodes(lab, '1', undefined)).rejects.toThrow(expected)
    expect(received).toEqual([])
    await expect(healNodes(lab)).rejects.toThrow(expected)
    expect(received.toSorted()).toEqual(['dev1 laboratory heal', 'dev3 laboratory heal'])
  },
)
