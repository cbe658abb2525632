import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'

import { mergeNewsletters, type NewsletterValue } from '../../../buckets/subscribers/newsletter.ts'
import { mergeSubscribers, type SubscriberValue } from '../../../buckets/subscribers/subscriber.ts'
import { mergeLaws } from '../../support/laws.ts'

const time = fc.integer({ min: 0, max: 5 })
const register = <T>(value: fc.Arbitrary<T>) =>
  fc.record({ value, clock: time, by: fc.constantFrom('', 'ana') })
const timeOrNull = fc.option(time)

describe('subscribers', () => {
  const values: fc.Arbitrary<SubscriberValue> = fc.record(
    {
      schema: fc.constant(1 as const),
      email: fc.constantFrom('', 'ana@example.org', 'Ana@example.org', '!a@example.org'),
      toldMs: time,
      askedMs: fc.array(time, { maxLength: 4 }),
      createdMs: time,
      subscription: register(fc.constantFrom('each', 'weekly', 'left', 'dropped')),
      question: register(
        fc.record({ frequency: fc.constantFrom('each', 'weekly'), dueMs: timeOrNull }),
      ),
      delivery: register(fc.record({ againMs: timeOrNull, reply: fc.constantFrom('', '451') })),
      erasures: fc.subarray(['A', 'B', 'C'], { minLength: 1 }),
      importedMs: time,
      missed: fc.array(
        fc.record({
          id: fc.constantFrom('A', 'B'),
          sinceMs: time,
          failures: time,
          retryMs: timeOrNull,
          isSent: fc.boolean(),
        }),
        { maxLength: 3 },
      ),
      ofNewerVersion: time,
    },
    { requiredKeys: ['schema', 'email', 'toldMs', 'askedMs'] },
  )
  mergeLaws(mergeSubscribers, values)

  test('unsubscribing wins over a subscription with the same clock', () => {
    const chose = (value: 'weekly' | 'left'): SubscriberValue => {
      const subscription = { value, clock: 1, by: '' }
      return { schema: 1, email: '', toldMs: 0, askedMs: [], subscription }
    }
    expect(mergeSubscribers(chose('weekly'), chose('left')).subscription?.value).toBe('left')
  })
})

describe('announced posts', () => {
  const post = fc.record(
    {
      id: fc.constantFrom('A', 'B', 'C'),
      atMs: time,
      isMailed: fc.boolean(),
      isPlaceholder: fc.constant(true as const),
      publishedMs: time,
      renewedMs: time,
      gaps: fc.record({ afterMs: time, untilMs: time }).map((gap) => [gap]),
      requeuedMs: time,
    },
    { requiredKeys: ['id', 'atMs', 'isMailed'] },
  )
  const values: fc.Arbitrary<NewsletterValue> = fc.record(
    {
      schema: fc.constant(1 as const),
      isOn: register(fc.boolean()),
      posts: fc.array(post, { maxLength: 3 }),
      sending: register(fc.record({ stalledMs: time })),
      nodeWait: register(fc.option(fc.record({ untilMs: time, isStalled: fc.boolean() }))),
    },
    { requiredKeys: ['schema', 'isOn', 'posts'] },
  )
  mergeLaws(mergeNewsletters, values)
})
