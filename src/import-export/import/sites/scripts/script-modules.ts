/** Loads a script and the modules that it imports from the site's folder. Packages are not read. */

import { posix } from 'node:path'
import type { AnyNode } from 'acorn'
import {
  findAncestor,
  getDottedName,
  getName,
  parseSyntax,
  type SyntaxTree,
} from './script-syntax.ts'
import { indexVariables } from './script-variables.ts'
import { readFirstFile, scriptNames, type DataFile, type SiteFolder } from '../site.ts'

export interface Script extends DataFile {
  /** Undefined if the file cannot be parsed. */
  readonly tree: SyntaxTree | undefined
  /** The file itself, followed by what it imports directly or indirectly. */
  readonly modules: readonly SyntaxTree[]
  /** The paths of the modules that are missing or cannot be parsed. */
  readonly unreadable: readonly string[]
}

/** Some sites have a module for each filter and shortcode. */
const modulesMax = 300

const importedModules = new WeakMap<AnyNode, SyntaxTree>()

/** @param node - an import, a re-export or a call of `require`. */
export const findImportedModule = (node: AnyNode): SyntaxTree | undefined =>
  importedModules.get(node)

export function findImportSource(node: AnyNode): AnyNode | undefined {
  if (node.type === 'CallExpression')
    return getDottedName(node.callee) === 'require' ? node.arguments[0] : undefined
  return 'source' in node ? (node.source ?? undefined) : undefined
}

/** Parses one file, whose imports remain unknown. */
export function parseScript({ path, text }: DataFile): Script {
  const code = path.endsWith('.astro') ? (text.split(/^---/m)[1] ?? '') : text
  const tree = parseSyntax(
    path.endsWith('.json') ? `module.exports = ${code}` : code,
    /\.(?:[cm]?ts|astro)$/.test(path),
  )
  if (tree === undefined) return { path, text, tree, modules: [], unreadable: [path] }
  indexVariables(tree)
  return { path, text: tree.text, tree, modules: [tree], unreadable: [] }
}

/** @returns a script whose `text` includes the modules, without comments. */
export async function readScript(folder: SiteFolder, path: string): Promise<Script> {
  const text = await folder.readData(path)
  if (text === undefined)
    return { path, text: '', tree: undefined, modules: [], unreadable: [path] }
  const entry = parseScript({ path, text })
  const files = new Map([[path, entry]])
  const missing: string[] = []
  for (const file of files.values()) {
    for (const node of file.tree?.nodes ?? []) {
      const source = findImportSource(node)
      const name = source?.type === 'Literal' ? getName(source) : ''
      const paths = listModulePaths(file.path, name)
      const found = files.size < modulesMax ? await readFirstFile(folder, paths) : undefined
      if (found !== undefined) {
        const imported = files.getOrInsertComputed(found.path, () => parseScript(found))
        if (imported.tree !== undefined) importedModules.set(node, imported.tree)
      } else if (name.startsWith('.') && !findAncestor(node, ({ type }) => type === 'TryStatement'))
        missing.push(...paths.slice(0, 1))
    }
  }
  const all = [...files.values()]
  return {
    ...entry,
    text: all.map((file) => file.text).join('\n'),
    modules: all.flatMap((file) => file.modules),
    unreadable: [...all.flatMap((file) => file.unreadable), ...missing],
  }
}

/** By convention, `@/a`, `~/a` and `@a` are aliases for `src/a`. */
function listModulePaths(importer: string, name: string): readonly string[] {
  if (!/^[.@~]/.test(name) || /\bnode_modules\/|\.(?:astro|vue|svelte|s?css|svg)$/.test(name))
    return []
  const stem = name.startsWith('.')
    ? posix.join(posix.dirname(importer), name)
    : posix.join('src', name.slice(1))
  return [
    stem,
    ...scriptNames(stem.replace(/\.m?js$/, '')),
    `${stem}.json`,
    ...scriptNames(posix.join(stem, 'index')),
  ]
}
