/**
 * Converts between instants and local time in a site's time zone.
 *
 *     instant (epoch ms) ──wallMs──▶ local time, expressed as UTC ──getUTC…──▶ day, month, hour
 *                        ◀─localTimeToUtc─ `2013-03-11T16:00:00`
 *
 * An ambiguous local time (clocks go back) resolves to its first occurrence. A skipped one (clocks go forward) uses the
 * earlier offset, so 02:30 becomes 03:30.
 */

export const monthNames: readonly string[] = [
  ...['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September'],
  ...['October', 'November', 'December'],
]
export const weekdayNames: readonly string[] = [
  ...['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'],
]

export const dayMs = 86_400_000
/** Formatters are expensive to create, so they are cached per zone. */
const formatsMax = 128
const formats = new Map<string, Intl.DateTimeFormat>()

/** @param zone - an IANA name. Unknown zones fall back to UTC, so that rendering never fails. */
export function wallMs(ms: number, zone: string): number {
  return ms + (offsetAt(zone, ms) ?? 0)
}

/** Whether the runtime recognises an IANA zone name. */
export function isZone(zone: string | undefined): zone is string {
  return zone !== undefined && zone !== '' && offsetAt(zone, 0) !== undefined
}

/** The accepted three-letter names. Others are ambiguous (CST) or ignore daylight saving time (EST). */
const allowedAbbreviations = new Set(['UTC', 'GMT', 'CET', 'EET', 'MET', 'WET'])

/** Corrects the case of an entered zone name. Returns undefined if it is invalid. */
export function zoneName(input: string): string | undefined {
  const isAbbreviation = /^[a-z]{3}$/i.test(input) && !allowedAbbreviations.has(input.toUpperCase())
  if (isAbbreviation || !/^[a-z]/i.test(input) || !isZone(input)) return undefined
  const known = getFormatter(input, 'longOffset')?.resolvedOptions().timeZone
  // `Intl` may resolve to an outdated alias, such as Asia/Calcutta for Asia/Kolkata. Keep the input then.
  return known?.toLowerCase() === input.toLowerCase() ? known : input
}

/** Outdated names that Node.js still lists, with their current equivalents. */
const renamedZones: Readonly<Record<string, string>> = {
  'America/Godthab': 'America/Nuuk',
  'Asia/Calcutta': 'Asia/Kolkata',
  'Asia/Katmandu': 'Asia/Kathmandu',
  'Asia/Rangoon': 'Asia/Yangon',
  'Asia/Saigon': 'Asia/Ho_Chi_Minh',
  'Europe/Kiev': 'Europe/Kyiv',
}

/** The time zones offered in the settings, sorted. */
export function listTimeZones(): readonly string[] {
  const named = Intl.supportedValuesOf('timeZone').map((zone) => renamedZones[zone] ?? zone)
  return [...new Set(['UTC', ...named])].sort()
}

/**
 * @param localTime - `2013-03-11T16:00:00`; seconds and fractions are optional.
 * @returns ISO 8601 UTC, or undefined if the zone or time is invalid.
 */
export function localTimeToUtc(zone: string, localTime: string): string | undefined {
  const wall = Date.parse(`${localTime}Z`)
  const before = offsetAt(zone, wall - dayMs)
  const after = offsetAt(zone, wall + dayMs)
  if (Number.isNaN(wall) || before === undefined || after === undefined) return undefined
  const isLater = offsetAt(zone, wall - before) !== before && offsetAt(zone, wall - after) === after
  return new Date(wall - (isLater ? after : before)).toISOString()
}

/** The same in epoch ms, and NaN for an invalid time. Unknown zones fall back to UTC. */
export function localTimeToMs(zone: string, localTime: string): number {
  return Date.parse(localTimeToUtc(zone, localTime) ?? `${localTime}Z`)
}

/** The inverse of `localTimeToUtc`. */
export function toLocalTime(zone: string, iso: string): string {
  return new Date(wallMs(Date.parse(iso), zone)).toISOString().slice(0, -1)
}

/** The English abbreviation shown after a time: `UTC`, `GMT+9`, `EST`. */
export function zoneAbbreviation(zone: string, ms: number): string {
  if (zone === 'UTC' || !isZone(zone) || Number.isNaN(ms)) return 'UTC'
  return zoneText(zone, 'short', ms) ?? zone
}

/** The local `yyyy-mm` of an instant. */
export function monthIn(zone: string, ms: number): string {
  return new Date(wallMs(ms, zone)).toISOString().slice(0, 7)
}

/**
 * The start and end of a local month, in epoch ms.
 * @param month - `yyyy-mm`.
 */
export function monthBounds(
  zone: string,
  month: string,
): { readonly fromMs: number; readonly untilMs: number } {
  const next = new Date(`${month}-01T00:00:00Z`)
  next.setUTCMonth(next.getUTCMonth() + 1)
  const startOfDay = (day: string): number => localTimeToMs(zone, `${day}T00:00`)
  return { fromMs: startOfDay(`${month}-01`), untilMs: startOfDay(next.toISOString().slice(0, 10)) }
}

/** The UTC offset in ms, or undefined for an unknown zone. */
function offsetAt(zone: string, ms: number): number | undefined {
  if (zone === 'UTC') return 0
  const text = Number.isNaN(ms) ? undefined : zoneText(zone, 'longOffset', ms)
  if (text === undefined) return undefined
  // `GMT` or `GMT+05:30`. Historical offsets may include seconds.
  const [hours = 0, minutes = 0, seconds = 0] = text.match(/\d+/g)?.map(Number) ?? []
  return (/[-−]/.test(text) ? -1_000 : 1_000) * (hours * 3_600 + minutes * 60 + seconds)
}

type ZoneStyle = 'short' | 'longOffset'

function zoneText(zone: string, style: ZoneStyle, ms: number): string | undefined {
  const parts = getFormatter(zone, style)?.formatToParts(ms)
  return parts?.find(({ type }) => type === 'timeZoneName')?.value
}

function getFormatter(timeZone: string, timeZoneName: ZoneStyle): Intl.DateTimeFormat | undefined {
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
