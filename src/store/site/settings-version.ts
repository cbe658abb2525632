/** The version of the settings that a form displays (`buckets/displayed-version.ts`). */

import { reversesUnseen, toRegistersVersion } from '../../../buckets/displayed-version.ts'
import type { Register } from '../../../buckets/lattice.ts'
import { getStrictness, storedSettings, type SiteValue } from '../../../buckets/sites/bucket.ts'
import { UnseenRetractionError } from '../../common/errors.ts'
import { unsettled } from '../objects/cluster-state.ts'

interface Entry {
  readonly field: string
  /** The content type or origin within the field. */
  readonly key?: string
  readonly register: Register<unknown>
  readonly strictness: (value: unknown) => number
}

const rankEmpty = (value: unknown): number =>
  Number(value === null || value === '' || (Array.isArray(value) && value.length === 0))

function listRegisters(site: SiteValue): readonly Entry[] {
  return [
    ...storedSettings.flatMap((field) => {
      const register = site[field]
      return register ? { field, register, strictness: getStrictness(field) ?? rankEmpty } : []
    }),
    ...(site.kinds ?? []).map(({ name, schema }) => ({
      field: 'kinds',
      key: name,
      register: schema,
      strictness: rankEmpty,
    })),
    ...(site.commentOrigins?.entries ?? []).map(({ origin, allowed }) => ({
      field: 'commentOrigins',
      key: origin,
      register: allowed,
      strictness: rankEmpty,
    })),
  ]
}

export const toSettingsVersion = (site: SiteValue): string =>
  toRegistersVersion(listRegisters(site).map(({ register }) => register))

/** @throws UnseenRetractionError naming the fields of `delta` that were cleared or restricted after `displayedVersion`. */
export function assertRetractionsSeen(
  stored: SiteValue,
  delta: SiteValue,
  displayedVersion: string | undefined,
): void {
  const before = listRegisters(stored)
  const stale = listRegisters(delta).filter(({ field, key, register, strictness }) =>
    reversesUnseen(
      before.find((entry) => entry.field === field && entry.key === key)?.register,
      displayedVersion,
      ({ value }) => strictness(value) > strictness(register.value),
    ),
  )
  if (stale.length > 0) throw new UnseenRetractionError(stale.map(({ field }) => field))
}

const fields = [...storedSettings, 'kinds', 'commentOrigins']
/** Writing these needs no earlier value. */
const independent = new Set<string>(
  storedSettings.filter((name) => name !== 'colophon' && !getStrictness(name)),
)

export function listClocks(site: SiteValue): readonly number[] {
  const entries = listRegisters(site)
  return fields.map((name) =>
    Math.max(0, ...entries.map(({ field, register }) => (field === name ? register.clock : 0))),
  )
}

/**
 * Accepts a read that has the stored values, or is newer, as during a partition.
 * @returns its displayed version.
 */
export function checkBase(
  stored: SiteValue,
  wanted: object,
  clocks: readonly number[],
  isUnchanged: boolean,
): string {
  const lags = listClocks(stored).map((clock, at) => Math.sign((clocks[at] ?? 0) - clock))
  const isOlder = lags.includes(-1)
  if (!isUnchanged && (isOlder || !lags.includes(1))) throw new UnseenRetractionError([])
  if (fields.some((field, at) => lags[at] === 1 && field in wanted && !independent.has(field)))
    throw unsettled('the version in If-Match')
  const seen = listRegisters(stored).filter(
    ({ field }) => (isUnchanged && !isOlder) || independent.has(field),
  )
  return toRegistersVersion(seen.map(({ register }) => register))
}
