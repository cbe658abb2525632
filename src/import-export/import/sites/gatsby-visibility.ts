/** Decides whether the queries in `gatsby-node.js`, or its conditions around `createPage`, may have left out a file. */

import type { AnyNode } from 'acorn'
import { matchesFilter, parseFilters } from './gatsby-queries.ts'
import { isLoop, isReached } from './scripts/script-branches.ts'
import { readScript } from './scripts/script-modules.ts'
import { Resolver } from './scripts/script-resolver.ts'
import { checkSyntax, findCalls, getSource, resolveAll } from './scripts/script-settings.ts'
import { findAncestor, getName } from './scripts/script-syntax.ts'
import {
  createObject,
  fromItems,
  fromMetadata,
  fromPrimitive,
  fromRecord,
  fromTruth,
  getProperty,
  isAnyTrue,
  isTruthy,
  toPattern,
  unknown,
  unset,
  type Truth,
  type Values,
} from './scripts/script-values.ts'
import {
  describeUnknown,
  findBuildTimes,
  readConfigFile,
  scriptNames,
  type SiteFile,
  type SiteFolder,
} from './site.ts'

const findLoop = (node: AnyNode): AnyNode | undefined =>
  findAncestor(
    node,
    (above) =>
      isLoop(above) ||
      (above.type === 'CallExpression' && /^(?:forEach|each|map)$/.test(getName(above.callee))),
  )

function getLoopList(loop: AnyNode | undefined): AnyNode | undefined {
  if (loop?.type === 'ForOfStatement') return loop.right
  return loop?.type === 'CallExpression' && loop.callee.type === 'MemberExpression'
    ? loop.callee.object
    : undefined
}

/** @returns a function that gives the reason, if there is one. */
export async function createGatsbyCheck(
  folder: SiteFolder,
): Promise<(file: SiteFile) => string | undefined> {
  const found = await readConfigFile(folder, scriptNames('gatsby-node'))
  // A collection route builds a page for every file.
  if (
    !found ||
    folder.paths.some((path) => /^src\/pages\/.*\{(?:markdownRemark|mdx)\./i.test(path))
  )
    return () => undefined
  const script = await readScript(folder, found.path)
  const hasDefaults =
    /\bcreate(?:FieldExtension|Resolvers)\b|\bbuildObjectType\b|\bfrontmatter(?:\.\w+)? *(?:\?\?|\|\|)?= (?![\w.]*frontmatter\b[;\n])/.test(
      script.text,
    )
  const queries = findCalls(script, /\bgraphql$/).map((call) => ({
    args: call.arguments.map((node) => resolveAll([node])),
    isRepeated: findLoop(call) !== undefined,
  }))
  const filters = new Map(
    queries.flatMap(({ args: [query = []] }) =>
      query.map(toPattern).map((text) => [text, parseFilters(text)] as const),
    ),
  )
  // The other calls build listings.
  const calls = findCalls(script, /\bcreatePage$/).filter((call) =>
    /\b(?:node|nodes|frontmatter|fields|slug|id)\b/.test(getSource(script, findLoop(call) ?? call)),
  )
  return (file) => {
    if (/^src\/pages\/.*\.mdx$/.test(file.path)) return undefined
    const path = fromPrimitive(`/${file.path}`)
    const known = fromRecord(
      {
        frontmatter: fromMetadata(file.metadata),
        fileAbsolutePath: path,
        internal: fromRecord({ contentFilePath: path }, unknown),
      },
      unknown,
    )
    /** Whether each field of a query lists the file. */
    const runQuery = ([query = [], variables = unset]: readonly Values[]): readonly [
      string,
      Truth,
    ][] => {
      const results = new Map<string, Values>()
      for (const [alias, filter] of query.flatMap((text) => [
        ...(filters.get(toPattern(text)) ?? []),
      ]))
        results.set(alias, [
          ...(results.get(alias) ?? []),
          ...fromTruth(matchesFilter(filter, known, { variables, hasDefaults })),
        ])
      return [...results].map(([alias, values]) => [alias, isTruthy(values)])
    }
    const isCreatedBy = (call: AnyNode): Truth => {
      const fields = new Set<string>()
      const node: Values = createObject((key) => {
        fields.add(key)
        const value = getProperty(known, key)
        if (key !== 'frontmatter' || !hasDefaults) return value
        return createObject((name) => getProperty(value, name, () => getProperty(node, 'fields')))
      })
      const resolver = new Resolver({
        nowMs: findBuildTimes(file).nowMs,
        callGenerator: (name, args) =>
          /\bgraphql$/.test(name) ? toResponse(runQuery(args), node) : undefined,
      })
      const loop = findLoop(call)
      const list = resolver.resolve(getLoopList(loop))
      if (list.some(({ kind }) => kind !== 'list')) return true
      const truths = [isTruthy(getProperty(list, 'length'))]
      const isSkipped =
        truths[0] === false ||
        isReached(
          call,
          (test) => {
            const values = resolver.resolve(test)
            truths.push(isTruthy(values))
            return values
          },
          loop,
        ) === false
      if (isSkipped) return false
      // An undecided condition counts only if it depends on nothing in the file but its front matter.
      return truths.includes(undefined) && [...fields].join() === 'frontmatter' ? undefined : true
    }
    // A query in a loop runs for each language or tag.
    const listed = queries.flatMap(({ args, isRepeated }) =>
      runQuery(args).map(([, truth]) => truth ?? (isRepeated || undefined)),
    )
    const truths = [listed, calls.map(isCreatedBy)].map((any) => any.length === 0 || isAnyTrue(any))
    if (truths.includes(false)) return `${found.path} excludes it`
    return truths.includes(undefined)
      ? describeUnknown(`the filter in ${found.path}`)
      : checkSyntax(script)
  }
}

/** The response to a query on a site that has only this node. */
function toResponse(results: readonly [string, Truth][], node: Values): Values {
  const fields = results.map(([alias, isListed]) => {
    const nodes = isListed === false ? [] : [node]
    const edges = nodes.map(() => fromRecord({ node }, unknown))
    return [
      alias,
      fromRecord({ nodes: fromItems(nodes), edges: fromItems(edges) }, unknown),
    ] as const
  })
  return fromRecord({ data: fromRecord(Object.fromEntries(fields), unknown) })
}
