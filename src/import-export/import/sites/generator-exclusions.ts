/** The settings with which the generators in `simple-generators.ts` leave out content. */

import { posix } from 'node:path'
import {
  flattenFields,
  getList,
  getString,
  getStrings,
  getTable,
  isTrue,
  withDefaults,
} from '../front-matter/accessors.ts'
import { isTable, type MetadataTable } from '../front-matter/parse-metadata.ts'
import { preferCertain } from '../front-matter/publication.ts'
import { createGatsbyCheck } from './gatsby-visibility.ts'
import { defaultsFor } from './jekyll.ts'
import { checkPublishFlag } from './obsidian.ts'
import { findExclusion, matchesGlob, matchesWildcard } from './patterns.ts'
import { readScript, type Script } from './scripts/script-modules.ts'
import { Resolver } from './scripts/script-resolver.ts'
import {
  checkExclusions,
  checkInclusions,
  checkSyntax,
  findCalls,
  findOwners,
  findProperties,
  listStrings,
  readExported,
  resolveAll,
} from './scripts/script-settings.ts'
import {
  asString,
  fromPrimitive,
  getOnly,
  getProperty,
  isExactly,
  isNullish,
  listItems,
  type Values,
} from './scripts/script-values.ts'
import {
  describeUnknown,
  describeUnreadable,
  normalizeFolder,
  readConfig,
  readConfigFile,
  relativeTo,
  type DataFile,
  type SiteFile,
  type SiteFolder,
} from './site.ts'
import { listAncestors } from './sections.ts'

/**
 * @param path - relative to the content folder.
 * @returns the reason if the file may not have been built.
 */
type CheckFile = (path: string, metadata: MetadataTable, file: SiteFile) => string | undefined

/**
 * @param config - has a table if it is YAML.
 * @param root - the content folder.
 */
export type ReadExclusions = (
  config: DataFile & { readonly table: MetadataTable | undefined },
  folder: SiteFolder,
  root: string,
) => Promise<CheckFile>

/** A top-level setting, which may also come from a configuration that this one extends. */
const readSetting = (script: Script, name: string): Values => [
  ...getProperty(readExported(script), name),
  ...resolveAll(findProperties(script, name)),
]

export const readVitePressExclusions: ReadExclusions = async (config, folder) => {
  const script = await readScript(folder, config.path)
  const globs = readSetting(script, 'srcExclude')
  const source = asString(
    getProperty(readExported(script, new Resolver({ usesDefaults: true })), 'srcDir', () =>
      fromPrimitive(''),
    ),
  )
  return (path) => {
    const reason = checkSyntax(script) ?? checkExclusions('srcExclude', globs, path)
    if (reason !== undefined || source === undefined) return reason ?? describeUnknown('srcDir')
    return source.startsWith('..') || relativeTo(normalizeFolder(source), path)
      ? undefined
      : 'it is outside srcDir'
  }
}

export const readVuePressExclusions: ReadExclusions = async (config, folder) => {
  const script = await readScript(folder, config.path)
  // Version 1 calls the setting `patterns`.
  const globs = [
    ...readSetting(script, 'pagePatterns'),
    ...getProperty(readExported(script), 'patterns'),
  ]
  return (path) => checkSyntax(script) ?? checkInclusions('pagePatterns', globs, path)
}

export const readGatsbyExclusions: ReadExclusions = async (config, folder) => {
  const script = await readScript(folder, config.path)
  const known = listStrings(resolveAll(findProperties(script, 'ignore')))
  // Other plugins have an option of the same name.
  const globs = resolveAll(findOwners(script, 'resolve'))
    .filter((plugin) =>
      /^gatsby-(?:source-filesystem|plugin-page-creator)$/.test(
        asString(getProperty([plugin], 'resolve')) ?? '',
      ),
    )
    .flatMap((plugin) => getProperty(getProperty([plugin], 'options'), 'ignore'))
  const checkPage = await createGatsbyCheck(folder)
  return (path, metadata, file) =>
    preferCertain(
      checkSyntax(script),
      findExclusion(known, path),
      checkExclusions('ignore', globs, path),
      checkPage({ ...file, metadata }),
    )
}

export const readQuartzExclusions: ReadExclusions = async (config, folder) => {
  if (config.table !== undefined) {
    const globs = flattenFields(config.table).flatMap(([name, glob]) =>
      name.endsWith('ignorepatterns') ? glob : [],
    )
    const isOptIn = getList(config.table, 'plugins')
      .filter(isTable)
      .some(
        (plugin) =>
          /explicit-?publish/i.test(getString(plugin, 'source') ?? '') &&
          getString(plugin, 'enabled') !== 'false',
      )
    return (path, metadata) =>
      findExclusion(globs, path) ?? (isOptIn ? checkPublishFlag(metadata) : undefined)
  }
  const script = await readScript(folder, config.path)
  // The other modules are Quartz itself.
  const own = { modules: script.modules.slice(0, 1) }
  const globs = [
    ...getProperty(getProperty(readExported(script), 'configuration'), 'ignorePatterns'),
    ...resolveAll(findProperties(own, 'ignorePatterns')),
  ]
  const isOptIn = findCalls(own, /\bExplicitPublish$/).length > 0
  return (path, metadata) =>
    checkSyntax(script) ??
    (isOptIn ? checkPublishFlag(metadata) : undefined) ??
    checkExclusions('ignorePatterns', globs, path)
}

export const readMkDocsExclusions: ReadExclusions = async ({ text, table }, folder, root) => {
  const parentPath = getString(table, 'inherit')
  const parent =
    parentPath === undefined ? undefined : await readConfig(folder, [posix.normalize(parentPath)])
  const globs = ['exclude_docs', 'draft_docs'].flatMap((name) =>
    (getString(table, name) ?? getString(parent?.table, name) ?? '').split('\n'),
  )
  const [variable] = /^(?:exclude|draft)_docs(?=: *!ENV)/m.exec(text) ?? []
  const reason =
    parentPath && !parent
      ? describeUnreadable(parentPath)
      : (parent?.hiddenReason ?? (variable && describeUnknown(variable)))
  const checkFolders = await readFolderDrafts(folder, root, ['.meta.yml'])
  const pluginGlobs = flattenFields(table?.get('plugins') ?? []).filter(
    ([name]) => name === 'exclude.glob',
  )
  return (path, metadata) =>
    pluginGlobs.some(([, glob]) => matchesWildcard(glob, path))
      ? 'it matches a glob of the exclude plugin'
      : (findExclusion(globs, path) ?? checkFolders(path, metadata) ?? reason)
}

export const readQuartoExclusions: ReadExclusions = async ({ table }, folder, root) => {
  const profiles = ['production', ...getStrings(getTable(table, 'profile'), 'default')]
  const paths = [
    ...getStrings(table, 'metadata-files'),
    ...profiles.map((name) => `_quarto-${name}.yml`),
  ]
  const included = await Promise.all(
    paths.map((path) => readConfig(folder, [posix.normalize(path)])),
  )
  const drafts = [{ table }, ...included].flatMap((file) =>
    getStrings(getTable(file?.table, 'website'), 'drafts'),
  )
  const reason = included.find((file) => file?.hiddenReason)?.hiddenReason
  const checkFolders = await readFolderDrafts(folder, root, ['_metadata.yml', '_metadata.yaml'])
  return (path, metadata) =>
    /(?:^|\/)_/.test(path)
      ? 'Quarto ignores names that start with _'
      : (findExclusion(drafts, path) ?? checkFolders(path, metadata) ?? reason)
}

export const readBridgetownExclusions: ReadExclusions = async (
  { table = new Map() },
  folder,
  root,
) => {
  const checkFolders = await readFolderDrafts(
    folder,
    root,
    ['_defaults.yml', '_defaults.yaml', '_defaults.json'],
    'published',
  )
  return (path, metadata) => {
    const [, collection = 'pages'] = /^_([^/]+)\//.exec(path) ?? []
    const settings = getTable(getTable(table, 'collections'), collection)
    if (settings && !/^(?:posts|pages)$/.test(collection) && !isTrue(settings.get('output')))
      return `output is not true for the collection ${collection}`
    if (isDraftByDefault(metadata, defaultsFor(path, collection, table)))
      return 'defaults marks it as a draft'
    return findExclusion(getStrings(table, 'exclude'), path) ?? checkFolders(path, metadata)
  }
}

/** The first rule that matches a file applies. */
export const readNanocExclusions: ReadExclusions = async (_config, folder) => {
  const file = await readConfigFile(folder, ['Rules', 'rules', 'Rules.rb', 'rules.rb'])
  const rules = [
    ...(file?.text ?? '').matchAll(/^[ \t]*(ignore|compile)[ (]+(?:["']([^"'\n]+)["'])?/gm),
  ]
  return (path) => {
    const [, action, pattern] =
      rules.find(([, name, glob]) =>
        glob === undefined ? name === 'compile' : matchesGlob(glob, `/${path}`),
      ) ?? []
    return action === 'ignore' ? `the site excludes ${pattern}` : file?.hiddenReason
  }
}

function isDraftByDefault(metadata: MetadataTable, defaults: MetadataTable): boolean {
  const merged = withDefaults(metadata, defaults)
  return isTrue(merged.get('draft')) || getString(merged, 'published') === 'false'
}

/**
 * @param names - of the file that has the front matter defaults of its folder.
 * @param key - overrides them.
 */
async function readFolderDrafts(
  folder: SiteFolder,
  root: string,
  names: readonly string[],
  key = 'draft',
): Promise<(path: string, metadata: MetadataTable) => string | undefined> {
  const reasons = new Map<string, string | undefined>()
  for (const above of new Set(
    folder.files.flatMap(({ path }) => listAncestors(relativeTo(root, path) ?? '')),
  )) {
    const file = await readConfig(
      folder,
      names.map((name) => posix.join(root, above, name)),
    )
    if (file !== undefined)
      reasons.set(
        above,
        isDraftByDefault(new Map(), file.table)
          ? `${file.path} marks it as a draft`
          : file.hiddenReason,
      )
  }
  return (path, metadata) =>
    metadata.has(key)
      ? undefined
      : preferCertain(...listAncestors(path).map((above) => reasons.get(above)))
}

export const readMdBookExclusions: ReadExclusions = async (_config, folder, root) => {
  const summary = await readConfigFile(folder, [`${root}/SUMMARY.md`])
  const links = summary?.text
    .replace(/<!--[^]*?(?:-->|$)/g, '')
    .matchAll(/\]\(<?([^\n[\]]{1,500}?\.md)\b/g)
  const chapters = new Set(
    Array.from(links ?? [], ([, path = '']) => posix.normalize(path.trim().replaceAll('%20', ' '))),
  )
  return (path) =>
    summary === undefined || chapters.has(path)
      ? undefined
      : (summary.hiddenReason ?? 'it is not in SUMMARY.md')
}

/** @returns a function of the plugin (`blog`, `docs` or `pages`) and the path within its folder. */
export function readDocusaurusExclusions(
  script: Script,
): (plugin: string, path: string) => string | undefined {
  const known = listStrings(resolveAll(findProperties(script, 'exclude')))
  const config = readExported(script)
  // An entry is a name, or a name and its options.
  const listEntries = (key: string): Values => listItems(getProperty(config, key))
  const checks = new Map(
    ['blog', 'docs', 'pages'].map((plugin) => {
      const standalone = listEntries('plugins').filter((entry) =>
        listStrings([entry]).some((name) => name.includes(`content-${plugin}`)),
      )
      const preset = getProperty(getProperty(listEntries('presets'), '1'), plugin)
      const options = [...preset, ...getProperty(standalone, '1')].filter(
        (item) => isNullish(getOnly(getProperty([item], 'id')) ?? item) || item.kind === 'unknown',
      )
      const isDisabled =
        !script.text.includes(`content-${plugin}`) &&
        preset.some((item) => isExactly([item], false))
      const exclude = getProperty(options, 'exclude')
      const include = getProperty(options, 'include')
      const check = (path: string): string | undefined =>
        isDisabled
          ? `the ${plugin} plugin is disabled`
          : preferCertain(
              checkExclusions('exclude', exclude, path),
              checkInclusions('include', include, path),
            )
      return [plugin, check]
    }),
  )
  return (plugin, path) =>
    checkSyntax(script) ?? findExclusion(known, path) ?? checks.get(plugin)?.(path)
}
