import { describe, expect, test } from 'vitest'

import { readChoices } from '../../../../../../src/web/http/admin/conflicts/resolution-form.ts'
import { applyResolutions } from '../../../../../../src/store/blog/conflicts/resolution.ts'
import type { Resolution, Choice } from '../../../../../../src/store/blog/conflicts/resolution.ts'
import type { ConflictSide, ConflictView } from '../../../../../../src/store/blog/blog.ts'

const side = (text: string): ConflictSide => ({
  revision: 'r',
  by: 'ana',
  savedAt: '2026-01-01T00:00:00.000Z',
  text,
  isUnreadable: false,
})

const conflict = (id: string, overrides: Partial<ConflictView>): ConflictView => ({
  id,
  field: 'body',
  base: null,
  hidden: side('Hers.\n'),
  shown: side('His.\n'),
  ...overrides,
})

const chosen = (resolutions: Record<string, Resolution | Choice>): ReadonlyMap<string, Choice> =>
  new Map(
    Object.entries(resolutions).map(([id, each]) => [
      id,
      typeof each === 'string' ? { resolution: each, customText: '' } : each,
    ]),
  )

const body = 'One.\n\nHis.\n\nTwo.'
const post = { body }
const here = { at: [2, 3] } as const

describe('applyResolutions', () => {
  test.each<[Resolution | Choice, string]>([
    ['shown', body],
    ['hidden', 'One.\n\nHers.\n\nTwo.'],
    ['both', 'One.\n\nHers.\n\nHis.\n\nTwo.'],
    [{ resolution: 'own', customText: 'Ours.' }, 'One.\n\nOurs.\n\nTwo.'],
    [{ resolution: 'own', customText: '' }, 'One.\n\n\nTwo.'],
  ])('changes only the conflicting lines for %o', (resolution, text) => {
    const { input, resolves } = applyResolutions(
      post,
      [conflict('a', here)],
      chosen({ a: resolution }),
    )
    expect(resolves).toEqual(['a'])
    expect(input.body ?? body).toBe(text)
  })

  test('leaves postponed and unanswered conflicts open', () => {
    const conflicts = [conflict('a', here), conflict('b', here)]
    expect(applyResolutions(post, conflicts, chosen({ a: 'later' }))).toEqual({
      input: {},
      resolves: [],
    })
  })

  test('does not overwrite lines that have changed or cannot be found', () => {
    for (const at of [{ at: [0, 1] } as const, {}]) {
      const settled = applyResolutions(post, [conflict('a', at)], chosen({ a: 'hidden' }))
      expect(settled).toEqual({ input: {}, resolves: [] })
    }
  })

  test('applies several resolutions at their own positions', () => {
    const last = conflict('b', { at: [4, 5], shown: side('Two.'), hidden: side('Two, and three.') })
    const resolutions = chosen({ a: 'hidden', b: 'hidden' })
    const { input, resolves } = applyResolutions(post, [conflict('a', here), last], resolutions)
    expect(input.body).toBe('One.\n\nHers.\n\nTwo, and three.')
    expect(new Set(resolves)).toEqual(new Set(['a', 'b']))
  })

  test('resolves only one of two conflicts on the same lines', () => {
    const conflicts = [conflict('a', here), conflict('b', { ...here, hidden: side('Theirs.\n') })]
    const { resolves } = applyResolutions(post, conflicts, chosen({ a: 'hidden', b: 'hidden' }))
    expect(resolves).toHaveLength(1)
  })

  test.each([
    ['once if one is the end of a move', '', [6, 6], 1],
    ['once if they share lines of the base', 'Call Maria for the keys.', [0, 6], 1],
    ['separately if the base has both', 'Call Maria for keys.', [6, 7], 2],
  ] as const)('restores similar hidden paragraphs %s', (_, original, lines, count) => {
    const store = (id: string, base: readonly [number, number]) =>
      ({
        id,
        field: 'body',
        base: 'o',
        hidden: id,
        shown: 'r',
        range: { base, hidden: base, shown: base },
      }) as const
    const hide = (id: string, line: number, base: string, text: string) =>
      conflict(id, {
        at: [line, line],
        base: side(base),
        shown: side(''),
        hidden: { ...side(text), revision: id },
      })
    const conflicts = [
      hide('a', 0, 'Call Maria for the keys.\n\n', 'Call Maria for the spare keys.\n\n'),
      hide('b', 5, original, '\nCall Maria for the keys.'),
    ]
    const { input, resolves } = applyResolutions(
      { body, conflicts: [store('a', [0, 2]), store('b', lines)] },
      conflicts,
      chosen({ a: 'hidden', b: 'hidden' }),
    )
    expect(resolves).toHaveLength(count)
    expect(input.body?.match(/Maria/g)).toHaveLength(count)
  })

  test('inserts a line break when a version lacks a trailing one', () => {
    const end = { at: [5, 5], shown: side(''), hidden: side('Three.') } as const
    expect(applyResolutions(post, [conflict('a', end)], chosen({ a: 'hidden' })).input.body).toBe(
      `${body}\nThree.`,
    )
    const middle = conflict('a', { ...here, hidden: side('Hers.') })
    expect(applyResolutions(post, [middle], chosen({ a: 'hidden' })).input.body).toBe(
      'One.\n\nHers.\n\nTwo.',
    )
  })

  test('replaces the whole value of a field other than the body', () => {
    const title = conflict('a', { field: 'title', hidden: side('A'), shown: side('B') })
    expect(applyResolutions(post, [title], chosen({ a: 'hidden' }))).toEqual({
      input: { title: 'A' },
      resolves: ['a'],
    })
    const date = conflict('a', { field: 'publishedAt', hidden: side(''), shown: side('B') })
    expect(applyResolutions(post, [date], chosen({ a: 'hidden' })).input).toEqual({
      publishedAt: null,
    })
  })

  test('does not treat an unreadable version as empty', () => {
    const unavailable = { ...side(''), isUnreadable: true }
    const one = conflict('a', { ...here, hidden: unavailable })
    expect(applyResolutions(post, [one], chosen({ a: 'hidden' })).resolves).toEqual([])
    expect(applyResolutions(post, [one], chosen({ a: 'both' })).resolves).toEqual([])
  })
})

test('readChoices ignores unrelated fields and treats an unknown resolution as postponed', () => {
  const id = 'a'.repeat(64)
  const form = new URLSearchParams({
    [`answer-${id}`]: 'burn',
    [`own-${id}`]: 'x\r\ny',
    other: '1',
  })
  expect([...readChoices(form)]).toEqual([[id, { resolution: 'later', customText: 'x\ny' }]])
})
