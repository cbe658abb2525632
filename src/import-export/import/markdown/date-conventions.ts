/** Infers how a folder's files write their dates. */

import type { DateConventions } from '../front-matter/post-date.ts'
import type { SourceFolder } from '../source/source-folder.ts'
import { inferTimeZone, type OffsetTime } from '../text/dates.ts'

/** Samples are spread across the folder to cover both standard and daylight saving time. */
const dateSamplesMax = 100
const zonedDate =
  /^["']?(?:date|pub\w*|created\w*)["']?\s*[:=]\s*["']?(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d)?)(?:\.\d+)? ?([+-])(\d\d):?(\d\d)/im

const numericDate =
  /^["']?[\w -]{0,20}(?:date|publish|created)[\w -]{0,20}["']?\s*[:=]\s*["']?(?:\d\d?:\d\d )?(\d\d?)([-/])(\d\d?)\2\d{4}\b/im

/** Infers the time zone from the dates' UTC offsets, and the day/month order from numbers above 12. */
export async function inferDateConventions(folder: SourceFolder): Promise<DateConventions> {
  const { files } = folder
  const step = Math.ceil(files.length / dateSamplesMax)
  const times: OffsetTime[] = []
  const firsts = new Set<boolean>()
  for (const [at, { path, problem }] of files.entries()) {
    if (at % step !== 0 || problem !== undefined) continue
    const read = await folder.readText(path)
    const beginning = read.kind === 'text' ? read.text.slice(0, 4_096) : ''
    const [, first, , second] = numericDate.exec(beginning) ?? []
    if (Number(first) > 12 || Number(second) > 12) firsts.add(Number(first) > 12)
    const found = zonedDate.exec(beginning)
    if (found === null) continue
    const [, day = '', time = '', char, hours, minutes] = found
    const offsetMs = (Number(hours) * 60 + Number(minutes)) * (char === '-' ? -60_000 : 60_000)
    const ms = Date.parse(`${day}T${time}Z`) - offsetMs
    if (!Number.isNaN(ms)) times.push({ ms, offsetMs })
  }
  const [isDayFirst] = firsts
  return { zone: inferTimeZone(times), isDayFirst: firsts.size === 1 ? isDayFirst : undefined }
}
