/** Finds values in a JavaScript configuration without running it: literals, and constants that hold literals. */

import { posix } from 'node:path'
import { replaceAllOrFail } from './patterns.ts'
import { readFirstFile, scriptNames, type SiteFolder } from './site.ts'
import type { MetadataTable, MetadataValue } from '../front-matter/parse-metadata.ts'

/** Limits for hand-written scripts, which bound the time spent on any other. */
const scriptCharsMax = 100_000
const expressionCharsMax = 5_000
const matchesMax = 50
const modulesMax = 30
const lookupsMax = 20
const depthMax = 5

const moduleSeparator = ';\f\n'

/** A comment, a string, a regular expression or any other character. */
const token =
  /\/\/.*|\/\*[^]*?(?:\*\/|$)|"(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|`(?:[^`\\]|\\[^])*`?|(?<=[(,=:] ?)\/(?:[^/\\\n]|\\.){1,200}\/|[^]/g

export const stripComments = (script: string): string =>
  script.slice(0, scriptCharsMax).replace(token, (text) => (/^\/[/*]/.test(text) ? '' : text))

/** @returns a script without comments, followed by the local modules that it imports. */
export async function readScript(folder: SiteFolder, path: string): Promise<string> {
  const script = stripComments((await folder.readData(path)) ?? '')
  const imports = [...script.matchAll(/\b(?:from ?|require\()["'](\.[^"'\n]{1,200})["']/g)]
  const texts = [script]
  for (const [, name = ''] of imports.slice(0, modulesMax)) {
    const stem = posix.join(posix.dirname(path), name)
    const names = [stem, `${stem}.json`, ...scriptNames(stem), ...scriptNames(`${stem}/index`)]
    texts.push(stripComments((await readFirstFile(folder, names))?.text ?? ''))
  }
  return texts.join(moduleSeparator)
}

/** Splits the code at a separator outside brackets and strings, up to the end of the statement or enclosing bracket. */
export function splitCode(code: string, separator: RegExp = /^,/): readonly string[] {
  const text = code.slice(0, expressionCharsMax).trim()
  const parts: string[] = []
  let [depth, start, end] = [0, 0, text.length]
  for (const { 0: char, index } of text.matchAll(token)) {
    if ('([{'.includes(char)) depth += 1
    if (')]}'.includes(char)) depth -= 1
    if (depth > 0 || index < start) continue
    const rest = text.slice(index)
    const endsLine =
      /^\n\s*\w/.test(rest) && /[\w"'`)\]}]/.test(text.slice(0, index).trimEnd().slice(-1))
    if (depth < 0 || char === ';' || endsLine) {
      end = index
      break
    }
    const [found] = separator.exec(rest) ?? []
    if (found === undefined) continue
    parts.push(text.slice(start, index).trim())
    start = index + found.length
  }
  return [...parts, text.slice(start, end).trim()]
}

/** The expression after each match. @param prefix - the source of a regular expression. */
export function findExpressions(script: string, prefix: string): readonly string[] {
  return [...script.matchAll(new RegExp(`(?<![\\w$-])(?:${prefix})`, 'g'))]
    .slice(0, matchesMax)
    .map(({ 0: text, index }) => splitCode(script.slice(index + text.length))[0] ?? '')
}

/** The values of the properties and variables with this name. */
export const findValues = (script: string, name: string): readonly string[] =>
  findExpressions(script, `(?:${name})["']?\\s*(?::|=(?![=>]))`)

/** @returns the text between the quotes, or undefined if the expression is not a single string. */
export const unquote = (expression: string): string | undefined =>
  /^(["'`])((?:(?!\1)[^])*)\1$/.exec(expression)?.[2]

/** Environment variables count as unset. @returns undefined if the value is computed. */
export function resolveString(script: string, expression: string = ''): string | undefined {
  let lookups = 0
  const resolve = (code: string): string | undefined => {
    const value = code.replace(/^(?:process\.env\.\w+\s*(?:\|\||\?\?)\s*)+/, '')
    const text = unquote(value)
    if (text !== undefined)
      return replaceAllOrFail(text, /\$\{([^{}]*)\}/g, ([, inner = '']) => resolve(inner.trim()))
    if (!/^\w+(?:\.\w+)*$/.test(value) || ++lookups > lookupsMax) return undefined
    const [name = '', owner] = value.split('.').reverse()
    const object = owner && findValues(script, owner).find((item) => item.startsWith('{'))
    return resolve(findValues(object ?? script, name).find((item) => item !== code) ?? '')
  }
  return resolve(expression)
}

/** The first value of a setting. @param scope - the part of the script that has the setting. */
export const findString = (
  script: string,
  name: string,
  scope: string = script,
): string | undefined => resolveString(script, findValues(scope, name)[0])

/** @returns undefined if the value is computed. Computed items and properties are left out. */
function parseLiteral(code: string, script: string, depth: number): MetadataValue | undefined {
  // A setting from an imported file, with a default: `settings.path ?? 'blog'`.
  const [, name, fallback = ''] = /^\w+\.(\w+)(?:\s*(?:\?\?|\|\|)\s*([^]+))?$/.exec(code) ?? []
  if (name !== undefined)
    return unquote(findValues(script, name).find((value) => value !== code) ?? fallback)
  if (/^`[^]*\$\{/.test(code)) return undefined
  if (!/^[[{]/.test(code)) return /^(?:true|false|-?[\d.]+)$/.test(code) ? code : unquote(code)
  if (depth > depthMax) return undefined
  const items = splitCode(code.slice(1))
  return code.startsWith('{')
    ? parseEntries(items, script, depth + 1)
    : items
        .map((item) => parseLiteral(item, script, depth + 1))
        .filter((item) => item !== undefined)
}

function parseEntries(entries: readonly string[], script = '', depth = 0): MetadataTable {
  return new Map(
    entries.flatMap((entry) => {
      const [, name = '', code = ''] = /^["']?([\w-]+)["']?\s*[:=]\s*([^]*)/.exec(entry) ?? []
      const value = parseLiteral(code, script, depth)
      return value === undefined ? [] : [[name.toLowerCase(), value] as const]
    }),
  )
}

/** The literals that a module exports. @param script - the result of `readScript`. */
export function parseScriptData(script: string): MetadataTable {
  const [own = ''] = script.split(moduleSeparator)
  const [object = ''] = findExpressions(own, '(?:exports\\s*=|export default|return)(?=\\s*\\{)')
  return parseEntries(
    [...findExpressions(own, 'export const'), ...splitCode(object.slice(1))],
    script,
  )
}

/** Reads an object, or a list of constants. @returns undefined if the script contains anything but literals. */
export function parseLiteralScript(text: string): MetadataTable | undefined {
  if (text.length > expressionCharsMax) return undefined
  const script = stripComments(text).trim()
  const literalSyntax =
    /"[^"\\\n]*"|'[^'\\\n]*'|\bconst \w+ ?=|\b\w+:|\b(?:true|false)\b|[\s\d[\]{}:,;]/g
  if (script.replace(literalSyntax, '') !== '') return undefined
  const entries = script.startsWith('{')
    ? splitCode(script.slice(1))
    : findExpressions(script, 'const ')
  return entries.length < matchesMax ? parseEntries(entries) : undefined
}
