import { expect, test } from 'vitest'

import * as records from '../../../buckets/indexes/coordination.ts'

// The expected strings are the entries that earlier releases write.

test('a lease is stored as the catalog entry of earlier releases', () => {
  const lease = { holder: 'a', expiresAtMs: 9, clock: 5 }
  const stored = records.encodeLease(lease)
  expect(JSON.stringify(stored.entries)).toBe(
    '[{"id":"lease","sort":"","clock":5,"version":"a","present":true,"data":{"count":9}}]',
  )
  expect([records.parseLease(stored), records.parseCompletion(stored)]).toEqual([lease, undefined])
})

test('a completion is stored as the catalog entry of earlier releases', () => {
  const completion = { writer: 'a', doneMs: 9, clock: 5 }
  const stored = records.encodeCompletion(completion)
  expect(JSON.stringify(stored.entries)).toBe(
    '[{"id":"verified","sort":"","clock":5,"version":"a","present":true,"data":{"count":9}}]',
  )
  expect(records.parseCompletion(stored)).toEqual(completion)
})

test('a heartbeat is stored as the catalog entry of earlier releases', () => {
  const heartbeat = { name: 'web', version: '1', isRunning: true, writtenAtMs: 9, clock: 5 }
  const running = records.putHeartbeat(undefined, heartbeat, new Set())
  expect(JSON.stringify(running.entries)).toBe(
    '[{"id":"web","sort":"","clock":5,"version":"1","present":true,"data":{"count":9}}]',
  )
  expect(records.parseHeartbeats(running)).toEqual([heartbeat])
  const stopped = records.putHeartbeat(running, { ...heartbeat, isRunning: false }, new Set())
  expect(JSON.stringify(stopped.entries)).toBe(
    '[{"id":"web","sort":"","clock":5,"version":"1","present":false,"data":null}]',
  )
})

test('a watermark is stored as the catalog entry of earlier releases', () => {
  const values = new Map([['mark', 9]])
  const stored = records.encodeWatermarks(values)
  expect(JSON.stringify(stored.entries)).toBe(
    '[{"id":"mark","sort":"","clock":9,"version":"","present":true,"data":{"count":0}}]',
  )
  expect(records.parseWatermarks(stored)).toEqual(values)
})
