/**
 * Decides which files Pelican reads as articles and as pages.
 *
 * Source: docs.getpelican.com/en/latest/settings.html, getpelican/pelican pelican/generators.py.
 */

import { matchesWildcard } from './patterns.ts'
import { describeUnknown, normalizeFolder } from './site.ts'

export interface PelicanPath {
  readonly isPage: boolean
  /** Why Pelican did not read the file. Undefined if it did. */
  readonly reason: string | undefined
}

/** The strings of a setting. Undefined if its value is computed. */
type List = readonly string[] | undefined

const statement = /^[ \t]*([A-Z][A-Z_\d]*)(?:[ \t]*(\+?=)(?!=)|\.(?:append|extend)(?=\())/gm
const token = /[ur]?"([^"\n]*)"|[ur]?'([^'\n]*)'|#.*|\\\n|\w+|[^ \t\r]/g
const itemsMax = 1_000

/** Reads the settings that consist of strings, lists and other such settings, joined with `+`. */
function readLists(config: string): ReadonlyMap<string, List> {
  const lists = new Map<string, List>()
  const tokens = new RegExp(token)
  let end = 0
  for (const { 0: start, 1: name = '', 2: operator, index } of config.matchAll(statement)) {
    if (index < end) continue
    const current = (): List => (lists.has(name) ? lists.get(name) : [])
    // An indented assignment is conditional, so the earlier value may still apply.
    const parts: List[] = operator === '=' && start.startsWith(name) ? [] : [current()]
    let depth = 0
    let size = 0
    tokens.lastIndex = index + start.length
    for (let found = tokens.exec(config); found !== null; found = tokens.exec(config)) {
      const [text, double, single] = found
      const value = double ?? single
      end = tokens.lastIndex
      if (text === '\n' && depth <= 0) break
      if (value !== undefined) parts.push([value])
      else if (text === '[' || text === '(') depth += 1
      else if (text === ']' || text === ')') depth -= 1
      else if (!/^[\n,+#\\]|^(?:False|None)$/.test(text)) parts.push(lists.get(text))
    }
    for (const part of parts) size += part?.length ?? Number.POSITIVE_INFINITY
    lists.set(name, size > itemsMax ? undefined : parts.flatMap((part) => part ?? []))
  }
  return lists
}

/** The length of the longest of these folders that contains the path, or -1. */
function findDepth(folders: readonly string[], path: string): number {
  const lengths = folders
    .map((folder) => normalizeFolder(folder))
    .filter((folder) => folder === '' || `${path}/`.startsWith(`${folder}/`))
    .map(({ length }) => length)
  return Math.max(-1, ...lengths)
}

/** @returns a function of the path within the content folder. */
export function createPathClassifier(
  config: string,
  hiddenReason: string | undefined,
): (path: string) => PelicanPath {
  const lists = readLists(config)
  return (path) => {
    const pageDepth = findDepth(lists.get('PAGE_PATHS') ?? /^pages(?=\/)/i.exec(path) ?? [], path)
    const articleDepth = findDepth(lists.get('ARTICLE_PATHS') ?? [''], path)
    const isPage = pageDepth > articleDepth
    const depth = Math.max(pageDepth, articleDepth)
    const type = isPage ? 'PAGE' : 'ARTICLE'
    const computed = [`${type}_PATHS`, `${type}_EXCLUDES`, 'IGNORE_FILES'].find(
      (name) => lists.has(name) && lists.get(name) === undefined,
    )
    const isIgnored = lists
      .get('IGNORE_FILES')
      ?.some((pattern) => [path, ...path.split('/')].some((name) => matchesWildcard(pattern, name)))
    const reasons = [
      depth < 0 && 'it is outside ARTICLE_PATHS and PAGE_PATHS',
      findDepth(lists.get(`${type}_EXCLUDES`) ?? [], path) > depth && `it matches ${type}_EXCLUDES`,
      lists.get(`${type}_SAVE_AS`)?.join('') === '' && `${type}_SAVE_AS is empty`,
      isIgnored === true && 'it matches IGNORE_FILES',
      computed !== undefined && describeUnknown(computed),
    ]
    return { isPage, reason: reasons.find((reason) => reason !== false) ?? hiddenReason }
  }
}
