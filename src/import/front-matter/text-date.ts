/** Determines a post's date from its front matter, then its path, then the file's modification time. */

import { oneLine } from '../../kernel/text.ts'
import type { PostStatus } from '../../../buckets/post-fields.ts'
import { momentIn } from '../../kernel/time-zone.ts'
import type { DateSource } from '../source/import-source.ts'
import type { Note } from '../text/notes.ts'
import { dateOfPath, readDate } from '../text/dates.ts'
import { cut } from '../text/plain-text.ts'
import { isTable, type HeadTable } from './head-values.ts'
import { namesOf } from './names.ts'
import { plainNames } from './publication.ts'
import type { FileTimes } from '../source/source-folder.ts'

/** Date keys, without `-` and `_`. */
const dateNames = [
  ...['date', 'publishedat', 'publishdate', 'pubdate', 'pubdatetime', 'datepublished', 'published'],
  ...['publishedon', 'publisheddate', 'publicationdate', 'postdate', 'posted', 'dateposted'],
  ...['created', 'createdat', 'datecreated', 'createddate', 'creationdate', 'datetime'],
  'createdtime',
]
/** The post is not public before these dates, regardless of `date`. */
const firstDayNames = ['publishdate', 'pubdate', 'publishat', 'publishon', 'published', 'scheduled']
/** These take precedence over the file's modification time, which changes when the file is copied. */
const changeNames = [
  ...['updateddate', 'updated', 'updatedat', 'moddatetime', 'lastmod', 'lastupdated'],
  ...['lastmodifiedat', 'lastmodified', 'modified', 'dateupdated', 'lasteditedtime'],
]

/** How a blog writes its dates. */
export interface DateHabits {
  /** The time zone for dates without one. Defaults to UTC. */
  readonly zone?: string | undefined
  /** Whether `03/04/2017` means 3 April. Undefined if unknown. */
  readonly isDayFirst?: boolean | undefined
}

export interface TextDate {
  /** ISO 8601 UTC. */
  readonly publishedAt: string | null
  readonly dateSource: DateSource
  /** The local time in ISO 8601 without a zone. Absent if only the file's time is known. */
  readonly written?: string
}

type StatedDate = Readonly<Record<'name' | 'text', string>>

/** Returns the first date field in the front matter, valid or not. */
export function statedDate(head: HeadTable): StatedDate | undefined {
  return statedIn(head, dateNames)[0]
}

function statedIn(head: HeadTable, names: readonly string[]): readonly StatedDate[] {
  const plain = plainNames(head)
  return names.flatMap((name) => {
    const stated = plain.get(name)
    // Material for MkDocs has `date: { created: …, updated: … }`.
    const value = isTable(stated) ? stated.get('created') : stated
    // In Jekyll and on dev.to, `published` is a boolean.
    const isDate = typeof value === 'string' && !/^(?:true|false|yes|no)$/i.test(value.trim())
    return isDate ? [{ name, text: value }] : []
  })
}

/** Returns the modification date from the front matter, in ISO 8601 UTC. */
export function changeOf(head: HeadTable, habits: DateHabits): string | undefined {
  const dates = statedIn(head, changeNames).map((stated) => understood(stated, habits, []))
  return dates.find((date) => date !== undefined)?.publishedAt ?? undefined
}

/** Returns the date in the file's path, or failing that, in its permalink. */
export function dateOfPlace(head: HeadTable, path: string): string | undefined {
  return dateOfPath(path) ?? dateIn(head, ['path', 'permalink', 'url', 'slug'])
}

function dateIn(head: HeadTable, names: readonly string[]): string | undefined {
  return names
    .flatMap((name) => namesOf(head.get(name)))
    .filter((address) => /(?:^|\/)\d{4}[-/]\d{1,2}[-/]/.test(address))
    .map((address) => dateOfPath(`${address.replace(/\/+$/, '')}/`))
    .find((date) => date !== undefined)
}

/** @param file - the file's timestamps and the blog's date conventions. */
export function dateOfText(
  head: HeadTable,
  path: string,
  status: PostStatus,
  file: FileTimes & DateHabits & { readonly nowMs: number },
  notes: Note[],
): TextDate {
  const { nowMs } = file
  for (const stated of statedIn(head, dateNames)) {
    const date = dateOfFile(stated.text, file, nowMs) ?? understood(stated, file, notes)
    if (date !== undefined) return fromFirstDay(date, head, nowMs, file, notes)
  }
  const pathDate = dateOfPlace(head, path) ?? dateIn(head, ['aliases', 'redirect_from'])
  if (pathDate !== undefined) {
    const written = pathDate.slice(0, 19)
    return { publishedAt: momentOf(written, file.zone) ?? pathDate, dateSource: 'path', written }
  }
  for (const changed of statedIn(head, changeNames)) {
    const date = understood(changed, file, notes)
    if (date === undefined) continue
    const kind = 'undated posts that use their modification date'
    notes.push({ kind, text: `${changed.name} is ${cut(oneLine(changed.text), 60)}` })
    return date
  }
  if (status === 'draft') return { publishedAt: null, dateSource: 'none' }
  return dateOfMtime(file.changedAtMs, nowMs)
}

/** A future publication date overrides `date`. A post that is already public keeps its date. */
function fromFirstDay(
  date: TextDate,
  head: HeadTable,
  nowMs: number,
  habits: DateHabits,
  notes: Note[],
): TextDate {
  const isToCome = ({ publishedAt }: TextDate): boolean => Date.parse(publishedAt ?? '') > nowMs
  const firstDays = statedIn(head, firstDayNames).flatMap(
    (stated) => understood(stated, habits, []) ?? [],
  )
  const shown = firstDays.find(isToCome) ?? (isToCome(date) ? (firstDays[0] ?? date) : date)
  if (isToCome(shown)) {
    const text = `it will be published on ${shown.written?.slice(0, 10) ?? 'its scheduled date'}`
    notes.push({ kind: 'scheduled posts', text })
  }
  return shown
}

function understood(
  { name, text }: StatedDate,
  habits: DateHabits,
  notes: Note[],
): TextDate | undefined {
  const date = readDate(text, habits.isDayFirst)
  if (date === undefined) {
    const words = `the ${name} "${cut(oneLine(text), 60)}" could not be parsed`
    notes.push({ kind: 'invalid dates', text: words })
    return undefined
  }
  if (date.readAs !== undefined) {
    const words = `the ${name} "${oneLine(text)}" was read as ${date.readAs}: ${date.written.slice(0, 10)}`
    notes.push({ kind: `dates read as ${date.readAs}`, text: words })
  }
  const zoned = date.isLocal ? momentOf(date.written, habits.zone) : undefined
  return { publishedAt: zoned ?? date.iso, dateSource: 'stated', written: date.written }
}

function momentOf(written: string, zone: string | undefined): string | undefined {
  return zone === undefined ? undefined : momentIn(zone, written)
}

/** Resolves Eleventy's date keywords: `Last Modified`, `Created` and `git Created`. */
function dateOfFile(text: string, file: FileTimes, nowMs: number): TextDate | undefined {
  const [, git, word] = /^(git )?(last modified|created)$/i.exec(text.trim()) ?? []
  if (word === undefined) return undefined
  const isFirst = /^created$/i.test(word)
  if (git !== undefined && file.commits !== undefined) {
    const { firstMs, lastMs } = file.commits
    const publishedAt = new Date(isFirst ? firstMs : lastMs).toISOString()
    return { publishedAt, dateSource: 'stated', written: publishedAt.slice(0, 19) }
  }
  return dateOfMtime(isFirst ? (file.createdAtMs ?? file.changedAtMs) : file.changedAtMs, nowMs)
}

/** Clamps to the present, because a future file time would schedule the post. */
function dateOfMtime(ms: number, nowMs: number): TextDate {
  const changed = new Date(Math.max(0, Math.floor(Math.min(ms, nowMs) / 1000) * 1000))
  return { publishedAt: changed.toISOString(), dateSource: 'mtime' }
}
