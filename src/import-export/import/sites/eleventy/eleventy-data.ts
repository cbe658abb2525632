/**
 * Loads the sources of Eleventy's data cascade: global data, layouts, and directory and template data files.
 * Source: 11ty/eleventy src/Data/TemplateData.js.
 */

import { posix } from 'node:path'
import { readFrontMatter } from '../../front-matter/front-matter.ts'
import {
  parseMetadata,
  type MetadataTable,
  type MetadataValue,
} from '../../front-matter/parse-metadata.ts'
import { compileLayout, type LayoutTest } from './eleventy-conditions.ts'
import type { EleventyConfig } from './eleventy-config.ts'
import { parseScript, readScript } from '../scripts/script-modules.ts'
import { translatePermalink } from '../scripts/script-permalinks.ts'
import { Resolver } from '../scripts/script-resolver.ts'
import {
  findCalls,
  findProperties,
  listStrings,
  listUnknown,
  readExported,
  resolveAll,
  resolveDefault,
  toMetadata,
} from '../scripts/script-settings.ts'
import {
  asString,
  createObject,
  fromMetadata,
  fromPrimitive,
  fromRecord,
  getProperty,
  unknown,
  unset,
  type Values,
} from '../scripts/script-values.ts'
import { findVariable } from '../scripts/script-variables.ts'
import { relativeTo, type SiteFolder } from '../site.ts'

export interface DataSource {
  /** The known fields. Those of a script are limited to what URLs and templates need. */
  readonly metadata: MetadataTable
  /** All of its data, including functions and unknown values. */
  readonly read: (resolver: Resolver) => Values
}

export interface GlobalSource extends DataSource {
  /** The top-level key that it sets. Undefined if that is computed. */
  readonly key: string | undefined
  readonly text: string
}

interface Layout {
  readonly text: string | undefined
  readonly read: DataSource['read']
  readonly showsContent: LayoutTest
}

export interface EleventyData {
  readonly globals: readonly GlobalSource[]
  readonly fileCount: number
  /** A page's data files, outermost first. Later ones override earlier ones. */
  readonly listFiles: (path: string) => readonly DataSource[]
  /** By the names with which pages refer to them. */
  readonly layouts: ReadonlyMap<string, Layout>
}

/** Sites keep a few short files of settings in the data folder. The values of any further ones are unknown. */
const globalFilesMax = 100
const scriptName = /\.[cm]?[jt]s$/
const unknownSource: DataSource = { metadata: new Map(), read: () => unknown }

export async function readEleventyData(
  folder: SiteFolder,
  config: EleventyConfig,
): Promise<EleventyData> {
  const existing = new Set(folder.paths)
  const files = new Map<string, DataSource>()
  for (const path of new Set(
    folder.files.flatMap((file) =>
      listDataPaths(config, file.path).filter((name) => existing.has(name)),
    ),
  )) {
    if (scriptName.test(path)) {
      const script = await readScript(folder, path)
      files.set(path, {
        metadata: extractPermalink(readExported(script)),
        read: (resolver) => readExported(script, resolver),
      })
    } else files.set(path, parseDataFile(path, await folder.readData(path)))
  }
  return {
    globals: await readGlobals(folder, config),
    fileCount: files.size,
    listFiles: (path) => listDataPaths(config, path).flatMap((name) => files.get(name) ?? []),
    layouts: await readLayouts(folder, config),
  }
}

function listDataPaths(
  { dataExtensions, dataBaseName }: EleventyConfig,
  path: string,
): readonly string[] {
  const parts = path.split('/').slice(0, -1)
  const stems = parts.map(
    (name, depth) => `${parts.slice(0, depth + 1).join('/')}/${dataBaseName ?? name}`,
  )
  return [dataBaseName ?? [], stems, path.replace(/\.\w+$/, '')]
    .flat()
    .flatMap((stem) => dataExtensions.map((extension) => stem + extension))
}

function parseDataFile(path: string, text: string | undefined): DataSource {
  if (text === undefined) return unknownSource
  const language = path.endsWith('.json') ? 'JSON' : path.endsWith('.toml') ? 'TOML' : 'YAML'
  const parsed = parseMetadata(text.trim() === '' && language === 'JSON' ? '{}' : text, language)
  if (parsed.kind !== 'metadata') return unknownSource
  const { metadata } = parsed
  const isList = language === 'JSON' && text.trimStart().startsWith('[')
  const values = isList ? fromMetadata([...metadata.values()]) : restoreTypes(metadata, text)
  return { metadata, read: () => values }
}

/** Parsed metadata does not distinguish `false` from the truthy string `"false"`, so the source decides. */
export function restoreTypes(metadata: MetadataTable, source: string): Values {
  const fields = source.matchAll(/(?:^|[{,]\s*)["']?([\w-]+)["']? *[:=] *["']false["']/gim)
  const quoted = new Set([...fields].map(([, key = '']) => key.toLowerCase()))
  return createObject(
    (key) => {
      const value = metadata.get(key.toLowerCase())
      return typeof value === 'string' && quoted.has(key.toLowerCase())
        ? fromPrimitive(value)
        : fromMetadata(value)
    },
    [...metadata.keys()],
  )
}

async function readGlobals(
  folder: SiteFolder,
  { data, script }: EleventyConfig,
): Promise<readonly GlobalSource[]> {
  const globals: GlobalSource[] = []
  const unread = new Set<string>()
  const add = (
    keys: readonly string[],
    readValue: DataSource['read'],
    text = '',
    known?: MetadataValue,
  ): void => {
    const [key = ''] = keys
    const read = (resolver: Resolver): Values =>
      keys.reduceRight((inner, name) => fromRecord({ [name]: inner }), readValue(resolver))
    const metadata = setsPermalink(key)
      ? extractPermalink(read(new Resolver()))
      : new Map(known && keys.length === 1 ? [[key.toLowerCase(), known]] : [])
    globals.push({ key, text, read, metadata })
  }
  for (const path of folder.paths) {
    const keys = /^(.+)\.(?:json|ya?ml|toml|[cm]?[jt]s)$/
      .exec(relativeTo(data, path) ?? '')?.[1]
      ?.split('/')
    if (keys?.[0] === undefined) continue
    if (!setsPermalink(keys[0]) && (keys.length > 1 || globals.length >= globalFilesMax))
      unread.add(keys[0])
    else if (scriptName.test(path)) {
      const module = await readScript(folder, path)
      add(
        keys,
        (resolver) => readExported(module, resolver),
        module.text,
        toMetadata(readExported(module)).metadata,
      )
    } else {
      const text = await folder.readData(path)
      const file = parseDataFile(path, text)
      add(keys, file.read, text, file === unknownSource ? undefined : file.metadata)
    }
  }
  for (const key of unread) add([key], () => unknown)
  for (const {
    arguments: [name, value],
  } of findCalls(script, /\baddGlobalData$/)) {
    const keys = resolveAll([name])
    for (const key of listStrings(keys))
      add(key.split('.'), (resolver) => resolver.unwrap(resolver.resolve(value)))
    if (listUnknown(keys).length > 0) globals.push({ ...unknownSource, key: undefined, text: '' })
  }
  return globals
}

const setsPermalink = (key: string): boolean => key === 'permalink' || key === 'eleventyComputed'

/** Translates the permalink in a script's data to a template. */
export function extractPermalink(data: Values): MetadataTable {
  const computed = getProperty(getProperty(data, 'eleventyComputed'), 'permalink')
  const computedTemplate = translatePermalink(computed)
  const template = computedTemplate ?? translatePermalink(getProperty(data, 'permalink'))
  if (template === undefined) return new Map()
  const metadata = new Map([['permalink', template]])
  // A computed permalink overrides front matter, unless its function reads it.
  const readKeys = new Set<string>()
  new Resolver().unwrap(
    computed,
    createObject((key) => {
      readKeys.add(key)
      return unknown
    }),
  )
  return computedTemplate === undefined || readKeys.has('permalink')
    ? metadata
    : new Map([['eleventycomputed', metadata]])
}

export const scriptFrontMatter: RegExp = /^---js\n([^]*?)\n---\n+/

async function readLayouts(
  folder: SiteFolder,
  { templateFolders, script }: EleventyConfig,
): Promise<EleventyData['layouts']> {
  const layouts = new Map<string, Layout>()
  for (const root of templateFolders) {
    for (const path of folder.paths) {
      const name = relativeTo(root, path)
      if (
        name === undefined ||
        !/\.(?:njk|liquid|html|md|webc|hbs|ejs|pug|vto|11ty\.[cm]?js)$/.test(name)
      )
        continue
      const text = (await folder.readData(path))?.replaceAll('\r\n', '\n')
      let test: LayoutTest | undefined
      const layout: Layout = {
        text,
        read: parseLayoutData(path, text),
        showsContent(data, resolver) {
          if (text === undefined || !/\.(?:njk|liquid|html|md)$/.test(name)) return true
          test ??= compileLayout(text, (partial) => layouts.get(posix.normalize(partial))?.text)
          return test(data, resolver)
        },
      }
      layouts.set(name, layout).set(name.replace(/(?:\.11ty)?\.\w+$/, ''), layout)
    }
  }
  for (const call of findCalls(script, /\baddLayoutAlias$/)) {
    const [alias = '', name = ''] = call.arguments.map((node) => asString(resolveDefault(node)))
    const layout = layouts.get(posix.normalize(name))
    if (layout !== undefined) layouts.set(alias, layout)
  }
  return layouts
}

function parseLayoutData(path: string, text: string | undefined): DataSource['read'] {
  if (text === undefined) return () => unknown
  const code = scriptName.test(path) ? text : scriptFrontMatter.exec(text)?.[1]
  if (code === undefined) {
    const parsed = text.startsWith('---') ? readFrontMatter(text) : undefined
    if (parsed?.kind === 'broken') return () => unknown
    return () => (parsed?.kind === 'metadata' ? fromMetadata(parsed.metadata) : unset)
  }
  return parseTemplateData(path, code)
}

/** The permalink and layout of a template in JavaScript, whose data may be in a class, an object or variables. */
export function parseTemplateData(path: string, code: string): DataSource['read'] {
  const script = parseScript({
    path,
    text: code.trimStart().startsWith('{') ? `export default ${code}` : code,
  })
  const { tree } = script
  if (tree === undefined) return () => unknown
  const entries = ['permalink', 'layout', 'eleventyComputed'].flatMap((key) => {
    const node = findVariable(tree.program, key)?.declaration ?? findProperties(script, key)[0]
    return node === undefined ? [] : [[key, node] as const]
  })
  return (resolver) =>
    fromRecord(Object.fromEntries(entries.map(([key, node]) => [key, resolver.resolve(node)])))
}
