import { describe, expect, test } from 'vitest'
import type { Command, ExchangeResult, PbRequest } from '../../../src/riak/client/connection.ts'
import { withMembershipCheck } from '../../../src/riak/client/membership-check.ts'
import type { CallKind } from '../../../src/riak/riak-kv.ts'
import * as requests from '../../../src/riak/client/requests.ts'

const at = { type: 'posts', bucket: 'blog', key: 'a' }
const put = 11
const preflist = 33

/** The message codes in a pipelined packet. */
function readCodes(command: Command): readonly number[] {
  const { header: bytes } = command.getRiakMessage()
  const codes: number[] = []
  for (let from = 0; from < bytes.length; from += 4 + bytes.readUInt32BE(from)) {
    codes.push(bytes[from + 4] ?? 0)
  }
  return codes
}

const ownersAre = (...nodes: readonly string[]): ExchangeResult => ({
  kind: 'done',
  value: nodes.map((node) => ({ partition: 0, node, isPrimary: true })),
})

function createExchange(kind: CallKind, request: PbRequest<unknown>) {
  const events: string[] = []
  const end = (result: ExchangeResult) => events.push(Object.values(result).join(': '))
  const check = { node: 'riak1', preflistRequest: requests.preflist(at) }
  return {
    events,
    exchange: withMembershipCheck({ request, end }, kind, check, () => events.push('left')),
  }
}

const done = { kind: 'done', value: 'stored' } as const

const writing = () => {
  const content = { value: Buffer.from('text'), contentType: 'text/plain' }
  return createExchange('put', requests.put(at, content, {}, 1_000))
}

describe('withMembershipCheck', () => {
  test('pipelines the check with a write, and completes after its response', () => {
    const { events, exchange } = writing()
    expect(readCodes(exchange.request)).toEqual([put, preflist])
    expect(exchange.request.expectedCode).toBe(put + 1)
    const second = exchange.next!(done)!
    expect(second).toMatchObject({ isSent: true, request: { expectedCode: preflist + 1 } })
    expect(events).toEqual([])
    second.end(ownersAre('riak1', 'riak2'))
    expect(events).toEqual(['done: stored'])
  })

  test('fails the attempt if the node has left its cluster', () => {
    const { events, exchange } = writing()
    exchange.next!(done)!.end(ownersAre('riak1'))
    expect(events).toEqual(['left', 'broken: it has left its cluster'])
  })

  test('reports a rejected write after the check has responded', () => {
    const { events, exchange } = writing()
    const second = exchange.next!({ kind: 'refused', text: 'no' })!
    expect(events).toEqual([])
    second.end(ownersAre('riak1', 'riak2'))
    expect(events).toEqual(['refused: no'])
  })

  test('checks after a read only if nothing was found', () => {
    const { exchange } = createExchange('get', requests.get(at, {}, 1_000))
    expect(readCodes(exchange.request)).toHaveLength(1)
    expect(exchange.next!(done)).toBeUndefined()
    expect(exchange.next!({ kind: 'done', value: undefined })).toMatchObject({ isSent: false })
  })
})
