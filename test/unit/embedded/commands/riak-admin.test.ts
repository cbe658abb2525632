import { mkdtemp, rm } from 'node:fs/promises'
import { createServer, type AddressInfo, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { adminUsage } from '../../../../src/embedded/console/usage.ts'
import { CommandError } from '../../../../src/common/terminal/command-error.ts'
import { readEnvironment } from '../../../../src/assembly/startup/environment.ts'
import { writeNodeFile } from '../../../../src/embedded/commands/node-file.ts'
import { riakAdmin } from '../../../../src/embedded/commands/riak-admin.ts'

let dataFolder: string
let servers: Server[]

beforeEach(async () => {
  dataFolder = await mkdtemp(join(tmpdir(), 'riak-admin-'))
  servers = []
})

afterEach(async () => {
  for (const server of servers) server.close()
  await rm(dataFolder, { recursive: true })
})

async function run(
  argv: readonly string[],
  environment: Readonly<Record<string, string>> = {},
): Promise<{ readonly out: string; readonly err: string; readonly code: number }> {
  let out = ''
  let err = ''
  const code = await riakAdmin(
    argv,
    () => readEnvironment({ RINGPOST_DATA: dataFolder, ...environment }),
    { out: (text) => (out += text), err: (text) => (err += text) },
  )
  return { out, err, code }
}

/** Starts a mock node that has only a control port. */
async function startMockNode(respond: (line: string) => string): Promise<number> {
  const server = createServer((socket) => {
    socket.on('error', () => undefined)
    socket.on('data', (chunk) => socket.end(respond(chunk.toString())))
  })
  servers.push(server)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  await writeNodeFile(dataFolder, {
    pid: process.pid,
    name: 'dev1@127.0.0.1',
    lifetime: 'server',
    program: 'ringpost serve',
    pb: { host: '127.0.0.1', port: 1 },
    control: { host: '127.0.0.1', port, secret: 'the secret' },
  })
  return port
}

describe('riak-admin', () => {
  test("prints the node's output and returns its exit code", async () => {
    const requests: string[] = []
    await startMockNode((line) => {
      requests.push(line)
      return '{"stdout":"x is not an existing bucket type\\n{error,undefined}\\n","exitCode":1}\n'
    })
    const { out, code } = await run(['bucket-type', 'status', 'x'])
    expect([out, code]).toEqual(['x is not an existing bucket type\n{error,undefined}\n', 1])
    expect(requests).toEqual(['{"secret":"the secret","argv":["bucket-type","status","x"]}\n'])
  })

  test('polls until the service is up', async () => {
    const responses = [
      '{"stdout":"s is not up: []\\n","exitCode":0,"retryAfterMs":1}',
      '{"stdout":"s is up\\n","exitCode":0}',
    ]
    await startMockNode(() => responses.shift() ?? '')
    const { out, code } = await run(['wait-for-service', 's'])
    expect([out, code]).toEqual(['s is not up: []\ns is up\n', 0])
  })

  test("prints Riak's message and exits with 1 if no node is running", async () => {
    expect(await run(['status'])).toEqual({ out: 'Node is not running!\n', err: '', code: 1 })
  })

  test('reports no running node if the node file is stale', async () => {
    await startMockNode(() => '')
    for (const server of servers) await new Promise((resolve) => server.close(resolve))
    expect((await run(['status'])).out).toBe('Node is not running!\n')
  })

  test('reports no running node if another service uses the port', async () => {
    await startMockNode(() => 'HTTP/1.1 400 Bad Request\r\n\r\n')
    expect((await run(['status'])).out).toBe('Node is not running!\n')
  })

  test('points to RIAK_ADMIN when an external cluster is configured', async () => {
    const { out, err, code } = await run(['status'], {
      RIAK_NODES: 'riak1:8087',
      RIAK_ADMIN: 'docker exec riak1 riak-admin',
    })
    expect([out, code]).toEqual(['', 1])
    expect(err).toContain('`docker exec riak1 riak-admin`')
  })

  test('prints usage without a command, even if no node is running', async () => {
    expect(await run([])).toEqual({ out: adminUsage, err: '', code: 1 })
    expect(await run(['--help'])).toEqual({ out: adminUsage, err: '', code: 0 })
  })

  test('exits with 2 if the environment is invalid', async () => {
    const code = await riakAdmin(
      ['status'],
      () => {
        throw new CommandError('PORT is "x"', 2)
      },
      { out: () => undefined, err: () => undefined },
    )
    expect(code).toBe(2)
  })
})
