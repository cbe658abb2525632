/** What an outbox sends when the feed repeats changes. */

import { beforeEach, describe, expect, test } from 'vitest'

import type { Outbox, PendingEvent, StoredWebhook } from '../../../../buckets/webhooks/bucket.ts'
import { toBatches } from '../../../../src/common/concurrency/async.ts'
import { countFreeSlots, enqueue, findDue } from '../../../../src/deliveries/webhooks/outbox.ts'
import type { ChangeEntry } from '../../../../src/store/blog/blog.ts'
import { defaultEventTypes } from '../../../../src/store/blog/webhook-operations.ts'

const minuteMs = 60_000
let webhook: StoredWebhook
let outbox: Outbox
let nowMs: number

beforeEach(() => {
  nowMs = Date.parse('2026-11-23T12:00:00Z')
  webhook = {
    id: 'hook',
    url: 'https://receiver.example/',
    events: defaultEventTypes,
    includePrivate: false,
    secret: '',
    createdMs: 0,
  }
  outbox = {
    schema: 1,
    clock: 0,
    recent: [],
    cursor: 'now',
    pending: [],
    skipBeforeMs: 0,
    needsResync: false,
    creations: [],
  }
})

function change(action: ChangeEntry['action'], id: string, version = 1): ChangeEntry {
  return { type: 'post', id, postId: id, action, eventId: `${id}/${version}`, changedMs: 1 }
}

const scheduled = (entry: ChangeEntry): ChangeEntry => ({
  ...entry,
  nextRepeatMs: nowMs + minuteMs,
})

const createMany = (length: number) => Array.from({ length }, (_, n) => change('created', `p${n}`))

function readPage(phase: 'fault' | 'settled', changes: readonly ChangeEntry[], hasMore = false) {
  const page = { changes, next: String(++nowMs), hasMore, isSettled: phase === 'settled' }
  outbox = enqueue(outbox, webhook, page, nowMs)
}

/** @returns `<type> <event id>` for each due event, in order. */
function send(): string[] {
  const sent: PendingEvent[] = []
  for (let due = findDue(outbox, nowMs, false); due; due = findDue(outbox, nowMs, false)) {
    sent.push(due)
    outbox = { ...outbox, pending: outbox.pending.filter((event) => event !== due) }
  }
  return sent.map(({ type, data }) => `${type} ${data['eventId'] ?? ''}`.trim())
}

function deliver(phase: 'fault' | 'settled', ...changes: ChangeEntry[]): string[] {
  const sent = toBatches(changes, 200).flatMap((page) => {
    readPage(phase, page, true)
    return send()
  })
  readPage(phase, [])
  return [...sent, ...send()]
}

describe.each([true, false])('with repeats: %s', (repeats) => {
  beforeEach(() => {
    webhook = { ...webhook, repeats }
  })

  test('the latest 2,000 creations are not announced as created again', () => {
    deliver('settled', ...createMany(2_001))
    expect(deliver('settled', change('created', 'p1'), change('created', 'p0'))).toEqual([
      'post.updated p1/1',
      'post.created p0/1',
    ])
  })

  test('an event that returns after a deletion is sent again', () => {
    deliver('fault', change('updated', 'a'))
    deliver('fault', change('deleted', 'a', 2))
    expect(deliver('fault', change('updated', 'a'))).toEqual(['post.updated a/1'])
  })

  test('a creation that was first seen as an update is still announced', () => {
    deliver('fault', change('updated', 'a'))
    expect(deliver('settled', change('created', 'a'))).toEqual(['post.created a/1', 'site.resync'])
  })

  test('a creation replaces a queued update with the same event id', () => {
    readPage('fault', [change('updated', 'a')])
    expect(deliver('settled', change('created', 'a'))).toEqual(['post.created a/1', 'site.resync'])
  })

  test('a post is created again after an earlier release has sent its deletion', () => {
    deliver('fault', change('created', 'a'))
    outbox = { ...outbox, cursor: 'advanced by 0.3.0', creations: [] }
    expect(deliver('fault', change('created', 'a', 3))).toEqual(['post.created a/3'])
  })
})

describe('by default', () => {
  test('the planned repeat of a scheduled post is sent during a fault', () => {
    deliver('fault', scheduled(change('created', 'a')))
    expect(deliver('fault', change('created', 'a'))).toEqual(['post.updated a/1'])
  })

  test('a new event overtakes more repeats than the queue normally holds', () => {
    deliver('fault', ...createMany(700))
    readPage('settled', createMany(700), true)
    expect(countFreeSlots(outbox)).toBe(100)
    const sent = deliver('settled', change('created', 'new'))
    expect([sent[0], sent.length, sent.at(-1)]).toEqual(['post.created new/1', 702, 'site.resync'])
  })

  test.each([
    ['created', 'updated'],
    ['updated', 'updated'],
    ['updated', 'deleted'],
    ['deleted', 'created'],
  ] as const)('a repeat of post.%s does not follow a newer post.%s', (first, second) => {
    deliver('fault', change(first, 'a'))
    readPage('settled', [change(first, 'a')], true)
    expect(deliver('settled', change(second, 'a', 2))).toEqual([
      `post.${second} a/2`,
      'site.resync',
    ])
  })
})

describe('without repeats', () => {
  beforeEach(() => {
    webhook = { ...webhook, repeats: false }
  })

  test('the repeats of a scheduled post are skipped, but not an edit between them', () => {
    const [created, edited] = [change('created', 'a'), change('updated', 'a', 2)]
    const announced = [...[created, created, edited, edited].map(scheduled), edited]
    expect(announced.map((each) => deliver('settled', each))).toEqual([
      ['post.created a/1'],
      [],
      ['post.updated a/2'],
      [],
      [],
    ])
    nowMs += 4 * 60 * minuteMs
    deliver('settled')
    expect(outbox.seen).not.toHaveProperty('scheduled')
  })

  test('a resync replaces the repeat of a scheduled post that was seen during a fault', () => {
    webhook = { ...webhook, events: ['site.changed'] }
    deliver('fault', scheduled(change('created', 'a')))
    nowMs += minuteMs
    expect(send()).toEqual(['site.changed'])
    expect(deliver('settled', scheduled(change('created', 'a')))).toEqual(['site.resync'])
    expect(deliver('settled', change('created', 'a'))).toEqual([])
  })

  test('comments are skipped with the repeat of their post, but not after it was hidden', () => {
    webhook = { ...webhook, events: ['comment.created', 'comment.updated'] }
    const comment = { ...change('created', 'c'), type: 'comment', postId: 'a' } as const
    const announce = (version: number) =>
      deliver('settled', scheduled(change('updated', 'a', version)), comment)
    expect([1, 1, 2].map(announce)).toEqual([['comment.created c/1'], [], ['comment.updated c/1']])
  })

  test('a resync replaces each round of repeats, and unseen changes are still sent', () => {
    const seen = [change('created', 'a'), change('updated', 'b'), change('deleted', 'c')]
    deliver('fault', ...seen)
    expect(deliver('settled', ...seen, change('updated', 'd'))).toEqual([
      'post.updated d/1',
      'site.resync',
    ])
    expect(deliver('settled', ...seen)).toEqual(['site.resync'])
    expect(outbox.pending).toEqual([])
  })

  test.each([
    ['site.changed', ['site.resync']],
    ['post.updated', ['site.resync']],
    ['comment.created', []],
  ])('a repeated post causes a webhook for %s to receive %j', (type, expected) => {
    webhook = { ...webhook, events: [type] }
    deliver('fault', change('created', 'a'))
    nowMs += minuteMs
    send()
    expect(deliver('settled', change('created', 'a'))).toEqual(expected)
    expect(outbox.pending).toEqual([])
  })

  test('a resync follows a dropped repeat within 15 minutes while the fault lasts, and again after it', () => {
    deliver('fault', change('updated', 'a'))
    for (let round = 0; round < 3; round++) {
      expect(deliver('fault', change('updated', 'a'))).toEqual([])
      nowMs += 5 * minuteMs
    }
    expect([deliver('fault'), deliver('settled')]).toEqual([['site.resync'], ['site.resync']])
  })

  test('comments do not count towards the limit of a webhook that follows only posts', () => {
    webhook = { ...webhook, events: ['post.updated'] }
    const comments = createMany(5_000).map((each) => ({ ...each, type: 'comment' as const }))
    deliver('fault', ...comments, change('updated', 'a'))
    expect(deliver('settled', change('updated', 'a'))).toEqual(['site.resync'])
  })

  test('a week-long fault repeats only the changes beyond the limit, and the outbox shrinks afterwards', () => {
    const changes = createMany(5_002)
    deliver('fault', ...changes)
    nowMs += 7 * 24 * 60 * minuteMs
    deliver('fault')
    expect(JSON.stringify(outbox).length).toBeLessThan(72_000)
    expect(deliver('settled', ...changes)).toEqual([
      'post.updated p5000/1',
      'post.updated p5001/1',
      'site.resync',
    ])
    nowMs += 11 * minuteMs
    deliver('settled')
    expect(JSON.stringify(outbox).length).toBeLessThan(20_000)
  })
})
