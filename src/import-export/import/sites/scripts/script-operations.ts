/** The results of operators, and of the library functions that configurations commonly use. Any other is unknown. */

import { posix } from 'node:path'
import { readDate } from '../../text/dates.ts'
import {
  asString,
  combine,
  concatLists,
  concatStrings,
  fromItems,
  fromPrimitive,
  fromTime,
  fromTruth,
  getClosure,
  getOnly,
  getProperty,
  hasUnknownKeys,
  isAnyTrue,
  isExactly,
  isNullish,
  isTruthy,
  listKeys,
  negate,
  simplify,
  testAll,
  unknown,
  unknownString,
  unset,
  type Truth,
  type Value,
  type Values,
} from './script-values.ts'

export function applyOperator(operator: string, left: Values, right: Values): Values {
  return combine(left, right, (a, b) => {
    if (/^[=!]=/.test(operator)) {
      const truth = areEqual(a, b, operator.length === 3)
      return fromTruth(operator.startsWith('!') ? negate(truth) : truth)
    }
    const first = asString([a])
    const second = asString([b])
    if (operator === 'in') {
      const found = first === undefined ? unknown : getProperty([b], first, () => [])
      return fromTruth(found.length > 0 && (isExactly(found, undefined) === false || undefined))
    }
    if (
      operator === '+' &&
      [a, b].some((item) => item.kind !== 'primitive' || getType(item) === 'string')
    )
      return [a, b].some((item) => getType(item) === 'string') ? concatStrings([a], [b]) : unknown
    if (!('value' in a && 'value' in b))
      return operator === '&' && [a, b].some((item) => isTruthy([item]) === false)
        ? fromPrimitive(0)
        : unknown
    const [x, y] =
      first !== undefined && second !== undefined && /^[<>]/.test(operator)
        ? [Number(first > second), Number(first < second)]
        : [Number(a.value), Number(b.value)]
    const result = {
      '<': x < y,
      '<=': x <= y,
      '>': x > y,
      '>=': x >= y,
      '+': x + y,
      '-': x - y,
      '*': x * y,
      '/': x / y,
      '&': x & y,
    }[operator]
    return result === undefined ? unknown : fromPrimitive(result)
  })
}

export function applyUnaryOperator(operator: string, operand: Values): Values {
  if (operator === '!') return fromTruth(negate(isTruthy(operand)))
  if (operator === '-' || operator === '+')
    return applyOperator('*', operand, fromPrimitive(Number(`${operator}1`)))
  if (operator !== 'typeof') return operator === 'void' ? unset : unknown
  return operand.flatMap((item) =>
    item.kind === 'unknown' ? unknownString : fromPrimitive(getType(item)),
  )
}

function getType(item: Value): string {
  if (item.kind === 'primitive') return typeof item.value
  return item.kind === 'pattern' ? 'string' : getClosure(item) ? 'function' : 'object'
}

function areEqual(a: Value, b: Value, isStrict: boolean): Truth {
  if (a.kind === 'unknown' || b.kind === 'unknown') return undefined
  if (a.kind === 'primitive' && b.kind === 'primitive')
    return isStrict ? a.value === b.value : a.value == b.value
  if (isNullish(a) || isNullish(b)) return false
  // Front matter does not record whether a date was quoted.
  const mayBeQuoted =
    [a, b].some(({ kind }) => kind === 'date') && [a, b].some((item) => asString([item]))
  return isStrict && getType(a) !== getType(b) && !mayBeQuoted ? false : undefined
}

/** @returns undefined if it is not a known function. */
export function applyFunction(
  name: string,
  args: readonly Values[],
  now: Values,
): Values | undefined {
  const [first = unset] = args
  // Wrappers such as `defineConfig` and `withMermaid` keep the settings that they are given.
  if (
    /^(?:define|with)[A-Z]\w*$|^(?:Object\.freeze|Promise\.(?:resolve|all)|Array\.from|Set)$/.test(
      name,
    )
  )
    return args.length === 0 ? unknown : first
  if (
    /^(?:Date|dayjs|moment|Date\.(?:now|parse)|DateTime\.(?:now|local|utc|fromJSDate|fromISO))$/.test(
      name,
    )
  ) {
    const date =
      args.length === 0
        ? now
        : args.length > 1 && !name.includes('.from')
          ? unknown
          : first.flatMap(toDate)
    return name.startsWith('Date.') ? applyUnaryOperator('+', date) : date
  }
  if (/^Object\.(?:keys|values|entries)$/.test(name))
    return first.flatMap((item) => {
      if (item.kind !== 'object' || hasUnknownKeys(item)) return unknown
      return fromItems(
        listKeys([item]).map((key) => {
          if (name === 'Object.keys') return fromPrimitive(key)
          return name === 'Object.values'
            ? item.get(key)
            : fromItems([fromPrimitive(key), item.get(key)])
        }),
      )
    })
  if (name === 'Boolean') return fromTruth(isTruthy(first))
  if (name === 'String') return concatStrings(fromPrimitive(''), first)
  if (name === 'Array.isArray') return fromTruth(testAll(first, ({ kind }) => kind === 'list'))
  if (name === 'Object.hasOwn') return applyOperator('in', args[1] ?? unset, first)
  if (/^(?:path\.)?(?:posix\.)?join$/.test(name)) {
    const path = joinStrings(args, fromPrimitive('/'))
    const text = asString(path)
    return text === undefined ? path : fromPrimitive(posix.normalize(text))
  }
  const path = args.length === 1 ? asString(first) : undefined
  if (name === 'path.basename' && path !== undefined) return fromPrimitive(posix.basename(path))
  return /(?:^|\.)(?:slug(?:ify)?|encodeURI\w*)$/.test(name) ? unknownString : undefined
}

function toDate(item: Value): Values {
  if (!('value' in item)) return unknown
  if (typeof item.value !== 'string') return fromTime(Number(item.value))
  const date = readDate(item.value)
  return date === undefined ? unknown : fromTime(Date.parse(date.iso))
}

const joinStrings = (
  [first = fromPrimitive(''), ...rest]: readonly Values[],
  separator: Values,
): Values =>
  rest.reduce(
    (text, part) => concatStrings(concatStrings(text, separator), part),
    concatStrings(fromPrimitive(''), first),
  )

const stringMethod =
  /^(?:replace(?:All)?|to\w*(?:Case|String|Format)|trim\w*|pad\w+|substr(?:ing)?|join|normalize)$/

type Call = (callee: Values, args: readonly Values[]) => Values

export function applyMethod(
  subject: Value,
  name: string,
  args: readonly Values[],
  call: Call,
): Values {
  const [first = unset] = args
  // Without `?.`, the build would have failed.
  if (isNullish(subject)) return unset
  if (name === 'hasOwnProperty') return applyOperator('in', first, [subject])
  if (subject.kind === 'list') return applyListMethod(subject.items, name, args, call)
  if (subject.kind === 'regexp' && name === 'test') return fromTruth(testRegExp(subject, first))
  if (subject.kind === 'date') {
    if (/^(?:getTime|valueOf|toMillis)$/.test(name)) return fromPrimitive(subject.value)
    if (/^get(?:UTC)?FullYear$/.test(name))
      return fromPrimitive(new Date(subject.value).getUTCFullYear())
    if (/^is(?:After|Before)$/.test(name) && getOnly(first)?.kind === 'date')
      return applyOperator(name === 'isAfter' ? '>' : '<', [subject], first)
  }
  const text = asString([subject])
  const argument = asString(first)
  if (text !== undefined && args.length < 2) {
    if (name === 'toLowerCase' || name === 'toUpperCase' || name === 'trim')
      return fromPrimitive(text[name]())
    if (name === 'match' && testRegExp(getOnly(first), [subject]) === false)
      return fromPrimitive(null)
    if (argument !== undefined && name === 'split')
      return fromItems(text.split(argument).map(fromPrimitive))
    if (
      argument !== undefined &&
      (name === 'includes' || name === 'startsWith' || name === 'endsWith' || name === 'indexOf')
    )
      return fromPrimitive(text[name](argument))
  }
  const isString =
    stringMethod.test(name) || (getType(subject) === 'string' && /^(?:slice|concat)$/.test(name))
  return isString ? unknownString : unknown
}

function applyListMethod(
  items: readonly Values[],
  name: string,
  args: readonly Values[],
  call: Call,
): Values {
  const [first = unset] = args
  const map = (): readonly Values[] => items.map((item) => call(first, [item, unknown, unknown]))
  const compare = (): readonly Truth[] =>
    items.map((item) => isTruthy(applyOperator('===', item, first)))
  switch (name) {
    case 'includes':
    case 'has':
      return fromTruth(isAnyTrue(compare()))
    case 'indexOf':
      return compare().includes(undefined) ? unknown : fromPrimitive(compare().indexOf(true))
    case 'some':
      return fromTruth(isAnyTrue(map().map(isTruthy)))
    case 'map':
      return fromItems(map())
    case 'filter':
      return map()
        .map(isTruthy)
        .reduce(
          (kept, truth, at) =>
            simplify([
              ...(truth === true ? [] : kept),
              ...(truth === false ? [] : concatLists(kept, fromItems(items.slice(at, at + 1)))),
            ]),
          fromItems([]),
        )
    case 'concat':
      return args
        .map((added) =>
          added.flatMap((item) => (item.kind === 'primitive' ? fromItems([[item]]) : item)),
        )
        .reduce(concatLists, fromItems(items))
    case 'join':
      return joinStrings(items, args[0] ?? fromPrimitive(','))
    default:
      return items.length < 2 && /^(?:sort|toSorted|reverse)$/.test(name)
        ? fromItems(items)
        : unknown
  }
}

/** Enough for a path. */
const matchedCharsMax = 300

/** Matches only expressions with at most one group and one quantifier, which cannot backtrack for long. */
function testRegExp(expression: Value | undefined, subject: Values): Truth {
  const text = asString(subject)
  if (expression?.kind !== 'regexp' || text === undefined) return undefined
  const { pattern, flags } = expression
  if (pattern.length + text.length > matchedCharsMax || !/^[gimu]*$/.test(flags)) return undefined
  return /\(.*\(|\)[*+{]|[*+?{].*[*+?{]|\(\?[^:]/.test(pattern)
    ? undefined
    : new RegExp(pattern, flags).test(text)
}
