/**
 * Pelican and Nikola. Their configurations are Python programs, of which only literal values are read.
 * Source: docs.getpelican.com/en/latest (settings, content), getnikola.com/handbook.
 */

import { slugFromFile } from '../front-matter/post-paths.ts'
import { slugFromImportedName, slugify } from '../../../../buckets/names.ts'
import { dateFromPath } from '../text/dates.ts'
import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { findDateField } from '../front-matter/post-date.ts'
import { stripExtension } from '../source/file-names.ts'
import { toLinkPrefix } from '../text/old-site.ts'
import { replaceDestinations } from '../text/links.ts'
import {
  describeUnknown,
  describeUnreadable,
  readConfigFile,
  normalizeFolder,
  skipReasons,
  relativeTo,
  type PermalinkValues,
  type ClassifiedFile,
  type Site,
  type SiteFolder,
  type SiteFile,
} from './site.ts'
import { feedAt, guessFeedFormat, urlAsFeedId, type OldFeed } from './feeds.ts'
import { matchesGlob, replaceAllOrFail, strftime } from './patterns.ts'
import { inlineImports, listStatements } from './python-modules.ts'
import { createPathClassifier, type PelicanPath } from './pelican-paths.ts'
import { getString, readTags, withDefaults } from '../front-matter/accessors.ts'

export async function openPelican(folder: SiteFolder): Promise<Site | undefined> {
  const found = await readConfigFile(folder, ['pelicanconf.py'])
  if (found === undefined) return undefined
  const overrides = await readConfigFile(folder, ['publishconf.py'])
  const production = overrides?.text ?? ''
  const program = await inlineImports(folder, overrides ? [found, overrides] : [found])
  const origin = found.path
  // The first assignment of a setting is read, and the production file overrides the other.
  const config = `${production}\n${found.text}\n${program.text}`
  const named = normalizeFolder(readSetting(config, 'PATH'))
  const roots = [named, 'content'].filter((item) => item !== '')
  const root = roots.find((item) => folder.files.some(({ path }) => path.startsWith(`${item}/`)))
  const classifyPath = createPathClassifier(program.text, program.hiddenReason)
  return {
    detection: { origin, text: 'detected a Pelican site' },
    url: readSetting(production, 'SITEURL') || readSetting(found.text, 'SITEURL'),
    templateFolders: [normalizeFolder(readSetting(config, 'THEME'))].filter(
      (name) => name !== root,
    ),
    feeds: listPelicanFeeds(config),
    buildFeedId: (url, day) => `tag:${url.hostname},${day}:${new URL(urlAsFeedId(url)).pathname}`,
    zone: readSetting(config, 'TIMEZONE'),
    author: readSetting(config, 'AUTHOR'),
    dialect: { hasBalancedHtmlBlocks: true },
    readMetadata: (text, _path, basePath) => {
      const read = readFrontMatter(text)
      return { ...read, body: resolveInternalLinks(read.body, basePath) }
    },
    classify: (text) => classifyFile(config, root ?? '', text, classifyPath),
  }
}

const defaultFeeds: Readonly<Record<string, string>> = {
  FEED_ALL_ATOM: 'feeds/all.atom.xml',
  CATEGORY_FEED_ATOM: 'feeds/{slug}.atom.xml',
  AUTHOR_FEED_ATOM: 'feeds/{slug}.atom.xml',
  AUTHOR_FEED_RSS: 'feeds/{slug}.rss.xml',
  TRANSLATION_FEED_ATOM: 'feeds/all-{lang}.atom.xml',
}

function listPelicanFeeds(config: string): readonly OldFeed[] {
  const settings = [
    'FEED',
    'FEED_ALL',
    'CATEGORY_FEED',
    'TAG_FEED',
    'AUTHOR_FEED',
    'TRANSLATION_FEED',
  ]
  return settings
    .flatMap((name) => [`${name}_ATOM`, `${name}_RSS`])
    .flatMap((name) => {
      const value = new RegExp(`^${name}[ \\t]*=.*`, 'm').exec(config)?.[0]
      const pattern = value === undefined ? defaultFeeds[name] : readSetting(value, name)
      if (value === undefined ? pattern === undefined : /=\s*(?:None|False|''|"")/.test(value))
        return []
      const format = guessFeedFormat(name)
      const tag = /^(?:CATEGORY|TAG)/.test(name) ? '*' : undefined
      // Authors and categories share a default pattern, so the site's author needs an exact path.
      const author = name.startsWith('AUTHOR') ? readSetting(config, 'AUTHOR') : undefined
      return ['*', ...(author && pattern ? [slugify(author)] : [])].map((slug) => ({
        path: pattern?.replace(/\{\w+\}|%s/, slug),
        format,
        tag,
      }))
    })
}

/**
 * Resolves internal links. In Pelican, `{static}/a.png` and `|filename|b.md` are files, and `{tag}oven`, `{category}`,
 * `{author}` and `{index}` are listings. Nikola uses `link://filename/b.md`, `link://slug/b` and `link://tag/oven`.
 */
function resolveInternalLinks(body: string, basePath: string | undefined): string {
  const home = `${toLinkPrefix(basePath)}/`
  return replaceDestinations(body, (target) => {
    const [, scheme = '', rest = ''] = /^(?:[{|]|link:\/\/)(\w+)[}|/]?(.*)$/.exec(target) ?? []
    if (scheme === 'slug') return `${rest}.md`
    if (/^(?:static|filename|attach)$/.test(scheme)) return rest
    if (/^(?:tag|category)$/.test(scheme)) return `${home}tags/${rest}`
    return /^(?:author|index|archive|rss|root)$/.test(scheme) ? home : undefined
  })
}

/** @returns undefined if the setting is missing or computed. */
function readSetting(config: string, name: string): string | undefined {
  return new RegExp(`^${name}[ \\t]*=[ \\t]*u?r?(["'])(.{0,300}?)\\1`, 'm').exec(config)?.[2]
}

/** Reads the status in `DEFAULT_METADATA`, which may be a dictionary, a list of pairs or a call of `dict`. */
function readDefaultStatus(config: string): {
  readonly status: string | undefined
  readonly isUnknown: boolean
} {
  const code = config.replace(/^[ \t]*#.*/gm, '')
  const setting = code.match(/^[ \t]*DEFAULT_METADATA\b.*(?:\r?\n[ \t].*)*/gm)?.join('\n') ?? ''
  const statuses = Array.from(
    setting.matchAll(/\bstatus["']?\]? *[:=,] *(?:u?["']([\w-]+)["'](?! *if\b))?/gi),
    ([, value]) => value,
  )
  return {
    status:
      statuses.find((value) => value !== 'published') ??
      /["']status["']\s*:\s*["']([\w-]+)["']/.exec(code)?.[1],
    isUnknown:
      statuses.includes(undefined) || /\*\*|METADATA(?: *= *|\.update\()(?!dict\()\w/.test(setting),
  }
}

function classifyFile(
  config: string,
  root: string,
  text: SiteFile,
  classifyPath: (path: string) => PelicanPath,
): ClassifiedFile | string {
  const path = relativeTo(root, text.path)
  if (path === undefined || (root === '' && text.metadata === undefined)) return skipReasons.outside
  const folders = path.split('/').slice(0, -1)
  const { isPage, reason } = classifyPath(path)
  const { status, isUnknown } = readDefaultStatus(config)
  const unknownStatus =
    isUnknown && text.metadata?.has('status') !== true
      ? describeUnknown('DEFAULT_METADATA')
      : undefined
  const defaults = new Map([
    ...(status === undefined ? [] : [['status', status] as const]),
    ...(isPage || folders.length === 0 ? [] : [['category', folders.at(-1) ?? ''] as const]),
  ])
  const metadata = withDefaults(text.metadata ?? new Map(), defaults)
  const isDated =
    isPage ||
    findDateField(metadata) !== undefined ||
    dateFromPath(path) !== undefined ||
    /^DEFAULT_DATE\s*=/m.test(config)
  const undated = isDated ? undefined : 'Pelican ignores articles without a date'
  return {
    metadata: markUnpublished(metadata, reason ?? undated ?? unknownStatus),
    kind: isPage ? 'page' : 'post',
    path,
    buildUrl: (permalinkValues) =>
      buildOldUrl(config, isPage ? 'PAGE_URL' : 'ARTICLE_URL', metadata, permalinkValues),
  }
}

/** `posts/{date:%Y}/{slug}/` */
function buildOldUrl(
  config: string,
  name: string,
  metadata: MetadataTable,
  { slug, title, localTime }: PermalinkValues,
): string | undefined {
  const defaultLanguage = readSetting(config, 'DEFAULT_LANG') ?? 'en'
  const language = getString(metadata, 'lang') ?? defaultLanguage
  const isTranslation = language.toLowerCase() !== defaultLanguage.toLowerCase()
  const pattern =
    readSetting(config, isTranslation ? name.replace('_', '_LANG_') : name) ??
    `${name === 'PAGE_URL' ? 'pages/' : ''}{slug}${isTranslation ? '-{lang}' : ''}.html`
  const category = metadata.get('category')
  return replaceAllOrFail(pattern, /\{(\w+)(?::([^{}]*))?\}/g, ([, part = '', format]) => {
    if (part === 'slug') return slug || slugFromImportedName(title)
    if (part === 'lang') return language
    if (part === 'date' && format !== undefined) return strftime(format, localTime)
    return part === 'category' && typeof category === 'string'
      ? slugFromImportedName(category)
      : undefined
  })
}

export async function openNikola(folder: SiteFolder): Promise<Site | undefined> {
  const found = await readConfigFile(folder, ['conf.py'])
  if (found === undefined) return undefined
  const { text: program, hiddenReason } = await inlineImports(folder, [found])
  const origin = found.path
  const config = `${found.text}\n${program}`
  // Sphinx's configuration has the same name.
  const isNikola =
    /^(?:POSTS|BLOG_TITLE)\s*=/m.test(config) ||
    (hiddenReason !== undefined && folder.files.some(({ path }) => path.startsWith('posts/')))
  if (!isNikola) return undefined
  const hasStatusTags = !/^USE_TAG_METADATA\s*=\s*False/m.test(config)
  const metaFiles = new Map<string, MetadataTable>()
  for (const { path } of folder.files) {
    const file = await readConfigFile(folder, [`${stripExtension(path)}.meta`])
    const read = file && readFrontMatter(file.text)
    if (read?.kind === 'metadata') metaFiles.set(path, read.metadata)
    else if (read?.kind === 'broken' || file?.hiddenReason)
      metaFiles.set(path, markUnpublished(new Map(), describeUnreadable('its .meta file')))
  }
  const sources = listNikolaSources(program)
  const extension = /^PRETTY_URLS\s*=\s*False/m.test(config) ? '.html' : ''
  return {
    detection: { origin, text: 'detected a Nikola site' },
    staticFolders: [['files', '']],
    url: readSetting(config, 'SITE_URL'),
    feeds: listNikolaFeeds(config),
    buildFeedId: urlAsFeedId,
    zone: readSetting(config, 'TIMEZONE'),
    dialect: { hasBalancedHtmlBlocks: true },
    readMetadata: (text, path, basePath) => {
      const parsed = readFrontMatter(text)
      const body = resolveInternalLinks(parsed.body, basePath)
      const isBare = parsed.kind === 'none' && metaFiles.has(path)
      return isBare ? { kind: 'metadata', metadata: new Map(), body } : { ...parsed, body }
    },
    classify: ({ path, metadata = new Map(), body }) => {
      const candidates = sources.filter(({ from }) => path.startsWith(`${from}/`))
      const matched = candidates.find(({ glob }) => matchesGlob(`**/${glob}`, path))
      const source = matched ?? candidates[0]
      if (source === undefined) return skipReasons.outside
      const { from, to, isPost, reason } = source
      const folders = (to + path.slice(from.length)).split('/').slice(0, -1)
      const parsed = withDefaults(metadata, metaFiles.get(path) ?? new Map())
      if (!isPost && body.trim() === '') return skipReasons.lists
      const unmatched = matched ? undefined : 'it matches no pattern in POSTS or PAGES'
      const tagged =
        hasStatusTags && readTags(parsed).includes('private') ? 'it has the tag private' : undefined
      return {
        metadata: markUnpublished(parsed, tagged ?? hiddenReason ?? reason ?? unmatched),
        kind: isPost ? 'post' : 'page',
        path,
        buildUrl: ({ slug }) => [...folders, slug || slugFromFile(path)].join('/') + extension,
      }
    },
  }
}

/** Reads `POSTS = (("articles/*.md", "blog", "post.tmpl"),)` and `PAGES`: source folders and their paths in URLs. */
function listNikolaSources(config: string): readonly {
  from: string
  glob: string
  to: string
  isPost: boolean
  reason: string | undefined
}[] {
  return Object.entries({ POSTS: ['posts'], PAGES: ['pages', 'stories'] }).flatMap(
    ([name, defaults]) => {
      const statements = listStatements(config, name)
      const last = statements.findLastIndex(
        (code) => /^\w+ *=/.test(code) && !code.includes(`${name} +`),
      )
      const value = statements.slice(Math.max(0, last)).join('\n')
      const entries = [
        ...value.replace(/#.*/g, '').matchAll(/["']([^"'*]+)\/(\*[^"']*)["'],\s*["']([^"']*)/g),
      ]
      const folders =
        entries.length > 0 ? entries.map((entry) => entry.slice(1)) : defaults.map((from) => [from])
      return folders.map(([from = '', glob = '*', to = from]) => ({
        from: normalizeFolder(from),
        glob,
        to,
        isPost: name === 'POSTS',
        reason:
          value !== '' && entries.length === 0 ? `${name} does not name its folder` : undefined,
      }))
    },
  )
}

function listNikolaFeeds(config: string): readonly OldFeed[] {
  const read = (name: string, fallback = ''): string => readSetting(config, name) ?? fallback
  const list = (type: string, name: string, defaultExtension: string): readonly OldFeed[] => {
    const extension = read(`${type}_EXTENSION`, defaultExtension)
    return [
      feedAt(`${read(`${type}_PATH`)}/${read(`${type}_FILENAME_BASE`, name)}${extension}`),
      feedAt(`${read('TAG_PATH', 'categories')}/*${extension}`, '*'),
      feedAt(
        `${read('CATEGORY_PATH', 'categories')}/${read('CATEGORY_PREFIX', 'cat_')}*${extension}`,
        '*',
      ),
    ]
  }
  return [
    ...(/^GENERATE_RSS\s*=\s*False/m.test(config) ? [] : list('RSS', 'rss', '.xml')),
    ...(/^GENERATE_ATOM\s*=\s*True/m.test(config) ? list('ATOM', 'feed', '.atom') : []),
  ]
}
