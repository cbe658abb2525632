/**
 * Hugo: `content/`, its sections and languages, and permalinks as the configuration has them.
 * Source: gohugo.io/configuration (permalinks, languages, ugly-urls), gohugo.io/content-management (page-bundles,
 * multilingual, urls), gohugoio/hugo tpl/tplimpl/embedded/templates/_default/rss.xml.
 */

import { posix } from 'node:path'
import { runInNewContext } from 'node:vm'
import { isTable, type MetadataTable, type MetadataValue } from '../front-matter/parse-metadata.ts'
import {
  readNames,
  isTrue,
  getList,
  getTable,
  getString,
  withDefaults,
  getStrings,
  tagKeys,
} from '../front-matter/accessors.ts'
import { markUnpublished } from '../front-matter/publication.ts'
import { stripExtension } from '../source/file-names.ts'
import { readHugoConfig } from './hugo-config.ts'
import { buildHugoUrl, buildTermPattern, listOtherHugoUrls, type HugoPage } from './hugo-urls.ts'
import {
  checkSections,
  findRoot,
  listAncestors,
  listContentFolders,
  readSectionMetadata,
  sectionSite,
  type SectionLocation,
  type ContentRoot,
} from './sections.ts'
import {
  describeUnreadable,
  isInFolders,
  mergeConfig,
  relativeTo,
  normalizeFolder,
  skipReasons,
  type Site,
  type SiteFolder,
} from './site.ts'
import { matchesGlob } from './patterns.ts'
import { findFeedTemplates, isUrlId, urlAsFeedId, type OldFeed } from './feeds.ts'
import { listHugoFeeds, type HugoListing } from './hugo-feeds.ts'
import { isImagePath } from '../text/links.ts'

/** The timeout for matching all `ignoreFiles` patterns. 10,000 paths take a few milliseconds. */
const ignoredFilesMs = 1_000

export async function openHugo(folder: SiteFolder): Promise<Site | undefined> {
  const config = await readHugoConfig(folder)
  // Zola's configuration has the same name, with `base_url` for `baseURL`.
  if (config === undefined || config.table.has('base_url')) return undefined
  const { table } = config
  const languages = getTable(table, 'languages')
  const configured = [...(languages ?? [])]
    .filter(([, value]) => isTable(value))
    .map(([name]) => name)
  const fallback = configured.includes('en') ? 'en' : (configured[0] ?? 'en')
  const first = (getString(table, 'defaultcontentlanguage') ?? fallback).toLowerCase()
  const known = new Set([first, ...configured])
  const configs = new Map(
    [...known].map((name) => {
      const own: MetadataTable = getTable(languages, name) ?? new Map()
      // A language's permalinks replace the site's as a whole.
      const shared = [...table].filter(([key]) => key !== 'permalinks' || !own.has(key))
      return [name, mergeConfig(new Map(shared), own)]
    }),
  )
  const getConfig = (language = first): MetadataTable => configs.get(language) ?? table
  // An unreadable configuration may name any folder, so all files become drafts instead of being skipped.
  const isFolderUnknown =
    config.hiddenReason !== undefined &&
    config.path.startsWith('hugo.') &&
    !folder.files.some(({ path }) => path.startsWith('content/'))
  const content = normalizeFolder(
    getString(table, 'contentdir') ?? (isFolderUnknown ? '' : 'content'),
  )
  const mounted = contentMounts(getTable(table, 'module'))
  const built = [...known].map((language): ContentRoot => {
    const own = normalizeFolder(getString(getConfig(language), 'contentdir') ?? content)
    return { folder: own, language: own === content && language === first ? undefined : language }
  })
  // Files that are in the content folder but were not built become drafts.
  const roots = [...mounted, ...built, { folder: content, language: undefined }]
  const ignored = ignoredFiles(
    folder.files.map(({ path }) => path),
    table,
    mounted,
  )
  const layout = { roots, languages: { known, first } }
  const getSection = await readSectionMetadata(folder, layout)
  const disabled = getStrings(table, 'disablelanguages').flatMap((names) =>
    names.toLowerCase().split(/\s+/),
  )

  const findReason = (
    path: string,
    language: string | undefined,
    file: string,
  ): string | undefined => {
    if (disabled.includes(language ?? first) || isTrue(getConfig(language).get('disabled')))
      return 'its language is disabled'
    if (mounted.length === 0 && built.every((root) => relativeTo(root.folder, file) === undefined))
      return 'it is not in the contentDir of any language'
    const kind = /(?:^|\/)_index\./.test(path) ? (path.includes('/') ? 'section' : 'home') : 'page'
    if (getStrings(getConfig(language), 'disablekinds').includes(kind))
      return `disableKinds includes ${kind}`
    if (/(?:^|\/)#/.test(path)) return 'Hugo ignores names that start with #'
    const draft = listAncestors(path)
      .slice(1)
      .find((above) => isTrue(getSection(above, language)?.get('draft')))
    if (draft !== undefined)
      return `its section ${draft} is a draft, which hides it in older versions of Hugo`
    return (
      ignored(file) ??
      config.hiddenReason ??
      checkSections(path, (above) => getSection(above, language))
    )
  }

  const toPage = (location: SectionLocation): HugoPage => {
    const { folders, language, languageFolder } = location
    // Hugo treats a folder that is only named after a language as a section of the default language.
    const siteLanguage = languageFolder === undefined ? (language ?? first) : first
    const parents = languageFolder === undefined ? [] : [languageFolder]
    const hasOwnHost = getTable(languages, siteLanguage)?.has('baseurl') === true
    const hasPrefix = siteLanguage !== first || isTrue(table.get('defaultcontentlanguageinsubdir'))
    const depth = folders.findLastIndex(
      (_, at) => at === 0 || getSection(folders.slice(0, at + 1).join('/'), language) !== undefined,
    )
    return {
      ...location,
      folders: [...parents, ...folders],
      sections: [...parents, ...folders.slice(0, depth + 1)],
      config: getConfig(siteLanguage),
      prefix: hasPrefix && !hasOwnHost ? siteLanguage : '',
    }
  }

  const settings = [getTable(getConfig(), 'params'), getConfig()]
  const taxonomies = readNames([
    ...(getTable(table, 'taxonomies')?.values() ?? ['tags', 'categories']),
  ])

  const listFeeds = (code: string): readonly OldFeed[] => {
    const language = code === first ? undefined : code
    const toListing = (kind: HugoListing['kind'], path: string): HugoListing => {
      const metadata: MetadataTable = getSection(path, language) ?? new Map()
      const folders = path.split('/')
      const page = toPage({
        folders,
        name: folders.at(-1) ?? '',
        language,
        languageFolder: undefined,
        isSection: true,
        metadata,
      })
      const isTag = kind === 'term' && tagKeys.includes(path)
      const url =
        kind === 'term'
          ? buildTermPattern(page)
          : buildHugoUrl(page, { title: '', slug: '', localTime: undefined })
      return { kind, url, prefix: page.prefix, metadata, tag: isTag ? '*' : language }
    }
    const sections = listContentFolders(folder, layout, language).filter(
      (path) =>
        !isInFolders(taxonomies, `${path}/`) &&
        (!path.includes('/') || getSection(path, language) !== undefined),
    )
    return [
      toListing('home', ''),
      ...sections.map((path) => toListing('section', path)),
      ...taxonomies.flatMap((name) => [toListing('taxonomy', name), toListing('term', name)]),
    ].flatMap((listing) => listHugoFeeds(getConfig(language), listing))
  }

  const templateFolders = Object.entries({
    layoutdir: 'layouts',
    archetypedir: 'archetypes',
    themesdir: 'themes',
  })
    .map(([setting, name]) => normalizeFolder(getString(table, setting) ?? name))
    .filter((name) => !roots.some((root) => isInFolders([name], `${root.folder}/`)))
  const templates = await findFeedTemplates(
    folder,
    (path) =>
      path.endsWith('.xml') &&
      isInFolders(templateFolders, path) &&
      !path.includes('/exampleSite/'),
  )
  const custom = templates.find(({ entryId }) => entryId !== '' && !isUrlId(entryId))
  const previewImages = findPreviewImages(folder.paths)
  const site = sectionSite(folder.files, {
    ...layout,
    hasOpaqueBundles: true,
    inherited: (path, language, file) => {
      // `cascade` supplies front matter from the configuration and from every parent section.
      const cascades = [
        getConfig(language),
        ...listAncestors(path).map((above) => getSection(above, language)),
      ]
      const entries = cascades.flatMap((item) => [...cascadeFor(path, item?.get('cascade'))])
      return markUnpublished(new Map(entries), findReason(path, language, file))
    },
    detection: {
      origin: config.path,
      text: `detected a Hugo site; old URLs follow ${getConfig().has('permalinks') ? 'its permalink settings' : 'its folder structure'}${config.problem}`,
    },
    zone: getString(getConfig(), 'timezone'),
    // Matches Hugo's feed template. Older versions had `author` outside `params`.
    author: settings
      .map((item) => item?.get('author'))
      .find((value) => readNames(value).length > 0),
    postFolders: new Set(
      settings
        .flatMap((item) => getStrings(item, 'mainsections'))
        .map((name) => name.toLowerCase()),
    ),
    taxonomies,
    buildUrl: (location, values) => buildHugoUrl(toPage(location), values),
    listOtherUrls: (location, values) => listOtherHugoUrls(toPage(location), values),
  })
  return {
    ...site,
    url: getString(getConfig(), 'baseurl'),
    addsBasePath: ['canonifyurls', 'relativeurls'].some((name) => isTrue(getConfig().get(name))),
    templateFolders,
    feeds: [...known]
      .flatMap(listFeeds)
      .map((feed) => ({ ...feed, ...(custom && { origin: custom.origin, hasCustomIds: true }) })),
    buildFeedId: urlAsFeedId,
    readsPermalinks: true,
    hasShortcodes: true,
    staticFolders: listStaticFolders(getConfig(), roots),
    listTranslationPaths: (path) => listBundleTranslations(path, roots),
    classify: (file) => {
      const classified = site.classify(file)
      if (typeof classified !== 'string')
        return {
          ...classified,
          previewImage: previewImages.get(file.path.replace(/\/index\.[^/]+$/, '')),
        }
      // With `contentDir = "content/en"`, `content/de` must not be counted among the theme's files.
      const isContent = classified === skipReasons.outside && file.path.startsWith('content/')
      return isContent ? skipReasons.languages : classified
    },
  }
}

/**
 * Hugo's Open Graph template looks for these names in a page bundle.
 * @returns file names by folder.
 */
function findPreviewImages(paths: readonly string[]): ReadonlyMap<string, string> {
  const images = paths.filter(isImagePath).map((path) => posix.parse(path))
  const found = [/feature/i, /cover|thumbnail/i].flatMap((name) =>
    images.filter(({ base }) => name.test(base)),
  )
  return new Map(found.reverse().map(({ dir, base }) => [dir, base]))
}

/** A page bundle inherits the files that it lacks from the same bundle in the other languages. */
function listBundleTranslations(path: string, roots: readonly ContentRoot[]): readonly string[] {
  const own = findRoot(path, roots)
  if (own === undefined || !/(?:^|\/)_?index\.[^/]+$/.test(path)) return []
  return roots
    .filter(({ folder, within }) => folder !== own.folder && within === own.within)
    .map(({ folder }) => posix.join(folder, relativeTo(own.folder, path) ?? ''))
}

function listStaticFolders(
  config: MetadataTable,
  roots: readonly ContentRoot[],
): NonNullable<Site['staticFolders']> {
  const themes = getStrings(config, 'theme').map((name) => `themes/${name}/static`)
  const mounts = getList(getTable(config, 'module'), 'mounts')
    .filter(isTable)
    .flatMap((mount) => {
      const path = relativeTo('static', `${normalizeFolder(getString(mount, 'target'))}/`)
      return path === undefined
        ? []
        : [[getString(mount, 'source') ?? '', normalizeFolder(path)] as const]
    })
  return [
    ...mounts,
    ...[...getStrings(config, 'staticdir'), ...themes].map((name) => [name, ''] as const),
    ...roots.flatMap(
      ({ folder, language = '', within = '' }) =>
        [
          [folder, within],
          [folder, language],
        ] as const,
    ),
  ]
}

function cascadeFor(path: string, cascade: MetadataValue | undefined): MetadataTable {
  const entries = isTable(cascade) ? [cascade] : typeof cascade === 'object' ? cascade : []
  return entries.filter(isTable).reduce<MetadataTable>((all, settings) => {
    const target = getTable(settings, 'target') ?? getTable(settings, '_target')
    const within = getString(target, 'path')?.replace(/^\/+/, '')
    const kind = getString(target, 'kind') ?? 'page'
    const stem = stripExtension(path).replace(/\/index$/, '')
    const isTargeted = kind.includes('page') && (within === undefined || matchesGlob(within, stem))
    // A page's own `params` must not replace the inherited ones as a whole.
    const fields = [...settings, ...(getTable(settings, 'params') ?? [])]
    return isTargeted
      ? withDefaults(new Map(fields.filter(([name]) => name !== 'params')), all)
      : all
  }, new Map())
}

/** A folder that is mounted below `content`. */
interface Mount extends ContentRoot {
  /** @param path - relative to the mounted folder. */
  readonly isIn: (path: string) => boolean
}

/** The `[[module.mounts]]` below `content`. If any exist, `content` itself is read only if it is mounted too. */
function contentMounts(module: MetadataTable | undefined): readonly Mount[] {
  return getList(module, 'mounts').flatMap((mount) => {
    const table = isTable(mount) ? mount : undefined
    const folder = normalizeFolder(getString(table, 'source'))
    const target = normalizeFolder(getString(table, 'target'))
    if (folder === '' || !/^content(?:\/|$)/.test(target)) return []
    const language = (
      getString(table, 'lang') ??
      getStrings(getTable(getTable(table, 'sites'), 'matrix'), 'languages')[0]
    )?.toLowerCase()
    return [
      { folder, language, within: target.slice('content/'.length), isIn: createMountFilter(table) },
    ]
  })
}

/** Newer versions use `files` for both includes and excludes: `! drafts/**` excludes. */
function createMountFilter(mount: MetadataTable | undefined): (path: string) => boolean {
  const files = getStrings(mount, 'files').map((item) => item.trim())
  const not = files.filter((item) => item.startsWith('!')).map((item) => item.slice(1).trim())
  const included = [
    ...getStrings(mount, 'includefiles'),
    ...files.filter((item) => !/^!/.test(item)),
  ]
  const excluded = getStrings(mount, 'excludefiles')
  const isOneOf = (patterns: readonly string[], path: string): boolean =>
    withFolders(path).some((item) => patterns.some((pattern) => matchesHugoGlob(pattern, item)))
  return (path) =>
    !isOneOf(not, path) &&
    (isOneOf(included, path) || (included.length === 0 && !isOneOf(excluded, path)))
}

/** Hugo allows `**` beside other characters: `**.md`. */
function matchesHugoGlob(pattern: string, path: string): boolean {
  const parted = pattern
    .toLowerCase()
    .replace(/^\/+|\/+$/g, '')
    .replace(/([^/*])\*\*(?!\*)/g, '$1*/**')
    .replace(/\*\*(?=[^/*])/g, '**/*')
  return matchesGlob(parted, path.toLowerCase())
}

/**
 * Which files a Hugo site ignores: by `ignoreFiles`, and by the filters of its mounts.
 *
 * Invariant: if the patterns take too long, any file may be ignored, so that nothing becomes public by mistake.
 *
 * Source: gohugoio/hugo source/sourceSpec.go, modules/config.go, hugofs/glob/filename_filter.go.
 *
 * @returns a function that gives the reason a file is ignored, or undefined if it is not.
 */
function ignoredFiles(
  paths: readonly string[],
  config: MetadataTable,
  mounts: readonly Mount[],
): (path: string) => string | undefined {
  const byName = ignoredByName(paths, getStrings(config, 'ignorefiles'))
  return (path) => {
    if (byName === undefined) return describeUnreadable('ignoreFiles')
    if (byName(path)) return 'it matches ignoreFiles'
    const enclosing = mounts.filter(({ folder }) => path.startsWith(`${folder}/`))
    const isMounted = enclosing.some(({ folder, isIn }) => isIn(path.slice(folder.length + 1)))
    if (mounts.length === 0 || isMounted) return undefined
    return enclosing.length === 0 ? 'its folder is not mounted' : 'its mount excludes it'
  }
}

function ignoredByName(
  paths: readonly string[],
  patterns: readonly string[],
): ((path: string) => boolean) | undefined {
  if (patterns.length === 0) return () => false
  const tests = patterns.map(compilePattern)
  const isIgnored = (path: string): boolean =>
    withFolders(path).some((item) => tests.some((test) => test(item)))
  try {
    // The `vm` timeout can interrupt a regular expression. No code from the site is executed.
    const work = (): Set<string> => new Set(paths.filter(isIgnored))
    const timeout = ignoredFilesMs
    const found = runInNewContext('work()', { work }, { timeout }) as ReadonlySet<string>
    return (path) => found.has(path)
  } catch {
    return undefined
  }
}

/** Compiles a Go regular expression, falling back to a glob, which people often write instead: `*.bak`. */
function compilePattern(pattern: string): (path: string) => boolean {
  const [, flags = '', rest = ''] = /^(?:\(\?([ims]+)\))?([^]*)$/.exec(pattern) ?? []
  const source = rest
    .replace(/\(\?P</g, '(?<')
    .replace(/\\A/g, '^')
    .replace(/\\z/g, '$')
  try {
    const expression = new RegExp(source, [...new Set(flags)].join(''))
    // Hugo matches the absolute path.
    return (path) => expression.test(`/${path}`)
  } catch {
    return (path) => matchesHugoGlob(pattern, path) || matchesHugoGlob(`**/${pattern}`, path)
  }
}

/** A path and all folders above it: an ignored folder hides what is in it. */
function withFolders(path: string): readonly string[] {
  return [...listAncestors(path).slice(1), path]
}
