/**
 * Compares two versions of a module's declarations and reports everything that is not an addition.
 *
 * Assignability is not enough: TypeScript compares method parameters bivariantly, and ignores a removed optional property
 * although object literals that use it stop compiling. So this walks both types and tracks which way each value flows.
 */

import ts from 'typescript'

/** Whether callers receive the value or pass it. It reverses for the parameters of a function. */
type Flow = 'received' | 'passed'

interface Comparison {
  readonly old: ts.Type
  readonly now: ts.Type
  readonly flow: Flow
  readonly path: string
}

const compilerOptions: ts.CompilerOptions = {
  strict: true,
  exactOptionalPropertyTypes: true,
  module: ts.ModuleKind.NodeNext,
  lib: ['lib.es2023.d.ts'],
  types: ['node'],
}

const isOptional = (symbol: ts.Symbol): boolean => (symbol.flags & ts.SymbolFlags.Optional) !== 0
const isObject = (type: ts.Type): boolean =>
  type.isIntersection() ? type.types.every(isObject) : (type.flags & ts.TypeFlags.Object) !== 0
const isGeneric = (type: ts.Type): boolean =>
  type.isIntersection()
    ? type.types.some(isGeneric)
    : (type.flags & (ts.TypeFlags.TypeParameter | ts.TypeFlags.Conditional)) !== 0
const members = (type: ts.Type): readonly ts.Type[] => (type.isUnion() ? type.types : [type])
const isExternal = (symbol: ts.Symbol | undefined): boolean =>
  symbol?.declarations?.some((node) => node.getSourceFile().fileName.includes('/node_modules/')) ===
  true

export class DeclarationComparer {
  readonly #program: ts.Program
  readonly #checker: ts.TypeChecker
  readonly #handles: ReadonlySet<string>
  /** Comparisons in progress, which end the recursion through cyclic types. */
  readonly #stack: Comparison[] = []

  /** @param handles - names of old types that only the package creates. Callers can only pass them back, so they may grow. */
  constructor(files: readonly string[], handles: readonly string[]) {
    this.#program = ts.createProgram(files, compilerOptions)
    this.#checker = this.#program.getTypeChecker()
    this.#handles = new Set(handles)
  }

  /** @returns one line per breaking change, such as `connect(options).port: removed`. */
  breakingChanges(oldFile: string, newFile: string): readonly string[] {
    const checker = this.#checker
    const current = this.#exports(newFile)
    const views = [
      [ts.SymbolFlags.Value, (symbol: ts.Symbol) => checker.getTypeOfSymbol(symbol)],
      [ts.SymbolFlags.Type, (symbol: ts.Symbol) => checker.getDeclaredTypeOfSymbol(symbol)],
    ] as const
    return [...this.#exports(oldFile)].flatMap(([path, old]) =>
      views.flatMap(([meaning, getType]) => {
        const now = current.get(path)
        if ((old.flags & meaning) === 0) return []
        if (now === undefined || (now.flags & meaning) === 0) return [`${path}: removed`]
        return this.#compare({ old: getType(old), now: getType(now), flow: 'received', path })
      }),
    )
  }

  #exports(file: string): ReadonlyMap<string, ts.Symbol> {
    const checker = this.#checker
    const source = this.#program.getSourceFile(file)
    const module = source && checker.getSymbolAtLocation(source)
    if (module === undefined) throw new Error(`${file} is missing or is not a module`)
    // An unresolved name would become `any`, which is compatible with everything.
    const [error] = this.#program.getSemanticDiagnostics(source)
    if (error)
      throw new Error(`${file}: ${ts.flattenDiagnosticMessageText(error.messageText, ' ')}`)
    const resolve = (symbol: ts.Symbol): ts.Symbol =>
      (symbol.flags & ts.SymbolFlags.Alias) === 0 ? symbol : checker.getAliasedSymbol(symbol)
    return new Map(checker.getExportsOfModule(module).map((each) => [each.name, resolve(each)]))
  }

  #compare(comparison: Comparison): readonly string[] {
    const { old, now, flow } = comparison
    if (old === now) return []
    if (flow === 'passed' && this.#handles.has((old.aliasSymbol ?? old.getSymbol())?.name ?? ''))
      return []
    if (this.#stack.some((each) => each.old === old && each.now === now && each.flow === flow))
      return []
    this.#stack.push(comparison)
    const changes = this.#compareByKind(comparison)
    this.#stack.pop()
    return changes
  }

  #compareByKind(comparison: Comparison): readonly string[] {
    const checker = this.#checker
    const { old, now, flow } = comparison
    if (old.isUnion() || now.isUnion()) return this.#compareUnions(comparison)
    if (isObject(old) && isObject(now)) return this.#compareObjects(comparison)
    if (isGeneric(old) && isGeneric(now)) {
      const bound = (type: ts.Type): ts.Type => type.getConstraint() ?? checker.getUnknownType()
      return this.#compare({ ...comparison, old: bound(old), now: bound(now) })
    }
    const [source, target] = flow === 'passed' ? [old, now] : [now, old]
    const isIgnored = (target.flags & ts.TypeFlags.Void) !== 0
    return isIgnored || checker.isTypeAssignableTo(source, target) ? [] : this.#mismatch(comparison)
  }

  #mismatch({ old, now, path }: Comparison): readonly string[] {
    return [
      `${path}: was ${this.#checker.typeToString(old)}, is ${this.#checker.typeToString(now)}`,
    ]
  }

  /** Every old member must remain. A received union may gain literals or object variants, but no other kind of value. */
  #compareUnions(comparison: Comparison): readonly string[] {
    const [before, after] = [members(comparison.old), members(comparison.now)]
    const isReceived = comparison.flow === 'received'
    const kind = (type: ts.Type) =>
      isObject(type) ? 'object' : this.#checker.getBaseTypeOfLiteralType(type).flags
    const acceptsAll = (comparison.old.flags & (ts.TypeFlags.Void | ts.TypeFlags.Unknown)) !== 0
    if (isReceived && acceptsAll) return []
    if (isReceived && after.some((now) => !before.some((old) => kind(old) === kind(now))))
      return this.#mismatch(comparison)
    return before.flatMap((old) => {
      const isNullish = (old.flags & (ts.TypeFlags.Undefined | ts.TypeFlags.Null)) !== 0
      if (after.includes(old) || (isReceived && isNullish)) return []
      const results = after.map((now) => ({
        now,
        changes: this.#compare({ ...comparison, old, now }),
      }))
      if (results.some(({ changes }) => changes.length === 0)) return []
      const [closest] = results
        .filter(({ now }) => isObject(old) && isObject(now))
        .sort((a, b) => a.changes.length - b.changes.length)
      return closest?.changes ?? this.#mismatch({ ...comparison, old })
    })
  }

  #compareObjects(comparison: Comparison): readonly string[] {
    const checker = this.#checker
    const { old, now, path } = comparison
    const areTuples = checker.isTupleType(old) && checker.isTupleType(now)
    const isLibraryType =
      old.getSymbol()?.name.startsWith('__') === false && isExternal(old.getSymbol())
    if (areTuples || isLibraryType) return this.#compareTypeArguments(comparison)
    const indexed = checker.getIndexInfosOfType(old).flatMap(({ keyType, type }) => {
      const match = checker.getIndexInfosOfType(now).find((each) => each.keyType === keyType)
      if (match === undefined) return [`${path}[key]: removed`]
      return this.#compare({ ...comparison, old: type, now: match.type, path: `${path}[key]` })
    })
    const called = [ts.SignatureKind.Call, ts.SignatureKind.Construct].flatMap((kind) =>
      checker.getSignaturesOfType(old, kind).flatMap((signature) => {
        const overloads = checker
          .getSignaturesOfType(now, kind)
          .map((each) => this.#compareSignatures(comparison, signature, each))
        return overloads.sort((a, b) => a.length - b.length)[0] ?? [`${path}: no longer callable`]
      }),
    )
    return [...this.#compareProperties(comparison), ...indexed, ...called]
  }

  /** For arrays, promises and other library types, whose members are the same in both versions. */
  #compareTypeArguments(comparison: Comparison): readonly string[] {
    const checker = this.#checker
    const { old, now, flow } = comparison
    const [source, target] = flow === 'passed' ? [old, now] : [now, old]
    const isWidened = checker.isArrayType(source) && target.getSymbol()?.name === 'ReadonlyArray'
    if (old.getSymbol() !== now.getSymbol() && !isWidened) {
      return checker.isTypeAssignableTo(source, target) ? [] : this.#mismatch(comparison)
    }
    const after = checker.getTypeArguments(now as ts.TypeReference)
    return checker.getTypeArguments(old as ts.TypeReference).flatMap((argument, at) => {
      const match = after[at]
      return match === undefined
        ? this.#mismatch(comparison)
        : this.#compare({ ...comparison, old: argument, now: match })
    })
  }

  #compareProperties({ old, now, flow, path }: Comparison): readonly string[] {
    const checker = this.#checker
    // Private fields and brands have names that differ between two declarations.
    const properties = (type: ts.Type): ReadonlyMap<string, ts.Symbol> =>
      new Map(
        type
          .getProperties()
          .filter(({ name }) => !/^(?:#|__[#@])/.test(name))
          .map((each) => [each.name, each]),
      )
    const [before, after] = [properties(old), properties(now)]
    return [...new Set([...before.keys(), ...after.keys()])].flatMap((name) => {
      const [was, is, at] = [before.get(name), after.get(name), `${path}.${name}`]
      if (is === undefined) return [`${at}: removed`]
      const wasOptional = was === undefined || isOptional(was)
      if (flow === 'passed' && wasOptional && !isOptional(is)) return [`${at}: now required`]
      if (flow === 'received' && !wasOptional && isOptional(is)) return [`${at}: now optional`]
      if (was === undefined || (isExternal(was) && isExternal(is))) return []
      return this.#compare({
        old: checker.getTypeOfSymbol(was),
        now: checker.getTypeOfSymbol(is),
        flow,
        path: at,
      })
    })
  }

  #compareSignatures(
    { flow, path }: Comparison,
    old: ts.Signature,
    now: ts.Signature,
  ): readonly string[] {
    const checker = this.#checker
    const countRequired = ({ parameters }: ts.Signature): number =>
      parameters.filter(
        ({ valueDeclaration: node }) =>
          node !== undefined &&
          ts.isParameter(node) &&
          !checker.isOptionalParameter(node) &&
          node.dotDotDotToken === undefined,
      ).length
    const needsMore = flow === 'received' && countRequired(now) > countRequired(old)
    const parameters = old.parameters.flatMap((parameter, at) => {
      const match = now.parameters[at]
      if (match === undefined) return [`${path}(${parameter.name}): removed`]
      return this.#compare({
        old: checker.getTypeOfSymbol(parameter),
        now: checker.getTypeOfSymbol(match),
        flow: flow === 'passed' ? 'received' : 'passed',
        path: `${path}(${parameter.name})`,
      })
    })
    return [
      ...(needsMore ? [`${path}: requires more arguments`] : []),
      ...parameters,
      ...this.#compare({
        old: old.getReturnType(),
        now: now.getReturnType(),
        flow,
        path: `${path}()`,
      }),
    ]
  }
}
