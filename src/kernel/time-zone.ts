/**
 * Moments and what a clock on a wall shows then, in the time zone of a site.
 *
 *     moment (ms, UTC) ──wallMs──▶ the clock's time, as if it were UTC ──getUTC…──▶ day, month, hour
 *                      ◀─momentIn─ `2013-03-11T16:00:00`
 *
 * Pure. When clocks go back, a time comes twice: the first is meant. When they go forward, a time is left out: it is
 * counted on from before, so 02:30 is 03:30.
 */

export const monthNames: readonly string[] = [
  ...['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September'],
  ...['October', 'November', 'December'],
]
export const weekdayNames: readonly string[] = [
  ...['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'],
]

export const dayMs = 86_400_000
/** Formatters take long to make, and one is enough for each zone that is in use. */
const formatsMax = 128
const formats = new Map<string, Intl.DateTimeFormat>()

/** @param zone - an IANA name; one that is not known here is taken for UTC: no page may fail for it. */
export function wallMs(ms: number, zone: string): number {
  return ms + (offsetAt(zone, ms) ?? 0)
}

/** Whether an IANA name is known here. */
export function isZone(zone: string | undefined): zone is string {
  return zone !== undefined && zone !== '' && offsetAt(zone, 0) !== undefined
}

/** Three letters that many zones share, such as CST, or that know no summer, such as EST, are no name of one. */
const ownLetters = new Set(['UTC', 'GMT', 'CET', 'EET', 'MET', 'WET'])

/** A name as people type it, in the letters in which it is known; undefined where it is none. */
export function zoneName(typed: string): string | undefined {
  const isLetters = /^[a-z]{3}$/i.test(typed) && !ownLetters.has(typed.toUpperCase())
  if (isLetters || !/^[a-z]/i.test(typed) || !isZone(typed)) return undefined
  const known = formatOf(typed, 'longOffset')?.resolvedOptions().timeZone
  // Others are old names of today's: Asia/Kolkata is known as Asia/Calcutta.
  return known?.toLowerCase() === typed.toLowerCase() ? known : typed
}

/** Names that Node still lists, and by which nobody looks for these places today. */
const renamedZones: Readonly<Record<string, string>> = {
  'America/Godthab': 'America/Nuuk',
  'Asia/Calcutta': 'Asia/Kolkata',
  'Asia/Katmandu': 'Asia/Kathmandu',
  'Asia/Rangoon': 'Asia/Yangon',
  'Asia/Saigon': 'Asia/Ho_Chi_Minh',
  'Europe/Kiev': 'Europe/Kyiv',
}

/** Time zones to choose from, by name. */
export function usualZones(): readonly string[] {
  const named = Intl.supportedValuesOf('timeZone').map((zone) => renamedZones[zone] ?? zone)
  return [...new Set(['UTC', ...named])].sort()
}

/**
 * @param written - `2013-03-11T16:00:00`, with or without seconds and fractions.
 * @returns ISO 8601 UTC; undefined for a zone that is not known, and for what is no time.
 */
export function momentIn(zone: string, written: string): string | undefined {
  const wall = Date.parse(`${written}Z`)
  const before = offsetAt(zone, wall - dayMs)
  const after = offsetAt(zone, wall + dayMs)
  if (Number.isNaN(wall) || before === undefined || after === undefined) return undefined
  const isLater = offsetAt(zone, wall - before) !== before && offsetAt(zone, wall - after) === after
  return new Date(wall - (isLater ? after : before)).toISOString()
}

/** What people there put behind a time, as far as English readers know it: `UTC`, `GMT+9`, `EST`. */
export function zoneLetters(zone: string, ms: number): string {
  if (zone === 'UTC' || !isZone(zone) || Number.isNaN(ms)) return 'UTC'
  return zoneText(zone, 'short', ms) ?? zone
}

/** `yyyy-mm` of a moment. */
export function monthIn(zone: string, ms: number): string {
  return new Date(wallMs(ms, zone)).toISOString().slice(0, 7)
}

/** When a month begins and ends there, epoch ms. @param month - `yyyy-mm`. */
export function boundsIn(
  zone: string,
  month: string,
): { readonly fromMs: number; readonly untilMs: number } {
  const next = new Date(`${month}-01T00:00:00Z`)
  next.setUTCMonth(next.getUTCMonth() + 1)
  const beginOf = (day: string): number => Date.parse(momentIn(zone, `${day}T00:00:00`) ?? day)
  return { fromMs: beginOf(`${month}-01`), untilMs: beginOf(next.toISOString().slice(0, 10)) }
}

/** How far a zone's clocks are before UTC, ms; undefined for a zone that is not known. */
function offsetAt(zone: string, ms: number): number | undefined {
  if (zone === 'UTC') return 0
  const text = Number.isNaN(ms) ? undefined : zoneText(zone, 'longOffset', ms)
  if (text === undefined) return undefined
  // `GMT`, `GMT+05:30`; before there were zones, with seconds.
  const [hours = 0, minutes = 0, seconds = 0] = text.match(/\d+/g)?.map(Number) ?? []
  return (/[-−]/.test(text) ? -1_000 : 1_000) * (hours * 3_600 + minutes * 60 + seconds)
}

type ZoneStyle = 'short' | 'longOffset'

function zoneText(zone: string, style: ZoneStyle, ms: number): string | undefined {
  const parts = formatOf(zone, style)?.formatToParts(ms)
  return parts?.find(({ type }) => type === 'timeZoneName')?.value
}

function formatOf(timeZone: string, timeZoneName: ZoneStyle): Intl.DateTimeFormat | undefined {
  const key = `${timeZoneName} ${timeZone}`
  try {
    const format = formats.get(key) ?? new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName })
    if (formats.size >= formatsMax) formats.clear()
    formats.set(key, format)
    return format
  } catch {
    return undefined
  }
}
