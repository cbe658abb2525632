/**
 * Reads names with values in YAML, TOML or JSON: front matter, configurations and data files.
 *
 * YAML scalars stay text (the failsafe schema): a title `1.10` stays `1.10`, and a date keeps its time zone until
 * `dates.ts` reads it.
 *
 * Not here: where a head stands (`front-matter.ts`), what the names mean (`markdown-post.ts`).
 */

import { TomlError, parse as parseToml } from 'smol-toml'
import { parseDocument } from 'yaml'

/** A text (also numbers, booleans and dates, as written), a list or a table. */
export type HeadValue = string | readonly HeadValue[] | HeadTable
/** Names in lower case. */
export type HeadTable = ReadonlyMap<string, HeadValue>

export type HeadLanguage = 'YAML' | 'TOML' | 'JSON'

/** A text, split into front matter and body. */
export type FrontMatter =
  | {
      readonly kind: 'head'
      readonly head: HeadTable
      readonly body: string
      /** Lines that are not valid YAML, and were read leniently. */
      readonly odd?: readonly string[]
    }
  | { readonly kind: 'none'; readonly body: string }
  | (BrokenHead & {
      /** The front matter as written; includes the text where no line closes it. */
      readonly source: string
      readonly body: string
    })

interface BrokenHead {
  readonly kind: 'broken'
  readonly reason: string
  /** It exceeds a limit, and was not written by a person. */
  readonly isTooMuch: boolean
}

export type ReadHead =
  | Omit<Extract<FrontMatter, { kind: 'head' }>, 'body'>
  | { readonly kind: 'prose' }
  | BrokenHead

export function isTable(value: HeadValue | undefined): value is HeadTable {
  return value instanceof Map
}

/** Longer than any front matter; YAML of this size is parsed within some milliseconds. */
const headCharsMax = 262_144

export function readHead(source: string, language: HeadLanguage): ReadHead {
  if (source.length > headCharsMax) {
    return broken(`${language} front matter of ${source.length} characters is too long`, true)
  }
  const text = source.replace(/^\uFEFF/, '')
  try {
    if (language !== 'TOML') return language === 'JSON' ? parseJson(text) : parseYaml(text)
    return { kind: 'head', head: tableOf(parseToml(text, { integersAsBigInt: 'asNeeded' })) }
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    if (error instanceof TomlError) {
      const sentence = message.replace(/^Invalid TOML document: |\n[^]*/g, '')
      return broken(`broken TOML front matter, line ${error.line + 1}: ${sentence}`, isDeep(text))
    }
    // A RangeError is a stack overflow, from deeply nested lists.
    const words = error instanceof RangeError ? tooDeep : message
    return broken(`broken ${language} front matter: ${words}`, !(error instanceof SyntaxError))
  }
}

function parseJson(source: string): ReadHead {
  const value: unknown = JSON.parse(source)
  if (typeof value === 'object' && value !== null) return { kind: 'head', head: tableOf(value) }
  return broken('the JSON front matter is no object', false)
}

function parseYaml(source: string): ReadHead {
  if (isDeep(source)) return broken(`broken YAML front matter: ${tooDeep}`, true)
  const plain = source
    .replace(nonBreaking, (blanks) => blanks.replaceAll('\u00A0', ' '))
    .replace(/^\t+/gm, (tabs) => '  '.repeat(tabs.length))
  const value = strictYaml(plain)
  if (Array.isArray(value))
    return broken('the YAML front matter is a list, not names with values', false)
  if (value === '' || typeof value === 'object') return { kind: 'head', head: tableOf(value || {}) }
  return looseYaml(plain)
}

/** `Title:` and `title:` are the same name; the first one counts. */
export function tableOf(value: object): HeadTable {
  const table = new Map<string, HeadValue>()
  for (const [name, given] of Object.entries(value)) {
    const key = name.trim().toLowerCase()
    const read = toHeadValue(given)
    if (read !== undefined && !table.has(key)) table.set(key, read)
  }
  return table
}

function broken(reason: string, isTooMuch: boolean): ReadHead {
  return { kind: 'broken', reason, isTooMuch }
}

const tooDeep = 'it is nested too deeply'

/** Non-breaking spaces, copied from a web page, where YAML needs spaces. */
const nonBreaking =
  /^[ \u00A0]+|(?<=^[ \u00A0]*(?:- ?)?[\w.-]{1,100}:)[ \u00A0]+|(?<=^[ \u00A0]*-)\u00A0+/gm

/** The YAML parser's time grows with the square of the depth. */
const depthMax = 100

/** Counts open brackets, also within quotes. */
function isDeep(source: string): boolean {
  let depth = 0
  for (const [sign] of source.matchAll(/[[\]{}]/g)) {
    depth = Math.max(0, depth + (sign === '[' || sign === '{' ? 1 : -1))
    if (depth > depthMax) return true
  }
  return /(?:[-?:] ){100}/.test(source)
}

/** @returns undefined for invalid YAML. @throws where aliases expand without bound. */
function strictYaml(source: string): unknown {
  const document = parseDocument(source, { schema: 'failsafe', logLevel: 'error' })
  if (document.errors.length > 0) return undefined
  const value: unknown = document.toJS({ maxAliasCount: 100 })
  return value ?? null
}

function looksLikeHead(source: string): boolean {
  return /^[ \t]*["']?[\w.-]+["']?[ \t]*:(?:[ \t]|$)|^(?:title|date|draft|published|tags):/im.test(
    source,
  )
}

/** With more lines than these the text is no YAML at all. */
const oddLinesMax = 1_000

/** Where one of these names is given twice, both values count, so that nothing becomes public by mistake. */
const publicationName = /^(?:draft|published|private|status)$/

/**
 * Reads invalid YAML name by name: a value that is valid for itself is read as YAML, any other is the text behind the
 * name. Where a name is given twice the last value counts, as in Jekyll.
 */
function looseYaml(source: string): ReadHead {
  if (!looksLikeHead(source)) return { kind: 'prose' }
  const table = new Map<string, HeadValue>()
  const odd: string[] = []
  for (const { name, first, lines } of lenientEntries(source)) {
    const value = strictYaml([`x: ${first}`, ...lines].join('\n'))
    const read = value === undefined ? undefined : tableOf(value as object).get('x')
    if (value === undefined) odd.push(`${name}: ${first}`)
    else if (table.has(name)) odd.push(`${name}, which is there twice`)
    if (odd.length > oddLinesMax) return broken('broken YAML front matter: hardly a line is', true)
    const found = value === undefined ? toHeadValue(lenientValue(first, lines)) : read
    const before = table.get(name)
    if (before !== undefined && publicationName.test(name)) {
      table.set(name, [before, found ?? []].flat())
    } else if (found === undefined) table.delete(name)
    else table.set(name, found)
  }
  return { kind: 'head', head: table, odd }
}

/** @returns undefined for empty values: null, `""`, YAML's `~`. */
function toHeadValue(given: unknown): HeadValue | undefined {
  if (typeof given === 'string') {
    const isNothing = given.trim() === '' || given === '~' || given === 'null'
    return isNothing ? undefined : given
  }
  // smol-toml's dates keep a missing time zone missing.
  if (given instanceof Date) return given.toISOString()
  if (Array.isArray(given)) return given.map(toHeadValue).filter((item) => item !== undefined)
  if (typeof given === 'object' && given !== null) return tableOf(given)
  const isScalar =
    typeof given === 'number' || typeof given === 'boolean' || typeof given === 'bigint'
  return isScalar ? String(given) : undefined
}

interface LenientEntry {
  /** In lower case. */
  readonly name: string
  /** What stands behind the name. */
  readonly first: string
  /** The lines below it, up to the next name. */
  readonly lines: readonly string[]
}

/** `name: value`, `name = value`, or `draft true`. */
const nameLine =
  /^([ \t]*)(["']?)([\p{L}_][\p{L}\p{N}_.-]{0,60})\2[ \t]*(?::(?!\/\/)|=(?!=)|[ \t](?=[ \t]*(?:true|yes)[ \t]*$))[ \t]*(.*)$/iu

/**
 * Reads front matter that is not valid YAML the way its author meant it:
 *
 *     title: Soup: a beginner's way         a colon, a bracket, an @, quotes within quotes
 *     description: "It goes on
 *     in the next line."                    a value over several lines
 *     draft = true                          a wrong sign between name and value, or none
 *
 * Linear in the length of the text.
 */
function lenientEntries(source: string): readonly LenientEntry[] {
  const entries: { name: string; first: string; lines: string[]; isText: boolean }[] = []
  for (const line of source.split('\n')) {
    const last = entries.at(-1)
    const [, indent = '', , name, first = ''] = nameLine.exec(line) ?? []
    // An indented line belongs to the name above, unless that has its value on its own line.
    const isName = name !== undefined && (indent === '' || last === undefined || last.isText)
    if (isName) {
      const isText = first !== '' && !/^(?:[|>&[{]|#)/.test(first)
      entries.push({ name: name.toLowerCase(), first, lines: [], isText })
    } else if (last !== undefined && !/^#/.test(line)) last.lines.push(line)
  }
  return entries
}

/** The value behind a name: a list, or the text as written. */
function lenientValue(first: string, lines: readonly string[]): string | readonly string[] {
  const rest = lines.map((line) => line.trim()).filter((line) => line !== '')
  const isList = first === '' && rest[0]?.startsWith('-') === true
  if (isList) {
    const items: string[] = []
    for (const line of rest) {
      if (line.startsWith('-')) items.push(line.slice(1).trim())
      else items.push(`${items.pop() ?? ''} ${line}`)
    }
    return items.map(unquoted)
  }
  const text = [/^[|>][+-]?$/.test(first) ? '' : first, ...rest].join(' ').trim()
  const isFlow = /^\[[^\]]*\]?$/.test(text)
  return isFlow
    ? text
        .replace(/^\[|\]$/g, '')
        .split(',')
        .map(unquoted)
    : unquoted(text)
}

/** Removes quotes around the whole text, and a quote that nothing closes. */
function unquoted(text: string): string {
  const plain = text.trim()
  const [quote = ''] = plain
  if (quote !== '"' && quote !== "'") return plain
  const isClosed = plain.length > 1 && plain.endsWith(quote)
  if (!isClosed && plain.includes(quote, 1)) return plain
  // The quotes of `"A" and "B"` belong to the text; of `"A "B" c"` only the inner ones.
  const isTwoTexts = isClosed && /^(["'])[^"']+\1\s[^"']+\s\1[^"']+\1$/.test(plain)
  if (isTwoTexts) return plain
  return plain.slice(1, isClosed ? -1 : undefined).replace(/\\(["'\\])/g, '$1')
}
