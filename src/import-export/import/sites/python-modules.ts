/** Reads a Python configuration together with the settings that it imports from the site's folder. */

import { posix } from 'node:path'
import { describeUnreadable, readConfigFile, type DataFile, type SiteFolder } from './site.ts'

const importStatement =
  /^(?<indent>[ \t]*)(?:from +(?<module>[\w.]+) +import *(?<names>\([^()]*\)|[^\n#;]*)|exec(?:file|\(open)\(["'](?<file>[\w./-]+)\.py["'].*)/gm
/** Installed modules that have none of a site's settings. */
const library =
  /^(?:__future__|os|sys|re|time|datetime|pathlib|functools|itertools|collections|typing|math|string|markdown|jinja2|pelican|nikola)(?:\/|$)/
/** Far more than a configuration has. The modules of any further imports count as unreadable. */
const importsMax = 100

/** The statements that assign or change a setting, with their continuation lines. */
export const listStatements = (config: string, name: string): readonly string[] =>
  config.match(new RegExp(`^[ \\t]*${name}(?: *\\+?=|[.[]).*(?:\\n+[ \\t()\\]}#].*)*`, 'gm')) ?? []

/** @returns the files' statements in the order in which they run. A setting that cannot be found is assigned `unknown`. */
export async function inlineImports(
  folder: SiteFolder,
  files: readonly DataFile[],
): Promise<Omit<DataFile, 'path'>> {
  const seen = new Set(files.map(({ path }) => path))
  let hiddenReason: string | undefined
  let count = 0
  const inline = async (file: DataFile): Promise<string> => {
    seen.add(file.path)
    hiddenReason ??= file.hiddenReason
    let text = ''
    let end = 0
    for (const { 0: statement, index, groups = {} } of file.text.matchAll(importStatement)) {
      const { indent, module = '', names = '*' } = groups
      const stem = groups['file'] ?? module.replace(/^\.+/, '').replaceAll('.', '/')
      const found = ++count > importsMax ? undefined : await readModule(folder, file.path, stem)
      let code = ''
      if (names.trim() !== '*') code = extractSettings(found?.text ?? '', names)
      else if (found !== undefined) code = seen.has(found.path) ? '' : await inline(found)
      // A conditional import of a missing module is the convention for local overrides.
      else if (!indent && !library.test(stem)) hiddenReason ??= describeUnreadable(`${stem}.py`)
      text += file.text.slice(end, index) + (indent ? code.replace(/^/gm, ' ') : code)
      end = index + statement.length
    }
    return `${text}${file.text.slice(end)}\n`
  }
  let text = ''
  for (const file of files) text += await inline(file)
  return { text, hiddenReason }
}

/** Configurations extend `sys.path`, so a module may be in any folder. */
function readModule(
  folder: SiteFolder,
  importer: string,
  stem: string,
): Promise<DataFile | undefined> {
  const names = [`${stem}.py`, `${stem}/__init__.py`]
  return readConfigFile(folder, [
    ...names.flatMap((name) => [posix.join(posix.dirname(importer), name), name]),
    ...folder.paths.filter(
      (path) => !library.test(stem) && names.some((name) => path.endsWith(`/${name}`)),
    ),
  ])
}

/** @param names - such as `AUTHOR, HIDDEN as IGNORE_FILES`. */
function extractSettings(module: string, names: string): string {
  return Array.from(
    names.replace(/#.*/g, '').matchAll(/(\w+)(?: +as +(\w+))?/g),
    ([, name = '', alias = name], at) => {
      const statements = at < importsMax ? listStatements(module, name) : []
      return statements.map((code) => code.replace(name, alias)).join('\n') || `${alias} = unknown`
    },
  ).join('\n')
}
