/**
 * A multi-value register that is stored in fields outside a record's schema. Pure.
 *
 * Each write is a field named `<prefix><id>` that lists the writes it replaces. The merge keeps every unknown field,
 * but only one of two values of the same field (`withUnknown`).
 *
 * Size: a write removes the fields that it has read, and lists a limited number of ids. Merging with a copy older than
 * those can add a head, but never removes one.
 */

import { z } from 'zod'

import { sortedUnique } from './lattice.ts'

/** A write with a damaged list still counts. */
const replacedSchema = z.array(z.string()).catch([])

/** @returns the ids of the writes. `heads` are those that nothing replaces, sorted. */
export function readFieldRegister(
  record: object,
  prefix: string,
): Record<'heads' | 'replaced', readonly string[]> {
  const writes = Object.entries(record).filter(([name]) => name.startsWith(prefix))
  const replaced = new Set(writes.flatMap(([, ids]) => replacedSchema.parse(ids)))
  const ids = sortedUnique(writes.map(([name]) => name.slice(prefix.length)))
  return { heads: ids.filter((id) => !replaced.has(id)), replaced: [...replaced] }
}

interface FieldWrite {
  /** Must be unique. */
  readonly id: string
  readonly replacedMax: number
  /** The ids of writes that the user has seen, which the record may lack. */
  readonly displayed?: readonly string[]
}

/** Adds a write that replaces all those in `record`, and the displayed ones. */
export function writeFieldRegister<T extends object>(
  record: T,
  prefix: string,
  { id, replacedMax, displayed = [] }: FieldWrite,
): T {
  const { heads, replaced } = readFieldRegister(record, prefix)
  const earlier = [...new Set([...heads, ...displayed, ...replaced])]
  const next = { ...record, [prefix + id]: earlier.slice(0, replacedMax) }
  for (const each of earlier) Reflect.deleteProperty(next, prefix + each)
  return next
}
