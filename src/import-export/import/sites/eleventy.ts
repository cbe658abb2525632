/**
 * Reads an Eleventy site's input folder and its data cascade:
 *
 *     blog/blog.json < blog/2020/2020.json < blog/2020/hello.json < the front matter of blog/2020/hello.md
 *
 * Configuration and data in JavaScript are not run, only searched for the content folder and for drafts.
 *
 * Source: 11ty.dev/docs (data-cascade, data-template-dir, permalinks, dates, ignores).
 */

import { pluralise } from '../../../common/text.ts'
import { slugFromFile } from '../front-matter/post-paths.ts'
import { isTable, parseMetadata, type MetadataTable } from '../front-matter/parse-metadata.ts'
import { readNames, getString, getList } from '../front-matter/accessors.ts'
import { slugFromImportedName } from '../../../../buckets/names.ts'
import { readFirstFile, normalizeFolder, inferContentType, skipReasons } from './site.ts'
import type { PermalinkValues, ClassifiedFile, Site, SiteFolder, SiteFile } from './site.ts'
import { hasOwnText, isTemplate, toListingDraft } from './theme-pages.ts'
import { matchesGlob, readListedStrings, replaceAllOrFail, strftime } from './patterns.ts'
import { markUnpublished } from '../front-matter/publication.ts'

const configFiles = [
  ...['eleventy.config.js', 'eleventy.config.mjs', 'eleventy.config.cjs', 'eleventy.config.ts'],
  '.eleventy.js',
]
const dataExtensions = ['.json', '.11tydata.json', '.11tydata.js', '.11tydata.mjs', '.11tydata.cjs']
/** Tags that only define collections for templates. */
const collections = /^(?:all|nav|posts?|pages?)$/i
/** Template folders. Other folders starting with `_`, such as `_posts`, hold ordinary content. */
const templates = /^_(?:includes?|layouts?|data|site|components?|partials?|templates?|tests?)$/i
const postTag = /^(?:posts?|blog|articles?)$/i

interface Eleventy {
  /** The input folder: empty, or with a trailing slash. */
  readonly input: string
  readonly data: ReadonlyMap<string, MetadataTable>
  readonly ignored: readonly string[]
  /** Globs from `.eleventyignore` and from `ignores.add()`, relative to the site's folder. */
  readonly excluded: readonly string[]
  readonly hasFolders: boolean
}

export async function openEleventy(folder: SiteFolder): Promise<Site | undefined> {
  const found = await readFirstFile(folder, configFiles)
  if (found === undefined) return undefined
  const { path: origin, text: config } = found
  const setting = /\b(?:input\s*:|setInputDirectory\()\s*["'`]([\w./-]+)["'`]/
  // If the configuration computes the input folder, assume it is the one that contains `_includes`.
  const layout = folder.files.find(({ path }) => /(?:^|\/)_includes\//.test(path))?.path
  const guessed = /\binput\s*:/.test(config) ? layout?.replace(/_includes\/.*/, '') : undefined
  const input = normalizeFolder(setting.exec(config)?.[1] ?? guessed)
  const data = await readDataFiles(folder)
  const ignored = (await folder.readData('.eleventyignore')) ?? ''
  const eleventy: Eleventy = {
    input: input === '' ? '' : `${input}/`,
    data,
    ignored: ignored.split('\n').map((line) => line.trim().replace(/^\.?\/+|\/?\**$/g, '')),
    excluded: [
      ...ignored.split('\n'),
      ...readListedStrings(config, /^(?![ \t]*\/\/).{0,80}\bignores\.add\(([^()]{0,500})\)/gm),
    ].map((pattern) => pattern.trim().replace(/^\.?\/+/, '')),
    hasFolders: folder.files.some(({ path }) => path.slice(input.length + 1).includes('/')),
  }
  return {
    detection: {
      origin,
      text: `detected an Eleventy site with ${pluralise(data.size, 'data file')}; JavaScript is not evaluated`,
    },
    isLiquid: true,
    classify: (text) => classifyFile(eleventy, text),
  }
}

/** Reads the data files that apply to existing content, skipping invalid ones. */
async function readDataFiles(folder: SiteFolder): Promise<ReadonlyMap<string, MetadataTable>> {
  const data = new Map<string, MetadataTable>()
  const wanted = new Set(folder.files.flatMap(({ path }) => listDataPaths(path)))
  for (const path of wanted) {
    if (!folder.dataFiles.has(path)) continue
    const text = (await folder.readData(path)) ?? ''
    const read = path.endsWith('.json') ? parseMetadata(text, 'JSON') : undefined
    if (read === undefined || read.kind === 'metadata')
      data.set(path, read?.metadata ?? extractLiterals(text))
  }
  return data
}

/** Extracts the literal visibility settings from a JavaScript data file. */
function extractLiterals(script: string): MetadataTable {
  const setting =
    /\b(draft|published|permalink|eleventyExcludeFromCollections)["']?\s*:\s*["']?(true|false)\b/g
  return new Map(
    [...script.matchAll(setting)].map(([, name = '', value = '']) => [name.toLowerCase(), value]),
  )
}

/** Lists a post's data files, outermost first. Later ones override earlier ones. */
function listDataPaths(path: string): readonly string[] {
  const parts = path.split('/').slice(0, -1)
  const stems = parts.map((name, depth) => `${parts.slice(0, depth + 1).join('/')}/${name}`)
  return [...stems, path.replace(/\.\w+$/, '')].flatMap((stem) =>
    dataExtensions.map((extension) => stem + extension),
  )
}

function classifyFile(eleventy: Eleventy, text: SiteFile): ClassifiedFile | string {
  const { input, data, ignored, hasFolders } = eleventy
  const path = text.path.slice(input.length)
  const folders = path.split('/').slice(0, -1)
  const isOutside =
    !text.path.startsWith(input) ||
    folders.some((folder) => templates.test(folder)) ||
    ignored.some((item) => item !== '' && (text.path === item || text.path.startsWith(`${item}/`)))
  // A top-level file without front matter is probably a README.
  if (isOutside || (folders.length === 0 && text.metadata === undefined)) return skipReasons.outside
  if (/^404\.\w+$/.test(path)) return skipReasons.errors
  const declared: MetadataTable = text.metadata ?? new Map()
  const cascade = [...listDataPaths(text.path).flatMap((item) => data.get(item) ?? []), declared]
  const all = cascade.reduce((base, override) => deepMerge(base, override))
  const tags = readNames(all.get('tags')).flatMap((tag) => tag.split(','))
  const metadata = new Map([...all, ['tags', tags.filter((tag) => !collections.test(tag.trim()))]])
  if (isTemplate(path, text.body)) return skipReasons.templates
  const isList =
    (metadata.has('pagination') && /\{%-?\s*for\s/.test(text.body)) ||
    /\{%-?\s*for\s+\w+\s+in\s+(?:collections|pagination)\b/.test(text.body)
  if ((isList && !hasOwnText(text.body)) || text.body.trim() === '') return skipReasons.lists
  const hasPostTag = tags.some((tag) => postTag.test(tag.trim()))
  const pattern = eleventy.excluded.find(
    (glob) => glob !== '' && matchesGlob(`${glob.replace(/\/$/, '')}/**`, text.path),
  )
  const file: ClassifiedFile = {
    metadata: markUnpublished(metadata, pattern && `the site excludes ${pattern}`),
    kind: hasPostTag ? 'post' : inferContentType(folders, path, metadata, { hasFolders }),
    path,
    buildUrl: (permalinkValues) => buildOldUrl(path, metadata, permalinkValues),
  }
  return isTable(metadata.get('pagination')) ? toListingDraft(file) : file
}

/** Concatenates lists and merges tables recursively. */
function deepMerge(base: MetadataTable, override: MetadataTable): MetadataTable {
  const all = new Map(base)
  for (const [name, value] of override) {
    const old = base.get(name)
    if (isTable(old) && isTable(value)) all.set(name, deepMerge(old, value))
    else
      all.set(
        name,
        Array.isArray(old) && Array.isArray(value)
          ? [...getList(base, name), ...getList(override, name)]
          : value,
      )
  }
  return all
}

/** `permalink` is a template; only the usual expressions are evaluated. */
function buildOldUrl(
  path: string,
  metadata: MetadataTable,
  permalinkValues: PermalinkValues,
): string | undefined {
  const permalink = getString(metadata, 'permalink')
  const stem = path.replace(/\.\w+$/, '').replace(/(?:^|\/)index$/, '')
  const fileSlug = slugFromFile(path)
  if (permalink === undefined) return `${stem.split('/').slice(0, -1).join('/')}/${fileSlug}/`
  if (/^false$/i.test(permalink) || permalink.includes('{%')) return undefined
  const variables = new Map(
    Object.entries({
      'page.fileSlug': fileSlug,
      'page.filePathStem': stem,
      title: permalinkValues.title,
    }),
  )
  return replaceAllOrFail(permalink, /\{\{([^{}]{1,200})\}\}/g, ([, expression = '']) => {
    const [name = '', filter = ''] = expression.split('|').map((part) => part.trim())
    const [, format] = /^date\s*:?\s*\(?["']([^"']+)["']\)?$/.exec(filter) ?? []
    if (format !== undefined) return strftime(format, permalinkValues.localTime)
    const text = variables.get(name) ?? getString(metadata, name.toLowerCase())
    if (text === undefined || filter === '') return text
    return /^(?:slug|slugify|slugify\(\))$/.test(filter) ? slugFromImportedName(text) : undefined
  })
}
