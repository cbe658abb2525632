/**
 * Astro sites have collections in `src/content/` or `src/data/`, and pages in `src/pages/`. A collection's route is
 * the dynamic page that loads it, such as `src/pages/notes/[...slug].astro`.
 *
 * Source: docs.astro.build/en/guides (content-collections, markdown-content).
 */

import { posix } from 'node:path'
import { slug as githubSlug } from 'github-slugger'
import { getString } from '../front-matter/accessors.ts'
import { stripExtension } from '../source/file-names.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { findExclusion, listNegated, readListedStrings } from './patterns.ts'
import {
  normalizeFolder,
  scriptNames,
  readFirstFile,
  inferContentType,
  skipReasons,
  relativeTo,
} from './site.ts'
import type { ClassifiedFile, Site, SiteFolder, SiteFile } from './site.ts'
import { findFeedTemplates, urlAsFeedId } from './feeds.ts'
import { findExpressions, findString, findValues, readScript, unquote } from './script-values.ts'

const fallbackNotice = '; its content folders are empty, so all files were imported'

interface Astro {
  readonly source: string
  readonly folders: readonly string[]
  readonly excluded: readonly string[]
  /** The names of collections, keyed by their loader's folder. */
  readonly names: ReadonlyMap<string, string>
  readonly routes: readonly Route[]
}

/** A dynamic page that shows one entry. */
interface Route {
  /** The URL path before the entry's ID. */
  readonly prefix: string
  readonly collections: readonly string[]
}

export async function openAstro(folder: SiteFolder): Promise<Site | undefined> {
  const found = await readFirstFile(folder, scriptNames('astro.config'))
  if (found === undefined) return undefined
  const script = await readScript(folder, found.path)
  const config =
    findExpressions(script, 'export default').find((code) => code.includes('{')) ?? script
  const source = normalizeFolder(findString(script, 'srcDir') ?? 'src')
  const inSource = (name: string): string => posix.join(source, name)
  const pages = inSource('pages')
  const defaultFolders = [inSource('content'), inSource('data'), pages]
  const collections = await readFirstFile(
    folder,
    ['content.config', 'content/config'].map(inSource).flatMap(scriptNames),
  )
  const folders = [...new Set([...defaultFolders, ...findLoaderFolders(collections?.text ?? '')])]
  const patterns = /\bpattern\s*:\s*\[((?:[^[\]]|\[[^[\]]{0,50}\]){0,5000})\]/g
  const excluded = listNegated(readListedStrings(collections?.text ?? '', patterns))
  const hasContent = folder.files.some(({ path }) => findContentFolder(path, folders) !== undefined)
  const routes = await readRoutes(folder, pages)
  const names = readCollectionNames(collections?.text ?? '')
  const astro = { source, folders: hasContent ? folders : [''], excluded, names, routes }
  const endpoints = await findFeedTemplates(
    folder,
    (path) => path.startsWith(`${pages}/`) && /\.[jt]s$/.test(path),
  )
  const isBare = endpoints.some(({ text }) => /\btrailingSlash\s*:\s*false/.test(text))
  return {
    url: [findString(script, 'site') ?? '', findString(script, 'base', config)]
      .map(normalizeFolder)
      .join('/'),
    templateFolders: ['layouts', 'components'].map(inSource),
    staticFolders: [[normalizeFolder(findString(script, 'publicDir') ?? 'public'), '']],
    feeds: endpoints.map(({ origin, format, text }) => ({
      origin,
      format,
      path: origin
        .slice(pages.length)
        .replace(/(?:\/index)?\.\w+$/, '')
        .replace(/\[[^[\]]*\]/g, '*'),
      tag: /(?:tag|categor|topic).*\]/.test(origin) ? '*' : undefined,
      hasCustomIds: !linksToRoute(text, routes),
    })),
    buildFeedId: isBare ? ({ href }) => href : urlAsFeedId,
    detection: {
      origin: found.path,
      text: `detected an Astro site${hasContent ? '' : fallbackNotice}`,
    },
    classify: (text) => classifyFile(astro, text),
  }
}

async function readRoutes(folder: SiteFolder, pages: string): Promise<readonly Route[]> {
  const routes: Route[] = []
  for (const path of folder.paths) {
    const [, prefix] =
      /^([^[]*)\[(?:\.{3})?(?!page|tag|categor)\w+\](?:\/index)?\.astro$/.exec(
        relativeTo(pages, path) ?? '',
      ) ?? []
    if (prefix === undefined || /\b(?:tags?|categor\w+)\//.test(prefix)) continue
    const text = (await folder.readData(path)) ?? ''
    const route = {
      prefix,
      collections: readListedStrings(
        text,
        /\b(?:getCollection\(|CollectionEntry<)\s*(["'][\w-]+["'])/g,
      ),
    }
    // A listing loads the collection too, but does not render its entries.
    if (/\brender\(/.test(text)) routes.unshift(route)
    else routes.push(route)
  }
  return routes
}

/** `@astrojs/rss` uses an item's link as its ID. */
function linksToRoute(endpoint: string, routes: readonly Route[]): boolean {
  const link = unquote(findValues(endpoint, 'link')[0] ?? '') ?? ''
  const [, prefix] = /^\/?([^$]*)\$\{(?:\w+\.)?(?:id|slug)\}\/?$/.exec(link) ?? []
  return !endpoint.includes('guid') && routes.some((route) => route.prefix === prefix)
}

function readCollectionNames(script: string): ReadonlyMap<string, string> {
  return new Map(
    findExpressions(script, '(?=\\w+ ?[:=] ?defineCollection\\()').flatMap((code) =>
      findLoaderFolders(code).map((folder) => [folder, /\w+/.exec(code)?.[0] ?? ''] as const),
    ),
  )
}

/** Without a known route, the collection's name is assumed. @param folder - the content folder that has the file. */
function buildEntryUrl(
  { names, routes }: Astro,
  folder: string,
  inner: string,
  slug: string | undefined,
): string {
  const parts = stripExtension(inner).split('/')
  const name = names.get(folder) ?? (parts.length > 1 ? parts.shift() : '') ?? ''
  const route =
    routes.find(({ collections }) => collections.includes(name)) ??
    routes.find(({ collections }) => collections.includes(posix.basename(folder))) ??
    routes.find(({ collections }) => collections.length === 0 && routes.length === 1)
  const id =
    slug ??
    parts
      .map((part) => githubSlug(part))
      .join('/')
      .replace(/\/index$/, '')
  return posix.join(route?.prefix ?? name, id)
}

/** Finds the folders of content loaders: `glob({ base: './posts', pattern: '…' })`. */
function findLoaderFolders(collections: string): readonly string[] {
  const setting = /\b(base|pattern)\s*:\s*\[?\s*["'`]([^"'`\n]{1,300})["'`]/g
  return [...collections.matchAll(setting)].flatMap(([, name, value = '']) => {
    // The fixed part of a pattern.
    const fixed = name === 'pattern' ? value.replace(/[^/]*[*{?[(].*$/, '') : value
    const plain = fixed.replace(/^(?:\.?\/)+|\/+$/g, '')
    return plain === '' || /^(?:\.\.|!)/.test(plain) ? [] : [plain]
  })
}

/** Returns the innermost folder that contains the path. */
function findContentFolder(path: string, folders: readonly string[]): string | undefined {
  return folders
    .filter((folder) => relativeTo(folder, path) !== undefined)
    .sort((a, b) => b.length - a.length)[0]
}

function classifyFile(astro: Astro, text: SiteFile): ClassifiedFile | string {
  const { source, folders: known, excluded } = astro
  const { path, metadata, body } = text
  const folder = findContentFolder(path, known)
  // Outside the known folders, a file without front matter is probably a README.
  if (folder === undefined || (folder === '' && metadata === undefined)) return skipReasons.outside
  const inner = folder === '' ? path : path.slice(folder.length + 1)
  const isInPages = folder === posix.join(source, 'pages')
  if (/^404\.\w+$/.test(inner)) return skipReasons.errors
  if (isInPages && body.trim() === '') return skipReasons.lists
  const declared: MetadataTable = metadata ?? new Map()
  const parts = inner.split('/')
  const folders = parts.slice(0, -1)
  const isHidden = parts.some((part) => part.startsWith('_'))
  return {
    metadata: markUnpublished(
      declared,
      isHidden ? 'Astro ignores names that start with _' : findExclusion(excluded, inner),
    ),
    kind: isInPages ? inferContentType(folders, inner, declared) : 'post',
    path: parts.map((part) => part.replace(/^_+/, '')).join('/'),
    buildUrl: () =>
      isInPages
        ? stripExtension(inner).replace(/(?:^|\/)index$/, '/')
        : buildEntryUrl(astro, folder, inner, getString(declared, 'slug')),
  }
}
