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
import {
  isTable,
  toMetadataTable,
  type MetadataTable,
  type FrontMatter,
  type MetadataValue,
} from '../front-matter/parse-metadata.ts'
import {
  readNames,
  createMetadata,
  getList,
  getTable,
  getString,
} from '../front-matter/accessors.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { createGravCheck, createLektorCheck } from './inherited-visibility.ts'
import { splitLanguage, type Languages } from './sections.ts'
import {
  readConfig,
  inferContentType,
  skipReasons,
  type ClassifiedFile,
  type Site,
  type SiteFolder,
  type SiteFile,
} from './site.ts'
import { formatDestination } from '../../../content/syntax/escape-markdown.ts'
import { figureMarkdown } from '../html/figure-markdown.ts'
import { tryParseJson } from '../../../common/encoding/json.ts'
import { readGravFeeds, readKirbyFeeds, readLektorFeeds } from './plugin-feeds.ts'

export async function openGrav(folder: SiteFolder): Promise<Site | undefined> {
  // Many repositories contain only Grav's `user` folder.
  const found = folder.files.find(({ path }) =>
    /^(?:user\/)?pages\/\d\d\.[^/]+\/.*\.md$/.test(path),
  )
  if (found === undefined) return undefined
  const root = found.path.replace(/pages\/.*$/s, 'pages')
  const config = await readConfig(folder, [root.replace('pages', 'config/system.yaml')])
  const configured = getList(getTable(config?.table, 'languages'), 'supported').flatMap(readNames)
  const seen = folder.files.flatMap(({ path }) => /\.([a-z]{2})\.md$/.exec(path)?.[1] ?? [])
  const languages = configured.length === 0 ? seen : configured
  const checkParents = await createGravCheck(folder, root)
  return {
    detection: { origin: root, text: `detected a Grav site${config?.problem ?? ''}` },
    feeds: await readGravFeeds(folder, root),
    readMetadata: (text) => {
      const read = readFrontMatter(text)
      // Remove the summary delimiter.
      return {
        ...read,
        body: read.body.replace(/(?<!\s)([^\S\n]*)\n\s*\n===[ \t]*\n(?=\s*\n)/, '$1\n'),
      }
    },
    classify: createClassifier(root, toLanguages(languages), (metadata, path) => {
      // In Grav, `visible` only affects menus.
      const rendered = [...metadata].filter(([name]) => name !== 'visible')
      // PHP reads 03-04-2017 as 3 April, and 03/04/2017 as 4 March.
      const date = (getString(metadata, 'date') ?? '').replace(/(\d\d)-(\d\d)-(\d{4})/, '$1.$2.$3')
      const isRestricted =
        getString(metadata, 'routable') === 'false' || isTable(metadata.get('access'))
      return new Map([
        ...markUnpublished(
          new Map(rendered),
          isRestricted ? 'it is not routable, or requires a login' : checkParents(path),
        ),
        ...createMetadata({ taxonomies: metadata.get('taxonomy') ?? '', date }),
      ])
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
  const adaptMetadata = (metadata: MetadataTable, path: string): MetadataTable => {
    const [, above = '', name = ''] = /^(.+)\/([^/]+)\/[^/]+$/.exec(path) ?? []
    const isUnlisted = above !== 'content' && withNumbers.has(above) && !/^\d+[-_]/.test(name)
    return markUnpublished(metadata, isUnlisted ? 'its folder has no number' : undefined)
  }
  return {
    detection: { origin, text: 'detected a Kirby site' },
    feeds: await readKirbyFeeds(folder),
    readMetadata: readKirbyFields,
    classify: createClassifier('content', toLanguages([first ?? '', ...codes]), adaptMetadata),
  }
}

const toLanguages = (codes: readonly string[]): Languages => ({
  known: new Set(codes.map((code) => code.toLowerCase()).filter((code) => code !== '')),
  first: (codes.find((code) => code !== '') ?? '').toLowerCase(),
})

const numbered = /^(?:(\d{4})(\d\d)(\d\d)(?:\d{4})?_|\d+[-_.])(?=\D)/

function createClassifier(
  root: string,
  languages: Languages,
  adaptMetadata: (metadata: MetadataTable, path: string) => MetadataTable,
): (text: SiteFile) => ClassifiedFile | string {
  return (text) => {
    if (!text.path.startsWith(`${root}/`)) return skipReasons.outside
    const { path, language } = splitLanguage(text.path.slice(root.length + 1), languages)
    const datePrefix = (_: string, ...[year, month, day]: (string | undefined)[]): string =>
      year === undefined ? '' : `${year}-${month}-${day}-`
    const folders = path
      .split('/')
      .slice(0, -1)
      .map((name) => name.replace(numbered, datePrefix))
    const template = path.replace(/^.*\/|\.\w+$/g, '')
    const name = folders.pop()
    // A file such as `sea.png.txt` holds image metadata.
    if (name === undefined || template.includes('.')) return skipReasons.outside
    if (/^_(?!drafts$)/.test(name)) return skipReasons.parts
    if (name === 'error') return skipReasons.errors
    if (text.body.trim() === '') return skipReasons.lists
    const metadata = adaptMetadata(text.metadata ?? new Map(), text.path)
    const above = folders.filter((folder) => folder !== '_drafts')
    const isPost = above.length > 0 && /^(?:item|post|article|blog)/.test(template)
    const at = [...above, `${name}.md`].join('/')
    const kind = isPost ? 'post' : inferContentType(above, at, metadata)
    return {
      metadata,
      kind,
      path: at,
      language,
      buildUrl: () => [language ?? '', ...above, name].join('/'),
    }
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
const bodyFields: readonly string[] = ['text', 'body', 'content', 'article']

function readKirbyFields(text: string): FrontMatter {
  const fields = parseFields(text, /\n----[ \t]*(?:\n|$)/)
  if (fields.length === 0) return { kind: 'none', body: text }
  const metadata = new Map(fields)
  const name = bodyFields.find((item) => metadata.has(item)) ?? ''
  const body = metadata.get(name)?.replace(/^\\----/gm, '----') ?? ''
  metadata.delete(name)
  return { kind: 'metadata', metadata, body: convertKirbyTags(body) }
}

type Field = readonly [name: string, value: string]

/** @param separator - the delimiter between fields. */
function parseFields(text: string, separator: RegExp): readonly Field[] {
  return text.split(separator).flatMap((part): Field[] => {
    const [, name, value = ''] = /^\s*([\w-]+):([^]*)$/.exec(part) ?? []
    return name === undefined || value.trim() === '' ? [] : [[name.toLowerCase(), value.trim()]]
  })
}

const names = 'link|image|file|email|tel|video|youtube|vimeo|gist|twitter'
const attributes =
  'text|alt|title|caption|class|linkclass|imgclass|link|rel|target|popup|width|height|lang|size|poster'
const tag = new RegExp(`\\((${names}):\\s*(?!\\s)((?:[^()]|\\([^()]*\\))*)\\)`, 'g')

function convertKirbyTags(text: string): string {
  return text.replace(tag, (_match, name: string, inner: string) => {
    const [first = '', ...parts] = inner.split(new RegExp(`\\s(${attributes}):\\s*`))
    const getAttribute = (attribute: string): string => {
      const at = parts.indexOf(attribute)
      return at < 0 ? '' : (parts[at + 1] ?? '').trim()
    }
    const target = first.trim()
    if (name === 'image') {
      const alt = getAttribute('alt') || getAttribute('title')
      const caption = getAttribute('caption')
      const link = /^\S+$/.exec(getAttribute('link'))?.[0]
      if (caption !== '') return `\n\n${figureMarkdown({ source: target, alt, caption, link })}\n\n`
      const image = `![${alt}](${formatDestination(target)})`
      return link === undefined ? image : `[${image}](${formatDestination(link)})`
    }
    if (getAttribute('text') === '' && (name !== 'link' || /^https?:/.test(target)))
      return name === 'email' || name === 'link' ? `<${target}>` : target
    const start = name === 'email' ? 'mailto:' : name === 'tel' ? 'tel:' : ''
    return `[${getAttribute('text') || target}](${formatDestination(start + target)})`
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

export async function openLektor(folder: SiteFolder): Promise<Site | undefined> {
  const found = folder.files.find(({ path }) => textFile.test(path))
  if (found === undefined) return undefined
  const checkParents = await createLektorCheck(folder)
  return {
    detection: { origin: found.path, text: 'detected a Lektor site' },
    dialect: { hasBalancedHtmlBlocks: true },
    feeds: await readLektorFeeds(folder),
    readMetadata: readLektorFields,
    classify: ({ path, metadata = new Map(), body }) => {
      const [, url, language] = textFile.exec(path) ?? []
      if (url === undefined) return skipReasons.outside
      if (/^(?:error|404)\b/.test(url)) return skipReasons.errors
      if (body.trim() === '') return skipReasons.lists
      const folders = url.split('/').slice(0, -1)
      const named = `${url}.md`
      const kind = inferContentType(folders, named, metadata)
      return {
        metadata: markUnpublished(
          metadata,
          metadata.has('hidden') ? undefined : checkParents(path),
        ),
        kind,
        path: named,
        language,
        buildUrl: () => `${language ?? ''}/${url}`,
      }
    },
  }
}

/** Inside a value, a line of dashes is escaped with an extra dash. System fields start with `_`. */
function readLektorFields(text: string): FrontMatter {
  const fields = parseFields(text, /\n---[ \t]*(?:\n|$)/)
  const metadata = new Map(
    fields
      .filter((field) => !isBodyField(field))
      .map(([name, value]) => [name.replace(/^_/, ''), fieldValue(name, value)]),
  )
  const body = joinBodyFields(fields).replace(/^-(?=---+[ \t]*$)/gm, '')
  return { kind: 'metadata', metadata, body }
}

const metadataField =
  /^(?:_.*|title|summary|description|excerpt|abstract|authors?|tags|categories|.*(?:image|img|xml|rss|feed).*)$/

/** Field names are site-specific, so any long field also counts as body text. */
function isBodyField([name, value]: Field): boolean {
  const isLong = value.length > 150 || value.includes('\n')
  return bodyFields.includes(name) || (isLong && !metadataField.test(name))
}

function joinBodyFields(fields: readonly Field[]): string {
  return fields
    .filter(isBodyField)
    .map(([, value]) => (isFlow(value) ? joinBodyFields(parseFlowBlocks(value).flat()) : value))
    .join('\n\n')
}

function fieldValue(name: string, value: string): MetadataValue {
  if (isFlow(value)) return parseFlowBlocks(value).flatMap(([first]) => first?.[1] ?? [])
  return /^(?:tags|categories)$/.test(name) ? value.split(/\n\s*(?:- )?|^- /) : value
}

/** Whether a value consists of flow blocks. `#### A part` is just a heading. */
const isFlow = (value: string): boolean => /^#### [\w-]+ ####[ \t]*(?:\n|$)/.test(value)

/** A flow block is a header such as `#### person ####`, followed by fields separated by `----`. */
const parseFlowBlocks = (value: string): readonly (readonly Field[])[] =>
  value
    .split(/^#### [\w-]+ ####[ \t]*$/m)
    .map((block) => parseFields(block, /\n----[ \t]*(?:\n|$)/))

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
  const getPageKey = (path: string): string =>
    path.startsWith(`${root}pages/`) && path.endsWith('/index.txt')
      ? path.slice(root.length + 'pages/'.length, -'/index.txt'.length)
      : ''
  return {
    detection: { origin, text: 'detected a Bludit site' },
    zone: getString(site, 'timezone'),
    readMetadata: (text, path) => {
      const page = getTable(pages, getPageKey(path).toLowerCase())
      if (page === undefined) return undefined
      const nickname = getString(getTable(users, getString(page, 'username') ?? ''), 'nickname')
      const category = getTable(categories, getString(page, 'category') ?? '')
      const tags = page.get('tags')
      const metadata = createMetadata({
        title: getString(page, 'title') ?? '',
        date: getString(page, 'date') ?? '',
        description: getString(page, 'description') ?? '',
        status: getString(page, 'type') ?? '',
        author: nickname ?? '',
        tags: isTable(tags) ? [...tags.values()].flatMap(readNames) : '',
        categories: getString(category, 'name') ?? '',
        cover: getCoverPath(page),
      })
      // Bludit's editor writes absolute image URLs.
      const body = text.replace(/(["(])https?:\/\/[^\s"()]*(?=\/bl-content\/uploads\/)/g, '$1')
      return { kind: 'metadata', metadata, body }
    },
    classify: ({ path, metadata = new Map(), body }) => {
      const key = getPageKey(path)
      const type = getString(metadata, 'status')
      // An `autosave` page is a temporary copy of a page being edited.
      if (key === '' || type === undefined || type === 'autosave') return skipReasons.outside
      if (body.trim() === '') return skipReasons.lists
      const kind = type === 'static' ? 'page' : 'post'
      return { metadata, kind, path: `${key}.md`, buildUrl: () => key }
    },
  }
}

/** Reads the JSON that follows the PHP access guard on the first line. */
async function readDatabase(folder: SiteFolder, path: string): Promise<MetadataTable | undefined> {
  const text = (await folder.readData(path)) ?? ''
  const value = tryParseJson(text.replace(/^<\?php[^\n]*\n/, ''))
  return typeof value === 'object' && value !== null ? toMetadataTable(value) : undefined
}

function getCoverPath(page: MetadataTable): string {
  const cover = getString(page, 'coverimage') ?? ''
  const isName = cover !== '' && !cover.includes('/')
  return isName ? `/bl-content/uploads/pages/${getString(page, 'uuid') ?? ''}/${cover}` : cover
}
