/** An embedded node serves only clients that can read its node file. */

import { once } from 'node:events'
import { createServer, type AddressInfo } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { systemMachine } from '../../../src/assembly/startup/machine.ts'
import { connectTo, findLocalSecret } from '../../../src/assembly/store/connect.ts'
import { sendControlRequest } from '../../../src/embedded/commands/riak-admin.ts'
import { readNodeFile, startNode } from '../../../src/embedded/index.ts'
import { decodeMessage, encodeFrame, messageCodes } from '../../../src/riak/protocol/messages.ts'
import { pbConnect } from '../../support/pb-socket.ts'
import { freshFolder } from '../../support/program.ts'
import { connect } from '../../support/riak-client.ts'

const machine = { ...systemMachine('error'), log: { write: () => undefined } }
const at = { type: 'default', bucket: 'b', key: 'k' }
const draft = { value: Buffer.from('draft'), contentType: 'text/plain' }

async function start(isOpen = false) {
  const { path: dataFolder, remove } = freshFolder('node-secret')
  const node = await startNode({
    ...{ machine, dataFolder, pbPort: 0, httpPort: 0, sync: false, javascript: false },
    ...{ lifetime: 'server', program: 'a test', ...(isOpen && { isOpen }) },
  })
  onTestFinished(() => node.stop().finally(remove))
  const file = (await readNodeFile(dataFolder))!
  const riak = (await connectTo(file, machine))!
  await riak.put(at, draft).finally(() => riak.stop())
  return { dataFolder, file, url: `http://127.0.0.1:${file.http!.port}` }
}

/** Listens in place of a node, sends `response` to every message, and records what it receives. */
async function startForeignListener(response: Uint8Array | string) {
  const received: Buffer[] = []
  const server = createServer((socket) => {
    socket.on('error', () => undefined)
    socket.on('data', (chunk: Buffer) => {
      received.push(chunk)
      if (typeof response === 'string') socket.end(response)
      else socket.write(response)
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return { received, port: (server.address() as AddressInfo).port }
}

test('HTTP requires the secret as a bearer token, except for /ping and /stats', async () => {
  const { file, url } = await start()
  const { secret } = file.control
  const status = async (request: string, authorization?: string): Promise<number> => {
    const [method = '', path = ''] = request.split(' ')
    const headers = authorization === undefined ? {} : { authorization }
    return (await fetch(url + path, { method, headers })).status
  }
  const object = '/buckets/b/keys/k'
  const paths = [object, '/riak/b/k', '/buckets?buckets=true', '/types/default/props', '/']
  const writes = [`PUT ${object}`, `DELETE ${object}`, 'POST /mapred']
  for (const request of [...paths.map((path) => `GET ${path}`), ...writes])
    for (const sent of [undefined, 'Bearer', `Bearer ${secret}x`, secret])
      expect(await status(request, sent), request).toBe(401)
  expect([await status('GET /ping'), await status('GET /stats')]).toEqual([200, 200])
  expect(await status(`GET ${object}`, `bearer ${secret}`)).toBe(200)
})

test('Protocol Buffers requests are rejected until the client has proved the secret', async () => {
  const { file } = await start()
  const socket = await pbConnect(file.pb.port)
  onTestFinished(() => socket.destroy())
  const send = async (frame: Buffer) => {
    socket.send(frame)
    return (await socket.read(1))[0]!
  }
  const get = encodeFrame('RpbGetReq', { bucket: Buffer.from('b'), key: Buffer.from('k') })
  expect(String((await send(get)).body)).toContain('requires the secret in riak/node.json')
  const challenge = await send(encodeFrame('RpbAuthReq', { user: Buffer.from('nonce') }))
  const nodeProof = decodeMessage('RpbAuthReq', challenge.body)
  for (const frame of [
    get,
    encodeFrame('RpbAuthReq', {}),
    encodeFrame('RpbAuthReq', nodeProof),
    get,
  ])
    expect((await send(frame)).code).toBe(messageCodes.RpbErrorResp)
})

test('an open node serves any client on both ports', async () => {
  const { file, url } = await start(true)
  expect(await (await fetch(`${url}/buckets/b/keys/k`)).text()).toBe('draft')
  const riak = await connect([`127.0.0.1:${file.pb.port}`])
  expect((await riak.get(at))?.siblings).toHaveLength(1)
})

test('a client that is given an address finds the secret only in the folder of that node', async () => {
  const [{ dataFolder, file }, other] = [await start(), await start()]
  const open = (host: string, folder: string) =>
    connect([`${host}:${file.pb.port}`], { findEndpoint: findLocalSecret(folder) })
  for (const riak of [
    await open('127.0.0.1', dataFolder),
    await open('localhost', join(dataFolder, 'blog')),
  ])
    expect((await riak.get(at))?.siblings).toHaveLength(1)
  await expect(open('127.0.0.1', other.dataFolder)).rejects.toThrow(/RINGPOST_DATA.*--riak-open/)
  const remote = { host: 'riak1', port: file.pb.port }
  expect(await findLocalSecret(dataFolder)(remote)).toEqual(remote)
})

test('a node file does not lead to another node on the same port, open or not', async () => {
  const { file } = await start()
  for (const { file: other } of [await start(), await start(true)])
    expect(await connectTo({ ...file, pb: other.pb }, machine)).toBeUndefined()
})

test('a foreign listener on the Protocol Buffers port gets only nonces', async () => {
  const { file } = await start()
  const { received, port } = await startForeignListener(encodeFrame('RpbAuthResp', {}))
  expect(await connectTo({ ...file, pb: { ...file.pb, port } }, machine)).toBeUndefined()
  expect(received).not.toEqual([])
  for (const frame of received) {
    expect(frame[4]).toBe(messageCodes.RpbAuthReq)
    expect(decodeMessage('RpbAuthReq', frame.subarray(5)).password).toBeUndefined()
  }
})

test('the secret is sent to the control port of its own node only', async () => {
  const { file } = await start()
  expect(await sendControlRequest(file, ['member-status'])).toMatchObject({ exitCode: 0 })
  const { received, port } = await startForeignListener('{"stdout":"","exitCode":0}\n')
  const stale = { ...file, control: { ...file.control, port } }
  expect(await sendControlRequest(stale, ['member-status'])).toBeUndefined()
  expect(String(Buffer.concat(received))).toMatch(/^\{"nonce":"\w+"\}\n$/)
})
