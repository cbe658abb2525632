/**
 * Pelican and Nikola. Their configurations are Python programs, of which only literal values are read.
 * Source: docs.getpelican.com/en/latest (settings, content), getnikola.com/handbook.
 */

import { slugFromFile } from '../front-matter/post-paths.ts'
import { slugFromImportedName } from '../../../../buckets/names.ts'
import { dateFromPath } from '../text/dates.ts'
import { readFrontMatter } from '../front-matter/front-matter.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { findDateField } from '../front-matter/post-date.ts'
import { stripExtension } from '../source/file-names.ts'
import { replaceDestinations } from '../text/links.ts'
import { readFirstFile, normalizeFolder, skipReasons, relativeTo } from './site.ts'
import type { PermalinkValues, ClassifiedFile, Site, SiteFolder, SiteFile } from './site.ts'
import { parseUrl } from '../../../common/text.ts'
import { replaceAllOrFail, strftime, createFeedIds } from './patterns.ts'
import { createPathClassifier, type PelicanPath } from './pelican-paths.ts'
import { getString, withDefaults } from '../front-matter/accessors.ts'

export async function openPelican(folder: SiteFolder): Promise<Site | undefined> {
  const found = await readFirstFile(folder, ['pelicanconf.py'])
  if (found === undefined) return undefined
  const production = (await folder.readData('publishconf.py')) ?? ''
  const origin = found.path
  // The first assignment of a setting is read, and the production file overrides the other.
  const config = `${production}\n${found.text}`
  const named = normalizeFolder(readSetting(config, 'PATH'))
  const roots = [named, 'content'].filter((item) => item !== '')
  const root = roots.find((item) => folder.files.some(({ path }) => path.startsWith(`${item}/`)))
  const classifyPath = createPathClassifier(`${found.text}\n${production}`)
  const site = readSetting(production, 'SITEURL')
  const { url: siteUrl, buildFeedId } = createFeedIds(site || readSetting(found.text, 'SITEURL'))
  return {
    detection: { origin, text: 'detected a Pelican site' },
    url: siteUrl,
    buildFeedId: (oldUrl, day) => {
      const url = parseUrl(buildFeedId?.(oldUrl, day) ?? '')
      return url && `tag:${url.hostname},${day}:${url.pathname}`
    },
    zone: readSetting(config, 'TIMEZONE'),
    author: readSetting(config, 'AUTHOR'),
    dialect: { hasBalancedHtmlBlocks: true },
    readMetadata: (text) => {
      const read = readFrontMatter(text)
      return { ...read, body: resolveInternalLinks(read.body) }
    },
    classify: (text) => classifyFile(config, root ?? '', text, classifyPath),
  }
}

/**
 * Resolves internal links. In Pelican, `{static}/a.png` and `|filename|b.md` are files, and `{tag}oven`, `{category}`,
 * `{author}` and `{index}` are listings. Nikola uses `link://filename/b.md`, `link://slug/b` and `link://tag/oven`.
 */
function resolveInternalLinks(body: string): string {
  return replaceDestinations(body, (target) => {
    const [, scheme = '', rest = ''] = /^(?:[{|]|link:\/\/)(\w+)[}|/]?(.*)$/.exec(target) ?? []
    if (scheme === 'slug') return `${rest}.md`
    if (/^(?:static|filename|attach)$/.test(scheme)) return rest
    if (/^(?:tag|category)$/.test(scheme)) return `/tags/${rest}`
    return /^(?:author|index|archive|rss|root)$/.test(scheme) ? '/' : undefined
  })
}

/** @returns undefined if the setting is missing or computed. */
function readSetting(config: string, name: string): string | undefined {
  return new RegExp(`^${name}[ \\t]*=[ \\t]*u?r?(["'])(.{0,300}?)\\1`, 'm').exec(config)?.[2]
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
  const status = /["']status["']\s*:\s*["']([\w-]+)["']/.exec(config)?.[1]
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
    metadata: markUnpublished(metadata, reason ?? undated),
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
  const found = await readFirstFile(folder, ['conf.py'])
  if (found === undefined || !/^(?:POSTS|BLOG_TITLE)\s*=/m.test(found.text)) return undefined
  const { path: origin, text: config } = found
  const metaFiles = new Map<string, MetadataTable>()
  for (const { path } of folder.files) {
    const text = await folder.readData(`${stripExtension(path)}.meta`)
    const read = text === undefined ? undefined : readFrontMatter(text)
    if (read?.kind === 'metadata') metaFiles.set(path, read.metadata)
  }
  const extension = /^PRETTY_URLS\s*=\s*False/m.test(config) ? '.html' : ''
  return {
    detection: { origin, text: 'detected a Nikola site' },
    staticFolders: [['files', '']],
    ...createFeedIds(readSetting(config, 'SITE_URL')),
    zone: readSetting(config, 'TIMEZONE'),
    dialect: { hasBalancedHtmlBlocks: true },
    readMetadata: (text, path) => {
      const parsed = readFrontMatter(text)
      const body = resolveInternalLinks(parsed.body)
      const isBare = parsed.kind === 'none' && metaFiles.has(path)
      return isBare ? { kind: 'metadata', metadata: new Map(), body } : { ...parsed, body }
    },
    classify: ({ path, metadata = new Map(), body }) => {
      const folders = path.split('/').slice(0, -1)
      const isOutside = !/^(?:posts|pages|stories)$/.test(folders[0] ?? '')
      if (isOutside) return skipReasons.outside
      const parsed = withDefaults(metadata, metaFiles.get(path) ?? new Map())
      const isPost = folders[0] === 'posts'
      if (!isPost && body.trim() === '') return skipReasons.lists
      return {
        metadata: parsed,
        kind: isPost ? 'post' : 'page',
        path,
        buildUrl: ({ slug }) => [...folders, slug || slugFromFile(path)].join('/') + extension,
      }
    },
  }
}
