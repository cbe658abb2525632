import { describe, expect, test } from 'vitest'
import { createRunPrefix, isRemovable } from '../../live/names.ts'

const now = Date.UTC(2026, 10, 23, 17, 15, 0)
const dayMs = 86_400_000

describe('live run bucket names', () => {
  const runPrefix = createRunPrefix(now, () => 77)

  test('contain the start time and form a valid site name with a suffix', () => {
    expect(runPrefix).toBe('live-20261123t171500-0025-')
    expect(`${runPrefix}blog`).toMatch(/^[\p{L}\p{N}][\p{L}\p{N}._-]{0,62}$/u)
  })

  test('are removable for the current run and for runs older than a day', () => {
    expect(isRemovable(`${runPrefix}blog`, runPrefix, now)).toBe(true)
    expect(
      isRemovable(`${createRunPrefix(now - dayMs - 1_000, () => 1)}blog`, runPrefix, now),
    ).toBe(true)
  })

  test('are not removable for concurrent runs, similar names or unrelated buckets', () => {
    expect(isRemovable(`${createRunPrefix(now - 60_000, () => 1)}blog`, runPrefix, now)).toBe(false)
    for (const name of ['blog', 'live', 'live-', 'live-2020', 'live-20200101t000000-abcd', '']) {
      expect(isRemovable(name, runPrefix, now), name).toBe(false)
    }
    expect(isRemovable(`my-${runPrefix}blog`, runPrefix, now)).toBe(false)
  })
})
