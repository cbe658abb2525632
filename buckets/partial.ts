/**
 * Partial values: those written while the stored value was unreachable, which may therefore lack any of its content.
 * See `src/store/objects/partial-values.ts`.
 */

import { z } from 'zod'

import type { Merge } from './merge-rules.ts'

export interface MaybePartial {
  readonly schema: 1
  readonly isPartial?: true
}

export const isPartialSchema: z.ZodExactOptional<z.ZodLiteral<true>> = z
  .literal(true)
  .exactOptional()

/**
 * Sets or clears the flag.
 * @returns the same object if that changes nothing.
 */
export function markPartial<T extends MaybePartial>(value: T, isPartial: boolean): T {
  if (isPartial === (value.isPartial === true)) return value
  const { isPartial: _flag, ...complete } = value
  return isPartial ? { ...value, isPartial } : (complete as T)
}

/** The merge rule of `isPartial`: the result is complete if either side is. */
export const partialIfBoth: Merge<true | undefined> = (a, b) => a && b

/** Applies that rule to a value that was not merged by `struct`. */
export function mergePartial<T extends MaybePartial>(a: T, b: T, merged: T): T {
  return markPartial(merged, a.isPartial === true && b.isPartial === true)
}

export const clearPartial = <T extends MaybePartial>(value: T): T => markPartial(value, false)
