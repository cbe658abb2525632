import { describe, expect, test } from 'vitest'

import {
  classifyStamp,
  reuseOrCreateStamp,
  createFormStamp,
  commentStampMsMin,
  commentStampMsMax,
} from '../../../../src/web/http/comments/admission.ts'

const nowMs = 1_800_000_000_000
const secret = 'a secret of tests'
const classify = (stamp: string, atMs: number, postId = 'p'): string =>
  classifyStamp(stamp, postId, atMs, secret)

describe('the comment form’s signed timestamp', () => {
  test.each([
    [0, 'young'],
    [commentStampMsMin - 1, 'young'],
    [commentStampMsMin, 'good'],
    [commentStampMsMax, 'good'],
    [commentStampMsMax + 1, 'old'],
    [-60_000, 'young'],
  ])('%i ms later is %s', (ageMs, state) => {
    expect(classify(createFormStamp('p', nowMs, secret), nowMs + ageMs)).toBe(state)
  })

  const stamp = createFormStamp('p', nowMs, secret)
  const earlier = (nowMs - 60_000).toString(36)
  test.each([
    ['', 'absent'],
    ['x', 'forged'],
    [stamp.slice(0, -1), 'forged'],
    [`${earlier}.${stamp.split('.')[1]}`, 'forged'],
    [`${stamp}.x`, 'forged'],
    [createFormStamp('p', nowMs, 'another secret'), 'forged'],
    [`${'9'.repeat(5_000)}.x`, 'forged'],
  ])('%j is %s', (text, state) => {
    expect(classify(text, nowMs + 10_000)).toBe(state)
  })

  test('is invalid for another post', () => {
    expect(classify(stamp, nowMs + 10_000, 'q')).toBe('forged')
  })

  test('is reused in a redisplayed form while it is valid', () => {
    const again = (text: string, atMs: number): string =>
      reuseOrCreateStamp(text, 'p', atMs, secret)
    expect(again(stamp, nowMs + 1_000)).toBe(stamp)
    for (const useless of ['', 'x', createFormStamp('p', nowMs - 2 * commentStampMsMax, secret)]) {
      expect(classify(again(useless, nowMs), nowMs)).toBe('young')
    }
  })
})
