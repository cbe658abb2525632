import { expect, test } from 'vitest'

import { writeRetractable } from '../../../buckets/retractable.ts'
import {
  listDeclaredFields,
  mergeContentType,
  recordRemovals,
  type StoredContentType,
} from '../../../buckets/sites/content-types.ts'

function declare(
  before: StoredContentType | undefined,
  clock: number,
  ...names: readonly string[]
): StoredContentType {
  const properties = Object.fromEntries(names.map((name) => [name, { type: 'string' } as const]))
  const value = { type: 'object', title: 'Event', properties } as const
  const write: StoredContentType['schema'] = {
    value,
    clock,
    by: 'ann',
    ...recordRemovals(before, value),
  }
  return { name: 'event', schema: writeRetractable(before?.schema, write, 'n') }
}

const listFields = (type: StoredContentType) => listDeclaredFields([type])['event']
const base = declare(undefined, 1, 'email', 'phone', 'place')

test('a removal wins over a later concurrent edit, even after a further edit', () => {
  const removed = declare(declare(base, 2, 'email', 'place'), 3, 'email', 'place', 'town')
  const edited = declare(base, 9, 'email', 'phone', 'place', 'price')
  expect(listFields(mergeContentType(removed, edited))).toEqual(['email', 'place', 'town'])
  expect(mergeContentType(edited, removed)).toEqual(mergeContentType(removed, edited))
})

test('concurrent removals both hold until a write that has seen them restores a field', () => {
  const [one, other] = [declare(base, 2, 'email', 'place'), declare(base, 3, 'phone', 'place')]
  const merged = mergeContentType(one, other)
  expect(listFields(merged)).toEqual(['place'])
  const restored = declare(merged, 4, 'phone', 'place')
  expect(listFields([one, other].reduce(mergeContentType, restored))).toEqual(['phone', 'place'])
})

test('a type that 0.6.0 deleted declares no fields', () => {
  const deleted = { name: 'event', schema: { value: null, clock: 5, by: 'ann' } }
  expect(listDeclaredFields([deleted])).toEqual({ event: [] })
})
