/**
 * The format of an export: manifest, checksums and records. Only this file reads them.
 *
 *     manifest.json   what this is, of which site, when, how much; written last
 *     SHA256SUMS      checksums of all other files, for `sha256sum -c`
 *     *.ndjson        one stored object a line: {"key":…,"type":…,"value":…}
 *     media/…         files, under the hash of their bytes
 *
 * Each version reads all formats up to its own and rejects newer ones. Fields may be added within a format, and unknown
 * fields are ignored.
 */

import { z } from 'zod'
import { limits } from '../../common/limits.ts'
import type { ExportRecord } from '../../store/blog/blog.ts'
import { hashPattern } from '../../common/encoding/ids.ts'
import { tryParseJson } from '../../common/encoding/json.ts'
import type { MediaValue } from '../../../buckets/media/bucket.ts'
import { extensionForType } from '../../../buckets/media/file-types.ts'
import { parseExportedType } from '../../../buckets/registry/record-kind.ts'

/** The nesting limit for a record. Valid records have at most eight levels. */
const exportDepthMax = 64

/** The format that this version writes. */
export const exportFormat = 1

export const manifestName = 'manifest.json'
export const sumsName = 'SHA256SUMS'
/** Holds all records of a JSON export, or the site-wide records of a Markdown export. */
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
  /** The blog's public URL. */
  readonly url: string
  /** ISO 8601 UTC. Each object is as it was at some moment between the two. */
  readonly begunAt: string
  readonly endedAt: string
  /** Whether the export includes commenters' email addresses, and the IP addresses of pending comments. */
  readonly addresses: boolean
  /** False if any object is missing. */
  readonly complete: boolean
  /** With `--allow-node-down`, the node that was down throughout while the cluster was otherwise steady. */
  readonly downNode?: string
  /** The Riak nodes that had lost data, so that any record may be missing. */
  readonly incompleteNodes?: readonly string[]
  /** Descriptions of missing objects, truncated if there are many. */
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
  downNode: z.string().exactOptional(),
  incompleteNodes: z.array(z.string()).exactOptional(),
  gaps: z.array(z.string()),
  counts: countsSchema,
  sums: z.string().regex(hashPattern),
})

export type ReadManifest =
  | { readonly kind: 'manifest'; readonly manifest: Manifest }
  /** Not a Ringpost manifest. */
  | { readonly kind: 'other' }
  /** The manifest was rejected. `reason` is a user-facing message. */
  | { readonly kind: 'refused'; readonly reason: string }

export function readManifest(text: string): ReadManifest {
  const json = tryParseJson(text)
  const headerSchema = z.looseObject({
    ringpostExport: z.int().min(1),
    program: z.string().optional(),
  })
  const header = headerSchema.safeParse(json)
  if (!header.success) return { kind: 'other' }
  const { ringpostExport: format, program } = header.data
  if (format > exportFormat) {
    const by = program === undefined ? 'a newer ringpost' : `ringpost ${program}`
    const reason = `it uses format ${format}, written by ${by}; this version reads formats up to ${exportFormat}: upgrade ringpost`
    return { kind: 'refused', reason }
  }
  const parsed = manifestSchema.safeParse(json)
  if (parsed.success) return { kind: 'manifest', manifest: parsed.data }
  const [issue] = parsed.error.issues
  const where = issue?.path.join('.') ?? ''
  return { kind: 'refused', reason: `its manifest is damaged (${where}: ${issue?.message ?? ''})` }
}

/** A record's line, with its line feed. The value is written as in the store. */
export function formatRecordLine({ key, type, json }: ExportRecord): string {
  return `{"key":${JSON.stringify(key)},"type":"${type}","value":${json}}\n`
}

const recordSchema = z.looseObject({
  key: z.string().min(1).max(limits.keyBytesMax),
  type: z.string(),
  value: z.unknown(),
})

/** @returns an error message if the record is invalid or has an unknown type. */
export function readRecord(line: string): ExportRecord | string {
  const json = tryParseJson(line)
  if (json === undefined) return 'invalid JSON'
  const parsed = recordSchema.safeParse(json)
  if (!parsed.success) return 'the fields key, type and value are required'
  const { key, type, value } = parsed.data
  // defence: record-depth-limit
  if (isDeeperThan(exportDepthMax, value)) return 'the record is nested too deeply'
  const known = parseExportedType(type)
  if (known === undefined) return `unknown record type ${JSON.stringify(type)}`
  return { key, type: known, json: JSON.stringify(value ?? null) }
}

function isDeeperThan(levels: number, value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  return levels === 0 || Object.values(value).some((each) => isDeeperThan(levels - 1, each))
}

export function formatChecksumLine(hash: string, name: string): string {
  return `${hash}  ${name}\n`
}

/** @returns undefined for an invalid line, or an unsafe name. */
export function parseChecksumLine(
  line: string,
): { readonly hash: string; readonly name: string } | undefined {
  const match = /^([0-9a-f]{64}) [ *](.+)$/.exec(line)
  const [, hash, name] = match ?? []
  return hash !== undefined && name !== undefined && isSafeName(name) ? { hash, name } : undefined
}

/** Whether the name is portable across file systems and cannot escape the folder. */
export function isSafeName(name: string): boolean {
  const isPlain = (part: string): boolean =>
    part !== '' && !/^\.+$/.test(part) && !/[. ]$/.test(part) && !reserved.test(part)
  return (
    name.length <= 400 &&
    !/[\u0000-\u001f\u007f\\:*?"<>|]/.test(name) &&
    name.split('/').every(isPlain)
  )
}

/** Whether a new export may use the name. File systems allow 255 bytes per segment, and a suffix may be added. */
export function isExportableName(name: string): boolean {
  return isSafeName(name) && name.split('/').every((part) => Buffer.byteLength(part) <= 220)
}

/** Windows device names, with any extension. */
const reserved = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i

/**
 * The name of a media file, unique on every file system. JSON exports use `media/<hash>.png`. Markdown exports mirror
 * the blog's URLs (`media/boat-7v3m9g2qf8t4.jpg` or `media/<hash>/<name>`), so links differ only in their prefix.
 */
export function mediaName(
  value: Pick<MediaValue, 'hash' | 'contentType' | 'names' | 'shortName'>,
  layout: Layout,
): string {
  const extension = extensionForType(value.contentType)
  const plain = `media/${value.hash}${extension === undefined ? '' : `.${extension}`}`
  if (layout === 'json') return plain
  const { names, shortName } = value
  if (shortName !== undefined && isExportableName(`media/${shortName}`)) return `media/${shortName}`
  const [name] = names
  const named = `media/${value.hash}/${name ?? ''}`
  return name !== undefined && !name.includes('/') && isExportableName(named) ? named : plain
}
