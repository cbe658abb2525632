/**
 * Replays frames captured from Riak 3.2.3 over a real socket and compares the responses byte for byte. Vector clocks,
 * vtags and dates are compared by format only.
 */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { decodeMessage, encodeFrame } from '../../../src/riak/protocol/messages.ts'
import { replayExchange, compareFrame } from '../../support/golden-pb.ts'
import { openListeningNode, type ListeningNode } from '../../support/listening-node.ts'
import { readExchanges, type CapturedExchange } from '../../support/pb-captures.ts'
import { pbConnect, type Frame } from '../../support/pb-socket.ts'

/** Exchanges that are not compared, each with its reason. */
const differences: Readonly<Record<string, string>> = {
  'pb/raw http on pb port':
    "Riak waits for a 1.2 GB frame, which exceeds the embedded node's limit",
}
/**
 * Listings are compared as sets, plus their final frame. Order and batching depend on the partitions queried, and the
 * captured node held additional buckets.
 */
const lists = new Set(['listkeys', 'listbuckets', 'index eq', 'index range terms stream'])
describe.each(['pb/raw', 'pb/raw-2'])('golden frames of %s', (file) => {
  let embedded: ListeningNode

  beforeAll(async () => {
    embedded = await openListeningNode()
    const { bucketTypes } = embedded.node
    await bucketTypes.create('sib', new Map([['allow_mult', true]]))
    await bucketTypes.activate('sib')
    await bucketTypes.create('counters', new Map([['datatype', 'counter']]))
    await bucketTypes.activate('counters')
    const socket = await pbConnect(embedded.listener.port)
    for (let i = 1; i <= 5; i++) socket.send(indexedPut(i))
    await socket.read(5)
    socket.destroy()
  })

  afterAll(() => embedded.close())

  for (const exchange of readExchanges(file)) {
    const reason = differences[`${file} ${exchange.name}`]
    if (reason !== undefined) {
      test.skip(`${exchange.name} (${reason})`)
      continue
    }
    // `pb/raw` timed out before these responses (see its README), so use those in `pb/raw-2`.
    const complete = exchange.isCut ? findCompleteExchange(exchange) : exchange
    test(exchange.name, async () => {
      if (lists.has(exchange.name)) {
        await compareLists(embedded, complete)
        return
      }
      const answers = await replayExchange(embedded.listener.port, complete)
      expect(answers.map(({ code }) => code)).toEqual(complete.answers.map(({ code }) => code))
      for (const [at, captured] of complete.answers.entries()) {
        compareFrame(captured, answers[at]!)
      }
    })
  }
})

function findCompleteExchange(truncated: CapturedExchange): CapturedExchange {
  const same = readExchanges('pb/raw-2').find(({ sent }) => sent.equals(truncated.sent))
  expect(same?.answers.length).toBeGreaterThan(0)
  return same!
}

/** Checks that every item appears in the capture. Index results must match exactly. */
async function compareLists(
  { listener }: ListeningNode,
  { name, sent, answers }: CapturedExchange,
): Promise<void> {
  const last = answers.at(-1)!
  const socket = await pbConnect(listener.port)
  socket.send(sent)
  const actual: Frame[] = []
  do {
    actual.push(...(await socket.read(1)))
  } while (answers.length > 1 && !actual.at(-1)!.body.equals(last.body))
  socket.destroy()
  expect(new Set(actual.map(({ code }) => code))).toEqual(new Set([last.code]))
  const captured = answers.flatMap(({ code, body }) => decodeItems({ code, body })).toSorted()
  const items = actual.flatMap(decodeItems).toSorted()
  if (name.startsWith('index')) expect(items).toEqual(captured)
  // `k` was deleted above; a tombstone is listed until it is reaped.
  else expect([...captured, 'k']).toEqual(expect.arrayContaining(items))
}

function decodeItems({ code, body }: Frame): readonly string[] {
  if (code === 16) return (decodeMessage('RpbListBucketsResp', body).buckets ?? []).map(String)
  if (code === 18) return (decodeMessage('RpbListKeysResp', body).keys ?? []).map(String)
  const { keys, results } = decodeMessage('RpbIndexResp', body)
  const terms = (results ?? []).map(({ key, value }) => `${String(key)} ${String(value)}`)
  return [...(keys ?? []).map(String), ...terms]
}

function indexedPut(i: number): Buffer {
  const text = (value: string): Buffer => Buffer.from(value)
  return encodeFrame('RpbPutReq', {
    bucket: text('idx'),
    key: text(`k${i}`),
    content: {
      value: text(JSON.stringify({ i })),
      content_type: text('application/json'),
      indexes: [
        { key: text('tag_bin'), value: text('all') },
        { key: text('n_int'), value: text(String(i)) },
      ],
    },
  })
}
