import { describe, expect, test } from 'vitest'
import {
  startControlListener,
  controlLineBytesMax,
  controlConnectionsMax,
} from '../../../../src/embedded/console/control-listener.ts'
import { consoleNode } from '../../../support/console-node.ts'
import { fakeNetwork, type FakeNetwork, type Peer } from '../../../support/fake-network.ts'
import { fakeClock } from '../../../support/fake-clock.ts'

const secret = 'a secret of the test'

async function listening(stats = () => ({})): Promise<FakeNetwork> {
  const network = fakeNetwork()
  const node = { ...consoleNode('n@h'), stats }
  const log = { write: () => undefined }
  await startControlListener({ node, network, clock: fakeClock(), log, secret })
  return network
}

async function settle(): Promise<void> {
  for (let i = 0; i < 50; i++) await Promise.resolve()
}

async function send(peer: Peer, line: unknown): Promise<unknown> {
  peer.send(Buffer.from(`${JSON.stringify(line)}\n`))
  await settle()
  return peer.received.length === 0 ? undefined : JSON.parse(peer.received.toString())
}

describe('control listener', () => {
  test('responds to an authenticated command with one line, then closes', async () => {
    const peer = (await listening()).connect()
    expect(await send(peer, { secret, argv: ['ringready'] })).toEqual({
      stdout: 'TRUE All nodes agree on the ring [n@h]\nok\n',
      exitCode: 0,
    })
    expect(peer.isEnded).toBe(true)
  })

  test('reassembles a line sent in fragments', async () => {
    const peer = (await listening()).connect()
    for (const byte of Buffer.from(`${JSON.stringify({ secret, argv: ['services'] })}\n`)) {
      peer.send(Buffer.from([byte]))
    }
    await settle()
    expect(peer.received.toString()).toContain('riak_kv')
  })

  test.each([
    ['a wrong secret', { secret: 'wrong', argv: ['services'] }],
    ['no secret', { argv: ['services'] }],
    ['no command line', { secret }],
    ['a non-string argument', { secret, argv: ['services', 1] }],
    ['a null body', null],
  ])('closes without responding to a request with %s', async (_, line) => {
    const peer = (await listening()).connect()
    expect(await send(peer, line)).toBeUndefined()
    expect(peer.isEnded).toBe(true)
  })

  test('disconnects when a line exceeds the size limit', async () => {
    const peer = (await listening()).connect()
    peer.send(Buffer.alloc(controlLineBytesMax + 1, 0x20))
    expect(peer.isDestroyed).toBe(true)
  })

  test('reports an internal error without leaking details', async () => {
    const network = await listening(() => {
      throw new TypeError('secret path')
    })
    expect(await send(network.connect(), { secret, argv: ['status'] })).toEqual({
      stdout: 'The command failed, see log for details\nerror\n',
      exitCode: 1,
    })
  })

  test('rejects connections beyond the limit', async () => {
    const network = await listening()
    for (let i = 0; i < controlConnectionsMax; i++) network.connect()
    expect(network.connect().isDestroyed).toBe(true)
  })
})
