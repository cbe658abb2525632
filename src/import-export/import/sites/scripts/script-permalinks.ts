/**
 * Translates a permalink in JavaScript to the equivalent Liquid template, so that it need not be run:
 *
 *     (data) => `/notes/${data.slug || data.page.fileSlug}/`   →   /notes/{{ slug | default: page.fileSlug }}/
 */

import type { AnyNode, CallExpression } from 'acorn'
import { Resolver } from './script-resolver.ts'
import { getName, splitMembers } from './script-syntax.ts'
import { asString, getClosure, isTruthy, type Closure, type Values } from './script-values.ts'
import { findInitializer, findVariable } from './script-variables.ts'

/** A template that cannot be evaluated. */
const computedPermalink = '{% computed %}'
const stepsMax = 300

/**
 * The URL of the pages that are built.
 * @param permalink - a string or a function.
 * @returns undefined if it sets none.
 */
export function translatePermalink(permalink: Values): string | undefined {
  const templates = permalink.flatMap((item) => {
    const closure = getClosure(item)
    if (closure !== undefined) return translateFunction(closure)
    return item.kind === 'primitive' ? (asString([item]) ?? []) : computedPermalink
  })
  return new Set(templates).size > 1 ? computedPermalink : templates[0]
}

function translateFunction({ node: declaration, frame }: Closure): readonly string[] {
  const resolver = new Resolver()
  const resolve = (node: AnyNode | undefined): Values => resolver.resolve(node, frame)
  let steps = 0

  const listTemplates = (result: AnyNode | null | undefined): readonly string[] => {
    if (!result) return []
    if (++steps > stepsMax) return [computedPermalink]
    const node = inlineConstant(result)
    if (node.type === 'ConditionalExpression')
      return [node.consequent, node.alternate].flatMap(listTemplates)
    if (node.type === 'LogicalExpression')
      return [node.operator === '&&' ? undefined : node.left, node.right].flatMap(listTemplates)
    // These results hide a page, or leave its permalink as it is.
    if (getName(node) === 'permalink' || isTruthy(resolve(node)) === false) return []
    return [toTemplate(node) ?? computedPermalink]
  }

  const toTemplate = (part: AnyNode): string | undefined => {
    if (++steps > stepsMax) return undefined
    const node = inlineConstant(part)
    if (node.type === 'TemplateElement') return node.value.cooked ?? undefined
    if (node.type === 'TemplateLiteral')
      return join(
        [...node.quasis, ...node.expressions].sort((a, b) => a.start - b.start).map(toTemplate),
      )
    if (node.type === 'BinaryExpression' && node.operator === '+')
      return join([node.left, node.right].map(toTemplate))
    return asString(resolve(node)) ?? join(['{{ ', toLiquid(node), ' }}'])
  }

  const toLiquid = (expression: AnyNode | undefined): string | undefined => {
    if (expression === undefined || ++steps > stepsMax) return undefined
    const node = inlineConstant(expression)
    const text = asString(resolve(node))
    if (text !== undefined) return JSON.stringify(text)
    if (node.type === 'LogicalExpression' && node.operator !== '&&')
      return join([toLiquid(node.left), ' | default: ', toLiquid(node.right)])
    if (node.type !== 'CallExpression') {
      const [root, ...names] = splitMembers(node)
      if (root.type !== 'Identifier' || names.includes('')) return undefined
      return (root.name === getName(declaration.params[0]) ? names : [root.name, ...names]).join(
        '.',
      )
    }
    const format = findDateFormat(node)
    if (format !== undefined) return `page.date | date: "${format}"`
    const {
      callee,
      arguments: [first, second],
    } = node
    const name = getName(callee)
    if (callee.type !== 'MemberExpression' || callee.object.type === 'ThisExpression')
      return join([toLiquid(first), ` | ${name}`])
    if (name === 'toLowerCase') return join([toLiquid(callee.object), ' | downcase'])
    if (name !== 'replace') return undefined
    return join([
      toLiquid(callee.object),
      ' | replace_first: ',
      toLiquid(first),
      ', ',
      toLiquid(second),
    ])
  }

  return resolver.listResults(declaration, frame).flatMap(listTemplates)
}

const join = (parts: readonly (string | undefined)[]): string | undefined =>
  parts.includes(undefined) ? undefined : parts.join('')

function inlineConstant(node: AnyNode): AnyNode {
  const isAssigned = findVariable(node)?.writes.some(
    (write) => write.node.type !== 'CallExpression',
  )
  return isAssigned ? node : (findInitializer(node) ?? node)
}

/** Recognises the usual ways to format a date, which is assumed to be the page's. */
function findDateFormat({ callee, arguments: [first] }: CallExpression): string | undefined {
  if (callee.type !== 'MemberExpression') return undefined
  const name = getName(callee).replace('UTC', '')
  if (name === 'getFullYear') return '%Y'
  if (first?.type !== 'Literal') return undefined
  if (name === 'toFormat' || name === 'format') return /^[\w/-]+$/.exec(getName(first))?.[0]
  if (name !== 'padStart' || first.value !== 2) return undefined
  const number = findConvertedNumber(callee.object)
  const isCall = (node: AnyNode | undefined, method: string): boolean =>
    node?.type === 'CallExpression' && getName(node.callee).replace('UTC', '') === method
  if (number?.type !== 'BinaryExpression') return isCall(number, 'getDate') ? '%d' : undefined
  return isCall(number.left, 'getMonth') && number.operator + getName(number.right) === '+1'
    ? '%m'
    : undefined
}

/** The `n` in `String(n)`, `n.toString()` or a template literal. */
function findConvertedNumber(node: AnyNode): AnyNode | undefined {
  if (node.type === 'TemplateLiteral') return node.expressions[0]
  if (node.type !== 'CallExpression') return undefined
  return node.callee.type === 'MemberExpression' ? node.callee.object : node.arguments[0]
}
