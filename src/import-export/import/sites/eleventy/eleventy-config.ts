/**
 * Reads the folders and exclusions of an Eleventy site from its configuration and its build command.
 * Source: 11ty/eleventy src/Util/ProjectDirectories.js, src/EleventyFiles.js.
 */

import { posix } from 'node:path'
import type { CallExpression } from 'acorn'
import { unique } from '../../../../common/encoding/text.ts'
import { isHtmlName } from '../../source/file-names.ts'
import {
  findImportSource,
  parseScript,
  readScript,
  type Script,
} from '../scripts/script-modules.ts'
import { Resolver } from '../scripts/script-resolver.ts'
import {
  findCalls,
  findProperties,
  findString,
  getSource,
  listStrings,
  listUnknown,
  readExported,
  resolveAll,
  resolveDefault,
} from '../scripts/script-settings.ts'
import { getName, getParent } from '../scripts/script-syntax.ts'
import {
  asString,
  fromItems,
  fromPrimitive,
  getClosure,
  getOnly,
  getProperty,
  isNullish,
  isTruthy,
  listItems,
  listKeys,
  unset,
  type Values,
} from '../scripts/script-values.ts'
import {
  describeUnknown,
  describeUnreadable,
  normalizeFolder,
  readConfigFile,
  relativeTo,
  scriptNames,
  type Site,
  type DataFile,
  type SiteFolder,
} from '../site.ts'
import { isLayout } from '../theme-pages.ts'

/** Folders are relative to the site's root. */
export interface EleventyConfig extends Required<Pick<Site, 'templateFolders' | 'staticFolders'>> {
  readonly origin: string
  readonly script: Script
  readonly input: string
  readonly data: string
  readonly output: string
  readonly pathPrefix: string
  /** Globs from the ignore files and from `ignores.add()`. They ignore case. */
  readonly ignores: Values
  /** The extensions of templates. */
  readonly formats: Values
  readonly preprocessors: readonly CallExpression[]
  /** The endings of data files, in order of precedence from low to high. */
  readonly dataExtensions: readonly string[]
  /** Replaces the folder's name in the names of directory data files. */
  readonly dataBaseName: string | undefined
  /** Set if the configuration may hide any page. */
  readonly hiddenReason: string | undefined
}

export async function readEleventyConfig(folder: SiteFolder): Promise<EleventyConfig | undefined> {
  const manifest = parseScript({
    path: 'package.json',
    text: (await folder.readData('package.json')) ?? '{}',
  })
  const scripts = findProperties(manifest, 'scripts')
    .map((node) => getSource(manifest, node))
    .join()
  const commands = scripts.match(/(?<=[ "/])eleventy(?: [^"&|;]*|(?="[^:]))/g)?.join(' ')
  const readFlag = (name: string): string | undefined =>
    new RegExp(`--${name}[= ]'?([\\w.,/-]+)`).exec(commands ?? '')?.[1]
  const found = await readConfigFile(folder, [
    normalizeFolder(readFlag('config') ?? '.eleventy.js'),
    ...scriptNames('eleventy.config'),
    '.eleventy.cjs',
  ])
  if (found === undefined && commands === undefined) return undefined
  const script =
    found === undefined
      ? parseScript({ path: '', text: '' })
      : await readConfigScript(folder, found.path)
  const resolver = new Resolver({ usesDefaults: true })
  const exported = resolver.merge(
    getProperty(resolver.readExports(script.tree), 'config'),
    readExported(script, resolver),
  )
  const readOption = (name: string): Values => getProperty(exported, name)
  const readArguments = (method: string): Values =>
    resolveAll(findCalls(script, new RegExp(`\\b${method}$`)).map((call) => call.arguments[0]))
  // Plugins have options with the same name, so the exported one comes first.
  const dir =
    [readOption('dir'), ...findProperties(script, 'dir').map(resolveDefault)].find((values) =>
      values.some(({ kind }) => kind === 'object'),
    ) ?? readOption('dir')
  /** @returns undefined if the setting is unknown. */
  const readFolder = (setting: string, fallback: string): string | undefined => {
    const name = setting.toLowerCase()
    const [call] = findCalls(script, new RegExp(`\\bset${setting}Directory$`))
    const values = call ? resolveDefault(call.arguments[0]) : getProperty(dir, name)
    return readFlag(name) ?? (values.every(isNullish) ? fallback : asString(values))
  }
  const knownInput =
    readFolder('Input', '') ??
    folder.paths.find((path) => /(?:^|\/)_includes\//.test(path))?.replace(/_includes\/.*/, '')
  const input = normalizeFolder(knownInput)
  const inInput = (name: string): string => normalizeFolder(posix.join(input, name))
  const named = [readFolder('Includes', '_includes'), readFolder('Layouts', '')]
  const templateFolders = [
    ...named.map((name) => inInput(name ?? '_includes')),
    ...(named.includes(undefined) ? await findLayoutFolders(folder) : []),
  ]
  const formats =
    [
      fromPrimitive(readFlag('formats')),
      readArguments('setTemplateFormats'),
      readOption('templateFormats'),
    ].find((values) => !values.every(isNullish)) ?? unset
  const addedFormats = listItems(readArguments('addTemplateFormats'))
  const suffixes = readArguments('setDataFileSuffixes')
  const baseName = readArguments('setDataFileBaseName')
  const usesGitignore = isTruthy(readArguments('setUseGitIgnore')) !== false
  const ignorePaths = [
    '.eleventyignore',
    inInput('.eleventyignore'),
    ...(usesGitignore ? ['.gitignore'] : []),
  ]
  const ignoreFiles = (
    await Promise.all(unique(ignorePaths).map((path) => readConfigFile(folder, [path])))
  ).filter((file) => file !== undefined)
  const data = readFolder('Data', '_data')
  const reasons = [
    ...script.unreadable.filter((path) => !path.endsWith('.json')).map(describeUnreadable),
    ...ignoreFiles.flatMap((file) => file.hiddenReason ?? []),
    knownInput === undefined && describeUnknown('the input folder'),
    listUnknown([...suffixes, ...baseName]).length > 0 && describeUnknown('the name of data files'),
    data === undefined &&
      !folder.paths.some((path) => path.startsWith(`${inInput('_data')}/`)) &&
      describeUnknown('the data folder'),
  ]
  return {
    hiddenReason: reasons.find((reason) => reason !== false),
    ignores: [
      ...parseIgnoreFiles(ignoreFiles),
      ...readArguments('ignores\\.add'),
      ...readAssignedIgnores(script),
    ],
    formats: formats.flatMap((list) =>
      fromItems([isNullish(list) ? defaultFormats : listItems([list]), addedFormats]),
    ),
    preprocessors: findCalls(script, /\baddPreprocessor$/),
    dataExtensions: listDataExtensions(suffixes, readArguments('addDataExtension')),
    dataBaseName: asString(baseName),
    origin: found?.path ?? 'package.json',
    script,
    input,
    data: inInput(data ?? '_data'),
    output: normalizeFolder(readFolder('Output', '_site')),
    pathPrefix: normalizeFolder(findString(script, 'pathPrefix')),
    templateFolders: templateFolders.filter((name) => relativeTo(name, `${input}/`) === undefined),
    staticFolders: [[input, ''], ...listPassthroughCopies(script)],
  }
}

const defaultFormats = fromPrimitive('md,html,njk,liquid')

/** If the name of an imported module is computed or an alias, any module that can hide pages may be the one. */
async function readConfigScript(folder: SiteFolder, path: string): Promise<Script> {
  const script = await readScript(folder, path)
  const sources = script.modules.flatMap(({ nodes }) =>
    nodes.flatMap((node) => findImportSource(node) ?? []),
  )
  if (sources.every((node) => node.type === 'Literal' && !getName(node).startsWith('#')))
    return script
  const modules = [...script.modules]
  for (const other of folder.paths.filter((name) => name !== path && /\.[cm]?[jt]s$/.test(name)))
    if (
      /\.(?:addPreprocessor|addGlobalData|ignores\.add)\(/.test(
        (await folder.readData(other)) ?? '',
      )
    )
      modules.push(...(await readScript(folder, other)).modules)
  return { ...script, modules }
}

function parseIgnoreFiles(files: readonly DataFile[]): Values {
  const globs: string[] = []
  for (const { path, text } of files)
    for (const line of text.split('\n'))
      if (/^[^#!]/.test(line.trim())) globs.push(posix.join(posix.dirname(path), line.trim()))
  return globs.flatMap(fromPrimitive)
}

/** `config.ignores = new Set([…])` */
const readAssignedIgnores = (script: Script): Values =>
  resolveAll(
    findProperties(script, 'ignores').filter(
      (node) => getParent(node)?.type === 'AssignmentExpression',
    ),
  )

function listDataExtensions(suffixes: Values, added: Values): readonly string[] {
  const names = listUnknown(added).length > 0 ? ['yaml,yml,toml'] : listStrings(added)
  const formats = [...names.flatMap((text) => text.split(',')), 'json']
  return (suffixes.length === 0 ? ['.11tydata', ''] : listStrings(suffixes))
    .toReversed()
    .flatMap((suffix) =>
      [...formats, ...(suffix === '' ? [] : ['ts', 'js', 'mjs', 'cjs'])].map(
        (name) => `${suffix}.${name.trim()}`,
      ),
    )
}

/** Stands in for a computed setting. */
async function findLayoutFolders({ files, readData }: SiteFolder): Promise<readonly string[]> {
  const folders: string[] = []
  for (const { path } of files)
    if (isHtmlName(path) && isLayout(path, (await readData(path)) ?? ''))
      folders.push(normalizeFolder(posix.dirname(path)))
  return unique(folders)
}

/** `addPassthroughCopy({ 'src/static': '/' })` */
function listPassthroughCopies(script: Script): EleventyConfig['staticFolders'] {
  const calls = findCalls(script, /\baddPassthroughCopy$/).toSorted((a, b) => a.end - b.end)
  return resolveAll(
    calls.map((call) => call.arguments[0]),
    new Resolver({ usesDefaults: true }),
  ).flatMap((copies) =>
    listKeys([copies]).flatMap((from) => {
      const to = asString(getProperty([copies], from))
      return to === undefined
        ? []
        : [[normalizeFolder(from.replace(/[*{].*/, '')), normalizeFolder(to)] as const]
    }),
  )
}

/** The paired shortcodes whose function does not use its first parameter, which is the content. */
export function listHidingShortcodes(script: Script): readonly string[] {
  return findCalls(script, /\baddPaired\w*Shortcode$/).flatMap(
    ({ arguments: [name, callback] }) => {
      const node = getClosure(getOnly(resolveAll([callback])))?.node
      if (node === undefined) return []
      const [content] = node.params
      if (content !== undefined && content.type !== 'Identifier') return []
      const words = getSource(script, node.body).split(/[^\p{ID_Continue}$]+/u)
      const isUsed = words.some((word) => word === 'arguments' || word === content?.name)
      return isUsed ? [] : listStrings(resolveAll([name]))
    },
  )
}
