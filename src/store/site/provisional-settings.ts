/** Settings that nobody chose: setup's values other than the title, and the UTC that an import assumed. Pure. */

import { isSameJson } from '../../../buckets/canonical-json.ts'
import { effectiveClock, nextClock, type Register } from '../../../buckets/lattice.ts'
import {
  mergeSites,
  storedSettings,
  type SiteValue,
  type StoredSetting,
} from '../../../buckets/sites/bucket.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import type { SiteSettings } from '../blog/blog.ts'

/** Whether a setting was never written, or an undo has returned it to that state. */
export const isUnset = (register: Register<unknown> | undefined): boolean =>
  register === undefined || effectiveClock(register) === 0

export function isProvisional(
  name: StoredSetting,
  register: Register<unknown> | undefined,
): boolean {
  if (isUnset(register)) return true
  if (register?.by === systemActors.setUp) return name !== 'title'
  return name === 'timeZone' && register?.by === systemActors.importer && register.value === 'UTC'
}

function withoutProvisional(stored: SiteValue): SiteValue {
  const { look, timeZone } = stored
  // An export also overrides a zone that an import took from another platform.
  const isZoneInferred = timeZone?.by === systemActors.importer && timeZone.returnsTo === undefined
  const chosen = storedSettings.filter(
    (name) => !isProvisional(name, stored[name]) && !(name === 'timeZone' && isZoneInferred),
  )
  return {
    schema: 1,
    ...Object.fromEntries(chosen.map((name) => [name, stored[name]])),
    // A user may have changed single keys of setup's theme.
    ...(look?.parts?.whole?.by === systemActors.setUp && {
      look: { ...look, parts: { keys: look.parts.keys } },
    }),
  }
}

/**
 * Adds the writes to an export's settings that give the result of a restore without the provisional values. Each keeps
 * the exported write's clock in `returnsTo`, so that a newer export still replaces it.
 */
export function overrideProvisional(
  stored: SiteValue,
  exported: SiteValue,
  defaults: SiteSettings,
  nowMs: number,
): SiteValue {
  const merged = mergeSites(stored, exported)
  const chosen = withoutProvisional(stored)
  const wanted = mergeSites(chosen, exported)
  const writes = storedSettings.flatMap((name) => {
    const [register, current] = [wanted[name], merged[name]]
    const value = register ? register.value : defaults[name]
    const isUnknown = register === undefined && exported.isPartial === true
    if (isUnset(stored[name]) || isUnknown || isSameJson(value, current?.value)) return []
    const clock = nextClock(nowMs, [current?.clock ?? 0])
    const returnsTo = register ? effectiveClock(register) : 0
    return [[name, { value, clock, by: systemActors.importer, returnsTo }] as const]
  })
  return { ...exported, ...Object.fromEntries(writes) }
}
