/** The import source for a Ghost export: one JSON document, kept in memory during the run. */

import { limits } from '../../kernel/limits.ts'
import { compareText, parseUrl } from '../../kernel/text.ts'
import { derivedId } from '../../kernel/ulid.ts'
import type {
  ImportSource,
  SourceItem,
  SourceListener,
  TargetBlog,
} from '../source/import-source.ts'
import { filesOf, resolveFiles, type FormatOptions, type OldSite } from '../source/resolve-files.ts'
import { InlineFiles } from '../text/inline-files.ts'
import {
  plainHost,
  withNewLinks,
  pathOf,
  slugOfTitle,
  uniqueSlugs,
  postPath,
} from '../text/slugs.ts'
import { slugOfName } from '../../../buckets/slug-text.ts'
import { readGhostExport, openGhostFiles, type GhostPost, type GhostFiles } from './ghost-export.ts'
import { behindPassword, ghostDate, isPage, originOf, readGhostPost } from './ghost-post.ts'
import type { GhostAddresses } from './ghost-post.ts'
import { listOf, objectOf, stringOf } from '../text/json-values.ts'
import { parse } from 'yaml'
import type { Note } from '../text/notes.ts'
import { parsedJson } from '../../kernel/json.ts'
import { zoneNamed } from '../text/dates.ts'
import { TagAddresses } from '../text/plain-text.ts'
import { groupBy } from '../../kernel/group-by.ts'

interface PlannedPost {
  readonly post: GhostPost
  readonly placed: GhostAddresses
}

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
      const isClosed = /^(?:true|1)$/i.test(settings.get('is_private') ?? '')
      const shown = isClosed
        ? all.map((post) => ({ ...post, fields: { ...post.fields, visibility: behindPassword } }))
        : all
      const planned = await place(shown, permalinks, redirects, listener, importedSlug)
      const timeZone = zoneNamed(settings.get('timezone') ?? settings.get('active_timezone'))
      const tags = new TagAddresses()
      for (const { post } of planned) {
        for (const { slug, name } of post.tags) tags.add(stringOf(slug), stringOf(name))
      }
      // Ghost's default time zone says nothing of the author.
      const isChosen = timeZone !== undefined && timeZone !== 'Etc/UTC'
      return {
        total: planned.length,
        ...(isChosen ? { timeZone } : {}),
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
      listener.failed(originOf(post), 'it has neither an id nor a slug: it is no post')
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
      post,
      placed: { id, slug: ownSlug(wanted), aliases: aliases.sort().slice(0, limits.aliasesMax) },
    })
  }
  return placed.sort((a, b) => compareText(dateOf(a.post), dateOf(b.post)))
}

const dateOf = ({ fields }: GhostPost): string =>
  ghostDate(fields['published_at']) ?? ghostDate(fields['created_at']) ?? ''

/** Each version of Ghost has another field for the text. */
const textFields = ['lexical', 'mobiledoc', 'html', 'markdown']

// oxlint-disable-next-line typescript/require-await -- texts are at hand; the run takes its time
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
  const paths = new Map(
    planned
      .toReversed()
      .flatMap(({ post, placed: { slug, aliases } }) =>
        aliases.map((alias) => [alias, postPath(isPage(post) ? 'page' : 'post', slug)]),
      ),
  )
  const host = parseUrl(options.oldSite ?? '')?.host
  const hosts = new Set(host === undefined ? [] : [plainHost(host)])
  for (const { post, placed } of planned) {
    const inline = new InlineFiles()
    const fields = { ...post.fields }
    for (const name of textFields) fields[name] = inline.takeFrom(stringOf(fields[name]))
    const read = readGhostPost({ ...post, fields }, placed, options.html)
    const notes = [...read.notes]
    const body = withNewLinks(read.body, { hosts, paths }, notes)
    yield {
      post: { ...read, body, notes },
      resolveFiles: (there) => resolveFiles(body, filesOf(oldSite, body, there), inline),
    }
  }
}

/** Ghost's default. */
const usualPermalink = '/{slug}/'

/**
 * Old addresses of Ghost posts: by the site's permalinks, and by the redirects beside its export.
 *
 * @param routes - the text of `routes.yaml`. @returns patterns such as `/{year}/{slug}/`.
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
  const patterns = isPage(post) ? [usualPermalink] : permalinks
  const paths = patterns.map((pattern) => {
    const path = pattern.replace(/\{(\w+)\}/g, (_whole, name: string) => values[name] ?? '')
    return path.includes('//') ? '' : pathOf(path)
  })
  return [...new Set(paths)].filter((path) => path !== '' && path.length <= limits.aliasCharsMax)
}

/** @returns old path → its target. Patterns are left out with a note, as an alias is a single address. */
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
      note({ kind: 'redirects of patterns, which are left out', text })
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
