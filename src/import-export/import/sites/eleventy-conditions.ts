/**
 * Decides whether a Liquid or Nunjucks template in a page's data yields `true`, `false` or other text. LiquidJS cannot
 * represent unknown variables, so the template is translated for the resolver:
 *
 *     {% if wip %}false{% else %}/a/{% endif %}   →   if (data.wip) { return false } else { return String(unknown) }
 */

import { limits } from '../../../common/limits.ts'
import { parseScript } from './script-modules.ts'
import type { Resolver } from './script-resolver.ts'
import { unknown, unknownString, type Values } from './script-values.ts'

const anyText = 'String(unknown)'
const keywords = new Map(
  Object.entries({
    and: '&&',
    or: '||',
    not: '!',
    nil: 'null',
    null: 'null',
    true: 'true',
    false: 'false',
  }),
)

export function resolveTemplate(template: string, data: Values, resolver: Resolver): Values {
  if (template.length > limits.urlCharsMax) return unknown
  const parts = template.split(/\{%-?([^]*?)-?%\}/).map((part) => part.trim())
  const outputs = parts.filter((part, at) => at % 2 === 0 && part !== '')
  if (outputs.every((output) => translateOutput(output) === anyText)) return unknownString
  // Text outside all conditions is part of every result.
  if ([parts[0], parts.at(-1)].some((part) => /^[^{]*\/|\/$/.test(part ?? ''))) return unknownString
  const body = parts.map((part, at) =>
    at % 2 === 1 ? translateTag(part) : part && `return ${translateOutput(part)};`,
  )
  const { tree } = parseScript({
    path: '',
    text: `export default (data) => { ${body.join('\n')} return '' }`,
  })
  return resolver.call(resolver.readDefaultExport(tree), [data])
}

function translateTag(tag: string): string {
  const [, name = '', rest = ''] = /^(\w+)([^]*)/.exec(tag) ?? []
  const code = translateExpression(rest)
  if (name === 'if' || name === 'unless') return `if (${name === 'if' ? '' : '!'}(${code})) {`
  if (/^el(?:se?)?if$/.test(name)) return `} else if (${code}) {`
  if (name === 'else') return '} else {'
  if (name === 'set' || name === 'assign')
    return `data.${rest.split('=')[0]} = ${translateOutput(`{{${rest.slice(rest.indexOf('=') + 1)}}}`)};`
  return name === 'endif' || name === 'endunless' ? '}' : 'return unknown;'
}

function translateOutput(output: string): string {
  if (output === 'true' || output === 'false') return output
  const [, code] = /^\{\{-?([^{}]*?)-?\}\}$/.exec(output) ?? []
  if (code === undefined) return anyText
  const [value = '', condition, other = "''"] = code.split(/ (?:if|else) /)
  const translate = (text: string): string =>
    /[|~]/.test(text) && !/\bfalse\b/.test(text) ? anyText : translateExpression(text)
  return condition === undefined
    ? translate(value)
    : `(${translateExpression(condition)}) ? ${translate(value)} : ${translate(other)}`
}

function translateExpression(code: string): string {
  if (/\||\b(?:contains|in|is|blank|empty|size)\b/.test(code)) return 'unknown'
  return code.replace(/"[^"]*"|'[^']*'|\b[a-z_][\w.]*/gi, (word) =>
    /^["']/.test(word) ? word : (keywords.get(word) ?? `data.${word}`),
  )
}
