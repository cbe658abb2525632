/**
 * What a user has seen. A page sends the version of the data that it displayed with its forms, in the field `seen`. Pure.
 *
 * A version is a set of short hashes of post revisions or register writes, optionally followed by write ids. It is
 * never stored.
 */

import { hashId } from './canonical-json.ts'
import { includesWrite, parseWriteClock, readHeads, type Retractable } from './retractable.ts'

interface Clocked {
  readonly clock: number
}

/** A form is not signed, so it must not advance a register's clock further than a wrong server clock explains. */
export const clockAheadMsMax = 86_400_000

export const joinVersions = (versions: readonly string[]): string => versions.join('.')

export const toVersion = (displayed: readonly unknown[]): string =>
  joinVersions(displayed.map((item) => hashId(item).slice(0, 8)))

export const hasSeen = (displayedVersion: string, item: unknown): boolean =>
  displayedVersion.includes(toVersion([item]))

export const toRegistersVersion = (registers: readonly Clocked[]): string =>
  toVersion(registers.flatMap((register) => readHeads(register)))

/**
 * Also names the writes by id, so that a server can reverse them without reading them.
 * @param registers - by name.
 */
export function toReversibleVersion(registers: Readonly<Record<string, Clocked>>): string {
  const ids = Object.entries(registers).flatMap(([name, register]) =>
    readHeads(register).map(({ id }) => `${name}:${id}`),
  )
  return [toRegistersVersion(Object.values(registers)), ...ids].join('~')
}

/** The ids of the writes that the user has seen, but that this replica of the named register lacks. */
export function listUnreadWrites(
  name: string,
  register: Clocked | undefined,
  displayedVersion: string | undefined,
  nowMs: number,
): readonly string[] {
  return (displayedVersion?.split('~') ?? [])
    .flatMap((part) => (part.startsWith(`${name}:`) ? part.slice(name.length + 1) : []))
    .filter((id) => parseWriteClock(id) < nowMs + clockAheadMsMax)
    .filter((id) => register === undefined || !includesWrite(register, id))
}

/**
 * Whether a write would replace a stricter one that the user has not seen.
 *
 * @param displayedVersion - undefined for a request without a version, which has seen whatever the server has read.
 */
export function reversesUnseen<W extends Clocked>(
  register: Retractable<W> | undefined,
  displayedVersion: string | undefined,
  isStricter: (stored: W) => boolean,
): boolean {
  if (register === undefined || displayedVersion === undefined) return false
  return readHeads<W>(register).some(
    (head) => isStricter(head.write) && !hasSeen(displayedVersion, head),
  )
}
