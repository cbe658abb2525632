/** Checks that edge-case Protocol Buffers requests get the same responses as from Riak 3.2, over real sockets. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import {
  type MessageName,
  type Messages,
  decodeMessage,
  encodeFrame,
} from '../../../../src/riak/protocol/messages.ts'
import { openHttpNode, type HttpNode } from '../../../support/listening-node.ts'
import { pbConnect } from '../../../support/pb-socket.ts'

let embedded: HttpNode

beforeAll(async () => {
  embedded = await openHttpNode()
})

afterAll(() => embedded.close())

/** Returns the response's code, body and error text, if any. */
async function request<N extends MessageName>(
  name: N,
  message: Messages[N],
): Promise<{ readonly code: number; readonly body: Buffer; readonly error: string }> {
  const socket = await pbConnect(embedded.pbPort)
  socket.send(encodeFrame(name, message))
  const [frame] = await socket.read(1)
  socket.destroy()
  const { code, body } = frame!
  const error = code === 0 ? String(decodeMessage('RpbErrorResp', body).errmsg) : ''
  return { code, body, error }
}

const bucket = Buffer.from('judged')
const key = Buffer.from('k')
const put = (more: Partial<Messages['RpbPutReq']> = {}) =>
  request('RpbPutReq', { bucket, key, content: { value: Buffer.from('x') }, ...more })

describe('Protocol Buffers edge cases', () => {
  test('a timeout of 0 is treated as unset', async () => {
    expect((await put({ timeout: 0 })).code).toBe(12)
    const response = await request('RpbGetReq', { bucket, key, timeout: 0 })
    expect(String(decodeMessage('RpbGetResp', response.body).content?.[0]?.value)).toBe('x')
  })

  test('a put with the deleted flag deletes the object', async () => {
    const at = { bucket: Buffer.from('graves'), key }
    await put({ ...at, content: { value: Buffer.from('x'), deleted: true } })
    const response = decodeMessage('RpbGetResp', (await request('RpbGetReq', at)).body)
    expect(response.content ?? []).toEqual([])
  })

  test('an empty continuation returns a crash response', async () => {
    const query = { bucket, index: Buffer.from('t_bin'), qtype: 0, key, max_results: 1 }
    expect((await request('RpbIndexReq', query)).code).toBe(26)
    const response = await request('RpbIndexReq', { ...query, continuation: Buffer.alloc(0) })
    expect(response.error).toMatch(/^Error processing incoming message: error:badarg/)
  })

  test('a $bucket query returns every key, regardless of term and regex', async () => {
    await put()
    const index = Buffer.from('$bucket')
    for (const more of [
      { qtype: 0, key: Buffer.from('other') },
      { qtype: 1, range_min: Buffer.from('1'), range_max: Buffer.from('2') },
      { qtype: 0, key: bucket, term_regex: Buffer.from('^nothing$') },
    ]) {
      const response = await request('RpbIndexReq', { bucket, index, ...more })
      expect(decodeMessage('RpbIndexResp', response.body).keys?.map(String)).toEqual(['k'])
    }
  })

  test('an invalid term_regex is reported before its use on an integer index', async () => {
    const index = Buffer.from('n_int')
    const range = { range_min: Buffer.from('1'), range_max: Buffer.from('2') }
    const query = { bucket, index, qtype: 1, ...range }
    const bad = await request('RpbIndexReq', { ...query, term_regex: Buffer.from('[') })
    expect(bad.error).toMatch(/^Invalid term regular expression/)
    const good = await request('RpbIndexReq', { ...query, term_regex: Buffer.from('a') })
    expect(good.error).toBe('Can not use term regular expression in integer query')
  })

  test('an invalid rw fails a delete only if it is needed as the default for r or w', async () => {
    await put()
    const absent = { bucket, key: Buffer.from('absent'), rw: 4 }
    expect((await request('RpbDelReq', absent)).error).toBe('{n_val_violation,3}')
    expect((await request('RpbDelReq', { ...absent, w: 1 })).code).toBe(14)
    expect((await request('RpbDelReq', { bucket, key, rw: 4, r: 1 })).error).toBe(
      '{n_val_violation,3}',
    )
    expect((await request('RpbDelReq', { bucket, key, rw: 4, r: 1, w: 1 })).code).toBe(14)
  })
})
