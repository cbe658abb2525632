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

export function findUndeclaredNames(
  fileName: string,
  code: string,
  from: number,
  to: number,
): readonly string[] {
  const options = { noLib: true, noResolve: true, types: [], jsx: ts.JsxEmit.Preserve }
  const file = ts.createSourceFile(fileName, code, ts.ScriptTarget.Latest)
  const host = { ...ts.createCompilerHost(options), getSourceFile: () => file }
  return ts
    .createProgram([fileName], options, host)
    .getSemanticDiagnostics(file)
    .filter(({ messageText }) =>
      /^(?:Cannot find name|No value exists)/.test(
        ts.flattenDiagnosticMessageText(messageText, ''),
      ),
    )
    .flatMap(({ start = 0, length = 0 }) =>
      start >= from && start < to ? code.slice(start, start + length) : [],
    )
    .filter((name) => !(name in globalThis))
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
