/**
 * Decides whether a production build of an Eleventy site may have left out a page.
 * Source: 11ty/eleventy src/Template.js, src/TemplatePermalink.js.
 */

import { posix } from 'node:path'
import { preferCertain } from '../../front-matter/publication.ts'
import { resolveTemplate } from './eleventy-conditions.ts'
import type { EleventyConfig } from './eleventy-config.ts'
import { restoreTypes, type EleventyData } from './eleventy-data.ts'
import { derivePageNames } from './eleventy-urls.ts'
import { matchesGlob } from '../patterns.ts'
import { Resolver } from '../scripts/script-resolver.ts'
import { findUnknownExclusion, listStrings, listUnknown } from '../scripts/script-settings.ts'
import {
  asString,
  concatLists,
  createObject,
  fromItems,
  fromPrimitive,
  fromRecord,
  fromTime,
  fromTruth,
  getProperty,
  isExactly,
  isNullish,
  listKeys,
  testAll,
  toPattern,
  unknown,
  unknownString,
  unset,
  type Truth,
  type Value,
  type Values,
} from '../scripts/script-values.ts'
import {
  describeUnknown,
  findBuildTimes,
  normalizeFolder,
  relativeTo,
  type SiteFile,
} from '../site.ts'

/** Ends a cycle of layouts. */
const layoutsMax = 10

/** Sites hide drafts with these values, also through packages and templates, which are not read. */
const hidingValues = Object.entries({
  draft: true,
  published: false,
  eleventyExcludeFromCollections: true,
})

/** @returns the reason, or undefined if the page was built. */
export function checkEleventyPage(
  config: EleventyConfig,
  sources: EleventyData,
  file: SiteFile,
): string | undefined {
  return preferCertain(
    config.hiddenReason,
    checkPath(config, file.path),
    ...checkData(config, sources, file),
  )
}

function checkPath({ ignores, formats }: EleventyConfig, path: string): string | undefined {
  const pattern = listStrings(ignores)
    .map((glob) => normalizeFolder(glob))
    // An extended glob such as `!(a|b)` may match any name.
    .find(
      (glob) =>
        glob !== '' &&
        matchesGlob(
          `${glob.toLowerCase().replace(/[!@+?*]?\([^()]*\)/g, '*')}/**`,
          path.toLowerCase(),
        ),
    )
  if (pattern !== undefined) return `the site excludes ${pattern}`
  const isTemplate = testAll(formats, (list) => hasExtension([list], path))
  if (isTemplate === false) return 'its extension is not in templateFormats'
  return isTemplate
    ? findUnknownExclusion('ignores', ignores, path)
    : describeUnknown('templateFormats')
}

/** @param extensions - a list, or a string with commas. */
function hasExtension(extensions: Values, path: string): Truth {
  const names = listStrings(extensions)
    .flatMap((text) => text.split(','))
    .map((name) => name.trim().replace(/^\./, ''))
  if (names.some((name) => name === '*' || path.toLowerCase().endsWith(`.${name}`))) return true
  return listUnknown(extensions).length > 0 ? undefined : false
}

/** Yields the reasons. */
function* checkData(
  config: EleventyConfig,
  sources: EleventyData,
  file: SiteFile,
): Generator<string> {
  const { dateMs, nowMs } = findBuildTimes(file)
  const resolver = new Resolver({ nowMs })
  const supplied = fromRecord({
    page: createPageVariable(config, file.path, dateMs),
    eleventy: fromRecord(
      { env: fromRecord({ runMode: fromPrimitive('build') }, unknown) },
      unknown,
    ),
    collections: unknown,
    pkg: unknown,
  })
  const cascade = readCascade(sources, file, resolver)
  let data = resolver.merge(cascade.data, supplied)
  for (const {
    arguments: [, extensions, callback],
  } of config.preprocessors) {
    if (hasExtension(resolver.resolve(extensions), file.path) === false) continue
    const callee = resolver.resolve(callback)
    const args = [data, [{ kind: 'primitive', value: file.body } as const]]
    const isSkipped = isExactly(resolver.call(callee, args), false)
    if (isSkipped !== false)
      yield isSkipped
        ? 'a preprocessor excludes it'
        : describeUnknown('the result of a preprocessor')
    data = resolver.readArgumentAfter(callee, args, 0)
  }
  data = withComputedData(data, resolver)
  const permalink = getProperty(data, 'permalink').flatMap((item) =>
    listKeys([item]).length > 0 ? getProperty([item], 'build', () => fromTruth(false)) : [item],
  )
  const isUnbuilt = testAll(
    render(permalink, data, resolver),
    (item) => toPattern(item) === 'false',
    false,
  )
  if (isUnbuilt !== false) yield isUnbuilt ? 'permalink is false' : describeUnknown('permalink')
  for (const [key, value] of hidingValues) {
    const isHidden = isExactly(getProperty(data, key), value)
    if (isHidden !== false) yield isHidden ? `${key} is ${String(value)}` : describeUnknown(key)
  }
  for (const name of cascade.layoutNames) {
    const layout = sources.layouts.get(name)
    const isShown = layout === undefined || layout.showsContent(data, resolver)
    if (isShown === undefined) yield describeUnknown(`a condition in the layout ${name}`)
    if (isShown === false) yield `the layout ${name} does not show its content`
  }
}

function createPageVariable(
  { input }: EleventyConfig,
  path: string,
  dateMs: number | undefined,
): Values {
  const { fileSlug, filePathStem } = derivePageNames(relativeTo(input, path) ?? path)
  return fromRecord(
    {
      inputPath: fromPrimitive(`./${path}`),
      fileSlug: fromPrimitive(fileSlug),
      filePathStem: fromPrimitive(filePathStem),
      outputFileExtension: fromPrimitive('html'),
      date: dateMs === undefined ? unknown : fromTime(dateMs),
    },
    unknownString,
  )
}

function readCascade(
  { globals, layouts, listFiles }: EleventyData,
  file: SiteFile,
  resolver: Resolver,
): { readonly data: Values; readonly layoutNames: readonly string[] } {
  const merge = (layers: readonly Values[]): Values =>
    layers.reduce((base, next) => mergeData(base, next, resolver), fromRecord({}))
  const global = createObject((key) =>
    getProperty(
      merge(
        globals.filter((source) => (source.key ?? key) === key).map(({ read }) => read(resolver)),
      ),
      key,
      () => [],
    ),
  )
  const own = merge([
    ...listFiles(file.path).map(({ read }) => read(resolver)),
    restoreTypes(file.metadata ?? new Map(), file.frontMatter ?? ''),
  ])
  const layoutNames: string[] = []
  const chain: Values[] = []
  for (let child = merge([global, own]); chain.length < layoutsMax; chain.unshift(child)) {
    const names = listStrings(getProperty(child, 'layout')).map((name) => posix.normalize(name))
    if (names.length === 0) break
    layoutNames.push(...names)
    child = names.flatMap((name) => layouts.get(name)?.read(resolver) ?? unset)
  }
  return { data: merge([global, ...chain, own]), layoutNames }
}

/** Concatenates lists and merges objects recursively. */
function mergeData(base: Values, override: Values, resolver: Resolver): Values {
  const isMerged = (item: Value): boolean =>
    item.kind === 'list' || (item.kind === 'object' && !item.closure)
  const get = (key: string): Values =>
    resolver.limit(() => {
      const readBase = (): Values => getProperty(base, key, () => [])
      const readOwn = (values: Values): Values => {
        const own = getProperty(values, key, () => [])
        // Eleventy converts a single tag to a list.
        return key === 'tags' && asString(own) !== undefined ? fromItems([own]) : own
      }
      const own = readOwn(override)
      const inherited = own.some(isMerged) ? readBase() : []
      const merged =
        inherited.length === 0
          ? own
          : own.flatMap((item) => {
              if (!isMerged(item)) return [item]
              if (item.kind !== 'list') return mergeData(inherited, [item], resolver)
              return inherited.flatMap((old) =>
                old.kind === 'primitive' ? [item] : concatLists([old], [item]),
              )
            })
      return getProperty(fromRecord({ [key]: merged }), key, readBase)
    })
  return createObject(get, listKeys([...base, ...override]))
}

/** @param active - the keys that are being computed, whose functions see the original value. */
function withComputedData(
  data: Values,
  resolver: Resolver,
  active: readonly string[] = [],
): Values {
  const computed = getProperty(data, 'eleventyComputed')
  return createObject((key) =>
    resolver.limit(() => {
      if (active.includes(key) || getProperty(computed, key).every(isNullish))
        return getProperty(data, key, () => [])
      const compute = (values: Values, readOriginal: () => Values): Values =>
        values.flatMap((item) => {
          if (isNullish(item)) return readOriginal()
          if (item.kind === 'object' && !item.closure)
            return createObject(
              (inner) =>
                compute(getProperty([item], inner), () => getProperty(readOriginal(), inner)),
              item.keys,
            )
          return render([item], withComputedData(data, resolver, [...active, key]), resolver)
        })
      return compute(getProperty(computed, key), () => getProperty(data, key))
    }),
  )
}

/** Replaces functions and templates with their results. */
function render(values: Values, data: Values, resolver: Resolver): Values {
  return values.flatMap((item) => {
    const text = asString([item]) ?? ''
    return /\{[{%]/.test(text)
      ? resolveTemplate(text, data, resolver)
      : resolver.unwrap([item], data)
  })
}
