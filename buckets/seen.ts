/**
 * What a user has seen. A page sends the version of the data that it displayed with its forms, in the field `seen`. Pure.
 *
 * A version is a set of short hashes of post revisions or register writes. It is never stored.
 */

import { hashId } from './canonical-json.ts'
import { readHeads, type Retractable } from './retractable.ts'

export const joinVersions = (versions: readonly string[]): string => versions.join('.')

export const toVersion = (displayed: readonly unknown[]): string =>
  joinVersions(displayed.map((item) => hashId(item).slice(0, 8)))

export const hasSeen = (seen: string, item: unknown): boolean => seen.includes(toVersion([item]))

export const toRegistersVersion = (registers: readonly { readonly clock: number }[]): string =>
  toVersion(registers.flatMap((register) => readHeads(register)))

/**
 * Whether a write would replace a stricter one that the user has not seen.
 *
 * @param seen - undefined for a request without a version, which has seen whatever the server has read.
 */
export function reversesUnseen<W extends { readonly clock: number }>(
  register: Retractable<W> | undefined,
  seen: string | undefined,
  isStricter: (stored: W) => boolean,
): boolean {
  if (register === undefined || seen === undefined) return false
  return readHeads<W>(register).some((head) => isStricter(head.write) && !hasSeen(seen, head))
}
