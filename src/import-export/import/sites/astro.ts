/**
 * Astro sites have collections in `src/content/` or `src/data/`, and pages in `src/pages/`. A collection's route is
 * the dynamic page that loads it, such as `src/pages/notes/[...slug].astro`.
 *
 * Source: docs.astro.build/en/guides (content-collections, markdown-content).
 */

import { posix } from 'node:path'
import type { CallExpression } from 'acorn'
import { slug as githubSlug } from 'github-slugger'
import { getString } from '../front-matter/accessors.ts'
import { stripExtension } from '../source/file-names.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { markUnpublished, preferCertain } from '../front-matter/publication.ts'
import { createEntryCheck, type AstroEntry } from './astro-visibility.ts'
import { readListedStrings } from './patterns.ts'
import { parseScript, readScript } from './scripts/script-modules.ts'
import { Resolver } from './scripts/script-resolver.ts'
import {
  checkSyntax,
  findCalls,
  findProperties,
  findString,
  getSource,
  listStrings,
  readExported,
  resolveDefault,
} from './scripts/script-settings.ts'
import { findAncestor, getName, getParent } from './scripts/script-syntax.ts'
import { asString, getProperty } from './scripts/script-values.ts'
import {
  describeUnknown,
  inferContentType,
  normalizeFolder,
  readConfigFile,
  relativeTo,
  scriptNames,
  skipReasons,
  type ClassifiedFile,
  type Site,
  type SiteFile,
  type SiteFolder,
} from './site.ts'
import { findFeedTemplates, urlAsFeedId } from './feeds.ts'

const fallbackNotice = '; its content folders are empty, so all files were imported'

interface Astro {
  readonly source: string
  readonly folders: readonly string[]
  /** Set if the configuration may hide any page. */
  readonly hiddenReason: string | undefined
  readonly checkEntry: (entry: AstroEntry) => string | undefined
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
  const found = await readConfigFile(folder, scriptNames('astro.config'))
  if (found === undefined) return undefined
  const script = await readScript(folder, found.path)
  const config = readExported(script, new Resolver({ usesDefaults: true }))
  const source = normalizeFolder(findString(script, 'srcDir') ?? 'src')
  const inSource = (name: string): string => posix.join(source, name)
  const pages = inSource('pages')
  const defaultFolders = [inSource('content'), inSource('data'), pages]
  const collections = await readConfigFile(
    folder,
    ['content.config', 'content/config'].map(inSource).flatMap(scriptNames),
  )
  const content = collections
    ? await readScript(folder, collections.path)
    : parseScript({ path: '', text: '' })
  const loaders = findCalls(content, /^glob$/)
  const folders = [...new Set([...defaultFolders, ...loaders.flatMap(findLoaderFolders)])]
  const checkEntry = await createEntryCheck(folder, content, pages)
  const isSourceUnknown =
    findProperties(script, 'srcDir').length > 0 && findString(script, 'srcDir') === undefined
  const hiddenReason =
    checkSyntax(script) ?? (isSourceUnknown ? describeUnknown('srcDir') : undefined)
  const hasContent = folder.files.some(({ path }) => findContentFolder(path, folders) !== undefined)
  const routes = await readRoutes(folder, pages)
  const names = readCollectionNames(loaders)
  const astro = {
    source,
    folders: hasContent ? folders : [''],
    hiddenReason,
    checkEntry,
    names,
    routes,
  }
  const endpoints = await findFeedTemplates(
    folder,
    (path) => path.startsWith(`${pages}/`) && /\.[jt]s$/.test(path),
  )
  const isBare = endpoints.some(({ text }) => /\btrailingSlash\s*:\s*false/.test(text))
  return {
    url: [
      asString(getProperty(config, 'site')) ?? findString(script, 'site'),
      asString(getProperty(config, 'base')),
    ]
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
  const script = parseScript({ path: '', text: endpoint })
  const [node] = findProperties(script, 'link')
  const link = node?.type === 'TemplateLiteral' ? getSource(script, node).slice(1, -1) : ''
  const [, prefix] = /^\/?([^$]*)\$\{(?:\w+\.)?(?:id|slug)\}\/?$/.exec(link) ?? []
  return !endpoint.includes('guid') && routes.some((route) => route.prefix === prefix)
}

function readCollectionNames(loaders: readonly CallExpression[]): ReadonlyMap<string, string> {
  return new Map(
    loaders.flatMap((loader) => {
      const call = findAncestor(
        loader,
        (node) => node.type === 'CallExpression' && getName(node.callee) === 'defineCollection',
      )
      const owner = call && getParent(call)
      const name = getName(owner?.type === 'VariableDeclarator' ? owner.id : owner)
      return name === '' ? [] : findLoaderFolders(loader).map((folder) => [folder, name] as const)
    }),
  )
}

/**
 * Without a known route, the collection's name is assumed.
 * @param folder - the content folder that has the file.
 */
function locateEntry(
  { names, routes }: Astro,
  folder: string,
  inner: string,
  slug: string | undefined,
): Readonly<Record<'collection' | 'id' | 'url', string>> {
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
  const collection = route?.collections.includes(name) === false ? posix.basename(folder) : name
  return {
    collection: route?.collections.length ? collection : name,
    id,
    url: posix.join(route?.prefix ?? name, id),
  }
}

/** Finds the folders of content loaders: `glob({ base: './posts', pattern: '…' })`. */
function findLoaderFolders({ arguments: [options] }: CallExpression): readonly string[] {
  return ['base', 'pattern'].flatMap((name) => {
    const [value = ''] = listStrings(getProperty(resolveDefault(options), name))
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
  const { source, folders: known, hiddenReason, checkEntry } = astro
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
  const { url, ...entry } = locateEntry(astro, folder, inner, getString(declared, 'slug'))
  const isHidden = parts.some((part) => part.startsWith('_'))
  return {
    metadata: markUnpublished(
      declared,
      isHidden
        ? 'Astro ignores names that start with _'
        : preferCertain(hiddenReason, isInPages ? undefined : checkEntry({ ...text, ...entry })),
    ),
    kind: isInPages ? inferContentType(folders, inner, declared) : 'post',
    path: parts.map((part) => part.replace(/^_+/, '')).join('/'),
    buildUrl: () => (isInPages ? stripExtension(inner).replace(/(?:^|\/)index$/, '/') : url),
  }
}
