/** Determines a post's date from its front matter, then its path, then the file's modification time. */

import { oneLine } from '../../../common/encoding/text.ts'
import type { PostStatus } from '../../../../buckets/posts/fields/post-fields.ts'
import { localTimeToUtc } from '../../../common/time/time-zone.ts'
import type { DateSource } from '../source/import-source.ts'
import type { Note } from '../text/notes.ts'
import { dateFromPath, readDate } from '../text/dates.ts'
import { truncate } from '../text/plain-text.ts'
import { isTable, type MetadataTable } from './parse-metadata.ts'
import { readNames } from './accessors.ts'
import { normalizeKeys } from './publication.ts'
import { peek } from './watched-table.ts'
import type { FileTimes } from '../source/source-folder.ts'

/** Date keys, without `-` and `_`. */
const dateKeys = [
  ...['date', 'publishedat', 'publishdate', 'pubdate', 'pubdatetime', 'datepublished', 'published'],
  ...['publishedon', 'publisheddate', 'publicationdate', 'postdate', 'posted', 'dateposted'],
  ...['created', 'createdat', 'datecreated', 'createddate', 'creationdate', 'datetime'],
  'createdtime',
]
/** The post is not public before these dates, regardless of `date`. */
const publishDateKeys = [
  'publishdate',
  'pubdate',
  'publishat',
  'publishon',
  'published',
  'scheduled',
]
/** These take precedence over the file's modification time, which changes when the file is copied. */
const modifiedDateKeys = [
  ...['updateddate', 'updated', 'updatedat', 'moddatetime', 'lastmod', 'lastupdated'],
  ...['lastmodifiedat', 'lastmodified', 'modified', 'dateupdated', 'lasteditedtime'],
]

/** How a blog writes its dates. */
export interface DateConventions {
  /** The time zone for dates without one. Defaults to UTC. */
  readonly zone?: string | undefined
  /** Whether `03/04/2017` means 3 April. Undefined if unknown. */
  readonly isDayFirst?: boolean | undefined
}

export interface PostDate {
  /** ISO 8601 UTC. */
  readonly publishedAt: string | null
  readonly dateSource: DateSource
  /** The local time in ISO 8601 without a zone. Absent if only the file's time is known. */
  readonly localTime?: string
  readonly hasNoZone?: boolean
  /** As the front matter has it. */
  readonly text?: string
}

type DateField = Readonly<Record<'name' | 'text', string>>

/** Returns the first date field in the front matter, valid or not. */
export function findDateField(metadata: MetadataTable): DateField | undefined {
  return listDateFields(metadata, dateKeys)[0]
}

/** No field counts as used yet, because only one of them is chosen. */
function listDateFields(metadata: MetadataTable, names: readonly string[]): readonly DateField[] {
  const plain = normalizeKeys(metadata)
  return names.flatMap((name) => {
    const field = peek(plain, name)
    // Material for MkDocs has `date: { created: …, updated: … }`.
    const value = isTable(field) ? peek(field, 'created') : field
    // In Jekyll and on dev.to, `published` is a boolean.
    const isDate = typeof value === 'string' && !/^(?:true|false|yes|no)$/i.test(value.trim())
    return isDate ? [{ name, text: value }] : []
  })
}

/** Returns the modification date from the front matter. */
export function readModifiedDate(
  metadata: MetadataTable,
  conventions: DateConventions,
): PostDate | undefined {
  const dates = listDateFields(metadata, modifiedDateKeys).map((field) =>
    parseDateField(field, conventions, []),
  )
  return dates.find((date) => date !== undefined)
}

/** Returns the date in the file's path, or failing that, in its permalink. */
export function dateFromLocation(metadata: MetadataTable, path: string): string | undefined {
  return dateFromPath(path) ?? dateFromUrlFields(metadata, ['path', 'permalink', 'url', 'slug'])
}

function dateFromUrlFields(metadata: MetadataTable, names: readonly string[]): string | undefined {
  return names
    .flatMap((name) => readNames(metadata.get(name)))
    .filter((url) => /(?:^|\/)\d{4}[-/]\d{1,2}[-/]/.test(url))
    .map((url) => dateFromPath(`${url.replace(/\/+$/, '')}/`))
    .find((date) => date !== undefined)
}

/** @param file - the file's timestamps and the blog's date conventions. */
export function resolvePostDate(
  metadata: MetadataTable,
  path: string,
  status: PostStatus,
  file: FileTimes & DateConventions & { readonly nowMs: number },
  notes: Note[],
): PostDate {
  const { nowMs } = file
  for (const field of listDateFields(metadata, dateKeys)) {
    const date = resolveDateKeyword(field.text, file, nowMs) ?? parseDateField(field, file, notes)
    if (date !== undefined)
      return applyPublishDate({ ...date, text: field.text }, metadata, nowMs, file, notes)
  }
  const pathDate =
    dateFromLocation(metadata, path) ?? dateFromUrlFields(metadata, ['aliases', 'redirect_from'])
  if (pathDate !== undefined) {
    const localTime = pathDate.slice(0, 19)
    const publishedAt = toUtc(localTime, file.zone) ?? pathDate
    return { publishedAt, dateSource: 'path', localTime, hasNoZone: true }
  }
  for (const changed of listDateFields(metadata, modifiedDateKeys)) {
    const date = parseDateField(changed, file, notes)
    if (date === undefined) continue
    const kind = 'undated posts that use their modification date'
    notes.push({ kind, text: `${changed.name} is ${truncate(oneLine(changed.text), 60)}` })
    return date
  }
  if (status === 'draft') return { publishedAt: null, dateSource: 'none' }
  return dateFromMtime(file.changedAtMs, nowMs)
}

/** A future publication date overrides `date`. A post that is already public keeps its date. */
function applyPublishDate(
  date: PostDate,
  metadata: MetadataTable,
  nowMs: number,
  conventions: DateConventions,
  notes: Note[],
): PostDate {
  const isFuture = ({ publishedAt }: PostDate): boolean => Date.parse(publishedAt ?? '') > nowMs
  const publishDates = listDateFields(metadata, publishDateKeys).flatMap(
    (field) => parseDateField(field, conventions, []) ?? [],
  )
  const effective =
    publishDates.find(isFuture) ?? (isFuture(date) ? (publishDates[0] ?? date) : date)
  if (isFuture(effective)) {
    const text = `it will be published on ${effective.localTime?.slice(0, 10) ?? 'its scheduled date'}`
    notes.push({ kind: 'scheduled posts', text })
  }
  return effective
}

function parseDateField(
  { name, text }: DateField,
  conventions: DateConventions,
  notes: Note[],
): PostDate | undefined {
  const date = readDate(text, conventions.isDayFirst)
  if (date === undefined) {
    const message = `the ${name} "${truncate(oneLine(text), 60)}" could not be parsed`
    notes.push({ kind: 'invalid dates', text: message })
    return undefined
  }
  if (date.readAs !== undefined) {
    const message = `the ${name} "${oneLine(text)}" was read as ${date.readAs}: ${date.localTime.slice(0, 10)}`
    notes.push({ kind: `dates read as ${date.readAs}`, text: message })
  }
  const { localTime, isLocal: hasNoZone } = date
  const zoned = hasNoZone ? toUtc(localTime, conventions.zone) : undefined
  return { publishedAt: zoned ?? date.iso, dateSource: 'stated', localTime, hasNoZone, text }
}

function toUtc(localTime: string, zone: string | undefined): string | undefined {
  return zone === undefined ? undefined : localTimeToUtc(zone, localTime)
}

/** Resolves Eleventy's date keywords: `Last Modified`, `Created` and `git Created`. */
function resolveDateKeyword(text: string, file: FileTimes, nowMs: number): PostDate | undefined {
  const [, git, word] = /^(git )?(last modified|created)$/i.exec(text.trim()) ?? []
  if (word === undefined) return undefined
  const isFirst = /^created$/i.test(word)
  if (git !== undefined && file.commits !== undefined) {
    const { firstMs, lastMs } = file.commits
    const publishedAt = new Date(isFirst ? firstMs : lastMs).toISOString()
    return { publishedAt, dateSource: 'stated', localTime: publishedAt.slice(0, 19) }
  }
  return dateFromMtime(isFirst ? (file.createdAtMs ?? file.changedAtMs) : file.changedAtMs, nowMs)
}

/** Clamps to the present, because a future file time would schedule the post. */
function dateFromMtime(ms: number, nowMs: number): PostDate {
  const changed = new Date(Math.max(0, Math.floor(Math.min(ms, nowMs) / 1000) * 1000))
  return { publishedAt: changed.toISOString(), dateSource: 'mtime' }
}
