/** Keys and sizes shared by `riak.*` and its baseline. */

export const valueBytes = 1_024

/** 33 MB with three replicas: larger than LevelDB's cache but smaller than the OS page cache. */
export const keyCount = 10_000

export function formatKey(n: number): string {
  return `key-${String(n).padStart(6, '0')}`
}
