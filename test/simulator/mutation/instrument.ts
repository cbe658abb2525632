/**
 * Compiles all mutants into one program, each behind a run-time switch, so that they share a build and a warm process.
 *
 * Source: Untch, Offutt and Harrold, "Mutation Analysis Using Mutant Schemata", ISSTA 1993.
 */

import ts from 'typescript'

import { findUndeclaredNames } from '../../security/mutate.ts'
import type { Mutant } from './mutants.ts'

const withoutWhitespace = (code: string): string => code.replace(/\s/g, '')

/** @returns JavaScript that calls the global `mutation` of `run.ts`. */
export function instrument(
  fileName: string,
  code: string,
  mutants: ReadonlyMap<string, Mutant>,
): string {
  const file = ts.createSourceFile(fileName, code, ts.ScriptTarget.Latest)
  const matched: string[] = []

  function rewrite(node: ts.Node): string {
    let [original, at] = ['', node.getStart(file)]
    ts.forEachChild(node, (child) => {
      original += code.slice(at, child.getStart(file)) + rewrite(child)
      at = child.end
    })
    original += code.slice(at, node.end)
    if (!ts.isExpression(node)) return original
    const text = withoutWhitespace(node.getText(file))
    const branches = [...mutants]
      .filter(([, { find }]) => withoutWhitespace(find) === text)
      .map(([name, { replace }]) => {
        matched.push(name)
        return `mutation.isActive(${JSON.stringify(name)}) ? (${replace.replaceAll('$&', () => `(${original})`)}) : `
      })
    // A leading parenthesis would continue the previous statement.
    return branches.length === 0 ? original : `mutation.identity(${branches.join('')}${original})`
  }

  const instrumented = rewrite(file)
  for (const [name, { find }] of mutants) {
    const { length } = matched.filter((each) => each === name)
    if (length !== 1)
      throw new Error(
        `${name}: ${fileName} has the expression "${find}" ${length} times; update mutants.ts`,
      )
  }
  const { config } = ts.readConfigFile('tsconfig.json', ts.sys.readFile) as {
    config: { compilerOptions: object }
  }
  const { options } = ts.convertCompilerOptionsFromJson(
    { ...config.compilerOptions, module: 'esnext', sourceMap: false },
    '.',
  )
  const { outputText } = ts.transpileModule(instrumented, { fileName, compilerOptions: options })
  // A ReferenceError would look like a detected mutant.
  const undeclared = findUndeclaredNames(fileName, outputText, 0, outputText.length).filter(
    (name) => name !== 'mutation',
  )
  if (undeclared.length > 0)
    throw new Error(`a mutant of ${fileName} uses undeclared names: ${undeclared.join(', ')}`)
  return outputText
}
