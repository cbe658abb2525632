/**
 * The format of an export: manifest, checksums and records. Only this file reads them.
 *
 *     manifest.json   what this is, of which site, when, how much; written last
 *     SHA256SUMS      checksums of all other files, for `sha256sum -c`
 *     *.ndjson        one stored object a line: {"key":…,"type":…,"value":…}
 *     media/…         files, under the hash of their bytes
 *
 * A version reads every format up to its own, and refuses newer ones. Within a format fields may be added; unknown ones
 * are ignored.
 */

import { z } from 'zod'
import { limits } from '../kernel/limits.ts'
import type { ExportRecord, ExportRecordType } from '../store/blog/blog.ts'
import { hashPattern } from '../kernel/ids.ts'
import { tryParseJson } from '../kernel/json.ts'
import type { MediaValue } from '../../buckets/media/bucket.ts'
import { extensionForType } from '../../buckets/media/file-types.ts'

/** Nested lists and objects in a record; a valid one has at most eight. */
const exportDepthMax = 64

/** The format that this version writes. */
export const exportFormat = 1

export const manifestName = 'manifest.json'
export const sumsName = 'SHA256SUMS'
/** All records of a JSON export; what belongs to no post of a Markdown export. */
export const recordsName = 'blog.ndjson'

export type Layout = 'json' | 'markdown'

export type ExportCounts = Readonly<
  Record<'posts' | 'revisions' | 'drafts' | 'comments' | 'media', number>
>

export interface Manifest {
  readonly ringpostExport: number
  readonly layout: Layout
  /** Version of ringpost that wrote it. */
  readonly program: string
  readonly site: string
  /** The blog's public address. */
  readonly url: string
  /** ISO 8601 UTC. Each object is as it was at some moment between the two. */
  readonly begunAt: string
  readonly endedAt: string
  /** Includes commenters' mail addresses, and IP addresses of comments that await moderation. */
  readonly addresses: boolean
  /** False: something is missing. */
  readonly complete: boolean
  /** What is missing; only the first ones if there are many. */
  readonly gaps: readonly string[]
  readonly counts: ExportCounts
  /** SHA-256 (hex) of `SHA256SUMS`. */
  readonly sums: string
}

const countsSchema = z.looseObject({
  posts: z.int().min(0),
  revisions: z.int().min(0),
  drafts: z.int().min(0),
  comments: z.int().min(0),
  media: z.int().min(0),
})

const manifestSchema: z.ZodType<Manifest> = z.looseObject({
  ringpostExport: z.int().min(1),
  layout: z.enum(['json', 'markdown']),
  program: z.string(),
  site: z.string(),
  url: z.string(),
  begunAt: z.string(),
  endedAt: z.string(),
  addresses: z.boolean(),
  complete: z.boolean(),
  gaps: z.array(z.string()),
  counts: countsSchema,
  sums: z.string().regex(hashPattern),
})

export type ReadManifest =
  | { readonly kind: 'manifest'; readonly manifest: Manifest }
  /** No manifest of ringpost. */
  | { readonly kind: 'other' }
  /** The reason is for users. */
  | { readonly kind: 'refused'; readonly reason: string }

export function readManifest(text: string): ReadManifest {
  const json = tryParseJson(text)
  const mark = z.looseObject({ ringpostExport: z.int().min(1), program: z.string().optional() })
  const marked = mark.safeParse(json)
  if (!marked.success) return { kind: 'other' }
  const { ringpostExport: format, program } = marked.data
  if (format > exportFormat) {
    const by = program === undefined ? 'a newer ringpost' : `ringpost ${program}`
    const reason = `it is of format ${format}, written by ${by}; this program reads formats up to ${exportFormat}: bring ringpost up to date`
    return { kind: 'refused', reason }
  }
  const parsed = manifestSchema.safeParse(json)
  if (parsed.success) return { kind: 'manifest', manifest: parsed.data }
  const [issue] = parsed.error.issues
  const where = issue?.path.join('.') ?? ''
  return { kind: 'refused', reason: `its manifest is damaged (${where}: ${issue?.message ?? ''})` }
}

/** A record's line, with its line feed. The value is written as in the store. */
export function recordLine({ key, type, json }: ExportRecord): string {
  return `{"key":${JSON.stringify(key)},"type":"${type}","value":${json}}\n`
}

const types = [
  'posts',
  'revisions',
  'drafts',
  'comments',
  'media',
  'sites',
  'counters',
  'quarantine',
] as const satisfies readonly ExportRecordType[]

const recordSchema = z.looseObject({
  key: z.string().min(1).max(limits.keyBytesMax),
  type: z.string(),
  value: z.unknown(),
})

/** @returns the reason, as a sentence, where it is no valid record or of an unknown type. */
export function readRecord(line: string): ExportRecord | string {
  const json = tryParseJson(line)
  if (json === undefined) return 'it is no JSON'
  const parsed = recordSchema.safeParse(json)
  if (!parsed.success) return 'it has not the fields key, type and value'
  const { key, type, value } = parsed.data
  // defence: depth-of-records
  if (isDeeperThan(exportDepthMax, value)) return 'it is nested deeper than any record'
  const known = types.find((each) => each === type)
  if (known === undefined) return `records of the type ${JSON.stringify(type)} are not known`
  return { key, type: known, json: JSON.stringify(value ?? null) }
}

function isDeeperThan(levels: number, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  return levels === 0 || Object.values(value).some((each) => isDeeperThan(levels - 1, each))
}

export function sumLine(hash: string, name: string): string {
  return `${hash}  ${name}\n`
}

/** @returns undefined for an invalid line, or an unsafe name. */
export function readSumLine(
  line: string,
): { readonly hash: string; readonly name: string } | undefined {
  const match = /^([0-9a-f]{64}) [ *](.+)$/.exec(line)
  const [, hash, name] = match ?? []
  return hash !== undefined && name !== undefined && isSafeName(name) ? { hash, name } : undefined
}

/** Whether every file system can store the name, and it does not lead out of the folder. */
export function isSafeName(name: string): boolean {
  const isPlain = (part: string): boolean =>
    part !== '' && !/^\.+$/.test(part) && !/[. ]$/.test(part) && !reserved.test(part)
  return (
    name.length <= 400 &&
    !/[\u0000-\u001f\u007f\\:*?"<>|]/.test(name) &&
    name.split('/').every(isPlain)
  )
}

/** Whether a new export may use the name: file systems take 255 bytes for each part, and some letters may be added. */
export function isNewName(name: string): boolean {
  return isSafeName(name) && name.split('/').every((part) => Buffer.byteLength(part) <= 220)
}

/** Names of devices on Windows, with any ending. */
const reserved = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i

/**
 * The name of a media file, unique on every file system.
 * JSON: `media/<hash>.png`. Markdown: as in addresses of the blog (`media/boat-7v3m9g2qf8t4.jpg`, or
 * `media/<hash>/<name>`), so that links differ only in the path to `media`.
 */
export function mediaName(
  value: Pick<MediaValue, 'hash' | 'contentType' | 'names' | 'shortName'>,
  layout: Layout,
): string {
  const ending = extensionForType(value.contentType)
  const plain = `media/${value.hash}${ending === undefined ? '' : `.${ending}`}`
  if (layout === 'json') return plain
  const { names, shortName } = value
  if (shortName !== undefined && isNewName(`media/${shortName}`)) return `media/${shortName}`
  const [name] = names
  const named = `media/${value.hash}/${name ?? ''}`
  return name !== undefined && !name.includes('/') && isNewName(named) ? named : plain
}
