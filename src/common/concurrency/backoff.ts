/** Exponential backoff. */

export interface Backoff {
  readonly firstMs: number
  readonly maxMs: number
}

/** The delay after this many consecutive failures, counted from 1. */
export function backoffMs({ firstMs, maxMs }: Backoff, failures: number): number {
  return Math.min(firstMs * 2 ** (failures - 1), maxMs)
}
