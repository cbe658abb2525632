/**
 * Reads a blog from a MySQL or MariaDB dump. The CMS is detected from the table names.
 *
 *     wp_posts, wp_postmeta …  ──▶  wordpress.ts      abc_content  ──▶  joomla.ts
 */

import { isUtf8 } from 'node:buffer'
import { limits } from '../../../common/limits.ts'
import { SourceError, type ImportSource, type SourceListener } from '../source/import-source.ts'
import type { FormatOptions } from '../source/resolve-files.ts'
import { openXmlFiles, trackProgress, type XmlFile } from '../source/xml-files.ts'
import {
  openOldBlog,
  openUploads,
  type Uploads,
  type ReadRecords,
} from '../old-blog/old-blog-source.ts'
import type { OldRecord } from '../old-blog/old-post.ts'
import { toUtc } from '../old-blog/source-post.ts'
import { b2evolution } from './b2evolution.ts'
import { drupal } from './drupal.ts'
import { joomla } from './joomla.ts'
import type { CmsAdapter } from './cms-adapter.ts'
import { serendipity } from './serendipity.ts'
import { SqlRowParser, type SqlRow, type TableRow } from './sql-rows.ts'
import { textpattern } from './textpattern.ts'
import { typecho } from './typecho.ts'
import { wordpress } from './wordpress.ts'
import { detectDecoder } from '../source/decode-text.ts'
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { joinInside } from '../source/source-folder.ts'
import { isZipName, openFolder } from '../source/zip-folder.ts'

const adapters: readonly CmsAdapter[] = [
  wordpress,
  joomla,
  ...drupal,
  textpattern,
  serendipity,
  typecho,
  b2evolution,
]

/** The columns that any adapter reads, keyed by table name without its prefix. */
const requiredColumns = new Map<string, Set<string>>()
for (const { schema, signature } of adapters) {
  for (const [table, names] of [...Object.entries(schema), signature]) {
    const known = requiredColumns.get(table) ?? new Set()
    requiredColumns.set(table, known)
    for (const name of names.split(' ')) known.add(name)
  }
}
/** Matches the shortest possible prefix: `wp_` in `wp_term_taxonomy`. */
const tableNamePattern = new RegExp(`^((?:.*?_)??)(${[...requiredColumns.keys()].join('|')})$`)

interface Dump {
  /** Keyed by full table name, including the prefix. */
  readonly tables: ReadonlyMap<string, readonly SqlRow[]>
  readonly isComplete: boolean
  /** Whether the dump has rows for a table whose column names are unknown. */
  readonly hasUnnamedColumns: boolean
}

export async function openDatabase(path: string, options: FormatOptions): Promise<ImportSource> {
  const files = await findDumps(path)
  let dump: Promise<Dump> | undefined
  const read: ReadRecords = async function* ({ nowMs }, listener) {
    dump ??= readDump(path, files, listener)
    const { tables, isComplete, hasUnnamedColumns } = await dump
    const [found, ...others] = detectBlogs(tables)
    if (found === undefined && hasUnnamedColumns) {
      throw new SourceError(
        `${path} contains rows without column names: dump the database again, including the table structure`,
      )
    }
    if (found === undefined) {
      const supported =
        'WordPress, Joomla, Drupal 7 and later, Textpattern, Serendipity, Typecho and b2evolution'
      throw new SourceError(
        `${path} is not a database of a supported CMS (${supported}). Use the export function of your CMS, or save its feed and import that`,
      )
    }
    const { adapter, prefix } = found
    const text = `detected a ${adapter.name} database with the table prefix "${prefix}"`
    listener?.noted(path, { kind: 'CMS detected', text })
    for (const other of others) {
      const message = `${other.adapter.name} blog with the table prefix "${other.prefix}": dump and import these tables separately`
      listener?.noted(path, { kind: 'skipped: other blogs in the same database', text: message })
    }
    const rows = (table: string): readonly SqlRow[] => tables.get(prefix + table) ?? []
    for (const record of adapter.records(rows, nowMs)) yield withSchedule(record, nowMs)
    if (!isComplete) yield { kind: 'fault', fault: 'truncated' }
  }
  return openOldBlog(path, read, options, await openBackupUploads(path))
}

async function readDump(
  path: string,
  files: readonly XmlFile[],
  listener: SourceListener | undefined,
): Promise<Dump> {
  const tables = new Map<string, SqlRow[]>()
  const progress = trackProgress(files, listener)
  let chars = 0
  let isComplete = true
  let hasUnnamedColumns = false
  const storeRow = (table: string, row: SqlRow): void => {
    const [, , name = ''] = tableNamePattern.exec(table) ?? []
    if (adapters.some(({ isNeeded }) => isNeeded?.(name, row) === false)) return
    for (const value of row.values()) chars += value.length
    if (chars > limits.jsonExportBytesMax)
      throw new SourceError(
        `${path} is too large to load into memory: dump only the tables of one blog`,
      )
    const rows = tables.get(table)
    if (rows === undefined) tables.set(table, [row])
    else rows.push(row)
  }
  // Some tools write a table's schema and its rows to separate files.
  const columns = new Map<string, readonly string[]>()
  for (const file of files) {
    const rows = new SqlRowParser(
      (table) => requiredColumns.get(tableNamePattern.exec(table)?.[2] ?? ''),
      columns,
    )
    let charset: { readonly decoder: TextDecoder | undefined } | undefined
    const decodeAndStore = ({ table, row }: TableRow): void => {
      const isLatin1 = charset?.decoder === undefined
      storeRow(
        table,
        isLatin1 ? new Map(Array.from(row, ([name, value]) => [name, decodeLatin1(value)])) : row,
      )
    }
    for await (const chunk of file.chunks(() => (isComplete = false))) {
      charset ??= { decoder: detectDumpDecoder(chunk) }
      const text =
        charset.decoder?.decode(chunk, { stream: true }) ?? Buffer.from(chunk).toString('latin1')
      for (const item of rows.write(text)) if (item.row.size > 0) decodeAndStore(item)
      progress(chunk)
    }
    for (const item of rows.end()) decodeAndStore(item)
    isComplete &&= rows.isComplete
    hasUnnamedColumns ||= rows.hasUnnamedColumns
  }
  return { tables, isComplete, hasUnnamedColumns }
}

/** Marks published posts with a future date as scheduled, because not every CMS has such a status. */
function withSchedule(record: OldRecord, nowMs: number): OldRecord {
  if (record.kind !== 'post' || record.post.status !== 'published') return record
  const date = toUtc(record.post.published)
  if (date === undefined || Date.parse(date) <= nowMs) return record
  return { kind: 'post', post: { ...record.post, status: 'scheduled' } }
}

/** The blog with the most posts comes first. */
function detectBlogs(tables: Dump['tables']): readonly { adapter: CmsAdapter; prefix: string }[] {
  const found = [...tables].flatMap(([tableName, rows]) => {
    const [, prefix = '', table] = tableNamePattern.exec(tableName) ?? []
    const adapter = adapters.find(
      ({ signature: [name, column] }) => name === table && rows.some((row) => row.has(column)),
    )
    return adapter === undefined ? [] : [{ adapter, prefix, count: rows.length }]
  })
  return found.sort((a, b) => b.count - a.count)
}

/**
 * Chooses the decoder for a dump, which usually declares its encoding near the start: `SET NAMES utf8mb4`.
 *
 * @returns undefined for `latin1`, whose values are decoded individually by `decodeLatin1`.
 */
function detectDumpDecoder(beginning: Uint8Array): TextDecoder | undefined {
  const head = Buffer.from(beginning.subarray(0, 4_096)).toString('latin1')
  const name = /\bSET NAMES '?(\w+)/i.exec(head)?.[1]?.toLowerCase() ?? 'latin1'
  const encoding = encodings[name]
  const decoder = encoding === undefined ? detectDecoder(beginning) : new TextDecoder(encoding)
  return name === 'latin1' && decoder.encoding === 'utf-8' ? undefined : decoder
}

/** Maps MySQL's legacy character sets to WHATWG encoding names. */
const encodings: Readonly<Record<string, string>> = {
  latin2: 'iso-8859-2',
  latin5: 'iso-8859-9',
  latin7: 'iso-8859-13',
  cp1250: 'windows-1250',
  cp1251: 'windows-1251',
  koi8r: 'koi8-r',
  koi8u: 'koi8-u',
  cp866: 'ibm866',
  cp1256: 'windows-1256',
  greek: 'iso-8859-7',
  hebrew: 'iso-8859-8-i',
  tis620: 'windows-874',
  gbk: 'gbk',
  gb2312: 'gbk',
  gb18030: 'gb18030',
  big5: 'big5',
  euckr: 'euc-kr',
  sjis: 'shift_jis',
  cp932: 'shift_jis',
  ujis: 'euc-jp',
  eucjpms: 'euc-jp',
}

const windows1252 = new TextDecoder('windows-1252')

/** Many old blogs store UTF-8 in tables declared as latin1, sometimes mixed with real Latin-1 values. */
function decodeLatin1(value: string): string {
  const bytes = Buffer.from(value, 'latin1')
  return isUtf8(bytes) ? bytes.toString() : windows1252.decode(bytes)
}

/*
 * Full WordPress site backups, as created by plugins and hosts: a folder or zip with a database dump among the site's
 * files.
 *
 *     dup-installer/dup-database__1.sql     wp-config.php     wp-content/uploads/2020/05/cat.jpg
 */

const dumpExtension = /\.sql(?:\.gz)?$/i
const uploads = 'wp-content/uploads/'

export async function listDumpNames(folder: string): Promise<readonly string[]> {
  const names = await readdir(folder, { recursive: true })
  return names.filter((name) => dumpExtension.test(name)).sort()
}

/** Lists the dumps at a path: the file itself, or every dump in a folder or zip. */
async function findDumps(path: string): Promise<readonly XmlFile[]> {
  if (!(await stat(path)).isDirectory()) return openXmlFiles(path, dumpExtension)
  const names = await listDumpNames(path)
  const dumps = names.map(async (name) => openXmlFiles(await joinInside(path, name)))
  return (await Promise.all(dumps)).flat()
}

/** Opens the site's uploads, if the backup includes them. */
async function openBackupUploads(path: string): Promise<Uploads | undefined> {
  if ((await stat(path)).isDirectory()) return openUploads(join(path, 'wp-config.php'), undefined)
  if (!isZipName(path)) return undefined
  const zip = await openFolder(path)
  const image = [...zip.images.values()].find((name) => name.includes(uploads)) ?? uploads
  const root = image.slice(0, image.indexOf(uploads) + uploads.length)
  return { ...zip, find: (name) => zip.find(root + name) }
}
