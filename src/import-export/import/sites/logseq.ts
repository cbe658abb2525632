/**
 * Reads a Logseq graph: pages and journal entries written as outlines, some or all of which are public.
 *
 *     logseq/config.edn      pages/Bread___Rye.md      journals/2024_05_03.md      public:: true
 *
 * Source: docs.logseq.com (Publishing, Properties); graphs that people have published.
 */

import type { FrontMatter, MetadataTable } from '../front-matter/parse-metadata.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { readListedStrings } from './patterns.ts'
import { normalizeFolder, readConfigFile, skipReasons, type Site, type SiteFolder } from './site.ts'
import { isTrue } from '../front-matter/accessors.ts'

/** @returns the reason if the page was not public. */
type CheckPage = (path: string, metadata: MetadataTable) => string | undefined

const config = 'logseq/config.edn'

export async function openLogseq(folder: SiteFolder): Promise<Site | undefined> {
  const file = await readConfigFile(folder, [config])
  if (file === undefined) return undefined
  const settings = file.text.replace(/;.*/g, '')
  const areAllPublic = /:publishing\/all-pages-public\?\s+true\b/.test(settings)
  const hidden = readListedStrings(settings, /:hidden\s*\[([^[\]]*)\]/g).map(normalizeFolder)
  const checkPage: CheckPage = (path, metadata) => {
    if (hidden.some((start) => path.startsWith(start))) return 'it matches :hidden'
    const isPublic = metadata.has('public') ? isTrue(metadata.get('public')) : areAllPublic
    return file.hiddenReason ?? (isPublic ? undefined : 'it is not marked "public:: true"')
  }
  const blocks = await indexBlocks(folder, checkPage)
  return {
    detection: {
      origin: config,
      text: areAllPublic
        ? 'detected a Logseq graph in which all pages are public'
        : 'detected a Logseq graph: pages without "public:: true" become drafts',
    },
    isVault: true,
    dialect: { hasHardBreaks: true, hasHighlights: true },
    readMetadata: (text, path) => readPage(text, path, blocks),
    classify: ({ path, metadata = new Map(), body }) => {
      const [, section, name = ''] = /^(pages|journals)\/(.+)$/.exec(path) ?? []
      if (section === undefined) return skipReasons.outside
      if (!/[^\s-]/.test(body)) return skipReasons.lists
      return {
        metadata: markUnpublished(metadata, checkPage(path, metadata)),
        kind: 'post',
        path: section === 'journals' ? name.replaceAll('_', '-') : name.replaceAll('___', ' '),
      }
    },
  }
}

const blockWithId = /^[ \t]*- (.*)\n(?:[ \t]+[\w.-]+:: .*\n)*?[ \t]+id:: ([\da-f-]{36})/gm

/** Collects the blocks that `((680fb9ee-…))` references can embed, excluding those on private pages. */
async function indexBlocks(
  { files, readData }: SiteFolder,
  checkPage: CheckPage,
): Promise<ReadonlyMap<string, string>> {
  const blocks = new Map<string, string>()
  for (const { path } of files) {
    const { metadata, body } = splitProperties(
      (await readData(path))?.replaceAll('\r\n', '\n') ?? '',
    )
    if (checkPage(path, metadata) !== undefined) continue
    for (const [, content = '', id = ''] of body.matchAll(blockWithId)) blocks.set(id, content)
  }
  return blocks
}

const reference =
  /\{\{embed \(\(([\da-f-]{36})\)\)\s*\}\}|\[([^[\]]*)\]\(\(\([\da-f-]{36}\)\)\)|\(\(([\da-f-]{36})\)\)/g

const property = /^(?:- )?([\w-]+):: ?(.*)\n?/
/** Logseq's internal block properties, which readers never see. */
const blockProperty =
  /^[ \t]*(?:- )?(?:id|collapsed|heading|background-color|created-at|updated-at|ls-type|(?:card|hl|query|logseq)[\w.-]*):: .*\n?/gm

function splitProperties(text: string): {
  readonly metadata: MetadataTable
  readonly body: string
} {
  const metadata = new Map<string, string>()
  let body = text
  for (;;) {
    const [line, name = '', value = ''] = property.exec(body) ?? []
    if (line === undefined) return { metadata, body: body.trim() }
    if (value.trim() !== '')
      metadata.set(name.toLowerCase(), value.replace(/\[\[|\]\]/g, '').trim())
    body = body.slice(line.length)
  }
}

function readPage(text: string, path: string, blocks: ReadonlyMap<string, string>): FrontMatter {
  const { metadata, body } = splitProperties(text)
  const [, day] = /^journals\/(\d{4}_\d\d_\d\d)\./.exec(path) ?? []
  const titled =
    day === undefined ? metadata : new Map([['title', day.replaceAll('_', '-')], ...metadata])
  const rendered = body
    .replace(blockProperty, '')
    .replace(
      reference,
      (fullMatch, embedded?: string, content?: string, id?: string) =>
        content ?? blocks.get(embedded ?? id ?? '') ?? fullMatch,
    )
  return { kind: 'metadata', metadata: titled, body: rendered }
}
