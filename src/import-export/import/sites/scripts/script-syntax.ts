/** Parses JavaScript and TypeScript, and navigates the syntax tree. */

import { tsPlugin } from '@sveltejs/acorn-typescript'
import { Parser, type AnyNode, type Comment, type Program } from 'acorn'

export type SyntaxNode<Type extends AnyNode['type']> = Extract<AnyNode, { type: Type }>
export type FunctionNode = SyntaxNode<
  'FunctionDeclaration' | 'FunctionExpression' | 'ArrowFunctionExpression'
>

export interface SyntaxTree {
  readonly program: Program
  /** Parents precede their children. */
  readonly nodes: readonly AnyNode[]
  /** The source, with spaces in place of comments. */
  readonly text: string
}

/** Limits for hand-written scripts, which bound the time spent on any other. */
const scriptCharsMax = 262_144
const depthMax = 300
/** The TypeScript parser backtracks, which takes exponential time on nested generics and conditionals. */
const tokensPerCharMax = 3

/** These nodes do not change the value of the expression in them. */
const wrapperType = /^(?:Chain|Await|TSAs|TSSatisfies|TSNonNull)Expression$|^TSTypeAssertion$/

const parents = new WeakMap<AnyNode, AnyNode>()
const jumps = new WeakSet<AnyNode>()
let typeScriptParser: typeof Parser | undefined

/** @returns undefined if the source is invalid or exceeds a limit. */
export function parseSyntax(source: string, isTypeScript: boolean): SyntaxTree | undefined {
  if (source.length > scriptCharsMax) return undefined
  const parser = isTypeScript
    ? (typeScriptParser ??= Parser.extend(tsPlugin(), limitTokens))
    : Parser
  for (const sourceType of ['module', 'script'] as const) {
    const comments: Comment[] = []
    try {
      const program = parser.parse(source, {
        sourceType,
        ecmaVersion: 'latest',
        locations: isTypeScript,
        allowReturnOutsideFunction: true,
        onComment: comments,
      })
      const text = source.split('')
      for (const { start, end } of comments) text.fill(' ', start, end)
      return { program, nodes: linkNodes(program), text: text.join('') }
    } catch {
      // CommonJS allows syntax that modules do not.
    }
  }
  // The TypeScript parser also accepts the import assertions of older Node versions.
  return isTypeScript ? undefined : parseSyntax(source, true)
}

/** `onToken` would miss the tokens of abandoned attempts. */
function limitTokens(Base: typeof Parser): typeof Parser {
  const finishToken = Reflect.get(Base.prototype, 'finishToken') as (...args: unknown[]) => void
  return class extends Base {
    #tokens = 0

    finishToken(...args: unknown[]): void {
      if (++this.#tokens > tokensPerCharMax * (this.input.length + 1))
        throw new RangeError('too much backtracking')
      finishToken.apply(this, args)
    }
  }
}

const isNode = (value: unknown): value is AnyNode =>
  typeof value === 'object' && value !== null && 'type' in value

/** Records each node's parent, and removes the wrappers. */
function linkNodes(program: Program): readonly AnyNode[] {
  const nodes: AnyNode[] = []
  const visit = (value: unknown, parent: AnyNode | undefined, depth: number): unknown => {
    if (depth > depthMax) throw new RangeError('nested too deeply')
    if (Array.isArray(value)) return value.map((item) => visit(item, parent, depth))
    if (!isNode(value)) return value
    if (wrapperType.test(value.type))
      return visit(
        Reflect.get(value, 'expression') ?? Reflect.get(value, 'argument'),
        parent,
        depth + 1,
      )
    if (parent !== undefined) parents.set(value, parent)
    nodes.push(value)
    for (const [key, child] of Object.entries(value))
      Reflect.set(value, key, visit(child, value, depth + 1))
    if (/^(?:Return|Throw|Break|Continue)Statement$/.test(value.type)) jumps.add(value)
    if (jumps.has(value) && parent !== undefined && !isFunction(parent)) jumps.add(parent)
    return value
  }
  visit(program, undefined, 0)
  return nodes
}

/** Whether a statement contains `return`, `throw`, `break` or `continue`, outside nested functions. */
export const hasJump = (node: AnyNode): boolean => jumps.has(node)

export const getParent = (node: AnyNode): AnyNode | undefined => parents.get(node)

export function findAncestor(
  node: AnyNode,
  matches: (ancestor: AnyNode) => boolean,
): AnyNode | undefined {
  let ancestor = getParent(node)
  while (ancestor !== undefined && !matches(ancestor)) ancestor = getParent(ancestor)
  return ancestor
}

export const isFunction = (node: AnyNode): node is FunctionNode =>
  node.type === 'ArrowFunctionExpression' ||
  node.type === 'FunctionExpression' ||
  node.type === 'FunctionDeclaration'

/** The name of a variable, key or member: `b` for `a.b`. Empty if it is computed. */
export function getName(node: AnyNode | null | undefined): string {
  if (node?.type === 'Identifier') return node.name
  if (node?.type === 'Literal') return String(node.value)
  if (node?.type !== 'MemberExpression' && node?.type !== 'Property') return ''
  const key = node.type === 'Property' ? node.key : node.property
  return node.computed && key.type !== 'Literal' ? '' : getName(key)
}

/** Splits `a.b.c` into the node `a` and the names `b` and `c`. */
export function splitMembers(node: AnyNode): readonly [root: AnyNode, ...names: string[]] {
  return node.type === 'MemberExpression' ? [...splitMembers(node.object), getName(node)] : [node]
}

export function getDottedName(node: AnyNode): string {
  const [root, ...names] = splitMembers(node)
  return [root.type === 'MetaProperty' ? 'import.meta' : getName(root), ...names].join('.')
}
