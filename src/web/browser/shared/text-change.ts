import type { Text, YTextEvent } from 'yjs'

export interface TextChange {
  readonly from: number
  readonly to: number
  readonly insert: string
}

const isLowSurrogate = (text: string, index: number): boolean =>
  (text.charCodeAt(index) & 0xfc00) === 0xdc00

/** Returns the smallest single replacement that turns `before` into `after` without splitting a surrogate pair. */
export function findChange(before: string, after: string): TextChange {
  const shorter = Math.min(before.length, after.length)
  let prefix = 0
  while (prefix < shorter && before[prefix] === after[prefix]) prefix++
  if (prefix > 0 && isLowSurrogate(before, prefix)) prefix--
  let suffix = 0
  while (suffix < shorter - prefix && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++
  if (isLowSurrogate(after, after.length - suffix)) suffix--
  const insert = after.slice(prefix, after.length - suffix)
  return { from: prefix, to: before.length - suffix, insert }
}

/** Converts a Yjs delta to changes in ascending order, with offsets in the previous text. */
export function readDelta(delta: YTextEvent['delta']): TextChange[] {
  const changes: TextChange[] = []
  let from = 0
  for (const { retain = 0, delete: deleted = 0, insert } of delta) {
    if (retain === 0)
      changes.push({ from, to: from + deleted, insert: typeof insert === 'string' ? insert : '' })
    from += retain + deleted
  }
  return changes
}

/**
 * Applies changes as one Yjs transaction.
 * @param changes - in ascending order, with offsets in the current text.
 */
export function writeChanges(text: Text, changes: readonly TextChange[], origin: object): void {
  text.doc?.transact(() => {
    for (const { from, to, insert } of changes.toReversed()) {
      text.delete(from, to - from)
      text.insert(from, insert)
    }
  }, origin)
}
