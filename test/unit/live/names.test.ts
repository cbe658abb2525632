import { describe, expect, test } from 'vitest'
import { freshNames, isRemovable } from '../../live/names.ts'

const now = Date.UTC(2026, 10, 23, 17, 15, 0)
const dayMs = 86_400_000

describe('live run bucket names', () => {
  const own = freshNames(now, () => 77)

  test('contain the start time and form a valid site name with a suffix', () => {
    expect(own).toBe('live-20261123t171500-0025-')
    expect(`${own}blog`).toMatch(/^[\p{L}\p{N}][\p{L}\p{N}._-]{0,62}$/u)
  })

  test('are removable for the current run and for runs older than a day', () => {
    expect(isRemovable(`${own}blog`, own, now)).toBe(true)
    expect(isRemovable(`${freshNames(now - dayMs - 1_000, () => 1)}blog`, own, now)).toBe(true)
  })

  test('are not removable for concurrent runs, similar names or unrelated buckets', () => {
    expect(isRemovable(`${freshNames(now - 60_000, () => 1)}blog`, own, now)).toBe(false)
    for (const name of ['blog', 'live', 'live-', 'live-2020', 'live-20200101t000000-abcd', '']) {
      expect(isRemovable(name, own, now), name).toBe(false)
    }
    expect(isRemovable(`my-${own}blog`, own, now)).toBe(false)
  })
})
