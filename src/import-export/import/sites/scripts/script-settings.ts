/** Finds settings in a JavaScript or TypeScript configuration. A setting has a value, is unset, or is unknown. */

import type { AnyNode, CallExpression } from 'acorn'
import {
  isTable,
  type MetadataTable,
  type MetadataValue,
} from '../../front-matter/parse-metadata.ts'
import { findExclusion, listNegated, matchesGlob, matchesWildcard } from '../patterns.ts'
import { isReached } from './script-branches.ts'
import { parseScript, type Script } from './script-modules.ts'
import { Resolver } from './script-resolver.ts'
import { findAncestor, getDottedName, getName, getParent, splitMembers } from './script-syntax.ts'
import {
  asString,
  fromRecord,
  getOnly,
  hasUnknownKeys,
  isNullish,
  listItems,
  toPattern,
  unknown,
  type Values,
} from './script-values.ts'
import { findVariable, listOrigins, listTargets } from './script-variables.ts'
import { describeUnknown, describeUnreadable, normalizeFolder } from '../site.ts'

type Modules = Pick<Script, 'modules'>

/**
 * The calls that a production build may reach.
 * @param name - matches the callee, such as `config.ignores.add`.
 */
export function findCalls({ modules }: Modules, name: RegExp): readonly CallExpression[] {
  const resolver = new Resolver()
  return modules
    .flatMap(({ nodes }) => nodes.filter((node) => node.type === 'CallExpression'))
    .filter(({ callee }) => {
      const [root, ...members] = splitMembers(callee)
      return [[root] as const, ...listOrigins(findVariable(root)?.declaration)].some(
        ([start, ...path]) => name.test([getDottedName(start), ...path, ...members].join('.')),
      )
    })
    .filter((call) => isReached(call, (node) => resolver.resolve(node)) !== false)
}

/** The expressions that are given to properties of this name, at any depth. */
export function findProperties({ modules }: Modules, name: string): readonly AnyNode[] {
  return modules
    .flatMap(({ nodes }) => nodes)
    .flatMap((node): readonly AnyNode[] => {
      if (node.type === 'AssignmentExpression')
        return getName(node.left) === name ? [node.right] : []
      return node.type === 'Property' &&
        getName(node) === name &&
        getParent(node)?.type === 'ObjectExpression'
        ? [node.value]
        : []
    })
}

/** The objects that have a property of this name. */
export const findOwners = (script: Modules, name: string): readonly AnyNode[] =>
  findProperties(script, name).flatMap((node) => {
    const owner = getParent(getParent(node) ?? node)
    return owner?.type === 'ObjectExpression' ? [owner] : []
  })

export function resolveAll(
  nodes: readonly (AnyNode | undefined)[],
  resolver: Resolver = new Resolver(),
): Values {
  return nodes.flatMap((node) => resolver.resolve(node))
}

/** For paths and URLs, where environment variables count as unset. */
export const resolveDefault = (node: AnyNode | undefined): Values =>
  new Resolver({ usesDefaults: true }).resolve(node)

/** @returns undefined if the first property of this name is missing or unknown. */
export const findString = (script: Modules, name: string): string | undefined =>
  asString(resolveDefault(findProperties(script, name)[0]))

/** The exported object, or the result of the exported function. */
export const readExported = ({ tree }: Script, resolver: Resolver = new Resolver()): Values =>
  resolver.unwrap(resolver.readDefaultExport(tree))

/** The known strings in a setting or list. */
export const listStrings = (values: Values): readonly string[] =>
  listItems(values).flatMap((item) => asString([item]) ?? [])

/** The items of a setting or list that are not known strings. */
export const listUnknown = (values: Values): Values =>
  listItems(values).filter(({ kind }) => kind !== 'primitive')

/**
 * @param globs - the value of an exclusion setting.
 * @returns the reason if an unknown one may match the path.
 */
export function findUnknownExclusion(
  setting: string,
  globs: Values,
  path: string,
): string | undefined {
  const mayMatch = listUnknown(globs).some((item) =>
    matchesWildcard(`*${toPattern(item).replace(/^[!./]+|\*\/|[{(][^]*/g, '*')}*`, path),
  )
  return mayMatch ? describeUnknown(setting) : undefined
}

/** @returns the reason if one of the globs matches the path, or may. */
export const checkExclusions = (setting: string, globs: Values, path: string): string | undefined =>
  findExclusion(listStrings(globs), path) ?? findUnknownExclusion(setting, globs, path)

/**
 * Checks a setting that lists the files to build, in which `!` excludes.
 * @returns the reason if the path may be left out.
 */
export function checkInclusions(setting: string, globs: Values, path: string): string | undefined {
  if (listUnknown(globs).length > 0) return describeUnknown(setting)
  const isLeftOut = globs.some((alternative) => {
    const included = listStrings([alternative]).filter((glob) => !glob.startsWith('!'))
    return (
      included.length > 0 &&
      !included.some((glob) =>
        matchesGlob(
          normalizeFolder(glob).replace(
            /[@+]?\(([\w|]+)\)/g,
            (_, names: string) => `{${names.replaceAll('|', ',')}}`,
          ),
          path,
        ),
      )
    )
  })
  return (
    findExclusion(listNegated(listStrings(globs)), path) ??
    (isLeftOut ? `it does not match ${setting}` : undefined)
  )
}

export const checkSyntax = ({ path, tree }: Script): string | undefined =>
  tree === undefined ? describeUnreadable(path) : undefined

/** Data for templates is shallow and short. An object may also contain itself. */
const dataDepthMax = 6
const dataValuesMax = 5_000

/** Converts the known parts of an object. */
export function toMetadata(object: Values): {
  readonly metadata: MetadataTable
  readonly isComplete: boolean
} {
  let count = 0
  let isComplete = true
  const convert = (values: Values, depth: number): MetadataValue | undefined => {
    const item = ++count > dataValuesMax || depth > dataDepthMax ? undefined : getOnly(values)
    if (item?.kind === 'primitive') return isNullish(item) ? undefined : String(item.value)
    if (item?.kind === 'list')
      return item.items
        .map((inner) => convert(inner, depth + 1))
        .filter((inner) => inner !== undefined)
    if (item?.kind === 'object' && item.closure === undefined) {
      if (hasUnknownKeys(item)) isComplete = false
      return new Map(
        item.keys.flatMap((key) => {
          const value = convert(item.get(key), depth + 1)
          return value === undefined ? [] : [[key.toLowerCase(), value] as const]
        }),
      )
    }
    isComplete = false
    // The default in `settings.path ?? 'blog'`.
    return asString(values.filter(({ kind }) => kind !== 'unknown'))
  }
  const metadata = convert(object, 0)
  return { metadata: isTable(metadata) ? metadata : new Map(), isComplete }
}

/**
 * Reads an object, or a list of variables.
 * @returns unknown for any other code.
 */
export function readDeclarations(code: string): Values {
  const resolver = new Resolver()
  const object = parseScript({ path: '', text: `export default ${code}` })
  if (object.tree?.program.body.length === 1) return resolver.readDefaultExport(object.tree)
  const statements = parseScript({ path: '', text: code }).tree?.program.body
  if (
    !statements?.every(
      (node) => node.type === 'VariableDeclaration' || node.type === 'FunctionDeclaration',
    )
  )
    return unknown
  const names = statements.flatMap((node) =>
    node.type === 'FunctionDeclaration'
      ? node.id
      : node.declarations.flatMap(({ id }) => listTargets(id)),
  )
  return fromRecord(Object.fromEntries(names.map((id) => [getName(id), resolver.resolve(id)])))
}

/** The code of a node, without comments. */
export function getSource({ modules }: Modules, node: AnyNode): string {
  const root = findAncestor(node, ({ type }) => type === 'Program')
  return modules.find(({ program }) => program === root)?.text.slice(node.start, node.end) ?? ''
}
