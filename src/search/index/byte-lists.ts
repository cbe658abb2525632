/**
 * Stores a large number of growing lists of numbers in shared blocks of bytes.
 *
 *     block (1 MiB)   …│8: n n n ▸│…│16: n n n n n ▸│…│32: n n …
 *                          head ───────▲      └──────────▲  tail
 *
 * A list is a chain of slices, each twice as long as the one before. The last four bytes of a full slice are
 * the address of the next one. Numbers below 128 take one byte, below 16,384 two. Pure.
 *
 * Source: Lucene, org.apache.lucene.util.ByteBlockPool and ByteSliceReader.
 */

const blockBits = 20
const blockBytes = 1 << blockBits
const offsetMask = blockBytes - 1
const firstSlice = 8
const largestSlice = 4_096
const addressBytes = 4
const noBytes = new Uint8Array(0)

/** Plain data, serialised directly into the snapshot. */
export interface ByteLists {
  readonly blocks: Uint8Array[]
  /** Bytes in use; the next slice begins here. */
  used: number
  /** The start and end address of each list. */
  readonly head: number[]
  readonly tail: number[]
  /** The end address and size of each list's last slice. */
  readonly end: number[]
  readonly size: number[]
}

export function createByteLists(): ByteLists {
  return { blocks: [], used: 0, head: [], tail: [], end: [], size: [] }
}

/** @param value - an integer from 0 to 2^53. */
export function append(lists: ByteLists, list: number, value: number): void {
  lists.head[list] ??= addSlice(lists, list, firstSlice)
  let rest = value
  for (; rest >= 128; rest = Math.floor(rest / 128)) appendByte(lists, list, (rest % 128) + 128)
  appendByte(lists, list, rest)
}

/** Reads the numbers of a list in order. The caller must know how many there are. */
export class ListReader {
  readonly #lists: ByteLists
  #block: Uint8Array = noBytes
  /** The offsets in the block of the next byte, and of the address at the end of the slice. */
  #at = 0
  #end = 0
  #size = 0

  constructor(lists: ByteLists, list: number) {
    this.#lists = lists
    this.#openSlice(lists.head[list] ?? 0, firstSlice)
  }

  next(): number {
    let value = 0
    for (let scale = 1; ; scale *= 128) {
      if (this.#at === this.#end)
        this.#openSlice(readAddress(this.#block, this.#end), Math.min(this.#size * 2, largestSlice))
      const byte = this.#block[this.#at++] ?? 0
      value += (byte & 127) * scale
      if (byte < 128) return value
    }
  }

  #openSlice(address: number, size: number): void {
    this.#block = blockAt(this.#lists, address)
    this.#at = address & offsetMask
    this.#end = this.#at + size - addressBytes
    this.#size = size
  }
}

/** The size in memory. */
export const measureByteLists = ({ blocks, head }: ByteLists): number =>
  blocks.length * blockBytes + head.length * 32

const blockAt = ({ blocks }: ByteLists, address: number): Uint8Array =>
  blocks[address >>> blockBits] ?? noBytes

/**
 * Allocates a slice for a list. A slice never spans two blocks.
 * @returns its address.
 */
function addSlice(lists: ByteLists, list: number, size: number): number {
  const remaining = blockBytes - (lists.used & offsetMask)
  const address = lists.used + (remaining < size ? remaining : 0)
  lists.blocks[address >>> blockBits] ??= new Uint8Array(blockBytes)
  lists.tail[list] = address
  lists.size[list] = size
  lists.end[list] = lists.used = address + size
  return address
}

function appendByte(lists: ByteLists, list: number, value: number): void {
  let tail = lists.tail[list] ?? 0
  if (tail + addressBytes === lists.end[list]) {
    const next = addSlice(lists, list, Math.min((lists.size[list] ?? 0) * 2, largestSlice))
    blockAt(lists, tail).set([next >>> 24, next >>> 16, next >>> 8, next], tail & offsetMask)
    tail = next
  }
  blockAt(lists, tail)[tail & offsetMask] = value
  lists.tail[list] = tail + 1
}

function readAddress(block: Uint8Array, at: number): number {
  let address = 0
  for (let byte = 0; byte < addressBytes; byte++) address = address * 256 + (block[at + byte] ?? 0)
  return address
}
