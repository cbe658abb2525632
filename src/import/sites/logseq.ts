/**
 * Reads a Logseq graph: pages and journal entries written as outlines, some or all of which are public.
 *
 *     logseq/config.edn      pages/Bread___Rye.md      journals/2024_05_03.md      public:: true
 *
 * Source: docs.logseq.com (Publishing, Properties); graphs that people have published.
 */

import type { FrontMatter, HeadTable } from '../front-matter/head-values.ts'
import { withReason } from '../front-matter/publication.ts'
import { leftOut, type Site, type SiteFolder } from './site.ts'
import { isYes } from '../front-matter/names.ts'

const config = 'logseq/config.edn'

export async function openLogseq(folder: SiteFolder): Promise<Site | undefined> {
  const settings = await folder.readData(config)
  if (settings === undefined) return undefined
  const areAllPublic = /^[^;\n]*:publishing\/all-pages-public\?\s+true\b/m.test(settings)
  const isShown = (head: HeadTable): boolean => areAllPublic || isYes(head.get('public'))
  const blocks = await namedBlocks(folder, isShown)
  return {
    seen: {
      origin: config,
      text: areAllPublic
        ? 'detected a Logseq graph in which all pages are public'
        : 'detected a Logseq graph: pages without "public:: true" become drafts',
    },
    isVault: true,
    dialect: { hasHardBreaks: true, hasHighlights: true },
    readHead: (text, path) => readPage(text, path, blocks),
    place: ({ path, head = new Map(), body }) => {
      const [, place, name = ''] = /^(pages|journals)\/(.+)$/.exec(path) ?? []
      if (place === undefined) return leftOut.outside
      if (!/[^\s-]/.test(body)) return leftOut.lists
      return {
        head: withReason(head, isShown(head) ? undefined : 'it is not marked "public:: true"'),
        kind: 'post',
        path: place === 'journals' ? name.replaceAll('_', '-') : name.replaceAll('___', ' '),
      }
    },
  }
}

const named = /^[ \t]*- (.*)\n(?:[ \t]+[\w.-]+:: .*\n)*?[ \t]+id:: ([\da-f-]{36})/gm

/** Collects the blocks that `((680fb9ee-…))` references can embed, excluding those on private pages. */
async function namedBlocks(
  { files, readData }: SiteFolder,
  isShown: (head: HeadTable) => boolean,
): Promise<ReadonlyMap<string, string>> {
  const blocks = new Map<string, string>()
  for (const { path } of files) {
    const { head, body } = withProperties((await readData(path)) ?? '')
    if (!isShown(head)) continue
    for (const [, words = '', id = ''] of body.matchAll(named)) blocks.set(id, words)
  }
  return blocks
}

const reference =
  /\{\{embed \(\(([\da-f-]{36})\)\)\s*\}\}|\[([^[\]]*)\]\(\(\([\da-f-]{36}\)\)\)|\(\(([\da-f-]{36})\)\)/g

const property = /^(?:- )?([\w-]+):: ?(.*)\n?/
/** Logseq's internal block properties, which readers never see. */
const blockProperty =
  /^[ \t]*(?:- )?(?:id|collapsed|heading|background-color|created-at|updated-at|ls-type|(?:card|hl|query|logseq)[\w.-]*):: .*\n?/gm

function withProperties(text: string): { readonly head: HeadTable; readonly body: string } {
  const head = new Map<string, string>()
  let body = text
  for (;;) {
    const [line, name = '', value = ''] = property.exec(body) ?? []
    if (line === undefined) return { head, body: body.trim() }
    if (value.trim() !== '') head.set(name.toLowerCase(), value.replace(/\[\[|\]\]/g, '').trim())
    body = body.slice(line.length)
  }
}

function readPage(text: string, path: string, blocks: ReadonlyMap<string, string>): FrontMatter {
  const { head, body } = withProperties(text)
  const [, day] = /^journals\/(\d{4}_\d\d_\d\d)\./.exec(path) ?? []
  const titled = day === undefined ? head : new Map([['title', day.replaceAll('_', '-')], ...head])
  const shown = body
    .replace(blockProperty, '')
    .replace(
      reference,
      (whole, embedded?: string, words?: string, id?: string) =>
        words ?? blocks.get(embedded ?? id ?? '') ?? whole,
    )
  return { kind: 'head', head: titled, body: shown }
}
