/** The import source for a Ghost export: one JSON document, kept in memory during the run. */

import { limits } from '../../kernel/limits.ts'
import { compareText, parseUrl, oneLine } from '../../kernel/text.ts'
import { derivedId } from '../../kernel/ids.ts'
import type {
  ImportSource,
  OriginalPost,
  SourceItem,
  SourceListener,
  TargetBlog,
} from '../source/import-source.ts'
import { filesOf, resolveFiles, InlineFiles } from '../source/resolve-files.ts'
import type { FormatOptions, OldSite } from '../source/resolve-files.ts'
import {
  plainHost,
  withNewLinks,
  pathOf,
  slugOfTitle,
  uniqueSlugs,
  postPath,
} from '../text/slugs.ts'
import type { MovedAddresses } from '../text/slugs.ts'
import { slugOfName, type Tagged } from '../../../buckets/names.ts'
import { readGhostExport, openGhostFiles, type GhostPost, type GhostFiles } from './ghost-export.ts'
import { listOf, objectOf, stringOf, textsOfJson } from '../text/json-values.ts'
import { parse } from 'yaml'
import { draftNow, type Note } from '../text/notes.ts'
import { parsedJson, type JsonObject } from '../../kernel/json.ts'
import { zoneNamed, readDate } from '../text/dates.ts'
import { TagAddresses } from '../text/plain-text.ts'
import { groupBy } from '../../kernel/group-by.ts'
import { knownToFeeds, type SourcePost } from '../source/import-source.ts'
import { plainLine, wordsInJson } from '../html/html-tree.ts'
import { bylineOf, cut, printable, postTitle, importTags } from '../text/plain-text.ts'
import { readLexical } from './lexical.ts'
import { readMobiledoc } from './mobiledoc.ts'
import { escapeAttribute, imageHtml } from '../html/escape-html.ts'
import { type Piece } from './cards.ts'
import { fromDialect } from '../text/dialects.ts'
import { textOfHtml } from '../html/post-html.ts'
import type { PostKind } from '../../../buckets/post-fields.ts'

type PlannedPost = GhostPost & Pick<SourcePost, 'id' | 'slug' | 'aliases'>

export async function openGhost(path: string, options: FormatOptions): Promise<ImportSource> {
  const files = await openGhostFiles(path, options.media)
  return {
    readsIn: 'files',
    isFetching: options.fetched !== undefined,
    close: () => files.close(),
    plan: async (listener, { importedSlug }) => {
      const { posts: all, settings } = readGhostExport(await files.json(), path)
      listener.read(1, 1)
      const [json, yaml, routes] = await Promise.all(
        ['redirects.json', 'redirects.yaml', 'routes.yaml'].map(files.readConfig),
      )
      const redirects = redirectsOf(json, yaml, (note) => listener.noted('redirects', note))
      const permalinks = permalinksOf(routes, settings.get('permalinks'))
      const planned = await place(all, permalinks, redirects, listener, importedSlug)
      const timeZone = zoneNamed(settings.get('timezone') ?? settings.get('active_timezone'))
      const tags = new TagAddresses()
      for (const { slug, name } of planned.flatMap((post) => post.tags))
        tags.add(stringOf(slug), stringOf(name))
      // Ignore Ghost's default time zone, which the author did not choose.
      return {
        total: planned.length,
        timeZone: timeZone === 'Etc/UTC' ? undefined : timeZone,
        tagAddresses: tags.found,
        posts: () => posts(planned, files, options),
      }
    },
  }
}

/** Ids and slugs are assigned in the order of the export, so that every run gives the same ones. */
async function place(
  posts: readonly GhostPost[],
  permalinks: readonly string[],
  redirects: ReadonlyMap<string, string>,
  listener: SourceListener,
  importedSlug: TargetBlog['importedSlug'],
): Promise<readonly PlannedPost[]> {
  const ownSlug = uniqueSlugs()
  const ids = new Set<string>()
  const leadTo = groupBy(redirects.keys(), (from) => redirects.get(from))
  const placed: PlannedPost[] = []
  for (const [number, post] of posts.entries()) {
    const { fields } = post
    const named = stringOf(fields['uuid']) || stringOf(fields['id']) || stringOf(fields['slug'])
    if (named === '') {
      listener.failed(originOf(post), 'the post has neither an id nor a slug')
      continue
    }
    let id = derivedId('import', 'ghost', named)
    if (ids.has(id)) id = derivedId('import', 'ghost', named, String(number))
    ids.add(id)
    const wanted =
      slugOfName(stringOf(fields['slug'])) ||
      (await slugOfTitle(stringOf(fields['title']), id, importedSlug)) ||
      id.toLowerCase()
    const old = oldPathsOf(post, permalinks)
    const redirected = old.flatMap((path) => leadTo.get(path) ?? [])
    const aliases = [...new Set([...old, ...redirected])].filter(
      (alias) => alias !== '' && !/\p{Cc}/u.test(alias),
    )
    placed.push({
      ...post,
      id,
      slug: ownSlug(wanted),
      aliases: aliases.sort().slice(0, limits.aliasesMax),
    })
  }
  return placed.sort((a, b) => compareText(dateOf(a), dateOf(b)))
}

const dateOf = ({ fields }: GhostPost): string =>
  ghostDate(fields['published_at']) ?? ghostDate(fields['created_at']) ?? ''

/** The field that holds the body depends on the Ghost version. */
const textFields = ['lexical', 'mobiledoc', 'html', 'markdown']

// oxlint-disable-next-line typescript/require-await -- the posts are in memory, but the interface is asynchronous
async function* posts(
  planned: readonly PlannedPost[],
  files: GhostFiles,
  options: FormatOptions,
): AsyncGenerator<SourceItem, void, undefined> {
  const oldSite: OldSite = {
    isUpload: (target) => /\/content\/(?:images|media|files)\//.test(target),
    find: files.find,
    fetched: options.fetched,
    address: options.oldSite ?? '',
  }
  // Where two posts had one address, the older keeps it.
  const paths = new Map<string, string>()
  for (const post of planned.toReversed()) {
    for (const alias of post.aliases) paths.set(alias, postPath(kindOf(post), post.slug))
  }
  const host = parseUrl(options.oldSite ?? '')?.host
  const hosts = new Set(host === undefined ? [] : [plainHost(host)])
  for (const post of planned) {
    const inline = new InlineFiles()
    const fields = { ...post.fields }
    for (const name of textFields) fields[name] = inline.takeFrom(stringOf(fields[name]))
    const read = readGhostPost({ ...post, fields }, { hosts, paths }, options.html)
    yield {
      post: read,
      original: { ...readOriginal(fields), hosts },
      resolveFiles: (there) => resolveFiles(read.body, filesOf(oldSite, read.body, there), inline),
    }
  }
}

/** The HTML that Ghost rendered; without it, the Markdown or the strings in the editor's document. */
function readOriginal(fields: JsonObject): OriginalPost {
  const field = (name: string): string => stringOf(fields[name]).replace(siteAddress, '')
  const html = field('html')
  return {
    text:
      html ||
      field('markdown') ||
      wordsInJson(parsedJson(field('lexical') || field('mobiledoc'))).join('\n'),
    syntax: html === '' ? 'markdown' : 'html',
    fields: [['feature_image', field('feature_image')]],
  }
}

/** Ghost's default. */
const usualPermalink = '/{slug}/'

/**
 * Lists the site's permalink patterns, such as `/{year}/{slug}/`.
 *
 * @param routes - the contents of `routes.yaml`.
 */
function permalinksOf(
  routes: string | undefined,
  oldSetting: string | undefined,
): readonly string[] {
  const collections = Object.values(objectOf(objectOf(parsedYaml(routes ?? ''))['collections']))
  const stated = collections.map((each) => stringOf(objectOf(each)['permalink']))
  const old = (oldSetting ?? '').replace(/:(\w+)/g, '{$1}')
  const all = [...stated, old, usualPermalink].filter(
    (pattern) => pattern.includes('{slug}') || pattern.includes('{id}'),
  )
  return [...new Set(all)]
}

/** Old paths of a post, without slashes at their ends. */
function oldPathsOf(post: GhostPost, permalinks: readonly string[]): readonly string[] {
  const slug = stringOf(post.fields['slug'])
  if (slug === '') return []
  const [year = '', month = '', day = ''] =
    ghostDate(post.fields['published_at'])?.split(/\D/) ?? []
  const values: Readonly<Record<string, string>> = {
    slug,
    id: stringOf(post.fields['id']),
    year,
    month,
    day,
    primary_tag: stringOf(post.tags[0]?.['slug']) || 'all',
    author: stringOf(post.authors[0]?.['slug']),
    primary_author: stringOf(post.authors[0]?.['slug']) || 'all',
  }
  const patterns = kindOf(post) === 'page' ? [usualPermalink] : permalinks
  const paths = patterns.map((pattern) => {
    const path = pattern.replace(/\{(\w+)\}/g, (_whole, name: string) => values[name] ?? '')
    return path.includes('//') ? '' : pathOf(path)
  })
  return [...new Set(paths)].filter((path) => path !== '' && path.length <= limits.aliasCharsMax)
}

/** @returns targets keyed by old path. Pattern redirects are skipped with a note, because an alias is a single path. */
function redirectsOf(
  json: string | undefined,
  yaml: string | undefined,
  note: (note: Note) => void,
): ReadonlyMap<string, string> {
  const rows = listOf(parsedJson(json ?? '')).map(objectOf)
  const tables = Object.values(objectOf(parsedYaml(yaml ?? ''))).map(objectOf)
  const pairs = [
    ...rows.map(({ from, to }) => [from, to]),
    ...tables.flatMap(Object.entries<unknown>),
  ]
  const found = new Map<string, string>()
  for (const [from = '', to = ''] of pairs.map((pair) => pair.map(stringOf))) {
    const plain = from
      .replace(/^\^/, '')
      .replace(/(?:\/\?)?\$?$/, '')
      .replace(/\\\//g, '/')
    if (plain === '' || /[\\^$*+?()[\]{}|]/.test(plain)) {
      const text = `${from.slice(0, 200)} → ${to.slice(0, 200)}`
      note({ kind: 'skipped: pattern redirects', text })
    } else found.set(pathOf(plain), pathOf(to))
  }
  return found
}

function parsedYaml(text: string): unknown {
  try {
    return parse(text, { maxAliasCount: 100 })
  } catch {
    return undefined
  }
}

const kindOf = ({ fields: { type, page } }: GhostPost): PostKind =>
  type === 'page' || page === 1 || page === true ? 'page' : 'post'

function originOf({ fields }: GhostPost): string {
  const title = cut(oneLine(stringOf(fields['title'])), 60) || 'untitled'
  const slug = stringOf(fields['slug'])
  return slug === '' ? `"${title}"` : `"${title}" (${cut(slug, 60)})`
}

/** Before version 1 Ghost wrote epoch ms. */
function ghostDate(value: unknown): string | undefined {
  if (typeof value === 'number') {
    return Number.isFinite(value) && Math.abs(value) < 8e15
      ? new Date(value).toISOString()
      : undefined
  }
  return typeof value === 'string' && value !== '' ? readDate(value)?.iso : undefined
}

function readGhostPost(
  post: PlannedPost,
  moved: MovedAddresses,
  html: 'keep' | 'markdown',
): SourcePost {
  const { fields, id, slug, aliases } = post
  const text = textsOfJson(fields)
  const notes: Note[] = []
  const status = statusOf(post, notes)
  const publishedAt = ghostDate(fields['published_at'])
  if (status === 'published' && publishedAt === undefined) {
    notes.push({ kind: 'posts without a date', text: 'the date was set to 1 January 1970' })
  }
  noteWhatStays(post, notes)
  const title = postTitle(text('title'), notes, () => plainLine(text('html')))
  // Ghost writes a placeholder for the site's address.
  const body = bodyOf(piecesOf(post, notes), html, notes).replace(siteAddress, '')
  return {
    id,
    origin: originOf(post),
    title,
    summary: cut(oneLine(printable(text('custom_excerpt'), [])), limits.summaryCharsMax),
    ...tagsOf(post, notes),
    body: withNewLinks(body, moved, notes),
    slug,
    isSlugStated: stringOf(fields['slug']) !== '',
    status,
    kind: kindOf(post),
    author: authorsOf(post),
    pinned: fields['featured'] === true || fields['featured'] === 1,
    publishedAt: publishedAt ?? (status === 'draft' ? null : new Date(0).toISOString()),
    dateSource: publishedAt === undefined && status === 'draft' ? 'none' : 'stated',
    // Before version 1, ids were numeric and feeds used the UUID.
    ...knownToFeeds(
      text(typeof fields['id'] === 'string' ? 'id' : 'uuid'),
      ghostDate(fields['updated_at']),
    ),
    aliases,
    notes,
  }
}

/** Reads the editor's native format, falling back to the HTML that Ghost rendered. */
function piecesOf(post: GhostPost, notes: Note[]): readonly Piece[] {
  const { fields } = post
  const lexical = stringOf(fields['lexical'])
  const mobiledoc = stringOf(fields['mobiledoc'])
  const rendered = printable(stringOf(fields['html']), notes)
  const own =
    (lexical === '' ? undefined : readLexical(lexical, notes)) ??
    (mobiledoc === '' ? undefined : readMobiledoc(mobiledoc, notes))
  if (own === undefined && lexical + mobiledoc !== '') {
    const text = "the editor's document is unreadable, so the rendered HTML was used"
    notes.push({ kind: 'posts imported from their rendered HTML', text })
  }
  const markdown = stringOf(fields['markdown'])
  const isMarkdown = rendered === '' && markdown !== ''
  const other: Piece = isMarkdown
    ? { kind: 'markdown', text: markdown }
    : { kind: 'html', text: withoutMarks(rendered) }
  const pieces = own ?? [other]
  const clean = pieces.map(({ kind, text }): Piece => ({ kind, text: printable(text, notes) }))
  return [...featured(post, clean), ...clean]
}

/** Removes comments such as `<!--kg-card-begin: html-->`. */
const withoutMarks = (html: string): string => html.replace(/<!--[\s\S]*?-->/g, '')

/** Returns the feature image, unless the body already contains it. */
function featured({ fields, meta }: GhostPost, pieces: readonly Piece[]): readonly Piece[] {
  const source = stringOf(fields['feature_image']) || stringOf(fields['image'])
  if (source === '' || pieces.some(({ text }) => text.includes(escapeAttribute(source)))) return []
  const alt = stringOf(meta['feature_image_alt'])
  const caption = stringOf(meta['feature_image_caption'])
  const under = plainLine(caption) === '' ? '' : `<p><em>${caption}</em></p>`
  const text = `<p>${imageHtml(source, alt)}</p>${under}`
  return [{ kind: 'html', text }]
}

const siteAddress = /(?:__GHOST_URL__|\\_\\_GHOST\\_URL\\_\\_)(?=\/)/g

function statusOf({ fields, isBehindPassword }: GhostPost, notes: Note[]): 'draft' | 'published' {
  const status = stringOf(fields['status']) || 'published'
  const visibility = stringOf(fields['visibility']) || 'public'
  const become = (what: string): 'draft' => draftNow(what, notes)
  if (status === 'draft') return 'draft'
  if (status === 'scheduled') return become('scheduled posts (their date is kept)')
  if (status === 'sent') return become('email-only posts')
  if (status !== 'published') return become('posts with an unknown status')
  if (isBehindPassword) return become('posts of a password-protected site')
  return visibility === 'public' ? 'published' : become('members-only posts')
}

function tagsOf({ tags }: GhostPost, notes: Note[]): Tagged {
  const isInternal = ({ name, visibility }: JsonObject): boolean =>
    visibility === 'internal' || stringOf(name).startsWith('#')
  if (tags.some(isInternal)) {
    const text = tags.filter(isInternal).map(nameOrSlug).join(', ').slice(0, 200)
    notes.push({ kind: 'skipped: internal tags', text })
  }
  return importTags(tags.filter((tag) => !isInternal(tag)).map(nameOrSlug), notes)
}

const nameOrSlug = ({ name, slug }: JsonObject): string => stringOf(name) || stringOf(slug)

function authorsOf({ authors }: GhostPost): string {
  const names = authors.map((author) => oneLine(printable(nameOrSlug(author), [])))
  return bylineOf(names.filter((name) => name !== '').join(', '))
}

/** Reports fields that Ringpost does not support. */
function noteWhatStays({ fields }: GhostPost, notes: Note[]): void {
  const scripts = [fields['codeinjection_head'], fields['codeinjection_foot']]
  if (scripts.some((each) => stringOf(each).trim() !== '')) {
    notes.push({ kind: 'skipped: code injection', text: 'the injected code was not imported' })
  }
  const canonical = stringOf(fields['canonical_url'])
  if (canonical !== '') {
    notes.push({ kind: 'skipped: canonical URLs', text: canonical.slice(0, 200) })
  }
}

/** The Markdown dialect of Ghost's Markdown cards. */
const dialect = { hasShortHeadings: true, hasHardBreaks: true, hasHighlights: true }

/** Joins adjacent pieces of HTML before converting them, as a list may extend over several. */
export function bodyOf(pieces: readonly Piece[], html: 'keep' | 'markdown', notes: Note[]): string {
  const joined: Piece[] = []
  for (const { kind, text } of pieces) {
    const before = kind === 'html' && joined.at(-1)?.kind === kind ? joined.pop() : undefined
    joined.push({ kind, text: before === undefined ? text : `${before.text}\n${text}` })
  }
  const blocks = joined.map(({ kind, text }) => {
    if (kind === 'markdown') return fromDialect(text.trim(), dialect)
    return textOfHtml(text, kind === 'own html' ? 'keep' : html, notes).trim()
  })
  const body = blocks.filter((block) => block !== '').join('\n\n')
  return body === '' ? '' : `${body}\n`
}
