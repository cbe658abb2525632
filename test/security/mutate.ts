/** Removes the statement, property, array element or argument after a `// defence: NAME` marker. */

import ts from 'typescript'

import { markerPattern } from './markers.ts'

/** @returns the outermost syntax node that starts at `start`. */
function findNodeAt(node: ts.Node, start: number, file: ts.SourceFile): ts.Node | undefined {
  if (node !== file && node.getStart(file) === start) return node
  return ts.forEachChild(node, (child) =>
    child.pos <= start && start < child.end ? findNodeAt(child, start, file) : undefined,
  )
}

/** Excludes the names of declarations, properties, labels and HTML elements. */
function isVariableUse(node: ts.Node): node is ts.Identifier {
  if (!ts.isIdentifier(node)) return false
  if (ts.isShorthandPropertyAssignment(node.parent)) return true
  const is = (role: string): boolean => Reflect.get(node.parent, role) === node
  return is('tagName') ? /^[A-Z]/.test(node.text) : !['name', 'propertyName', 'label'].some(is)
}

export function findUndeclaredNames(
  fileName: string,
  code: string,
  from: number,
  to: number,
): readonly string[] {
  if (from === to) return []
  const options = { noLib: true, noResolve: true, types: [], jsx: ts.JsxEmit.Preserve }
  const file = ts.createSourceFile(fileName, code, ts.ScriptTarget.Latest)
  const host = { ...ts.createCompilerHost(options), getSourceFile: () => file }
  // Resolving only these names is much faster than type-checking the file.
  const checker = ts.createProgram([fileName], options, host).getTypeChecker()
  const undeclared: string[] = []
  const visit = (node: ts.Node): void => {
    if (node.end <= from || node.pos >= to || ts.isTypeNode(node)) return
    if (isVariableUse(node) && !checker.resolveName(node.text, node, ts.SymbolFlags.Value, false))
      undeclared.push(node.text)
    ts.forEachChild(node, visit)
  }
  visit(file)
  return undeclared.filter((name) => !(name in globalThis))
}

/** @returns the code with the defence replaced by `replacement`, in which `$&` is the original. */
export function removeDefence(
  fileName: string,
  code: string,
  defence: string,
  replacement = '',
): string {
  const found = [...code.matchAll(markerPattern)].find(([, markerName]) => markerName === defence)
  if (found === undefined) throw new Error(`${fileName} has no marker "// defence: ${defence}`)
  const start = found.index + found[0].length
  const file = ts.createSourceFile(fileName, code, ts.ScriptTarget.Latest)
  const target = findNodeAt(file, start, file)
  if (target === undefined) throw new Error(`no code follows the marker of ${defence}`)
  const inserted = replacement.replaceAll('$&', () => target.getText(file))
  const rest = code.slice(target.end)
  const mutated =
    code.slice(0, start) + inserted + (inserted === '' ? rest.replace(/^,/, '') : rest)
  const undeclared = findUndeclaredNames(fileName, mutated, start, start + inserted.length)
  // A ReferenceError would fail the tests too, and look like a detected mutation.
  if (undeclared.length > 0)
    throw new Error(
      `the replacement for ${defence} uses undeclared names: ${undeclared.join(', ')}`,
    )
  return mutated
}
