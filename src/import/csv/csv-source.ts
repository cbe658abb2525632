/**
 * Reads posts from a CSV file exported by Webflow, HubSpot, Wix or a spreadsheet. Each row becomes a post, with its
 * columns as front matter.
 *
 *     Name,Slug,Published On,Post Body             ---json
 *     To Porto,to-porto,2021-04-14,<p>…     ──▶    {"title": "To Porto", "slug": "to-porto", "published on": …}
 *
 * Source: exports that people have published.
 */

import { stat } from 'node:fs/promises'
import { markdownSource } from '../markdown/markdown-source.ts'
import { decodeText, notUtf8, wholeFile } from '../source/decode-text.ts'
import { SourceError, type ImportSource } from '../source/import-source.ts'
import { folderOfTexts } from '../source/source-folder.ts'
import { csvRows, separatorOf } from '../text/csv.ts'
import { parsedJson, type JsonObject } from '../../kernel/json.ts'
import { escapeAttribute, escapeText, imageHtml, linkHtml } from '../html/escape-html.ts'
import { listOf, numberOf, objectOf, stringOf } from '../text/json-values.ts'
import type { FormatOptions } from '../source/resolve-files.ts'

type CsvRow = ReadonlyMap<string, string>

/** Stripped from column names, so that `Post Body` and `Body HTML` both become `body`. */
const around = /^(?:(?:blog|post|article|page) )+| html$/g
/** Alternative column names for each front matter field. */
const others: Readonly<Record<string, readonly string[]>> = {
  title: ['web title', 'name', 'headline', 'subject'],
  body: ['content', 'text', 'plain content', 'article', 'post', 'entry', 'html'],
  date: ['time', 'timestamp'],
  slug: ['handle'],
  summary: ['web subtitle', 'excerpt'],
  tags: ['content tags'],
  access: ['audience'],
  cover_image: ['cover image', 'main image', 'featured image', 'image src', 'image'],
}
const ids = ['item id', 'id', 'slug', 'url', 'title']
const firstDays = ['published on', 'published date', 'publish date', 'published at']

export async function openCsv(
  path: string,
  { encoding }: Partial<FormatOptions>,
): Promise<ImportSource> {
  const bytes = await wholeFile(path, 'a CSV file')
  const text = decodeText(bytes, encoding)?.replace(/^\uFEFF/, '')
  if (text === undefined) {
    const fault = notUtf8(bytes)
    throw new SourceError(`${path}: ${fault.reason}`, fault)
  }
  return markdownSource(folderOfTexts(postsOf(path, text), (await stat(path)).mtimeMs))
}

/** @throws SourceError if there are no title and body columns. */
function postsOf(path: string, csv: string): ReadonlyMap<string, string> {
  const rows = csvRows(csv, separatorOf(csv))
  // Spreadsheets may have a caption above the header row.
  const heads = rows.slice(0, 5).map(columnsOf)
  const at = heads.findIndex((names) => names.includes('title') && names.includes('body'))
  if (at < 0) {
    const shown = rows[0]?.join(', ').slice(0, 300) ?? ''
    throw new SourceError(
      `${path} has the columns ${shown}. Name the title column "title" and the content column "body"; "date", "tags", "slug" and "status" are optional`,
    )
  }
  const posts = new Map<string, string>()
  for (const row of rows.slice(at + 1)) {
    const cells = new Map(heads[at]?.map((name, column) => [name, row[column]?.trim() ?? '']))
    fromWix(cells)
    if (!['title', 'body'].some((name) => cells.get(name) !== '')) continue
    const name = rowName(cells)
    const number = posts.has(`${name}.txt`) ? `-${posts.size + 1}` : ''
    posts.set(`${name}${number}.txt`, frontMatterText(cells))
  }
  return posts
}

/** Wix exports rich text in a separate column, and tag ids instead of tag names. */
function fromWix(cells: Map<string, string>): void {
  const rich = htmlOfRicos(cells.get('rich content') ?? '')
  if (rich !== undefined) cells.set('body', rich)
  if (cells.delete('rich content') && cells.get('tags')?.startsWith('[') === true)
    cells.delete('tags')
  // `wix:image://v1/a1b2~mv2.jpg/see.jpg#originWidth=6016`
  const [, id] = /^wix:image:\/\/v1\/([^/]+)\//.exec(cells.get('cover_image') ?? '') ?? []
  if (id !== undefined) cells.set('cover_image', wixFile(id))
}

/** Maps a header row to front matter field names. */
function columnsOf(row: readonly string[]): readonly string[] {
  const names = row.map((name) =>
    name.trim().toLowerCase().replace(/[_-]/g, ' ').replace(around, ''),
  )
  for (const [name, meant] of Object.entries(others)) {
    const at = names.includes(name) ? -1 : names.findIndex((each) => meant.includes(each))
    if (at >= 0) names[at] = name
  }
  return names
}

function rowName(row: CsvRow): string {
  const id = ids.map((name) => row.get(name) ?? '').find((value) => value !== '') ?? 'row'
  return id.replace(/[/\\]+/g, '-').slice(0, 200)
}

function frontMatterText(row: CsvRow): string {
  const isNew = firstDays.some((name) => row.get(name) === '')
  const isOld = /^true$/i.test(row.get('archived') ?? '')
  const head = [...row].filter(([name, value]) => value !== '' && name !== 'body')
  if (isNew || isOld) head.push(['status', isOld ? 'archived' : 'unpublished'])
  // Write one field per line, as in ordinary front matter.
  const lines = JSON.stringify(Object.fromEntries(head), null, ' ').replace(/^ /gm, '')
  return `---json\n${lines}\n---\n${row.get('body') ?? ''}`
}

/*
 * Converts Wix rich text (Ricos) to HTML. It is a tree of nodes, each with its data in a field named after its type.
 *
 *     {type: "HEADING", headingData: {level: 2}, nodes: [{type: "TEXT", textData: {text: "To Porto", decorations: []}}]}
 *
 * Invariant: the text of every node is kept, also within unknown nodes.
 *
 * Source: dev.wix.com/docs/ricos; exports that people have published.
 */

/** Bounds the recursion. */
const depthMax = 100

const elements: Readonly<Record<string, string>> = {
  PARAGRAPH: 'p',
  BLOCKQUOTE: 'blockquote',
  BULLETED_LIST: 'ul',
  ORDERED_LIST: 'ol',
  LIST_ITEM: 'li',
  CODE_BLOCK: 'pre',
  TABLE: 'table',
  TABLE_ROW: 'tr',
  TABLE_CELL: 'td',
  CAPTION: 'figcaption',
  COLLAPSIBLE_ITEM: 'details',
  COLLAPSIBLE_ITEM_TITLE: 'summary',
}
const marks: Readonly<Record<string, string>> = {
  BOLD: 'strong',
  ITALIC: 'em',
  UNDERLINE: 'u',
  STRIKETHROUGH: 's',
  SUPERSCRIPT: 'sup',
  SUBSCRIPT: 'sub',
}

/** @returns undefined if the JSON is not Ricos, such as Wix's older format. */
function htmlOfRicos(json: string): string | undefined {
  const { nodes } = objectOf(parsedJson(json))
  return Array.isArray(nodes) && nodes.length > 0 ? inside(nodes, 0) : undefined
}

function inside(nodes: unknown, depth: number): string {
  const parts =
    depth > depthMax ? [] : listOf(nodes).map((node) => htmlOf(objectOf(node), depth + 1))
  return parts.join('')
}

function htmlOf(node: JsonObject, depth: number): string {
  const type = stringOf(node['type'])
  const inner = inside(node['nodes'], depth)
  const data = (name: string): JsonObject => objectOf(node[`${name}Data`])
  switch (type) {
    case 'TEXT':
      return words(data('text'))
    case 'HEADING': {
      const level = Math.min(6, Math.max(1, numberOf(data('heading')['level']) || 2))
      return `<h${level}>${inner}</h${level}>`
    }
    case 'DIVIDER':
      return '<hr>'
    case 'IMAGE':
      return `<figure>${picture(data('image'))}${inner}</figure>`
    case 'GALLERY': {
      const items = listOf(data('gallery')['items']).map(objectOf)
      const shown = items.map((item) =>
        picture({ ...item, image: objectOf(item['image'])['media'] }),
      )
      return `<p>${shown.join(' ')}</p>${inner}`
    }
    case 'VIDEO':
    case 'AUDIO': {
      const name = type.toLowerCase()
      return place(addressOf(data(name)[name])) + inner
    }
    case 'EMBED':
      return place(stringOf(data('embed')['src'])) + inner
    case 'FILE':
      return `<p>${linkHtml(addressOf(data('file')), stringOf(data('file')['name']))}</p>`
    case 'LINK_PREVIEW':
    case 'BUTTON': {
      const { link: to, title, text } = data(type === 'BUTTON' ? 'button' : 'linkPreview')
      return `<p>${linkHtml(stringOf(objectOf(to)['url']), stringOf(title) || stringOf(text))}</p>`
    }
    case 'HTML':
      return stringOf(data('html')['html']) || place(stringOf(data('html')['url']))
    default: {
      const name = elements[type]
      return name === undefined ? inner : `<${name}>${inner}</${name}>`
    }
  }
}

/** Each decoration wraps the previous ones. */
function words({ text, decorations }: JsonObject): string {
  const plain = escapeText(stringOf(text)).replace(/\n/g, '<br>')
  return listOf(decorations)
    .map(objectOf)
    .reduce((html, { type, linkData, fontWeightValue }) => {
      const address = stringOf(objectOf(objectOf(linkData)['link'])['url'])
      if (address !== '') return `<a href="${escapeAttribute(address)}">${html}</a>`
      const name = marks[stringOf(type)]
      const isMarked =
        name !== undefined && (type !== 'BOLD' || numberOf(fontWeightValue ?? 700) > 400)
      return isMarked ? `<${name}>${html}</${name}>` : html
    }, plain)
}

/** A URL alone in a paragraph is rendered as an embed. */
const place = (address: string): string => (address === '' ? '' : `<p>${linkHtml(address)}</p>`)

const picture = ({ image, altText, title }: JsonObject): string =>
  imageHtml(addressOf(image), stringOf(altText) || stringOf(title))

/** Files hosted by Wix have an id; external files have a URL. */
function addressOf(file: unknown): string {
  const { url, id } = objectOf(objectOf(file)['src'])
  return stringOf(url) || wixFile(stringOf(id))
}

const wixFile = (id: string): string =>
  id && `https://static.wixstatic.com/${id.includes('video') ? 'video' : 'media'}/${id}`
