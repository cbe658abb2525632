/** Byte string helpers. Comparison is lexicographic, as for Erlang binaries. */

/** Up to this length a loop is faster than `Buffer.compare`. At 8 KB it is a hundred times slower. */
const loopBytesMax = 64

export const noBytes: Uint8Array = new Uint8Array(0)

/** A comparator for `Array.prototype.sort`. */
export function compareBytes(a: Uint8Array, b: Uint8Array): number {
  if (a === b) return 0
  const shared = Math.min(a.length, b.length)
  if (shared > loopBytesMax) return Buffer.compare(a, b)
  for (let index = 0; index < shared; index++) {
    const difference = (a[index] ?? 0) - (b[index] ?? 0)
    if (difference !== 0) return difference
  }
  return a.length - b.length
}

/** Decodes bytes as one character per byte. */
export function latin1(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1')
}

/** The reverse of `latin1`; also for Riak's own messages, which are ASCII. */
export function toBytes(text: string): Buffer {
  return Buffer.from(text, 'latin1')
}

/** Decodes UTF-8. Returns '' for undefined. */
export function utf8(bytes: Uint8Array = noBytes): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString()
}

export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a === b) return true
  if (a.length !== b.length) return false
  if (a.length > loopBytesMax) return Buffer.compare(a, b) === 0
  for (let index = 0; index < a.length; index++) if (a[index] !== b[index]) return false
  return true
}
