/**
 * Decides whether the filters of a Gatsby GraphQL query match a Markdown file.
 * Source: gatsbyjs.com/docs/query-filters.
 */

import { matchesGlob } from './patterns.ts'
import { applyMethod, applyOperator } from './scripts/script-operations.ts'
import { readDeclarations } from './scripts/script-settings.ts'
import {
  asString,
  fromMetadata,
  getOnly,
  getProperty,
  isAnyTrue,
  isNullish,
  isTruthy,
  listItems,
  listKeys,
  negate,
  unknown,
  unset,
  type Truth,
  type Values,
} from './scripts/script-values.ts'

const token = /"(?:[^"\\\n]|\\.)*"|#.*|[\w$.-]+|[^\s,]/g

/**
 * @param query - has `*` for unknown parts.
 * @returns the filters of the fields that list Markdown files, by alias.
 */
export function parseFilters(query: string): ReadonlyMap<string, Values> {
  const tokens = (query.match(token) ?? []).filter((text) => !text.startsWith('#'))
  const filters = new Map<string, Values>()
  for (const [at, name] of tokens.entries()) {
    if (!/^all(?:MarkdownRemark|Mdx|File)$/.test(name)) continue
    const args = tokens[at + 1] === '(' ? takeValue(tokens, at + 1) : []
    const selection = takeValue(tokens, at + 1 + args.length).join(' ')
    if (!(name === 'allFile' ? /\bchildM/ : /\b(?:edges|nodes)\b/).test(selection)) continue
    const filter = args.includes('filter') ? takeValue(args, args.indexOf('filter') + 2) : []
    filters.set(
      (tokens[at - 1] === ':' && tokens[at - 2]) || name,
      readDeclarations(
        `{ ${filter.length > 0 ? 'filter:' : ''} ${filter.map(toJavaScript).join('')} }`,
      ),
    )
  }
  return filters
}

/** One token, or a pair of brackets with their content. */
function takeValue(tokens: readonly string[], start: number): readonly string[] {
  let end = start
  let depth = 0
  do {
    const text = tokens[end++] ?? ''
    depth += Number(/^[{[(]/.test(text)) - Number(/^[}\])]/.test(text))
  } while (depth > 0 && end < tokens.length)
  return tokens.slice(start, end)
}

function toJavaScript(text: string, at: number, tokens: readonly string[]): string {
  if (/^[{[:]/.test(text) || tokens[at + 1] === ':') return text
  if (text.includes('*') && !/^(?:regex|glob)$/.test(tokens[at - 2] ?? '')) return 'unknown,'
  // Variables and enum values become strings.
  return /^(?!true$|false$|null$)[$a-zA-Z]/.test(text) ? `"${text}",` : `${text},`
}

interface QueryContext {
  readonly variables: Values
  /** Whether the site's schema may supply the fields that front matter lacks. */
  readonly hasDefaults: boolean
}

/** Conditions on fields that the build derives, such as `fields.slug`, are assumed to match. */
export function matchesFilter(filter: Values, value: Values, context: QueryContext): Truth {
  if (getOnly(value)?.kind === 'unknown' || (context.hasDefaults && value.every(isNullish)))
    return true
  if (getOnly(filter)?.kind !== 'object') return undefined
  const truths = listKeys(filter).map((key) => {
    const written = getProperty(filter, key)
    const name = asString(written)
    const operand = name?.startsWith('$')
      ? getProperty(context.variables, name.slice(1), () => unknown)
      : written
    if (/^(?:eq|ne|n?in|[gl]te?|regex|glob)$/.test(key)) return compare(key, value, operand)
    const isSameNode = /^(?:filter|child(?:MarkdownRemark|Mdx))$/.test(key)
    const truth = matchesFilter(operand, isSameNode ? value : getProperty(value, key), context)
    return /(?:Absolute|File)Path$/.test(key) ? (truth ?? true) : truth
  })
  return negate(isAnyTrue(truths.map(negate)))
}

function compare(comparator: string, value: Values, operand: Values): Truth {
  if (comparator === 'ne' || comparator === 'nin') return negate(compare('in', value, operand))
  const operator = { lt: '<', lte: '<=', gt: '>', gte: '>=' }[comparator] ?? '=='
  const items = listItems(value).map((item) => [item])
  const truth = isAnyTrue(
    (items.length > 0 ? items : [unset]).flatMap((item) =>
      listItems(operand).map((wanted) => {
        const text = asString([wanted])
        if (text === undefined) return isTruthy(applyOperator(operator, item, [wanted]))
        if (item.every(isNullish)) return false
        if (comparator === 'glob')
          return /^!|\(/.test(text) ? undefined : matchesGlob(text, asString(item) ?? '')
        if (comparator !== 'regex')
          return text === '' && getOnly(item)?.kind === 'date'
            ? false
            : isTruthy(applyOperator(operator, item, fromMetadata(text)))
        // Slashes within the pattern need no escape.
        const literal = text.replace(/(?<=[^\\])\/(?![a-z]*$)/g, '\\/')
        return isTruthy(
          readDeclarations(literal).flatMap((pattern) =>
            applyMethod(pattern, 'test', [item], () => unknown),
          ),
        )
      }),
    ),
  )
  // An unknown upper bound on a date is the time of the build, and future posts are imported as scheduled.
  return truth ?? ((operator.startsWith('<') && getOnly(value)?.kind === 'date') || undefined)
}
