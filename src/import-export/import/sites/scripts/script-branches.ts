/** Determines which statements are reached, given what is known about their conditions. */

import type { AnyNode, ReturnStatement, SwitchStatement } from 'acorn'
import { applyOperator } from './script-operations.ts'
import { getDottedName, getParent, hasJump, isFunction } from './script-syntax.ts'
import { isNullish, isTruthy, negate, testAll, type Truth, type Values } from './script-values.ts'

export type Resolve = (node: AnyNode) => Values

/** How a statement ends. A `throw` or rejection is no outcome, because it fails the build. */
type Outcome = ReturnStatement | 'next' | 'break' | 'continue'

export function listOutcomes(
  node: AnyNode | null | undefined,
  resolve: Resolve,
): readonly Outcome[] {
  if (!node || !hasJump(node)) return ['next']
  const list = (child: AnyNode | null | undefined): readonly Outcome[] =>
    listOutcomes(child, resolve)
  if (node.type === 'ReturnStatement')
    return node.argument?.type === 'CallExpression' &&
      getDottedName(node.argument.callee) === 'Promise.reject'
      ? []
      : [node]
  if (node.type === 'BreakStatement' || node.type === 'ContinueStatement')
    return [node.type === 'BreakStatement' && !node.label ? 'break' : 'continue']
  if (node.type === 'BlockStatement') return listSequenceOutcomes(node.body, resolve)
  if (node.type === 'SwitchStatement') return listSwitchOutcomes(node, resolve)
  if (node.type === 'TryStatement')
    return [
      ...list(node.block),
      ...(node.handler ? list(node.handler.body) : []),
      ...list(node.finalizer).filter((outcome) => outcome !== 'next'),
    ]
  if (node.type === 'IfStatement') {
    const truth = isTruthy(resolve(node.test))
    return [
      ...(truth === false ? [] : list(node.consequent)),
      ...(truth === true ? [] : list(node.alternate)),
    ]
  }
  // A loop or a labelled statement.
  if ('body' in node)
    return [
      'next',
      ...[node.body]
        .flat()
        .flatMap(list)
        .filter((outcome) => typeof outcome !== 'string'),
    ]
  return []
}

function listSequenceOutcomes(
  statements: readonly AnyNode[],
  resolve: Resolve,
): readonly Outcome[] {
  const outcomes = new Set<Outcome>(['next'])
  for (const statement of statements.filter(hasJump)) {
    if (!outcomes.delete('next')) break
    for (const outcome of listOutcomes(statement, resolve)) outcomes.add(outcome)
  }
  return [...outcomes]
}

function listSwitchOutcomes(
  { discriminant, cases }: SwitchStatement,
  resolve: Resolve,
): readonly Outcome[] {
  const value = resolve(discriminant)
  const matches = cases.map(({ test }) =>
    test ? isTruthy(applyOperator('===', value, resolve(test))) : false,
  )
  const isMatched = matches.includes(true)
  const outcomes = new Set<Outcome>(isMatched || cases.some(({ test }) => !test) ? [] : ['break'])
  for (const [at, { test, consequent }] of cases.entries())
    if (outcomes.delete('next') || (test ? matches[at] !== false : !isMatched))
      for (const outcome of listSequenceOutcomes(consequent, resolve)) outcomes.add(outcome)
  return [...outcomes].map((outcome) => (outcome === 'break' ? 'next' : outcome))
}

/** Whether `a && b`, `a || b` or `a ?? b` has the value of `b`. */
export function usesRightOperand(operator: string, left: Values): Truth {
  if (operator === '??') return testAll(left, isNullish)
  return operator === '&&' ? isTruthy(left) : negate(isTruthy(left))
}

export const isLoop = ({ type }: AnyNode): boolean => /^(?:For|While|DoWhile)/.test(type)

/** Whether the node is reached whenever `scope` is. */
export function isReached(node: AnyNode, resolve: Resolve, scope?: AnyNode): Truth {
  const parent = getParent(node)
  if (parent === undefined || node === scope || (parent === scope && isFunction(parent)))
    return true
  const truth = isChildReached(node, parent, resolve)
  if (truth === false) return false
  return isReached(parent, resolve, scope) && truth
}

function isChildReached(node: AnyNode, parent: AnyNode, resolve: Resolve): Truth {
  if (parent.type === 'IfStatement' || parent.type === 'ConditionalExpression') {
    if (node === parent.test) return true
    const truth = isTruthy(resolve(parent.test))
    return node === parent.consequent ? truth : negate(truth)
  }
  if (parent.type === 'LogicalExpression')
    return node === parent.left || usesRightOperand(parent.operator, resolve(parent.left))
  // A function declaration is hoisted.
  if (parent.type === 'BlockStatement' && !isFunction(node)) {
    const outcomes = listSequenceOutcomes(
      parent.body.filter(({ end }) => end <= node.start),
      resolve,
    )
    return outcomes.includes('next') && (outcomes.length === 1 || undefined)
  }
  return isFunction(parent) || isLoop(parent) || /^(?:Switch|Try|Class)/.test(parent.type)
    ? undefined
    : true
}
