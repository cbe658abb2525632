/** Decides whether an Astro site's loaders or routes may have left out an entry of a collection. */

import { posix } from 'node:path'
import { isDoubt, preferCertain } from '../front-matter/publication.ts'
import { readScript, type Script } from './scripts/script-modules.ts'
import { Resolver } from './scripts/script-resolver.ts'
import {
  checkInclusions,
  checkSyntax,
  findCalls,
  listStrings,
  listUnknown,
  resolveAll,
  resolveDefault,
} from './scripts/script-settings.ts'
import { findAncestor, getName } from './scripts/script-syntax.ts'
import {
  asString,
  fromItems,
  fromMetadata,
  fromPrimitive,
  fromRecord,
  getProperty,
  isAnyTrue,
  isTruthy,
  simplify,
  unknown,
  type Values,
} from './scripts/script-values.ts'
import {
  describeUnknown,
  findBuildTimes,
  normalizeFolder,
  relativeTo,
  type SiteFile,
  type SiteFolder,
} from './site.ts'

export interface AstroEntry extends SiteFile {
  readonly collection: string
  readonly id: string
}

/**
 * @param config - the collections' configuration.
 * @returns a function that gives the reason, if there is one.
 */
export async function createEntryCheck(
  folder: SiteFolder,
  config: Script,
  pages: string,
): Promise<(entry: AstroEntry) => string | undefined> {
  const loaders = findCalls(config, /^glob$/).map(({ arguments: [options] }) => {
    const base = getProperty(resolveDefault(options), 'base', () => fromPrimitive(''))
    return { base: asString(base), patterns: getProperty(resolveAll([options]), 'pattern') }
  })
  const routes: Script[] = []
  for (const path of folder.paths) {
    const isEntryRoute = /\[(?:\.{3})?(?!page|tag|categor)\w+\](?:\/index)?\.astro$/.test(
      relativeTo(pages, path) ?? '',
    )
    if (isEntryRoute && !/\/(?:tags?|categor\w+)\//.test(path))
      routes.push(await readScript(folder, path))
  }
  const defaults = readSchemaDefaults(config)
  return (entry) => {
    const reasons = loaders.flatMap(({ base, patterns }) => {
      const inner =
        base === undefined
          ? undefined
          : relativeTo(normalizeFolder(posix.normalize(base)), entry.path)
      if (inner === undefined) return []
      // A loader without a base covers only the folders in its pattern.
      const isCovered =
        base !== '' ||
        listUnknown(patterns).length > 0 ||
        listStrings(patterns).some((glob) =>
          inner.startsWith(normalizeFolder(glob).replace(/[*{[].*/, '')),
        )
      return isCovered ? [checkInclusions("the loader's pattern", patterns, inner)] : []
    })
    if (reasons.length === 0 && loaders.some(({ base }) => base === undefined))
      return describeUnknown("the loader's base")
    return (
      checkSyntax(config) ??
      preferCertain(
        pickReason(reasons),
        pickReason(routes.flatMap((route) => checkRoute(route, entry, defaults))),
      )
    )
  }
}

/** One loader or route that includes the entry, or may, is enough. */
const pickReason = (reasons: readonly (string | undefined)[]): string | undefined =>
  reasons.includes(undefined) ? undefined : (reasons.find(isDoubt) ?? reasons[0])

/** `ready: z.boolean().default(true)` */
function readSchemaDefaults(config: Script): Values {
  const defaults = new Map<string, Values>()
  for (const call of findCalls(config, /\.default$/)) {
    const key = getName(findAncestor(call, ({ type }) => type === 'Property'))
    defaults.set(key, simplify([...(defaults.get(key) ?? []), ...resolveAll(call.arguments)]))
  }
  return fromRecord(Object.fromEntries(defaults))
}

/**
 * Resolves `getStaticPaths` for a collection with only this entry.
 * @returns no result if the route does not load it.
 */
function checkRoute(
  route: Script,
  entry: AstroEntry,
  defaults: Values,
): readonly (string | undefined)[] {
  if (route.tree === undefined && (route.text === '' || route.text.includes(entry.collection)))
    return [checkSyntax(route)]
  const loaded: Values[] = []
  const resolver: Resolver = new Resolver({
    nowMs: findBuildTimes(entry).nowMs,
    callGenerator: (name, [collection, filter]) => {
      if (name !== 'getCollection') return undefined
      if ((asString(collection) ?? entry.collection) !== entry.collection) return fromItems([])
      const id = fromPrimitive(entry.id)
      const data = resolver.merge(defaults, fromMetadata(entry.metadata))
      const item = fromRecord(
        { id, slug: id, data, collection: fromPrimitive(entry.collection) },
        unknown,
      )
      const truth = filter === undefined || isTruthy(resolver.call(filter, [item]))
      const entries = [
        ...(truth === false ? [] : fromItems([item])),
        ...(truth === true ? [] : fromItems([])),
      ]
      loaded.push(entries)
      return entries
    },
  })
  const paths = resolver.call(getProperty(resolver.readExports(route.tree), 'getStaticPaths'), [
    unknown,
  ])
  const isList = (values: Values): boolean => values.every(({ kind }) => kind === 'list')
  const isKnown = isList(paths)
  if (loaded.length === 0) return []
  // Routes sort and group entries in many ways. If that cannot be followed, their filters decide.
  const filtered = isKnown
    ? []
    : findCalls({ modules: route.modules.slice(0, 1) }, /\.filter$/)
        .filter((call) => findAncestor(call, ({ type }) => type === 'ExportNamedDeclaration'))
        .map((call) => resolver.resolve(call))
        .filter(isList)
  const lists = isKnown ? [paths] : filtered.length > 0 ? filtered : loaded
  const isBuilt = isAnyTrue(lists.map((list) => isTruthy(getProperty(list, 'length'))))
  if (isBuilt === undefined) return [describeUnknown(`the filter in ${route.path}`)]
  return [isBuilt ? undefined : `${route.path} excludes it`]
}
