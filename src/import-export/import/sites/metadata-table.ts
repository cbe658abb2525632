/**
 * Markdown files whose titles, dates and statuses are in a CSV file beside them, as in a Buttondown export:
 *
 *     emails.csv      emails/first-frost.md
 */

import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { createMetadata, withDefaults } from '../front-matter/accessors.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { isCsvName, stripExtension } from '../source/file-names.ts'
import { parseCsv, detectSeparator } from '../text/csv.ts'
import type { Site, SiteFolder } from './site.ts'

type TableRow = ReadonlyMap<string, string>

/** How many tables, and how many posts, are inspected to recognise such a folder. */
const inspectedMax = 20
const fileColumns = ['slug', 'file', 'filename', 'path', 'id']
/** Buttondown's editor marker shares a line with the first paragraph, which Markdown would then treat as HTML. */
const editorMarker = /^\s*<!-- buttondown-editor-mode: \w+ -->/

const baseName = (path: string): string => stripExtension(path).replace(/^.*\//, '')

export async function openMetadataTable(folder: SiteFolder): Promise<Site | undefined> {
  for (const path of [...folder.dataFiles].filter(isCsvName).sort().slice(0, inspectedMax)) {
    const rows = rowsByFile((await folder.readData(path)) ?? '')
    if (folder.files.some((file) => rows.has(baseName(file.path))))
      return tableSite({ origin: path, text: 'titles and dates are read from this table' }, rows)
  }
  for (const { path, problem } of folder.files.slice(0, inspectedMax)) {
    if (problem !== undefined || !editorMarker.test((await folder.readData(path)) ?? '')) continue
    const text =
      'a Buttondown email: import the whole export, because emails.csv has the titles and dates'
    return tableSite({ origin: path, text }, new Map())
  }
  return undefined
}

function rowsByFile(csv: string): ReadonlyMap<string, TableRow> {
  const [header = [], ...rows] = parseCsv(csv, detectSeparator(csv))
  const columns = header.map((name) => name.toLowerCase().replace(/[-_ ]/g, ''))
  if (!columns.includes('subject') && !columns.includes('title')) return new Map()
  return new Map(
    rows.flatMap((cells) => {
      const row = new Map(columns.map((name, at) => [name, cells[at]?.trim() ?? '']))
      return fileColumns.map((name) => [baseName(row.get(name) ?? ''), row] as const)
    }),
  )
}

function tableSite(detection: Site['detection'], rows: ReadonlyMap<string, TableRow>): Site {
  return {
    detection,
    readMetadata(text, path) {
      const read = readFrontMatter(text.replace(editorMarker, ''))
      const row = rows.get(baseName(path))
      if (read.kind === 'broken' || (read.kind === 'metadata' && row === undefined)) return read
      const listed = row
        ? rowToMetadata(row)
        : markUnpublished(new Map(), 'no table lists it as published')
      const metadata = read.kind === 'metadata' ? withDefaults(read.metadata, listed) : listed
      return { kind: 'metadata', metadata, body: read.body }
    },
    classify: ({ path, metadata = new Map() }) => ({ path, metadata, kind: 'post' }),
  }
}

function rowToMetadata(row: TableRow): MetadataTable {
  const { subject = '', body: _body, path: _path, ...fields } = Object.fromEntries(row)
  return markUnpublished(createMetadata({ title: subject, ...fields }), whyUnpublished(row))
}

function whyUnpublished(row: TableRow): string | undefined {
  const status = row.get('status')
  const audience = row.get('emailtype')
  if ((row.get('publishdate') ?? row.get('date')) === '') return 'it has no publication date'
  if (status && !/^(?:sent|imported|publish(?:ed)?|public|live)$/i.test(status))
    return `its status is ${status}`
  return audience && audience !== 'public' ? `its type is ${audience}` : undefined
}
