/**
 * Translates a permalink in JavaScript to the equivalent Liquid template, so that it need not be run:
 *
 *     (data) => `/notes/${data.slug || data.page.fileSlug}/`   →   /notes/{{ slug | default: page.fileSlug }}/
 */

import { unique } from '../../../common/text.ts'
import { replaceAllOrFail } from './patterns.ts'
import { findExpressions, splitCode, unquote } from './script-values.ts'

/** A template that cannot be evaluated. */
const computedPermalink = '{% computed %}'

/** The results with which a function hides a draft, or leaves the permalink as it is. */
const passThrough = /^(?:|false|undefined|null|(?:\w+\.)?permalink)$/
const fallbackOperator = /^(?:\|\||\?\?)/
const stepsMax = 100

/** @param code - a string or a function. @returns undefined if it does not set a URL. */
export function translatePermalink(code: string): string | undefined {
  const returned = findExpressions(code, 'return\\b')
  const results = (returned.length > 0 ? returned : [code])
    .map((result) => splitCode(result, /^=>/).at(-1) ?? '')
    // The body of an inner function, whose results are listed too.
    .filter((result) => !/^(?:\{|function\b)/.test(result))
    .flatMap(listBranches)
    .filter((result) => !passThrough.test(result))
  const [result, other] = unique(results)
  if (result === undefined) return undefined
  return (other === undefined ? translateString(result, code) : undefined) ?? computedPermalink
}

/** The values that a conditional expression can have. */
function listBranches(expression: string): readonly string[] {
  return splitCode(expression.replace(/^\(([^]*)\)$/, '$1'), /^:/)
    .map((branch) => splitCode(branch, /^\s\?\s/).at(-1) ?? '')
    .flatMap((branch) => splitCode(branch, fallbackOperator))
}

/** @param scope - the code that declares the variables. */
function translateString(expression: string, scope: string): string | undefined {
  let steps = 0
  const toLiquid = (code: string): string | undefined => {
    if (++steps > stepsMax) return undefined
    const [first = '', ...fallbacks] = splitCode(code, fallbackOperator)
    if (fallbacks.length > 0) {
      const values = [first, ...fallbacks].map(toLiquid)
      return values.includes(undefined) ? undefined : values.join(' | default: ')
    }
    if (/^\(.*\)$/s.test(code)) return toLiquid(code.slice(1, -1))
    const format = findDateFormat(code)
    if (format !== undefined) return `page.date | date: "${format}"`
    const [, filter, args] = /^(?:this\.)?(\w+)\(([^]*)\)$/.exec(code) ?? []
    const [, object, method, options] =
      /^([^]+)\.(toLowerCase|replace)\(((?:["'][^()]*)?)\)$/.exec(code) ?? []
    const subject = object ?? (args && splitCode(args)[0])
    if (subject !== undefined) {
      const value = toLiquid(subject)
      const call =
        method === undefined ? filter : options ? `replace_first: ${options}` : 'downcase'
      return value && `${value} | ${call}`
    }
    const [declared] = /^\w+$/.test(code) ? findExpressions(scope, `const ${code} ?=`) : []
    if (declared !== undefined) return toLiquid(declared)
    return /^(?:data\.)?([\w.]+|"[^"]*"|'[^']*')$/.exec(code.replaceAll('?.', '.'))?.[1]
  }
  const toOutput = (code: string): string | undefined => {
    const value = toLiquid(code.trim())
    return value && `{{ ${value} }}`
  }
  const parts = splitCode(expression, /^\+/).map((part) => {
    const text = unquote(part)
    return text === undefined
      ? toOutput(part)
      : replaceAllOrFail(text, /\$\{((?:[^{}]|\{[^{}]*\})*)\}/g, ([, code = '']) => toOutput(code))
  })
  return parts.includes(undefined) ? undefined : parts.join('')
}

/** Recognises the usual ways to format a date, which is assumed to be the page's. */
function findDateFormat(code: string): string | undefined {
  if (/\.get(?:UTC)?FullYear\(\)$/.test(code)) return '%Y'
  if (/\.get(?:UTC)?Month\(\) ?\+ ?1.{0,20}\.padStart\(2/.test(code)) return '%m'
  if (/\.get(?:UTC)?Date\(\).{0,20}\.padStart\(2/.test(code)) return '%d'
  return /\.(?:toFormat|format)\(["']([\w/-]+)["']\)$/.exec(code)?.[1]
}
