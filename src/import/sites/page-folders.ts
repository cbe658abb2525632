/**
 * Flat-file CMSs that store each page in a folder: Grav, Kirby, Lektor and Bludit. In Grav and Kirby, listed pages have
 * a numeric prefix, and the content file is named after its template.
 *
 *     user/pages/01.blog/to-porto/item.de.md
 *     content/1_blog/20240503_to-porto/article.de.txt
 *
 * Source: learn.getgrav.org/content (content-pages, headers, multi-language), getkirby.com/docs/guide/content
 * (structure, fields), getkirby.com/docs/reference/text/kirbytags.
 */

import { readFrontMatter } from '../front-matter/front-matter.ts'
import { isTable, tableOf } from '../front-matter/head-values.ts'
import type { HeadTable, FrontMatter, HeadValue } from '../front-matter/head-values.ts'
import { namesOf, headWith, listAt, tableAt, textAt } from '../front-matter/names.ts'
import { withReason } from '../front-matter/publication.ts'
import { languageOf, type Languages } from './sections.ts'
import { readConfig, kindOf, leftOut } from './site.ts'
import type { ClassifiedText, Site, SiteFolder, SiteText } from './site.ts'
import { destination } from '../html/escape-markdown.ts'
import { parsedJson } from '../../kernel/json.ts'

export async function openGrav(folder: SiteFolder): Promise<Site | undefined> {
  // The folder `user` alone is often kept in a repository.
  const found = folder.files.find(({ path }) =>
    /^(?:user\/)?pages\/\d\d\.[^/]+\/.*\.md$/.test(path),
  )
  if (found === undefined) return undefined
  const root = found.path.replace(/pages\/.*$/s, 'pages')
  const config = await readConfig(folder, [root.replace('pages', 'config/system.yaml')])
  const stated = listAt(tableAt(config?.table, 'languages'), 'supported').flatMap(namesOf)
  const seen = folder.files.flatMap(({ path }) => /\.([a-z]{2})\.md$/.exec(path)?.[1] ?? [])
  const languages = stated.length === 0 ? seen : stated
  return {
    seen: { origin: root, text: `detected a Grav site${config?.problem ?? ''}` },
    readHead: (text) => {
      const read = readFrontMatter(text)
      // Remove the summary delimiter.
      return { ...read, body: read.body.replace(/\n\s*\n===[ \t]*\n(?=\s*\n)/, '\n') }
    },
    place: placeIn(root, languagesOf(languages), (head) => {
      // In Grav, `visible` only affects menus.
      const shown = [...head].filter(([name]) => name !== 'visible')
      // PHP reads 03-04-2017 as 3 April, and 03/04/2017 as 4 March.
      const date = (textAt(head, 'date') ?? '').replace(/(\d\d)-(\d\d)-(\d{4})/, '$1.$2.$3')
      return new Map([...shown, ...headWith({ taxonomies: head.get('taxonomy') ?? '', date })])
    }),
  }
}

export async function openKirby(folder: SiteFolder): Promise<Site | undefined> {
  const paths = folder.files.map(({ path }) => path)
  const sites = paths.filter((path) => /^content\/site(?:\.[\w-]+)?\.txt$/.test(path))
  const [origin] = sites
  if (origin === undefined) return undefined
  const codes = sites.flatMap((path) => /\.([\w-]+)\.txt$/.exec(path)?.[1] ?? [])
  const settings = await Promise.all(
    codes.map((code) => folder.readData(`site/languages/${code}.php`)),
  )
  const first = codes.find((_, at) => /'default'\s*=>\s*true/.test(settings[at] ?? ''))
  /** Folders that contain numbered pages. Kirby lists only the numbered ones. */
  const withNumbers = new Set(
    paths.flatMap((path) => /^(.+)\/\d+[-_][^/]+\/[^/]+$/.exec(path)?.[1] ?? []),
  )
  const headOf = (head: HeadTable, path: string): HeadTable => {
    const [, above = '', name = ''] = /^(.+)\/([^/]+)\/[^/]+$/.exec(path) ?? []
    const isUnlisted = above !== 'content' && withNumbers.has(above) && !/^\d+[-_]/.test(name)
    return withReason(head, isUnlisted ? 'its folder has no number' : undefined)
  }
  return {
    seen: { origin, text: 'detected a Kirby site' },
    readHead: readKirbyFields,
    place: placeIn('content', languagesOf([first ?? '', ...codes]), headOf),
  }
}

const languagesOf = (codes: readonly string[]): Languages => ({
  known: new Set(codes.map((code) => code.toLowerCase()).filter((code) => code !== '')),
  first: (codes.find((code) => code !== '') ?? '').toLowerCase(),
})

const numbered = /^(?:(\d{4})(\d\d)(\d\d)(?:\d{4})?_|\d+[-_.])(?=\D)/

function placeIn(
  root: string,
  languages: Languages,
  headOf: (head: HeadTable, path: string) => HeadTable,
): (text: SiteText) => ClassifiedText | string {
  return (text) => {
    if (!text.path.startsWith(`${root}/`)) return leftOut.outside
    const { path, language } = languageOf(text.path.slice(root.length + 1), languages)
    const datePrefix = (_: string, ...[year, month, day]: (string | undefined)[]): string =>
      year === undefined ? '' : `${year}-${month}-${day}-`
    const folders = path
      .split('/')
      .slice(0, -1)
      .map((name) => name.replace(numbered, datePrefix))
    const template = path.replace(/^.*\/|\.\w+$/g, '')
    const name = folders.pop()
    // A file such as `sea.png.txt` holds image metadata.
    if (name === undefined || template.includes('.')) return leftOut.outside
    if (/^_(?!drafts$)/.test(name)) return leftOut.parts
    if (name === 'error') return leftOut.errors
    if (text.body.trim() === '') return leftOut.lists
    const head = headOf(text.head ?? new Map(), text.path)
    const above = folders.filter((folder) => folder !== '_drafts')
    const isPost = above.length > 0 && /^(?:item|post|article|blog)/.test(template)
    const at = [...above, `${name}.md`].join('/')
    const kind = isPost ? 'post' : kindOf(above, at, head)
    return { head, kind, path: at, language, address: () => [...above, name].join('/') }
  }
}

/*
 * A Kirby content file has fields separated by dashes, and may contain KirbyTags.
 *
 *     Title: To Porto
 *     ----
 *     Text: By (link: https://trains.example/ text: train).
 */

/** Common names for the body field. */
const textNames: readonly string[] = ['text', 'body', 'content', 'article']

function readKirbyFields(text: string): FrontMatter {
  const fields = fieldsOf(text, /\n----[ \t]*(?:\n|$)/)
  if (fields.length === 0) return { kind: 'none', body: text }
  const head = new Map(fields)
  const name = textNames.find((each) => head.has(each)) ?? ''
  const body = head.get(name)?.replace(/^\\----/gm, '----') ?? ''
  head.delete(name)
  return { kind: 'head', head, body: withoutKirbyTags(body) }
}

type Field = readonly [name: string, value: string]

/** @param separator - the delimiter between fields. */
function fieldsOf(text: string, line: RegExp): readonly Field[] {
  return text.split(line).flatMap((part): Field[] => {
    const [, name, value = ''] = /^\s*([\w-]+):([^]*)$/.exec(part) ?? []
    return name === undefined || value.trim() === '' ? [] : [[name.toLowerCase(), value.trim()]]
  })
}

const names = 'link|image|file|email|tel|video|youtube|vimeo|gist|twitter'
const attributes =
  'text|alt|title|caption|class|linkclass|imgclass|link|rel|target|popup|width|height|lang|size|poster'
const tag = new RegExp(`\\((${names}):\\s*((?:[^()]|\\([^()]*\\))*)\\)`, 'g')

function withoutKirbyTags(text: string): string {
  return text.replace(tag, (_whole, name: string, inner: string) => {
    const [first = '', ...parts] = inner.split(new RegExp(`\\s(${attributes}):\\s*`))
    const stated = (attribute: string): string => {
      const at = parts.indexOf(attribute)
      return at < 0 ? '' : (parts[at + 1] ?? '').trim()
    }
    const target = first.trim()
    if (name === 'image') {
      const picture = `![${stated('alt') || stated('title')}](${destination(target)})`
      const shown = /^\S+$/.test(stated('link'))
        ? `[${picture}](${destination(stated('link'))})`
        : picture
      return stated('caption') === '' ? shown : `${shown}\n\n${stated('caption')}`
    }
    if (stated('text') === '' && (name !== 'link' || /^https?:/.test(target)))
      return name === 'email' || name === 'link' ? `<${target}>` : target
    const start = name === 'email' ? 'mailto:' : name === 'tel' ? 'tel:' : ''
    return `[${stated('text') || target}](${destination(start + target)})`
  })
}

/*
 * Lektor: each page is a folder with a content file, whose fields are separated by dashes.
 *
 *     content/blog/to-porto/contents.lr        title: To Porto
 *     content/blog/to-porto/contents+fr.lr     ---
 *                                              body:
 *
 *                                              By train.
 *
 * Source: getlektor.com/docs/content (contents.lr, system fields, alternatives).
 */

const textFile = /^content\/(.+)\/contents(?:\+([\w-]+))?\.lr$/

export function openLektor(folder: SiteFolder): Site | undefined {
  const found = folder.files.find(({ path }) => textFile.test(path))
  if (found === undefined) return undefined
  return {
    seen: { origin: found.path, text: 'detected a Lektor site' },
    dialect: { hasWholeBlocks: true },
    readHead: readLektorFields,
    place: ({ path, head = new Map(), body }) => {
      const [, address, language] = textFile.exec(path) ?? []
      if (address === undefined) return leftOut.outside
      if (/^(?:error|404)\b/.test(address)) return leftOut.errors
      if (body.trim() === '') return leftOut.lists
      const folders = address.split('/').slice(0, -1)
      const named = `${address}.md`
      const kind = kindOf(folders, named, head)
      return { head, kind, path: named, language, address: () => address }
    },
  }
}

/** Inside a value, a line of dashes is escaped with an extra dash. System fields start with `_`. */
function readLektorFields(text: string): FrontMatter {
  const fields = fieldsOf(text, /\n---[ \t]*(?:\n|$)/)
  const head = new Map(
    fields
      .filter((field) => !isText(field))
      .map(([name, value]) => [name.replace(/^_/, ''), fieldValue(name, value)]),
  )
  const body = textsIn(fields).replace(/^-(?=---+[ \t]*$)/gm, '')
  return { kind: 'head', head, body }
}

const headName =
  /^(?:_.*|title|summary|description|excerpt|abstract|authors?|tags|categories|.*(?:image|img|xml|rss|feed).*)$/

/** Field names are site-specific, so any long field also counts as body text. */
function isText([name, value]: Field): boolean {
  const isLong = value.length > 150 || value.includes('\n')
  return textNames.includes(name) || (isLong && !headName.test(name))
}

function textsIn(fields: readonly Field[]): string {
  return fields
    .filter(isText)
    .map(([, value]) => (isOfBlocks(value) ? textsIn(blocksOf(value).flat()) : value))
    .join('\n\n')
}

function fieldValue(name: string, value: string): HeadValue {
  if (isOfBlocks(value)) return blocksOf(value).flatMap(([first]) => first?.[1] ?? [])
  return /^(?:tags|categories)$/.test(name) ? value.split(/\n(?:\s*- )?|^- /) : value
}

/** Whether a value consists of flow blocks. `#### A part` is just a heading. */
const isOfBlocks = (value: string): boolean => /^#### [\w-]+ ####[ \t]*(?:\n|$)/.test(value)

/** A flow block is a header such as `#### person ####`, followed by fields separated by `----`. */
const blocksOf = (value: string): readonly (readonly Field[])[] =>
  value.split(/^#### [\w-]+ ####[ \t]*$/m).map((block) => fieldsOf(block, /\n----[ \t]*(?:\n|$)/))

/*
 * Bludit stores all page metadata in one file, and each body (Markdown or HTML) in a folder named after the page.
 *
 *     bl-content/databases/pages.php           {"to-porto": {"title": "To Porto", "type": "published", …}}
 *     bl-content/pages/to-porto/index.txt      By <b>train</b>.
 *
 * Source: docs.bludit.com (content, databases), github.com/bludit/bludit.
 */

export async function openBludit(folder: SiteFolder): Promise<Site | undefined> {
  // The imported folder may be `bl-content` itself.
  const root = folder.files.some(({ path }) => path.startsWith('bl-content/')) ? 'bl-content/' : ''
  const origin = `${root}databases/pages.php`
  const pages = await readDatabase(folder, origin)
  if (pages === undefined) return undefined
  const [site, users, categories] = await Promise.all(
    ['site', 'users', 'categories'].map((name) =>
      readDatabase(folder, `${root}databases/${name}.php`),
    ),
  )
  const keyOf = (path: string): string =>
    path.startsWith(`${root}pages/`) && path.endsWith('/index.txt')
      ? path.slice(root.length + 'pages/'.length, -'/index.txt'.length)
      : ''
  return {
    seen: { origin, text: 'detected a Bludit site' },
    zone: textAt(site, 'timezone'),
    readHead: (text, path) => {
      const page = tableAt(pages, keyOf(path).toLowerCase())
      if (page === undefined) return undefined
      const nickname = textAt(tableAt(users, textAt(page, 'username') ?? ''), 'nickname')
      const category = tableAt(categories, textAt(page, 'category') ?? '')
      const tags = page.get('tags')
      const head = headWith({
        title: textAt(page, 'title') ?? '',
        date: textAt(page, 'date') ?? '',
        description: textAt(page, 'description') ?? '',
        status: textAt(page, 'type') ?? '',
        author: nickname ?? '',
        tags: isTable(tags) ? [...tags.values()].flatMap(namesOf) : '',
        categories: textAt(category, 'name') ?? '',
        cover: coverOf(page),
      })
      // Bludit's editor writes absolute image URLs.
      const body = text.replace(/(["(])https?:\/\/[^\s"()]*(?=\/bl-content\/uploads\/)/g, '$1')
      return { kind: 'head', head, body }
    },
    place: ({ path, head = new Map(), body }) => {
      const key = keyOf(path)
      const type = textAt(head, 'status')
      // An `autosave` page is a temporary copy of a page being edited.
      if (key === '' || type === undefined || type === 'autosave') return leftOut.outside
      if (body.trim() === '') return leftOut.lists
      const kind = type === 'static' ? 'page' : 'post'
      return { head, kind, path: `${key}.md`, address: () => key }
    },
  }
}

/** Reads the JSON that follows the PHP access guard on the first line. */
async function readDatabase(folder: SiteFolder, path: string): Promise<HeadTable | undefined> {
  const text = (await folder.readData(path)) ?? ''
  const value = parsedJson(text.replace(/^<\?php[^\n]*\n/, ''))
  return typeof value === 'object' && value !== null ? tableOf(value) : undefined
}

function coverOf(page: HeadTable): string {
  const cover = textAt(page, 'coverimage') ?? ''
  const isName = cover !== '' && !cover.includes('/')
  return isName ? `/bl-content/uploads/pages/${textAt(page, 'uuid') ?? ''}/${cover}` : cover
}
