/**
 * Parses key-value data in YAML, TOML or JSON: front matter, configuration and data files.
 *
 * YAML scalars remain strings (the failsafe schema), so the title `1.10` is not shortened and a date keeps its time
 * zone until `dates.ts` parses it.
 */

import { TomlError, parse as parseToml } from 'smol-toml'
import { parseDocument } from 'yaml'
import { errorMessage } from '../../../common/errors.ts'

/** A string, a list or a table. Numbers, booleans and dates are strings, as written. */
export type MetadataValue = string | readonly MetadataValue[] | MetadataTable
/** Keys are lower-cased. */
export type MetadataTable = ReadonlyMap<string, MetadataValue>

export type MetadataLanguage = 'YAML' | 'TOML' | 'JSON'

/** A file split into front matter and body. */
export type FrontMatter =
  | {
      readonly kind: 'metadata'
      readonly metadata: MetadataTable
      readonly body: string
      /** Lines that are not valid YAML, and were read leniently. */
      readonly invalidLines?: readonly string[]
    }
  | { readonly kind: 'none'; readonly body: string }
  | (BrokenHead & {
      /** The raw front matter. Includes the body if the closing delimiter is missing. */
      readonly source: string
      readonly body: string
    })

interface BrokenHead {
  readonly kind: 'broken'
  readonly reason: string
  /** Whether it exceeds a size or depth limit that hand-written front matter never reaches. */
  readonly exceedsLimit: boolean
}

export type ParsedMetadata =
  | Omit<Extract<FrontMatter, { kind: 'metadata' }>, 'body'>
  | { readonly kind: 'prose' }
  | BrokenHead

export function isTable(value: MetadataValue | undefined): value is MetadataTable {
  return value instanceof Map
}

/** Larger than any real front matter. YAML of this size parses in milliseconds. */
const metadataCharsMax = 262_144

export function parseMetadata(source: string, language: MetadataLanguage): ParsedMetadata {
  if (source.length > metadataCharsMax) {
    return broken(`${language} front matter of ${source.length} characters is too long`, true)
  }
  const text = source.replace(/^\uFEFF/, '')
  try {
    if (language !== 'TOML') return language === 'JSON' ? parseJson(text) : parseYaml(text)
    return {
      kind: 'metadata',
      metadata: toMetadataTable(parseToml(text, { integersAsBigInt: 'asNeeded' })),
    }
  } catch (error) {
    const message = errorMessage(error)
    if (error instanceof TomlError) {
      const sentence = message.replace(/^Invalid TOML document: |\n[^]*/g, '')
      return broken(`invalid TOML front matter, line ${error.line + 1}: ${sentence}`, isDeep(text))
    }
    // A RangeError is a stack overflow, from deeply nested lists.
    const detail = error instanceof RangeError ? tooDeep : message
    return broken(`invalid ${language} front matter: ${detail}`, !(error instanceof SyntaxError))
  }
}

/** Parses a data file, which is often a list. */
export function parseData(source: string, extension: string): MetadataValue | undefined {
  const text = source.replace(/^(?:---|\.\.\.)\s*$/gm, '')
  const isToml = extension === 'toml'
  const read = isToml
    ? parseMetadata(source, 'TOML')
    : parseMetadata(`value:\n${text.replace(/^/gm, '  ')}`, 'YAML')
  if (read.kind !== 'metadata' || !(read.invalidLines ?? []).every(isRepeatedKey)) return undefined
  return isToml ? read.metadata : read.metadata.get('value')
}

function parseJson(source: string): ParsedMetadata {
  const value: unknown = JSON.parse(source)
  if (typeof value === 'object' && value !== null)
    return { kind: 'metadata', metadata: toMetadataTable(value) }
  return broken('the JSON front matter is not an object', false)
}

function parseYaml(source: string): ParsedMetadata {
  if (isDeep(source)) return broken(`invalid YAML front matter: ${tooDeep}`, true)
  const plain = source
    .replace(nonBreaking, (blanks) => blanks.replaceAll('\u00A0', ' '))
    .replace(/^\t+/gm, (tabs) => '  '.repeat(tabs.length))
  const strict = parseStrictYaml(plain)
  const { value, repeated = [] } = strict ?? parseStrictYaml(indentWrappedValues(plain)) ?? {}
  if (Array.isArray(value)) return broken('the YAML front matter is a list, not a mapping', false)
  const isMapping = value === '' || typeof value === 'object'
  if (!isMapping || repeated.some((name) => publicationName.test(name)))
    return parseLenientYaml(plain)
  const invalidLines = repeated.map((name) => repeatedKey + name)
  const metadata = toMetadataTable(value || {})
  return { kind: 'metadata', metadata, ...(invalidLines.length > 0 && { invalidLines }) }
}

const repeatedKey = 'duplicate key '

const isRepeatedKey = (invalidLine: string): boolean => invalidLine.startsWith(repeatedKey)

/** A key or list marker, and a quoted string or flow collection that ends a line. */
const delimitedValue =
  /^( *(?:- +){0,9}(?:-|[\p{L}\p{N}_.-]{1,100}:))\s+(?:"(?:[^"\\]|\\[^])*"|'(?:[^']|'')*'|\[[^[\]]*\]|\{[^{}]*\})(?=[ \t]*(?:#.*)?$)/gmu
/** After a stray quote, a setting such as `draft: true` must not become part of a string. */
const settingLine = /\n[\w-]+: *[^\s"']+ *\n/

/** YAML requires the further lines of such a value to be indented, but libyaml, which Jekyll uses, does not. */
function indentWrappedValues(source: string): string {
  return source.replace(delimitedValue, (entry, key: string) =>
    settingLine.test(entry)
      ? entry
      : entry.replaceAll('\n', `\n${' '.repeat(Math.min(key.length, 100))}`),
  )
}

/** Keys are case-insensitive, and the first occurrence wins. */
export function toMetadataTable(value: object): MetadataTable {
  const table = new Map<string, MetadataValue>()
  for (const [name, raw] of Object.entries(value)) {
    const key = name.trim().toLowerCase()
    const read = toMetadataValue(raw)
    if (read !== undefined) table.getOrInsert(key, read)
  }
  return table
}

function broken(reason: string, exceedsLimit: boolean): ParsedMetadata {
  return { kind: 'broken', reason, exceedsLimit }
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
  for (const [char] of source.matchAll(/[[\]{}]/g)) {
    depth = Math.max(0, depth + (char === '[' || char === '{' ? 1 : -1))
    if (depth > depthMax) return true
  }
  return /(?:[-?:] ){100}/.test(source)
}

/**
 * The last value of a repeated key wins, as in Jekyll.
 *
 * @returns undefined for other invalid YAML.
 * @throws where aliases expand without bound.
 */
function parseStrictYaml(source: string): { value: unknown; repeated: string[] } | undefined {
  const document = parseDocument(source, { schema: 'failsafe', logLevel: 'error' })
  if (document.errors.some(({ code }) => code !== 'DUPLICATE_KEY')) return undefined
  const repeated = document.errors.map(
    ({ pos: [at] }) =>
      /[\p{L}\p{N}_.-]+/u.exec(source.slice(at, at + 100))?.[0].toLowerCase() ?? '',
  )
  return { value: document.toJS({ maxAliasCount: 100 }) ?? null, repeated }
}

function looksLikeMetadata(source: string): boolean {
  return /^[ \t]*["']?[\w.-]+["']?[ \t]*:(?:[ \t]|$)|^(?:title|date|draft|published|tags):/im.test(
    source,
  )
}

/** With more invalid lines than this, the input is not treated as YAML. */
const invalidLinesMax = 1_000

/** If one of these keys is repeated at the top level, both values are kept, so that nothing is published by mistake. */
const publicationName = /^(?:draft|published|private|status)$/

/**
 * Parses invalid YAML key by key. A value that is valid on its own is parsed as YAML; any other is taken literally. The
 * last value of a repeated key wins, as in Jekyll.
 */
function parseLenientYaml(source: string): ParsedMetadata {
  if (!looksLikeMetadata(source)) return { kind: 'prose' }
  const table = new Map<string, MetadataValue>()
  const invalidLines: string[] = []
  for (const { name, first, lines } of lenientEntries(source)) {
    const value = parseStrictYaml([`x: ${first}`, ...lines].join('\n'))?.value
    const read = value === undefined ? undefined : toMetadataTable(value as object).get('x')
    if (value === undefined) invalidLines.push(`${name}: ${first}`)
    else if (table.has(name)) invalidLines.push(repeatedKey + name)
    if (invalidLines.length > invalidLinesMax)
      return broken('invalid YAML front matter: too many malformed lines', true)
    const found = value === undefined ? toMetadataValue(lenientValue(first, lines)) : read
    const before = table.get(name)
    if (before !== undefined && publicationName.test(name)) {
      table.set(name, [before, found ?? []].flat())
    } else if (found === undefined) table.delete(name)
    else table.set(name, found)
  }
  return { kind: 'metadata', metadata: table, invalidLines }
}

/** @returns undefined for empty values: null, `""`, YAML's `~`. */
function toMetadataValue(raw: unknown): MetadataValue | undefined {
  if (typeof raw === 'string') {
    const isNothing = raw.trim() === '' || raw === '~' || raw === 'null'
    return isNothing ? undefined : raw
  }
  // smol-toml's `toISOString` adds no time zone to a local date.
  if (raw instanceof Date) return raw.toISOString()
  if (Array.isArray(raw)) return raw.map(toMetadataValue).filter((item) => item !== undefined)
  if (typeof raw === 'object' && raw !== null) return toMetadataTable(raw)
  const isScalar = typeof raw === 'number' || typeof raw === 'boolean' || typeof raw === 'bigint'
  return isScalar ? String(raw) : undefined
}

interface LenientEntry {
  /** In lower case. */
  readonly name: string
  /** The rest of the key's line. */
  readonly first: string
  /** The following lines, up to the next key. */
  readonly lines: readonly string[]
}

/** `name: value`, `name = value`, or `draft true`. */
const nameLine =
  /^([ \t]*)(["']?)([\p{L}_][\p{L}\p{N}_.-]{0,60})\2[ \t]*(?::(?!\/\/)|=(?!=)|[ \t](?=(?:true|yes)[ \t]*$))[ \t]*(.*)$/iu

/**
 * Reads front matter that is not valid YAML the way its author meant it:
 *
 *     title: Soup: a beginner's way         a colon, a bracket, an @, quotes within quotes
 *     description: "It goes on
 *     in the next line."                    a value over several lines
 *     draft = true                          a wrong or missing separator
 *
 * Runs in linear time.
 */
function lenientEntries(source: string): readonly LenientEntry[] {
  const entries: { name: string; first: string; lines: string[]; isText: boolean }[] = []
  for (const line of source.split('\n')) {
    const last = entries.at(-1)
    const [, indent = '', , name, first = ''] = nameLine.exec(line) ?? []
    // An indented line continues the previous key, unless that key already has an inline value.
    const isName = name !== undefined && (indent === '' || last === undefined || last.isText)
    if (isName) {
      const isText = first !== '' && !/^(?:[|>&[{]|#)/.test(first)
      entries.push({ name: name.toLowerCase(), first, lines: [], isText })
    } else if (last !== undefined && !/^#/.test(line)) last.lines.push(line)
  }
  return entries
}

/** Parses a value as a list or as a literal string. */
function lenientValue(first: string, lines: readonly string[]): string | readonly string[] {
  const rest = lines.map((line) => line.trim()).filter((line) => line !== '')
  const isList = first === '' && rest[0]?.startsWith('-') === true
  if (isList) {
    const items: string[] = []
    for (const line of rest) {
      if (line.startsWith('-')) items.push(line.slice(1).trim())
      else items.push(`${items.pop() ?? ''} ${line}`)
    }
    return items.map(unquote)
  }
  const text = [/^[|>][+-]?$/.test(first) ? '' : first, ...rest].join(' ').trim()
  const isFlow = /^\[[^\]]*\]?$/.test(text)
  return isFlow
    ? text
        .replace(/^\[|\]$/g, '')
        .split(',')
        .map(unquote)
    : unquote(text)
}

/** Removes enclosing quotes, or an unmatched opening quote. */
function unquote(text: string): string {
  const plain = text.trim()
  const [quote = ''] = plain
  if (quote !== '"' && quote !== "'") return plain
  const isClosed = plain.length > 1 && plain.endsWith(quote)
  if (!isClosed && plain.includes(quote, 1)) return plain
  // `"A" and "B"` keeps all its quotes, whereas `"A "B" c"` loses the outer pair.
  const isTwoTexts = isClosed && /^(["'])[^"']+\1\s[^"']+\s\1[^"']+\1$/.test(plain)
  if (isTwoTexts) return plain
  return plain.slice(1, isClosed ? -1 : undefined).replace(/\\(["'\\])/g, '$1')
}
