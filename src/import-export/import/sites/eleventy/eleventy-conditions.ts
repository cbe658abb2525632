/**
 * Decides whether a Liquid or Nunjucks template in a page's data yields `true`, `false` or other text. LiquidJS cannot
 * represent unknown variables, so the template is translated for the resolver:
 *
 *     {% if wip %}false{% else %}/a/{% endif %}   →   if (data.wip) { return false } else { return String(unknown) }
 *
 * The conditions under which a layout shows the page's content are translated in the same way.
 */

import { limits } from '../../../../common/limits.ts'
import { parseScript } from '../scripts/script-modules.ts'
import type { Resolver } from '../scripts/script-resolver.ts'
import {
  isTruthy,
  unknown,
  unknownString,
  type Truth,
  type Values,
} from '../scripts/script-values.ts'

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

export type LayoutTest = (data: Values, resolver: Resolver) => Truth

/** An output has no name, and a comment has neither name nor code. */
interface LayoutTag {
  readonly name: string
  readonly code: string
}

const layoutTag =
  /\{#(?:(?!\{#)[^])*?#\}|\{%-?\s*(\w+)\b((?:(?!\{%)[^])*?)-?%\}|\{\{((?:(?!\{\{)[^])*?)\}\}/g
/** Tests that the content is not empty, such as `content | trim` and `content != blank`. */
const contentTest = /(?<![\w.])content\b(?:\s*[|.]\s*\w+)*(?:\s*(?:!==?|>|is\b)\s*[\w"']+)?/g
const includeTag = /^(?:include|render)$/
const controlTag = /^(?:|if|unless|el(?:se?)?if|else|for|set|assign|end\w+)$/

const parseLayout = (text: string): readonly LayoutTag[] =>
  [...text.matchAll(layoutTag)].map(([, name = '', rest, output]) => ({
    name,
    code: rest ?? output ?? '',
  }))

const printsContent = ({ name, code }: LayoutTag): boolean =>
  !/^(?:(?:end)?block|if|unless|el(?:se?)?if)$/.test(name) &&
  /(?<![\w.])(?:content|(?:_\.?)?layoutContent)\b/.test(code.replace(/"[^"]*"|'[^']*'/g, ''))

/** @param getPartial - returns the text of an included file, or undefined if it is unknown. */
export function compileLayout(
  text: string,
  getPartial: (name: string) => string | undefined,
): LayoutTest {
  const tags = parseLayout(text)
  if (!tags.some(printsContent)) {
    // An include, a parent template, a shortcode or a macro may print it.
    const mayPrint = tags.some(
      ({ name, code }) => !controlTag.test(name) || /^[\s\w.-]+\(/.test(code),
    )
    return () => mayPrint || text.includes('<%')
  }
  const partials = new Map<string, boolean>()
  const mayPrint = (tag: LayoutTag): boolean => {
    if (printsContent(tag)) return true
    if (!includeTag.test(tag.name)) return false
    const [name = ''] = /[\w./-]+/.exec(tag.code) ?? []
    if (!partials.has(name)) {
      // A partial may include itself.
      partials.set(name, false)
      const partial = getPartial(name)
      partials.set(name, partial === undefined || parseLayout(partial).some(mayPrint))
    }
    return partials.get(name) === true
  }
  const { tree } = parseScript({
    path: '',
    text: `export default (data) => ${translateLayout(tags, mayPrint)}`,
  })
  return (data, resolver) => isTruthy(resolver.call(resolver.readDefaultExport(tree), [data]))
}

/** @returns an expression that is true if a tag that prints the content is reached. */
function translateLayout(
  tags: readonly LayoutTag[],
  mayPrint: (tag: LayoutTag) => boolean,
): string {
  const root = { condition: 'true', result: 'false' }
  /** The branches of each open block. */
  const open: (typeof root)[][] = []
  const locals = new Set<string>()
  const translate = (code: string): string =>
    translateExpression(code.replace(contentTest, 'true')).replace(
      /\bdata\.(\w+)/g,
      (variable, name: string) => (locals.has(name) ? 'unknown' : variable),
    )
  const add = (result: string): void => {
    const branch = open.at(-1)?.at(-1) ?? root
    if (result === 'true' || branch.result === 'false') branch.result = result
    else if (result !== 'false' && branch.result !== 'true') branch.result += ` || ${result}`
  }
  for (const tag of tags) {
    const { name, code } = tag
    if (mayPrint(tag)) add('true')
    if (name === 'set' || name === 'assign') locals.add(/\w+/.exec(code)?.[0] ?? '')
    else if (name === 'if' || name === 'unless')
      open.push([{ condition: `${name === 'if' ? '' : '!'}(${translate(code)})`, result: 'false' }])
    // These have an `else` of their own, and are not evaluated.
    else if (name === 'for' || name === 'case') open.push([{ condition: '', result: 'false' }])
    else if (/^el(?:se|(?:se?)?if)$/.test(name) && open.at(-1)?.[0]?.condition)
      open.at(-1)?.push({ condition: name === 'else' ? '' : translate(code), result: 'false' })
    else if (/^end(?:if|unless|for|case)$/.test(name))
      add(
        (open.pop() ?? []).reduceRight(
          (other, { condition, result }) =>
            condition === '' || result === other
              ? result
              : `((${condition}) ? ${result} : ${other})`,
          'false',
        ),
      )
  }
  return open.length === 0 ? root.result : 'unknown'
}
