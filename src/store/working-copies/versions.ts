/**
 * Parses and compares the versions of a working copy.
 *
 *     version        <epoch>.<state vector>
 *     epoch          <discards>-<compactions>-<clock of its first base>-<hash of its first content>
 *     state vector   how much of each Yjs client's input a document has
 *
 * An epoch identifies one Yjs document. Discarding the changes or compacting the history starts a new one.
 */

import { fromBase64 } from 'lib0/buffer'
import * as Y from 'yjs'

import { epochPattern } from '../../../buckets/collaboration/copies.ts'
import { compareText } from '../../common/encoding/text.ts'

export type Vector = ReadonlyMap<number, number>

export interface Version {
  readonly epoch: string
  readonly vector: Vector
}

export interface Generation {
  readonly discards: number
  readonly compactions: number
}

export function parseEpoch(epoch: string): Generation & { readonly clock: number } {
  const [discards = 0, compactions = 0, clock = 0] = epoch.split('-').map(Number)
  return { discards, compactions, clock }
}

/**
 * Positive if `a` supersedes `b`. A discard outranks every epoch that has not seen it. Within a generation, the epoch
 * that started from the older revision wins, because the other was started by a server that could not find it.
 */
export function compareEpochs(a: string, b: string): number {
  const left = parseEpoch(a)
  const right = parseEpoch(b)
  return (
    left.discards - right.discards ||
    left.compactions - right.compactions ||
    right.clock - left.clock ||
    compareText(a, b)
  )
}

/** How far a client's epoch may be ahead of this server's, so that its counters cannot be exhausted. */
const epochLeadMax = 100_000

export function isPlausibleEpoch(epoch: string, current = ''): boolean {
  const theirs = parseEpoch(epoch)
  const ours = parseEpoch(current)
  return (
    Math.max(theirs.discards - ours.discards, theirs.compactions - ours.compactions) <= epochLeadMax
  )
}

export const readVector = (doc: Y.Doc): Vector => Y.decodeStateVector(Y.encodeStateVector(doc))

/** The state that a valid update leads to from the state `since`. */
export const advanceVector = (since: Vector, update: string): Vector =>
  new Map([...since, ...Y.parseUpdateMeta(fromBase64(update)).to])

/** @returns undefined if the text is invalid. */
export function parseVector(text: string): Vector | undefined {
  try {
    return text === '' ? new Map() : Y.decodeStateVector(fromBase64(text))
  } catch {
    return undefined
  }
}

/** @returns undefined if the text is invalid. */
export function parseVersion(text = ''): Version | undefined {
  const [epoch = '', encoded = ''] = text.split('.')
  const vector = epochPattern.test(epoch) ? parseVector(encoded) : undefined
  return vector && { epoch, vector }
}

export function includesVector(whole: Vector, part: Vector): boolean {
  return [...part].every(([client, clock]) => clock <= (whole.get(client) ?? 0))
}

export function includesVersion(version: string, earlier: string): boolean {
  const whole = parseVersion(version)
  const part = parseVersion(earlier)
  if (whole === undefined || part === undefined) return false
  if (whole.epoch === part.epoch) return includesVector(whole.vector, part.vector)
  const after = parseEpoch(whole.epoch)
  const before = parseEpoch(part.epoch)
  return after.discards === before.discards && after.compactions > before.compactions
}
