/**
 * Finds the possible values of an expression by constant propagation. It follows variables, imports and function
 * results through the syntax tree, and takes both branches of a condition that it cannot decide.
 *
 * Invariant: no code is executed, and unsupported syntax is unknown, never unset.
 */

import type { AnyNode, CallExpression, NewExpression } from 'acorn'
import { isLoop, isReached, listOutcomes, usesRightOperand } from './script-branches.ts'
import { findImportSource, findImportedModule } from './script-modules.ts'
import {
  applyFunction,
  applyMethod,
  applyOperator,
  applyUnaryOperator,
} from './script-operations.ts'
import {
  findAncestor,
  getDottedName,
  getName,
  getParent,
  isFunction,
  type FunctionNode,
  type SyntaxNode,
  type SyntaxTree,
} from './script-syntax.ts'
import {
  absent,
  concatLists,
  concatStrings,
  createObject,
  fromItems,
  fromPrimitive,
  fromRecord,
  fromTime,
  fromTruth,
  getClosure,
  getOnly,
  getProperty,
  isExactly,
  isTruthy,
  listItems,
  listKeys,
  simplify,
  unknown,
  unknownString,
  unset,
  type Frame,
  type Values,
} from './script-values.ts'
import { findVariable, listTargets, type Variable, type Write } from './script-variables.ts'

interface ResolverOptions {
  /** Treats other environment variables as unset instead of unknown. For paths and URLs, never for exclusions. */
  readonly usesDefaults?: boolean
  /** The time of the build. */
  readonly nowMs?: number | undefined
  /** Supplies the results of the generator's own functions. */
  readonly callGenerator?: (name: string, args: readonly Values[]) => Values | undefined
}

/** A page of a real site needs a few hundred steps. Beyond these limits, values are unknown. */
const stepsMax = 20_000
const depthMax = 150

const productionEnvironment = {
  ELEVENTY_RUN_MODE: fromPrimitive('build'),
  ELEVENTY_ENV: fromPrimitive('production'),
  NODE_ENV: fromPrimitive('production'),
}
const viteEnvironment = {
  PROD: fromTruth(true),
  DEV: fromTruth(false),
  MODE: fromPrimitive('production'),
}

/** All lookups of an instance share one budget, so create one for each page or setting. */
export class Resolver {
  readonly #options: ResolverOptions
  readonly #activeWrites = new Set<Write>()
  #steps = 0
  #depth = 0

  constructor(options: ResolverOptions = {}) {
    this.#options = options
  }

  /** Counts a lookup against the budget. */
  limit(lookUp: () => Values): Values {
    if (++this.#steps > stepsMax || this.#depth > depthMax) return unknown
    this.#depth += 1
    const values = lookUp()
    this.#depth -= 1
    for (const item of values) this.#steps += item.kind === 'list' ? item.items.length : 0
    return values
  }

  resolve(node: AnyNode | null | undefined, frame: Frame = new Map()): Values {
    return node ? this.limit(() => simplify(this.#resolveNode(node, frame))) : unset
  }

  /** The possible results of a function. */
  call(callee: Values, args: readonly Values[]): Values {
    return simplify(
      callee.flatMap((item) =>
        this.limit(() => {
          const closure = getClosure(item)
          if (closure === undefined || closure.node.generator) return unknown
          const frame = new Map(closure.frame).set(closure.node, args)
          const results = this.listResults(closure.node, frame)
          return results.length === 0
            ? unknown
            : results.flatMap((result) => this.resolve(result, frame))
        }),
      ),
    )
  }

  /** Replaces functions with their results. */
  unwrap(values: Values, argument: Values = unknown): Values {
    return simplify(
      values.flatMap((item) => (getClosure(item) ? this.call([item], [argument]) : [item])),
    )
  }

  /** The expressions that a function may return. */
  listResults({ body }: FunctionNode, frame: Frame): readonly (AnyNode | null | undefined)[] {
    if (body.type !== 'BlockStatement') return [body]
    return listOutcomes(body, (node) => this.resolve(node, frame)).map((outcome) =>
      typeof outcome === 'string' ? undefined : outcome.argument,
    )
  }

  /** An argument, with the changes that the function makes to it. Packages are assumed to make none. */
  readArgumentAfter(callee: Values, args: readonly Values[], index: number): Values {
    return simplify(
      callee.flatMap((item) => {
        const closure = getClosure(item)
        const [parameter] = closure?.node.params.slice(index) ?? []
        const variable = parameter?.type === 'Identifier' ? findVariable(parameter) : undefined
        if (closure === undefined || variable === undefined) return args[index] ?? unset
        return this.#readVariable(variable, new Map(closure.frame).set(closure.node, args))
      }),
    )
  }

  /** `{ ...base, ...override }` */
  merge(base: Values, override: Values): Values {
    const get = (key: string): Values =>
      this.limit(() => getProperty(override, key, () => getProperty(base, key, () => [])))
    return createObject(get, listKeys([...base, ...override]))
  }

  /** The default export, or failing that, the named ones. */
  readDefaultExport(tree: SyntaxTree | undefined): Values {
    const exports = this.readExports(tree)
    return getProperty(exports, 'default', () => exports)
  }

  readExports(tree: SyntaxTree | undefined): Values {
    const module = tree && findVariable(tree.program, 'module')
    if (tree === undefined || module === undefined) return unknown
    return this.limit(() => {
      let base = getProperty(this.#readVariable(module, new Map()), 'exports')
      const named = new Map<string, () => Values>()
      for (const node of tree.program.body) {
        const readSource = (): Values => this.readExports(findImportedModule(node))
        if (node.type === 'ExportDefaultDeclaration')
          named.set('default', () => this.resolve(node.declaration))
        else if (node.type === 'ExportAllDeclaration') {
          if (node.exported) named.set(getName(node.exported), readSource)
          else base = this.merge(base, readSource())
        } else if (node.type === 'ExportNamedDeclaration') {
          const { declaration, specifiers, source } = node
          const declared =
            declaration?.type === 'VariableDeclaration' ? declaration.declarations : [declaration]
          for (const id of declared.flatMap((item) => listTargets(item?.id)))
            named.set(getName(id), () => this.resolve(id))
          for (const { local, exported } of specifiers)
            named.set(getName(exported), () =>
              source ? this.#readImport(node, getName(local)) : this.resolve(local),
            )
        }
      }
      this.#steps += tree.program.body.length
      return named.size === 0
        ? base
        : this.merge(
            base,
            createObject((key) => named.get(key)?.() ?? [], [...named.keys()]),
          )
    })
  }

  #readImport(declaration: AnyNode, name: string): Values {
    const tree = findImportedModule(declaration)
    return name === 'default'
      ? this.readDefaultExport(tree)
      : getProperty(this.readExports(tree), name, () => unknown)
  }

  #resolveNode(node: AnyNode, frame: Frame): Values {
    const resolve = (child: AnyNode | undefined): Values => this.resolve(child, frame)
    if (isFunction(node))
      return [{ kind: 'object', keys: [], get: () => [], closure: { node, frame } }]
    if (findImportSource(node)) return this.readExports(findImportedModule(node))
    if (node.type === 'Literal') {
      if (node.regex) return [{ kind: 'regexp', ...node.regex }]
      return node.value instanceof RegExp || typeof node.value === 'bigint'
        ? unknown
        : fromPrimitive(node.value)
    }
    if (node.type === 'Identifier') {
      const variable = findVariable(node)
      return variable
        ? this.#readVariable(variable, frame, node)
        : node.name === 'undefined'
          ? unset
          : unknown
    }
    if (node.type === 'MemberExpression') {
      const other = this.#options.usesDefaults ? unset : [...unset, ...unknownString]
      if (getName(node) === 'env' && getName(node.object) === 'process')
        return fromRecord(productionEnvironment, other)
      if (getName(node) === 'env' && node.object.type === 'MetaProperty')
        return fromRecord(viteEnvironment, other)
      const key = this.#readKey(node, frame)
      return key === undefined ? unknown : getProperty(resolve(node.object), key)
    }
    if (node.type === 'TemplateLiteral')
      return node.quasis
        .flatMap(({ value, tail }, at) => [
          fromPrimitive(value.cooked),
          ...(tail ? [] : [resolve(node.expressions[at])]),
        ])
        .reduce(concatStrings)
    if (node.type === 'ArrayExpression') return this.#readList(node.elements, frame)
    if (node.type === 'ObjectExpression') return this.#readObject(node, frame)
    if (node.type === 'UnaryExpression')
      return applyUnaryOperator(node.operator, resolve(node.argument))
    if (node.type === 'BinaryExpression' || node.type === 'LogicalExpression')
      return this.#operate(node.operator, resolve(node.left), node.right, frame)
    if (node.type === 'AssignmentExpression' && node.operator === '=') return resolve(node.right)
    if (node.type === 'ConditionalExpression') {
      const truth = isTruthy(resolve(node.test))
      return [
        ...(truth === false ? [] : resolve(node.consequent)),
        ...(truth === true ? [] : resolve(node.alternate)),
      ]
    }
    return node.type === 'CallExpression' || node.type === 'NewExpression'
      ? this.#readCall(node, frame)
      : unknown
  }

  #operate(operator: string, left: Values, right: AnyNode, frame: Frame): Values {
    if (!['&&', '||', '??'].includes(operator))
      return applyOperator(operator, left, this.resolve(right, frame))
    const kept = left.flatMap((item) => {
      const truth = usesRightOperand(operator, [item])
      if (truth !== undefined || operator === '??') return truth === true ? [] : [item]
      if (operator === '||') return [{ ...item, isTruthy: true as const }]
      return (item.kind === 'pattern' ? [''] : [false, undefined, null, 0, '']).flatMap(
        fromPrimitive,
      )
    })
    return usesRightOperand(operator, left) === false
      ? kept
      : [...kept, ...this.resolve(right, frame)]
  }

  #readKey(node: SyntaxNode<'Property' | 'MemberExpression'>, frame: Frame): string | undefined {
    if (!node.computed) return getName(node)
    const key = getOnly(this.resolve(node.type === 'Property' ? node.key : node.property, frame))
    return key?.kind === 'primitive' ? String(key.value) : undefined
  }

  #readList(nodes: readonly (AnyNode | null)[], frame: Frame): Values {
    return nodes
      .map((node) =>
        node?.type === 'SpreadElement'
          ? this.resolve(node.argument, frame)
          : fromItems([this.resolve(node, frame)]),
      )
      .reduce(concatLists, fromItems([]))
  }

  #readObject({ properties }: SyntaxNode<'ObjectExpression'>, frame: Frame): Values {
    const spreads = properties.map((item) =>
      item.type === 'Property' ? [] : this.resolve(item.argument, frame),
    )
    const keys = properties.map((item) =>
      item.type === 'Property' ? this.#readKey(item, frame) : undefined,
    )
    this.#steps += properties.length / 10
    const get = (key: string, end = keys.length): Values =>
      this.limit(() => {
        const at = keys.findLastIndex((name, index) => index < end && (name ?? key) === key)
        const property = properties[at]
        if (property === undefined) return []
        if (property.type !== 'Property')
          return getProperty(spreads[at] ?? [], key, () => get(key, at))
        return keys[at] === key && property.kind === 'init'
          ? this.resolve(property.value, frame)
          : unknown
      })
    return createObject(get, [
      ...listKeys(spreads.flat()),
      ...keys.filter((key) => key !== undefined),
    ])
  }

  #readCall({ callee, arguments: nodes }: CallExpression | NewExpression, frame: Frame): Values {
    if (nodes.some(({ type }) => type === 'SpreadElement')) return unknown
    const args = nodes.map((node) => this.resolve(node, frame))
    const name = getDottedName(callee)
    if (name === 'Object.assign') return args.reduce((base, next) => this.merge(base, next), unset)
    const { nowMs, callGenerator } = this.#options
    const isMethod = callee.type === 'MemberExpression'
    return this.resolve(isMethod ? callee.object : callee, frame).flatMap((subject) => {
      const target = isMethod ? getProperty([subject], getName(callee)) : [subject]
      if (target.some(getClosure)) return this.call(target, args)
      const call = (callback: Values, given: readonly Values[]): Values =>
        getName(nodes[0]) === 'Boolean'
          ? fromTruth(isTruthy(given[0] ?? unset))
          : this.call(callback, given)
      return (
        callGenerator?.(name, args) ??
        applyFunction(name, args, nowMs === undefined ? unknown : fromTime(nowMs)) ??
        (isMethod ? applyMethod(subject, getName(callee), args, call) : unknown)
      )
    })
  }

  /** @param use - where it is read. Defaults to the end of its scope. */
  #readVariable({ declaration, scope, writes }: Variable, frame: Frame, use?: AnyNode): Values {
    let values = this.limit(() => this.#readDeclaration(declaration, frame))
    for (const write of writes) {
      if (++this.#steps > stepsMax) return unknown
      const isLater = use !== undefined && use.start < write.node.end
      const isInOrder =
        use === undefined || findAncestor(use, isFunction) === findAncestor(write.node, isFunction)
      if (isLater && isInOrder && !mayRepeat(write.node, scope) && !isShared(use, write)) continue
      // A function may be called before or after a write below it.
      const isUncertain = write.isUncertain === true || (isLater && !isInOrder)
      values = this.#update(values, write.path, (old) => {
        const written = this.#applyWrite(write, old, frame, scope)
        return isUncertain && written !== old ? [...old, ...written] : written
      })
    }
    return values
  }

  /** Replaces the value at a path of properties, when it is read. */
  #update(
    values: Values,
    [key, ...rest]: readonly string[],
    change: (old: Values) => Values,
  ): Values {
    if (key === undefined) return this.limit(() => simplify(change(values)))
    return values.flatMap((item) => {
      if (item.kind === 'list' && rest.length > 0) return [item]
      if (item.kind !== 'object' || key === '') return change(unset) === unset ? [item] : unknown
      const get = (name: string): Values =>
        this.limit(() =>
          name === key
            ? this.#update(
                getProperty([item], key, () => [absent]),
                rest,
                change,
              )
            : item.get(name),
        )
      return [{ ...item, keys: [...item.keys, key], get }]
    })
  }

  #applyWrite(write: Write, old: Values, frame: Frame, scope: AnyNode): Values {
    // The write depends on its own result, as in a loop.
    if (this.#activeWrites.has(write))
      return write.node.type === 'CallExpression' && getParent(write.target) === write.node
        ? old
        : unknown
    this.#activeWrites.add(write)
    const written = this.#readWritten(write, old, frame, scope)
    const truth =
      written !== old && isReached(write.node, (node) => this.resolve(node, frame), scope)
    this.#activeWrites.delete(write)
    return truth === undefined ? [...old, ...written] : truth ? written : old
  }

  #readWritten({ node, target }: Write, old: Values, frame: Frame, scope: AnyNode): Values {
    // The number of repetitions is unknown.
    const isCumulative =
      node.type === 'AssignmentExpression'
        ? /^[^=&|?]/.test(node.operator)
        : node.type === 'CallExpression' && getParent(target) !== node
    if (isCumulative && mayRepeat(node, scope)) return unknown
    if (node.type === 'AssignmentExpression' && node.left === target)
      return node.operator === '='
        ? this.resolve(node.right, frame)
        : this.#operate(node.operator.slice(0, -1), old, node.right, frame)
    if (node.type !== 'CallExpression') return unknown
    const index = node.arguments.findIndex((argument) => argument === target)
    if (index < 0)
      return /^(?:push|add)$/.test(getName(node.callee))
        ? concatLists(old, this.#readList(node.arguments, frame))
        : unknown
    if (!old.some(({ kind }) => kind === 'object' || kind === 'list')) return old
    const name = getDottedName(node.callee)
    const readArguments = (): readonly Values[] =>
      node.arguments.map((item) => (item === target ? old : this.resolve(item, frame)))
    if (index === 0 && name === 'Object.assign')
      return readArguments().reduce((base, next) => this.merge(base, next))
    if (index === 0 && /(?:^|\.)(?:definePropert\w+|set|merge|extend|assign|defaults)$/.test(name))
      return unknown
    const callee = this.resolve(node.callee, frame)
    return callee.some(getClosure) ? this.readArgumentAfter(callee, readArguments(), index) : old
  }

  /** The initial value of a variable or destructuring pattern. */
  #readDeclaration(node: AnyNode, frame: Frame): Values {
    const parent = getParent(node)
    if (parent === undefined) return fromRecord({ exports: fromRecord({}) })
    const outer = getParent(parent) ?? parent
    const read = (pattern: AnyNode): Values =>
      this.limit(() => this.#readDeclaration(pattern, frame))
    const readItems = (list: AnyNode): Values => listItems(this.resolve(list, frame))
    if (parent.type === 'VariableDeclarator') {
      const loop = getParent(outer)
      if (loop?.type === 'ForOfStatement') return readItems(loop.right)
      return loop?.type === 'ForInStatement' ? unknown : this.resolve(parent.init, frame)
    }
    if (parent.type === 'Property') {
      const key = this.#readKey(parent, frame)
      return key === undefined ? unknown : getProperty(read(outer), key)
    }
    if (parent.type === 'ArrayPattern')
      return getProperty(read(parent), String(parent.elements.findIndex((item) => item === node)))
    if (parent.type === 'AssignmentPattern')
      return read(parent).flatMap((item) =>
        isExactly([item], undefined) ? this.resolve(parent.right, frame) : [item],
      )
    if (parent.type === 'ImportSpecifier') return this.#readImport(outer, getName(parent.imported))
    if (parent.type === 'ImportDefaultSpecifier') return this.#readImport(outer, 'default')
    if (parent.type === 'ImportNamespaceSpecifier')
      return this.readExports(findImportedModule(outer))
    if (!isFunction(parent)) return unknown
    const index = parent.params.findIndex((parameter) => parameter === node)
    if (index < 0) return this.resolve(parent, frame)
    if (frame.has(parent)) return frame.get(parent)?.[index] ?? unset
    const method = outer.type === 'CallExpression' && index === 0 ? outer.callee : undefined
    if (method?.type === 'MemberExpression' && getName(method) === 'then')
      return this.resolve(method.object, frame)
    return method?.type === 'MemberExpression' && /^(?:forEach|map)$/.test(getName(method))
      ? readItems(method.object)
      : unknown
  }
}

const mayRepeat = (node: AnyNode, scope: AnyNode): boolean =>
  (findAncestor(node, (above) => above === scope || isLoop(above) || isFunction(above)) ??
    scope) !== scope

/** Whether a use sees a later write, as an export does, or an object that is stored elsewhere and then changed. */
function isShared(use: AnyNode, { node, path }: Write): boolean {
  const parent = getParent(use)
  if (parent === undefined || use.start >= node.start) return false
  if (parent.type === 'ExportSpecifier' || findVariable(use)?.declaration === use) return true
  const isMutation = path.length > 0 || node.type === 'CallExpression'
  return (
    isMutation &&
    /^(?:ExportDefaultDeclaration|AssignmentExpression|Property|VariableDeclarator)$/.test(
      parent.type,
    )
  )
}
