/** Finds each variable's declaration, and the expressions that may change its value. */

import type { AnyNode } from 'acorn'
import {
  findAncestor,
  getDottedName,
  getName,
  getParent,
  isFunction,
  splitMembers,
  type SyntaxTree,
} from './script-syntax.ts'

export interface Variable {
  /** The identifier that declares it, or the program for CommonJS's `module`. */
  readonly declaration: AnyNode
  readonly scope: AnyNode
  /** In source order. */
  readonly writes: Write[]
}

export interface Write {
  /** An assignment, update, deletion or call. */
  readonly node: AnyNode
  /** The operand that it changes. */
  readonly target: AnyNode
  /** The properties that lead from the variable to the target. A computed one is empty. */
  readonly path: readonly string[]
  /** Set if it goes through an alias that may refer to another object. */
  readonly isUncertain?: boolean
}

const scopes = new WeakMap<AnyNode, Map<string, Variable>>()
const mutatingMethod = /^(?:push|unshift|add|pop|shift|splice|fill|delete|clear)$/
/** For one write. Ends a cycle such as `var a = b, b = a`. */
const aliasesMax = 50

export function findVariable(node: AnyNode, name: string = getName(node)): Variable | undefined {
  const declares = (scope: AnyNode): boolean => scopes.get(scope)?.has(name) === true
  const scope = declares(node) ? node : findAncestor(node, declares)
  return scope && scopes.get(scope)?.get(name)
}

/** For a use of `a`, the `b` in `const a = b`. */
export function findInitializer(node: AnyNode): AnyNode | undefined {
  const variable = node.type === 'Identifier' ? findVariable(node) : undefined
  const declarator = variable && getParent(variable.declaration)
  return declarator?.type === 'VariableDeclarator' ? (declarator.init ?? undefined) : undefined
}

export function indexVariables({ program, nodes }: SyntaxTree): void {
  scopes.set(program, new Map([['module', { declaration: program, scope: program, writes: [] }]]))
  const declare = (pattern: AnyNode | null | undefined, scope: AnyNode = program): void => {
    const variables = scopes.getOrInsertComputed(scope, () => new Map())
    for (const declaration of listTargets(pattern)) {
      const writes = variables.has(getName(declaration))
        ? [{ node: declaration, target: declaration, path: [] }]
        : []
      variables.set(getName(declaration), { declaration, scope, writes })
    }
  }
  const isBlock = ({ type }: AnyNode): boolean => /^(?:Block|For\w*|Switch)Statement$/.test(type)
  for (const node of nodes) {
    if (isFunction(node)) {
      declare(node.id, node.type === 'FunctionDeclaration' ? findAncestor(node, isBlock) : node)
      for (const parameter of node.params) declare(parameter, node)
    } else if (node.type === 'VariableDeclaration')
      for (const { id } of node.declarations)
        declare(id, findAncestor(node, node.kind === 'var' ? isFunction : isBlock))
    else if (node.type === 'ImportDeclaration')
      for (const { local } of node.specifiers) declare(local)
    else if (node.type === 'CatchClause') declare(node.param, node)
  }
  for (const node of nodes)
    for (const target of listChangedOperands(node)) recordWrite(node, target)
  for (const node of nodes)
    for (const target of listChangedArguments(node)) recordWrite(node, target)
  for (const node of nodes)
    for (const { writes } of scopes.get(node)?.values() ?? [])
      writes.sort((a, b) => a.node.end - b.node.end)
}

/** The variables and members in a destructuring pattern. */
export function listTargets(pattern: AnyNode | null | undefined): readonly AnyNode[] {
  if (pattern?.type === 'ObjectPattern') return pattern.properties.flatMap(listTargets)
  if (pattern?.type === 'ArrayPattern') return pattern.elements.flatMap(listTargets)
  if (pattern?.type === 'Property') return listTargets(pattern.value)
  if (pattern?.type === 'AssignmentPattern') return listTargets(pattern.left)
  if (pattern?.type === 'RestElement') return listTargets(pattern.argument)
  return pattern ? [pattern] : []
}

function listChangedOperands(node: AnyNode): readonly AnyNode[] {
  if (
    node.type === 'AssignmentExpression' ||
    node.type === 'ForOfStatement' ||
    node.type === 'ForInStatement'
  )
    return listTargets(node.left)
  if (
    node.type === 'UpdateExpression' ||
    (node.type === 'UnaryExpression' && node.operator === 'delete')
  )
    return [node.argument]
  if (node.type !== 'CallExpression') return []
  if (node.callee.type === 'MemberExpression' && mutatingMethod.test(getName(node.callee)))
    return [node.callee.object]
  // A call whose result is unused may change its arguments.
  return getParent(node)?.type === 'ExpressionStatement' ? node.arguments : []
}

/** For a call whose result is used, the arguments that the function is known to change. */
function listChangedArguments(node: AnyNode): readonly AnyNode[] {
  if (node.type !== 'CallExpression' || getParent(node)?.type === 'ExpressionStatement') return []
  if (getDottedName(node.callee) === 'Object.assign') return node.arguments.slice(0, 1)
  const callee =
    findInitializer(node.callee) ?? getParent(findVariable(node.callee)?.declaration ?? node.callee)
  const parameters = callee && isFunction(callee) ? callee.params : []
  return node.arguments.filter((_, at) =>
    listTargets(parameters[at]).some((id) => findVariable(id)?.writes.length),
  )
}

/** An expression, and a path of properties in its value. */
type Reference = readonly [expression: AnyNode, ...path: string[]]

/** What a variable is initialised from: `[b, 'a']` for `const { a } = b`. */
export function listOrigins(pattern: AnyNode | undefined): readonly Reference[] {
  const parent = pattern && getParent(pattern)
  const outer = parent && getParent(parent)
  if (parent?.type === 'Property')
    return listOrigins(outer).map((origin) => [...origin, getName(parent)])
  if (parent?.type !== 'VariableDeclarator') return []
  const loop = outer && getParent(outer)
  const listBranches = (node: AnyNode | null | undefined): readonly Reference[] => {
    if (node?.type === 'ConditionalExpression')
      return [node.consequent, node.alternate].flatMap(listBranches)
    if (node?.type === 'LogicalExpression') return [node.left, node.right].flatMap(listBranches)
    return node ? [[node.type === 'AssignmentExpression' ? node.left : node]] : []
  }
  const isListed = loop?.type === 'ForOfStatement'
  return isListed && loop.right.type === 'ArrayExpression'
    ? loop.right.elements.flatMap(listBranches)
    : listBranches(parent.init)
}

function recordWrite(node: AnyNode, target: AnyNode): void {
  const references: Reference[] = [[target]]
  let isUncertain = false
  for (const [expression, ...inner] of references) {
    const [root, ...names] = splitMembers(expression)
    if (root.type !== 'Identifier') continue
    const path = [...names, ...inner]
    const variable = findVariable(root)
    variable?.writes.push({ node, target, path, isUncertain })
    if (path.length === 0 && node.type !== 'CallExpression') continue
    if (variable === undefined && root.name === 'exports')
      findVariable(root, 'module')?.writes.push({
        node,
        target,
        path: ['exports', ...path],
        isUncertain,
      })
    const origins = listOrigins(variable?.declaration).slice(0, aliasesMax - references.length)
    isUncertain ||= origins.length > 1
    for (const origin of origins) references.push([...origin, ...path])
  }
}
