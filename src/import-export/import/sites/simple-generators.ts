/**
 * Generators that simply render every file in a folder, such as MkDocs, VitePress, VuePress, Gatsby, Quarto and Quartz,
 * and custom sites, which are recognised by their `package.json`.
 *
 * Source: squidfunk.github.io/mkdocs-material/plugins/blog, vitepress.dev/guide/routing, vuepress.vuejs.org/guide/page,
 * quarto.org/docs/websites, quartz.jzhao.xyz/configuration.
 */

import { posix } from 'node:path'
import { slugify } from '../../../../buckets/names.ts'
import { stripExtension } from '../source/file-names.ts'
import { matchesGlob } from './patterns.ts'
import { readScript } from './scripts/script-modules.ts'
import {
  findProperties,
  findString,
  listStrings,
  listUnknown,
  resolveAll,
  resolveDefault,
} from './scripts/script-settings.ts'
import { asString, getProperty } from './scripts/script-values.ts'
import {
  checkLanguage,
  describeUnknown,
  inferContentType,
  isBlogFolder,
  normalizeFolder,
  readConfig,
  readConfigFile,
  relativeTo,
  scriptNames,
  skipReasons,
  type ClassifiedFile,
  type OpenSite,
  type PermalinkValues,
  type Site,
  type SiteFile,
  type SiteFolder,
} from './site.ts'
import { hasOwnText, isLayout, toListingDraft } from './theme-pages.ts'
import { markUnpublished, preferCertain } from '../front-matter/publication.ts'
import type { MetadataTable } from '../front-matter/parse-metadata.ts'
import {
  readBridgetownExclusions,
  readDocusaurusExclusions,
  readGatsbyExclusions,
  readMdBookExclusions,
  readMkDocsExclusions,
  readNanocExclusions,
  readQuartoExclusions,
  readQuartzExclusions,
  readVitePressExclusions,
  readVuePressExclusions,
  type ReadExclusions,
} from './generator-exclusions.ts'
import { getTable, getString, withDefaults, getStrings } from '../front-matter/accessors.ts'
import { dateFromPath } from '../text/dates.ts'
import { slugFromFile } from '../front-matter/post-paths.ts'
import { feedAt } from './feeds.ts'
import {
  readGatsbyFeeds,
  readMkDocsFeeds,
  readQuartoFeeds,
  readQuartzFeeds,
  readTemplateFeeds,
  readVueFeeds,
  type ReadFeeds,
} from './plugin-feeds.ts'

interface SiteGenerator extends Pick<Site, 'isVault' | 'isPandoc' | 'dialect' | 'addsBasePath'> {
  readonly name: string
  readonly configs: readonly string[]
  /** The default content folder. */
  readonly folder?: string
  /**
   * Reads the template folders, relative to the site's root.
   * @param root - the content folder.
   */
  readonly listTemplateFolders?: (
    config: MetadataTable | undefined,
    root: string,
  ) => readonly string[]
  /** Defaults to searching for feed templates. */
  readonly readFeeds?: ReadFeeds
  readonly readExclusions?: ReadExclusions
}

const generators: readonly SiteGenerator[] = [
  {
    name: 'MkDocs',
    readExclusions: readMkDocsExclusions,
    configs: ['mkdocs.yml', 'mkdocs.yaml'],
    folder: 'docs',
    listTemplateFolders: (config) => getStrings(getTable(config, 'theme'), 'custom_dir'),
    readFeeds: readMkDocsFeeds,
    dialect: { hasBalancedHtmlBlocks: true },
  },
  {
    name: 'VitePress',
    addsBasePath: true,
    readExclusions: readVitePressExclusions,
    configs: ['.vitepress/config', '.vitepress/config/index'].flatMap(scriptNames),
    readFeeds: readVueFeeds,
  },
  {
    name: 'VuePress',
    addsBasePath: true,
    readExclusions: readVuePressExclusions,
    configs: scriptNames('.vuepress/config'),
    readFeeds: readVueFeeds,
  },
  {
    name: 'Quarto',
    addsBasePath: true,
    readExclusions: readQuartoExclusions,
    configs: ['_quarto.yml', '_quarto.yaml'],
    isPandoc: true,
    readFeeds: readQuartoFeeds,
  },
  {
    name: 'Quartz',
    addsBasePath: true,
    readExclusions: readQuartzExclusions,
    configs: ['quartz.config.ts', 'quartz.config.yaml'],
    folder: 'content',
    isVault: true,
    readFeeds: readQuartzFeeds,
    dialect: { hasHighlights: true },
  },
  {
    name: 'Gatsby',
    addsBasePath: true,
    readExclusions: readGatsbyExclusions,
    configs: scriptNames('gatsby-config'),
    readFeeds: readGatsbyFeeds,
  },
  {
    name: 'Bridgetown',
    readExclusions: readBridgetownExclusions,
    configs: ['bridgetown.config.yml'],
    folder: 'src',
    listTemplateFolders: (config, root) =>
      ['layouts_dir', 'components_dir', 'partials_dir']
        .flatMap((name) => getStrings(config, name))
        .map((name) => posix.join(root, name)),
  },
  { name: 'mdBook', readExclusions: readMdBookExclusions, configs: ['book.toml'], folder: 'src' },
  {
    name: 'nanoc',
    readExclusions: readNanocExclusions,
    configs: ['nanoc.yaml'],
    folder: 'content',
    dialect: { isKramdown: true },
  },
]
const customGenerator: SiteGenerator = { name: 'custom', configs: ['package.json'] }

export const simpleGenerators: readonly OpenSite[] = generators.map(
  (generator) => (folder) => openGenerator(generator, folder),
)

/** Requires content in a subfolder, because top-level Markdown may just be a package's documentation. */
export async function openCustomSite(folder: SiteFolder): Promise<Site | undefined> {
  const hasFolders = folder.files.some(({ path }) => path.includes('/'))
  return hasFolders ? openGenerator(customGenerator, folder) : undefined
}

async function openGenerator(
  generator: SiteGenerator,
  folder: SiteFolder,
): Promise<Site | undefined> {
  const found = await readConfigFile(folder, generator.configs)
  if (found === undefined) return undefined
  const yaml = /\.ya?ml$/.test(found.path) ? await readConfig(folder, [found.path]) : undefined
  const config = yaml?.table
  const root = normalizeFolder(getString(config, 'docs_dir') ?? generator.folder)
  const rendered = getStrings(getTable(config, 'project'), 'render')
  const checkFile = await generator.readExclusions?.({ ...found, table: config }, folder, root)
  // Quarto's `execute` setting controls whether code is shown.
  const execute = config?.get('execute')
  const defaults = new Map(execute === undefined ? [] : [['execute', execute]])
  const hasBlog = folder.files.some(({ path }) => isInBlogFolder(relativeTo(root, path) ?? ''))
  const templateFolders = [
    ...(generator.listTemplateFolders?.(config, root) ?? [])
      .map(normalizeFolder)
      .filter((name) => name !== root),
    ...new Set(folder.files.flatMap(({ path }) => defaultTemplateFolder.exec(path)?.[0] ?? [])),
  ]
  const { readFeeds = readTemplateFeeds } = generator
  return {
    ...generator,
    templateFolders,
    feeds: await readFeeds(found, folder, root),
    detection: { origin: found.path, text: `detected a ${generator.name} site` },
    classify: (text) => {
      const path = relativeTo(root, text.path)
      if (path === undefined || !isRendered(text.path, rendered)) return skipReasons.outside
      const classified = classifyFile({ ...text, path }, hasBlog, generator.name)
      return typeof classified === 'string'
        ? classified
        : {
            ...classified,
            metadata: markUnpublished(
              withDefaults(classified.metadata, defaults),
              preferCertain(yaml?.hiddenReason, checkFile?.(path, classified.metadata, text)),
            ),
          }
    },
  }
}

/** Bridgetown's defaults, which are also the convention where a generator has no such setting. */
const defaultTemplateFolder = /^(?:[^/]+\/)*?_(?:layouts|components|partials|includes)(?=\/)/

/** Repository boilerplate files. */
const repositoryFile =
  /^(?:readme|changelog|contribut\w*|code_of_conduct|licen[cs]e|security|support|authors|todo|roadmap|agents|claude)(?:[._-]|$)/

const isInBlogFolder = (path: string): boolean =>
  path.split('/').slice(0, -1).slice(0, 2).some(isBlogFolder)

/** @param patterns - Quarto's render targets, such as `posts/**` and `!drafts/`. `*.qmd` matches in every folder. */
function isRendered(path: string, patterns: readonly string[]): boolean {
  const isIn = (pattern: string): boolean => {
    const glob = pattern.endsWith('/') ? `${pattern}**` : pattern
    return matchesGlob(glob, path) || (!glob.includes('/') && matchesGlob(`**/${glob}`, path))
  }
  const wanted = patterns.filter((pattern) => !pattern.startsWith('!'))
  if (patterns.some((pattern) => pattern.startsWith('!') && isIn(pattern.slice(1)))) return false
  return wanted.length === 0 || wanted.some(isIn)
}

function classifyFile(
  { path, metadata: declared, body }: SiteFile,
  hasBlog: boolean,
  generator: string,
): ClassifiedFile | string {
  const folders = path.split('/').slice(0, -1)
  const name = stripExtension(path.slice(path.lastIndexOf('/') + 1)).toLowerCase()
  const metadata = declared ?? new Map()
  if (name.startsWith('_')) return skipReasons.parts
  if (isLayout(path, body)) return skipReasons.layouts
  if (body.trim() === '' && !metadata.has('title')) return skipReasons.templates
  if (name === '404') return skipReasons.errors
  const isAboutFolder = generator === customGenerator.name && !folders.some(isBlogFolder)
  if (declared === undefined && name === 'readme' && isAboutFolder) return skipReasons.outside
  if (folders.length === 0) {
    if (declared === undefined && repositoryFile.test(name)) return skipReasons.outside
    const isList = ['home', 'layout', 'listing', 'template', 'hero'].some((item) =>
      metadata.has(item),
    )
    if (/^(?:index|readme)$/.test(name) && ((isList && !hasOwnText(body)) || body.trim() === ''))
      return skipReasons.lists
  }
  // If the site has no blog folder, its notes become the posts.
  const isPost = folders.length > 0 && !hasBlog
  const file: ClassifiedFile = {
    metadata,
    kind: isPost ? 'post' : inferContentType(folders, path, metadata),
    path,
    buildUrl: (permalinkValues) =>
      (generator === 'MkDocs' ? buildMkDocsUrl(path, permalinkValues) : undefined) ??
      stripExtension(path).replace(/(?:^|\/)(?:index|readme)$/i, '/'),
  }
  // Bridgetown's paginated indexes.
  return getTable(metadata, 'paginate') === undefined ? file : toListingDraft(file)
}

/** The URLs of the blog in Material for MkDocs: `blog/2024/01/31/hello`. */
function buildMkDocsUrl(
  path: string,
  { slug, title, localTime }: PermalinkValues,
): string | undefined {
  const [, blog] = /^((?:[^/]+\/)?)posts\//.exec(path) ?? []
  if (blog === undefined || localTime === undefined) return undefined
  return `${blog}${localTime.slice(0, 10).replaceAll('-', '/')}/${slug || slugify(title)}`
}

/*
 * Docusaurus: a blog beside documentation.
 * Source: docusaurus.io/docs/blog, docusaurus.io/docs/api/plugins/@docusaurus/plugin-content-blog.
 */

const blogPath = /^(?:(?:website|packages\/[\w-]+)\/)?blog\/(.+)$/
const translated =
  /^i18n\/([\w-]+)\/docusaurus-plugin-content-(blog|docs|pages)(?:\/current)?\/(.+)$/

export async function openDocusaurus(folder: SiteFolder): Promise<Site | undefined> {
  const found = await readConfigFile(
    folder,
    ['js', 'ts', 'mjs', 'cjs'].map((extension) => `docusaurus.config.${extension}`),
  )
  if (found === undefined) return undefined
  const script = await readScript(folder, found.path)
  const checkFile = readDocusaurusExclusions(script)
  const localeSetting = resolveAll(findProperties(script, 'locales').slice(0, 1))
  const locales = [...new Set(listStrings(localeSetting))]
  const hasKnownLocales = localeSetting.length < 2 && listUnknown(localeSetting).length === 0
  const checkLocale = (language: string | undefined): string | undefined =>
    language === undefined || hasKnownLocales
      ? checkLanguage(language, locales)
      : describeUnknown('locales')
  const blog = findProperties(script, 'blog')
    .flatMap(resolveDefault)
    .filter(({ kind }) => kind === 'object')
    .slice(0, 1)
  const route = normalizeFolder(asString(getProperty(blog, 'routeBasePath')) ?? 'blog')
  const blogFolder = normalizeFolder(asString(getProperty(blog, 'path'))) || 'blog'
  const feedTypes = listStrings(getProperty(getProperty(blog, 'feedOptions'), 'type'))
  const defaultLocale = findString(script, 'defaultLocale')
  const feedNames = [
    'rss.xml',
    'atom.xml',
    ...(feedTypes.includes('all') || feedTypes.includes('json') ? ['feed.json'] : []),
  ]
  const translations = locales.filter((code) => code !== defaultLocale)
  return {
    detection: { origin: found.path, text: 'detected a Docusaurus site' },
    addsBasePath: true,
    feeds: ['', ...translations].flatMap((code) =>
      feedNames.map((name) => feedAt(`${code}/${route}/${name}`, code)),
    ),
    classify: ({ path, metadata }): ClassifiedFile | string => {
      const [, language, type, inner = ''] = translated.exec(path) ?? []
      const postPath =
        type === 'blog' ? inner : (relativeTo(blogFolder, path) ?? blogPath.exec(path)?.[1])
      const pagePath =
        postPath === undefined ? (/^(?:docs|src\/pages)\/(.+)$/.exec(path)?.[1] ?? inner) : ''
      const contentPath = postPath ?? pagePath
      if (contentPath === '') return skipReasons.outside
      if (contentPath.split('/').some((part) => part.startsWith('_'))) return skipReasons.parts
      const plugin = type ?? (postPath ? 'blog' : path.startsWith('docs/') ? 'docs' : 'pages')
      return {
        metadata: markUnpublished(
          metadata ?? new Map(),
          preferCertain(checkFile(plugin, contentPath), checkLocale(language)),
        ),
        kind: postPath === undefined ? 'page' : 'post',
        path: contentPath,
        language: language?.toLowerCase(),
        buildUrl: ({ slug }) => {
          const day = dateFromPath(contentPath)?.slice(0, 10).replaceAll('-', '/')
          const name = slug || [day ?? [], slugFromFile(contentPath)].flat().join('/')
          return [language ?? [], postPath === undefined ? [] : route, name].flat().join('/')
        },
      }
    },
  }
}
