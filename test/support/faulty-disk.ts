/**
 * An in-memory disk that simulates a power failure. From a chosen write onwards, nothing is stored and calls never
 * resolve. Its contents can be reopened, as after a crash.
 */

import type { Disk, DiskChange, DiskRange } from '../../src/common/ports.ts'
import { MemoryDisk } from '../../src/common/adapters/memory-disk.ts'

export class FaultyDisk implements Disk {
  readonly kept: MemoryDisk
  /** The number of writes that reached the disk. */
  writes = 0
  /** The number of changes in each write. */
  readonly sizes: number[] = []
  private lastWrite = Infinity
  private failing: Error | undefined
  private cut: 'before' | 'after' = 'before'

  constructor(kept: MemoryDisk = new MemoryDisk()) {
    this.kept = kept
  }

  /** Loses power just before or after the `count`-th write from now, without acknowledging it. */
  crashAt(count: number, cut: 'before' | 'after'): void {
    this.lastWrite = this.writes + count
    this.cut = cut
  }

  /** Rejects all writes with `error` until called with undefined. */
  failWrites(error: Error | undefined): void {
    this.failing = error
  }

  isDead(): boolean {
    return this.writes >= this.lastWrite
  }

  get(key: Uint8Array): Promise<Uint8Array | undefined> {
    return this.isDead() ? new Promise(() => undefined) : this.kept.get(key)
  }

  getMany(keys: readonly Uint8Array[]): Promise<readonly (Uint8Array | undefined)[]> {
    return this.isDead() ? new Promise(() => undefined) : this.kept.getMany(keys)
  }

  async write(changes: readonly DiskChange[]): Promise<void> {
    if (this.failing !== undefined) throw this.failing
    if (this.isDead()) return new Promise(() => undefined)
    this.writes++
    this.sizes.push(changes.length)
    if (!this.isDead() || this.cut === 'after') await this.kept.write(changes)
    if (this.isDead()) return new Promise(() => undefined)
  }

  scan(range: DiskRange): AsyncIterable<readonly [key: Uint8Array, value: Uint8Array]> {
    return this.kept.scan(range)
  }

  close(): Promise<void> {
    return Promise.resolve()
  }
}
