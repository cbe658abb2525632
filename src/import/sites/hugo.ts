/**
 * Hugo: `content/`, its sections and languages, and permalinks as the configuration has them.
 * Source: gohugo.io/configuration (permalinks, languages, ugly-urls), gohugo.io/content-management (page-bundles,
 * multilingual, urls), gohugoio/hugo tpl/tplimpl/embedded/templates/_default/rss.xml.
 */

import { runInNewContext } from 'node:vm'
import { isTable, type HeadTable, type HeadValue } from '../front-matter/head-values.ts'
import {
  namesOf,
  isYes,
  listAt,
  tableAt,
  textAt,
  withDefaults,
  textsAt,
} from '../front-matter/names.ts'
import { withReason } from '../front-matter/publication.ts'
import { withoutEnding } from '../source/text-names.ts'
import { slugOfName } from '../../../buckets/names.ts'
import {
  foldersAbove,
  sectionHeads,
  sectionSite,
  type SectionPlace,
  type TextRoot,
} from './sections.ts'
import { readConfig, plainFolder, type AddressFacts, type Site, type SiteFolder } from './site.ts'
import { datePart, fillPattern, feedIdsBelow, fits } from './patterns.ts'

/** The timeout for matching all `ignoreFiles` patterns. 10,000 paths take a few milliseconds. */
const ignoredFilesMs = 1_000

const endings = ['toml', 'yaml', 'yml', 'json']
const filesNamed = (name: string): readonly string[] => endings.map((ending) => `${name}.${ending}`)
const configFiles = ['hugo', 'config', 'config/_default/hugo', 'config/_default/config'].flatMap(
  filesNamed,
)

export async function openHugo(folder: SiteFolder): Promise<Site | undefined> {
  const config = await readConfig(folder, configFiles)
  // Zola's configuration has the same name, with `base_url` for `baseURL`.
  if (config === undefined || config.table.has('base_url')) return undefined
  const { table } = config
  const part = async (name: string): Promise<HeadTable | undefined> =>
    tableAt(table, name) ?? (await readConfig(folder, filesNamed(`config/_default/${name}`)))?.table
  const languages = await part('languages')
  const permalinks = await part('permalinks')
  const first = (textAt(table, 'defaultcontentlanguage') ?? 'en').toLowerCase()
  const known = new Set([...(languages?.keys() ?? []), first])
  const content = textAt(table, 'contentdir') ?? 'content'
  const languageRoots = [...known].flatMap((language) => {
    const own = textAt(tableAt(languages, language), 'contentdir')
    return own === undefined ? [] : [{ folder: plainFolder(own), language }]
  })
  const isUgly = table.get('uglyurls')
  const isFirstInFolder = isYes(table.get('defaultcontentlanguageinsubdir'))
  const sections = [table, tableAt(table, 'params')].flatMap((each) =>
    textsAt(each, 'mainsections'),
  )
  const mounted = contentMounts(await part('module'))
  const paths = folder.files.map(({ path }) => path)
  const ignored = ignoredFiles(paths, table, mounted)
  const heads = await sectionHeads(folder, plainFolder(content))
  const disabled = listAt(table, 'disablelanguages')
    .flatMap(namesOf)
    .map((name) => name.toLowerCase())
  const site = sectionSite(folder.files, {
    inherited: (path, language, file) => {
      const isHidden =
        disabled.includes(language ?? first) ||
        isYes(tableAt(languages, language ?? first)?.get('disabled'))
      const reason = ignored(file) ?? (isHidden ? 'its language is disabled' : undefined)
      // `cascade` supplies front matter from the configuration and from every parent section.
      const cascades = [table, ...foldersAbove(path).map((above) => heads.get(above))]
      const entries = cascades.flatMap((each) => [...cascadeFor(path, each?.get('cascade'))])
      return withReason(new Map(entries), reason)
    },
    seen: {
      origin: config.path,
      text: `detected a Hugo site; old URLs follow ${permalinks === undefined ? 'its folder structure' : 'its permalink settings'}${config.problem}`,
    },
    zone: textAt(table, 'timezone'),
    // Matches Hugo's feed template. Older versions had `author` outside `params`.
    author: [tableAt(table, 'params'), table].flatMap((each) => namesOf(each?.get('author')))[0],
    roots: [{ folder: plainFolder(content), language: undefined }, ...languageRoots, ...mounted],
    languages: { known, first },
    postFolders: new Set(sections.map((name) => name.toLowerCase())),
    address: (place, facts) => {
      const path = pathOf(place, facts, permalinks)
      if (path === undefined) return undefined
      const isFile = isYes(
        isTable(isUgly) ? isUgly.get(place.folders[0]?.toLowerCase() ?? '') : isUgly,
      )
      const language = place.language ?? (isFirstInFolder ? first : '')
      return `${language}/${path.replace(/\/$/, '')}${isFile ? '.html' : ''}`
    },
  })
  return { ...site, ...feedIdsBelow(textAt(table, 'baseurl')) }
}

function cascadeFor(path: string, cascade: HeadValue | undefined): HeadTable {
  const each = isTable(cascade) ? [cascade] : typeof cascade === 'object' ? cascade : []
  return each.filter(isTable).reduce<HeadTable>((all, settings) => {
    const target = tableAt(settings, 'target') ?? tableAt(settings, '_target')
    const within = textAt(target, 'path')?.replace(/^\/+/, '')
    const kind = textAt(target, 'kind') ?? 'page'
    const stem = withoutEnding(path).replace(/\/index$/, '')
    const isMeant = kind.includes('page') && (within === undefined || fits(within, stem))
    return isMeant ? withDefaults(settings, all) : all
  }, new Map())
}

/** Since version 0.131, `permalinks` has one table per page kind. */
function pathOf(
  place: SectionPlace,
  facts: AddressFacts,
  permalinks: HeadTable | undefined,
): string | undefined {
  const section = place.folders[0]?.toLowerCase() ?? '/'
  const pattern = textAt(tableAt(permalinks, 'page'), section) ?? textAt(permalinks, section)
  const folders = place.folders.map(slugOfName)
  if (pattern === undefined) return [...folders, facts.slug || slugOfName(place.name)].join('/')
  const [title, name] = [slugOfName(facts.title), slugOfName(place.name)]
  const values = new Map([
    ['section', folders[0] ?? ''],
    ['title', title],
    ['slug', facts.slug || title],
    ['filename', name],
    ['slugorfilename', facts.slug || name],
  ])
  return fillPattern(pattern, (token, slice) => {
    if (token === 'sections') return sliced(folders, slice).join('/')
    return (
      values.get(token.replace('contentbasename', 'filename')) ??
      datePart(token, facts.written)?.toLowerCase()
    )
  })
}

/** Hugo's slices: `[1:]`, `[:2]`, `[0]`, `[last]`. */
function sliced(folders: readonly string[], slice: string | undefined): readonly string[] {
  if (slice === undefined) return folders
  const at = (text: string): number => (text === 'last' ? folders.length - 1 : Number(text))
  const [from = '', to] = slice.split(':')
  if (to === undefined) return folders.slice(at(from), at(from) + 1)
  return folders.slice(from === '' ? 0 : at(from), to === '' ? undefined : at(to))
}

/** A folder that is mounted below `content`. */
interface Mount extends TextRoot {
  /** @param path - relative to the mounted folder. */
  readonly isIn: (path: string) => boolean
}

/** The `[[module.mounts]]` below `content`. Where there is one, `content` itself is not read unless mounted. */
function contentMounts(module: HeadTable | undefined): readonly Mount[] {
  return listAt(module, 'mounts').flatMap((mount) => {
    const table = isTable(mount) ? mount : undefined
    const folder = plainFolder(textAt(table, 'source'))
    const target = plainFolder(textAt(table, 'target'))
    if (folder === '' || !/^content(?:\/|$)/.test(target)) return []
    const language = textAt(table, 'lang')?.toLowerCase()
    return [{ folder, language, within: target.slice('content/'.length), isIn: filterOf(table) }]
  })
}

/** Newer versions use `files` for both includes and excludes: `! drafts/**` excludes. */
function filterOf(mount: HeadTable | undefined): (path: string) => boolean {
  const files = textsAt(mount, 'files').map((each) => each.trim())
  const not = files.filter((each) => each.startsWith('!')).map((each) => each.slice(1).trim())
  const included = [...textsAt(mount, 'includefiles'), ...files.filter((each) => !/^!/.test(each))]
  const excluded = textsAt(mount, 'excludefiles')
  const isOneOf = (patterns: readonly string[], path: string): boolean =>
    withFolders(path).some((each) => patterns.some((pattern) => fitsFile(pattern, each)))
  return (path) =>
    !isOneOf(not, path) &&
    (isOneOf(included, path) || (included.length === 0 && !isOneOf(excluded, path)))
}

/** Hugo allows `**` beside other characters: `**.md`. */
function fitsFile(pattern: string, path: string): boolean {
  const parted = pattern
    .toLowerCase()
    .replace(/^\/+|\/+$/g, '')
    .replace(/([^/*])\*\*(?!\*)/g, '$1*/**')
    .replace(/\*\*(?=[^/*])/g, '**/*')
  return fits(parted, path.toLowerCase())
}

/**
 * Which files a Hugo site ignores: by `ignoreFiles`, and by the filters of its mounts.
 *
 * Invariant: if the patterns take too long, all files count as ignored, so that nothing becomes public by mistake.
 *
 * Source: gohugoio/hugo source/sourceSpec.go, modules/config.go, hugofs/glob/filename_filter.go.
 *
 * @returns a function that gives the reason a file is ignored, or undefined if it is not.
 */
function ignoredFiles(
  paths: readonly string[],
  config: HeadTable,
  mounts: readonly Mount[],
): (path: string) => string | undefined {
  const byName = ignoredByName(paths, textsAt(config, 'ignorefiles'))
  return (path) => {
    if (byName(path)) return 'it matches ignoreFiles'
    const around = mounts.filter(({ folder }) => path.startsWith(`${folder}/`))
    const isMounted = around.some(({ folder, isIn }) => isIn(path.slice(folder.length + 1)))
    if (mounts.length === 0 || isMounted) return undefined
    return around.length === 0 ? 'its folder is not mounted' : 'its mount excludes it'
  }
}

function ignoredByName(
  paths: readonly string[],
  patterns: readonly string[],
): (path: string) => boolean {
  if (patterns.length === 0) return () => false
  const tests = patterns.map(testOf)
  const isIgnored = (path: string): boolean =>
    withFolders(path).some((each) => tests.some((test) => test(each)))
  try {
    // The `vm` timeout can interrupt a regular expression. No code from the site is executed.
    const work = (): Set<string> => new Set(paths.filter(isIgnored))
    const timeout = ignoredFilesMs
    const found = runInNewContext('work()', { work }, { timeout }) as ReadonlySet<string>
    return (path) => found.has(path)
  } catch {
    return () => true
  }
}

/** Compiles a Go regular expression, falling back to a glob, which people often write instead: `*.bak`. */
function testOf(pattern: string): (path: string) => boolean {
  const [, flags = '', rest = ''] = /^(?:\(\?([ims]+)\))?([^]*)$/.exec(pattern) ?? []
  const words = rest
    .replace(/\(\?P</g, '(?<')
    .replace(/\\A/g, '^')
    .replace(/\\z/g, '$')
  try {
    const expression = new RegExp(words, [...new Set(flags)].join(''))
    // Hugo matches the absolute path.
    return (path) => expression.test(`/${path}`)
  } catch {
    return (path) => fitsFile(pattern, path) || fitsFile(`**/${pattern}`, path)
  }
}

/** A path and all folders above it: an ignored folder hides what is in it. */
function withFolders(path: string): readonly string[] {
  return [...foldersAbove(path).slice(1), path]
}
