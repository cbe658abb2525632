/** Removes the statement, property, array element or argument after a `// defence: NAME` marker. */

import ts from 'typescript'

import { mark } from './marks.ts'

/** @returns the outermost syntax node that starts at `start`. */
function partAt(node: ts.Node, start: number, file: ts.SourceFile): ts.Node | undefined {
  if (node !== file && node.getStart(file) === start) return node
  return ts.forEachChild(node, (child) =>
    child.pos <= start && start < child.end ? partAt(child, start, file) : undefined,
  )
}

/** @returns the code with the defence replaced by `replacement`, in which `$&` is the original. */
export function takeAway(name: string, code: string, defence: string, instead = ''): string {
  const found = [...code.matchAll(mark)].find(([, each]) => each === defence)
  if (found === undefined) throw new Error(`${name} has no marker "// defence: ${defence}`)
  const start = found.index + found[0].length
  const file = ts.createSourceFile(name, code, ts.ScriptTarget.Latest)
  const part = partAt(file, start, file)
  if (part === undefined) throw new Error(`no code follows the marker of ${defence}`)
  const left = instead.replaceAll('$&', () => part.getText(file))
  const rest = code.slice(part.end)
  return code.slice(0, start) + left + (left === '' ? rest.replace(/^,/, '') : rest)
}
