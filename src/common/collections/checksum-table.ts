/**
 * Compares two multisets in constant memory and in any order, like one level of a Merkle tree.
 *
 * Each key hashes to a cell. Items of one side are added to their key's cell, and those of the other are subtracted, so
 * equal sides leave zero. Keys can share a cell, so callers must confirm each difference. A difference goes unnoticed
 * with a probability of 2^-32.
 */

import { sha256 } from '../encoding/ids.ts'

/** 1 MiB per table. With a million keys, each difference makes about four other keys suspect. */
const cellCount = 2 ** 18

export function checksum(item: string): number {
  return Number.parseInt(sha256(item).slice(0, 8), 16)
}

export class ChecksumTable {
  readonly #cells = new Int32Array(cellCount)
  #nonZeroCells = 0

  /** @param amount - the `checksum` of an item, negated for the second side. */
  add(key: string, amount: number): void {
    const cell = findCell(key)
    const before = this.#cells[cell] ?? 0
    const after = (before + amount) | 0
    this.#cells[cell] = after
    this.#nonZeroCells += Number(after !== 0) - Number(before !== 0)
  }

  /** Makes a key suspect even if its items match. */
  flag(key: string): void {
    this.add(key, 1)
  }

  isSuspect(key: string): boolean {
    return this.#cells[findCell(key)] !== 0
  }

  hasSuspects(): boolean {
    return this.#nonZeroCells > 0
  }
}

/** FNV-1a. */
function findCell(key: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < key.length; at++) hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193)
  return (hash >>> 0) % cellCount
}
