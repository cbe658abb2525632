/**
 * An ordered in-memory store, for tests and temporary nodes.
 *
 *     blocks   [ aa … ac ] [ ad … b0 ] [ b1 … ]      each sorted, at most 128 entries, none empty
 *
 * Blocks are copy-on-write, so a scan reads a consistent snapshot. Keys are latin1 strings, which compare bytewise and
 * faster than buffers.
 */

import { firstNotBelow } from '../collections/binary-search.ts'
import { setImmediate } from 'node:timers/promises'
import { OperationError } from '../errors.ts'
import type { Disk, DiskChange, DiskRange } from '../ports.ts'
import { latin1, noBytes } from '../encoding/bytes.ts'

const blockEntriesMax = 128
/** A long scan yields to the event loop after this many entries. */
const entriesBetweenPauses = 2_000

interface Block {
  readonly keys: readonly string[]
  readonly values: readonly Uint8Array[]
}

/** Where `key` is, or would be. */
function lowerBound(keys: readonly string[], key: string): number {
  return firstNotBelow(keys.length, (position) => (keys[position] ?? '') < key)
}

export class MemoryDisk implements Disk {
  private readonly blocks: Block[] = []

  private isClosed = false

  private readonly pause: () => Promise<void>

  /** @param pause - awaited at intervals during a long scan. */
  constructor(pause: () => Promise<void> = setImmediate) {
    this.pause = pause
  }

  get(key: Uint8Array): Promise<Uint8Array | undefined> {
    return this.isClosed ? Promise.reject(closedError()) : Promise.resolve(this.read(latin1(key)))
  }

  getMany(keys: readonly Uint8Array[]): Promise<readonly (Uint8Array | undefined)[]> {
    if (this.isClosed) return Promise.reject(closedError())
    return Promise.resolve(keys.map((key) => this.read(latin1(key))))
  }

  write(changes: readonly DiskChange[]): Promise<void> {
    if (this.isClosed) return Promise.reject(closedError())
    for (const change of changes)
      this.set(latin1(change.key), change.kind === 'put' ? [change.value] : [])
    return Promise.resolve()
  }

  async *scan(range: DiskRange): AsyncGenerator<readonly [key: Uint8Array, value: Uint8Array]> {
    if (this.isClosed) throw closedError()
    const { gte, lt, limit = Infinity } = range
    const snapshot = this.blocks.slice()

    let count = 0
    for (const [key, value] of ascending(snapshot, latin1(gte), latin1(lt))) {
      if (count >= limit) return
      count++
      if (count % entriesBetweenPauses === 0) await this.pause()
      yield [Buffer.from(key, 'latin1'), value]
    }
  }

  close(): Promise<void> {
    this.isClosed = true
    return Promise.resolve()
  }

  private read(name: string): Uint8Array | undefined {
    const block = this.blocks[this.findBlock(name)]
    if (block === undefined) return undefined
    const position = lowerBound(block.keys, name)
    return block.keys[position] === name ? block.values[position] : undefined
  }

  /** The block that holds `name`, or that it would go into. */
  private findBlock(name: string): number {
    const { blocks } = this
    return Math.max(
      0,
      firstNotBelow(blocks.length, (position) => (blocks[position]?.keys[0] ?? '') <= name) - 1,
    )
  }

  /** @param value - one element to store, or none to delete the key. */
  private set(name: string, value: readonly Uint8Array[]): void {
    const index = this.findBlock(name)
    const old = this.blocks[index] ?? { keys: [], values: [] }
    const position = lowerBound(old.keys, name)
    const replaced = old.keys[position] === name ? 1 : 0
    const keys = old.keys.toSpliced(position, replaced, ...value.map(() => name))
    const values = old.values.toSpliced(position, replaced, ...value)
    const half = blockEntriesMax / 2
    const upper =
      keys.length > blockEntriesMax
        ? [{ keys: keys.splice(half), values: values.splice(half) }]
        : []
    this.blocks.splice(index, 1, ...(keys.length === 0 ? [] : [{ keys, values }]), ...upper)
  }
}

function closedError(): OperationError {
  return new OperationError('BLOG_UNAVAILABLE', 'the disk is closed')
}

type Entry = readonly [key: string, value: Uint8Array]

function* ascending(blocks: readonly Block[], gte: string, lt: string): Generator<Entry> {
  for (const block of blocks) {
    if ((block.keys.at(-1) ?? '') < gte) continue
    for (let position = lowerBound(block.keys, gte); position < block.keys.length; position++) {
      const key = block.keys[position] ?? ''
      if (key >= lt) return
      yield [key, block.values[position] ?? noBytes]
    }
  }
}
