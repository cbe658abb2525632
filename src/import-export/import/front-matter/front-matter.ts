/**
 * Splits a file into front matter and body.
 *
 *     ---                      Delimited: `---` is YAML (`...` also closes it), `+++` is TOML and `;;;` is JSON.
 *     title: Hello             `---toml` names the language. Hugo's JSON is a bare object.
 *     ---
 *
 *     title: Hello             No opening delimiter: it ends with `---` (old Hexo) or a blank line
 *     date: 2014-09-08         (Pelican, MultiMarkdown, Nikola).
 *
 * Leading blank lines and HTML comments are allowed.
 *
 * Invariant: the body is returned unchanged except for leading blank lines. Anything that looks like front matter is
 * either parsed or reported as `broken`. It is never returned as body, because it may contain `draft: true`.
 *
 * `parse-metadata.ts` parses the values, and `markdown-post.ts` interprets them.
 *
 * Source: jekyllrb.com/docs/front-matter, gohugo.io/content-management/front-matter, hexo-front-matter,
 * 11ty.dev/docs/data-frontmatter, Python-Markdown's meta extension, getnikola.com/handbook.
 */

import {
  parseMetadata,
  type FrontMatter,
  type MetadataLanguage,
  type MetadataValue,
  type ParsedMetadata,
} from './parse-metadata.ts'

/** Whitespace, zero-width characters and comments before the front matter. */
const invisiblePrefix = /^(?:[\s\u200B\u2060\uFEFF]+|<!--[^>]{0,2000}-->(?=\s*(?:---|\+\+\+)))*/
/** Word processors turn `---` into a long dash. */
const opening =
  /^ {0,3}(-{3,}|\+{3,}|;{3,}|[—–][—–-]*)[ \t]*(?![ \t])([a-z\d]*)[ \t]*(?:#[^\n]*)?(?:\n|$)/i
const languages: Readonly<Record<string, MetadataLanguage | undefined>> = {
  yaml: 'YAML',
  yml: 'YAML',
  toml: 'TOML',
  json: 'JSON',
  json5: 'JSON',
}
const codeLanguages =
  /^(?:js|javascript|ts|typescript|coffee|coffeescript|cson|lua|php|rb|ruby|py|python)$/i

/** @param text - LF line ends, no BOM. */
export function readFrontMatter(text: string): FrontMatter {
  const rest = text.slice(invisiblePrefix.exec(text)?.[0].length)
  if (/^\{\s*"/.test(rest)) return readObject(rest)
  const [clojure] = /^\{\s*:[a-z][\w?-]*\s[^]*?\}[ \t]*(?:\n|$)/.exec(rest) ?? []
  if (clojure !== undefined) {
    const reason = 'EDN (Clojure) front matter is not supported'
    const body = withoutBlankLines(rest.slice(clojure.length))
    return { kind: 'broken', reason, source: clojure, body, exceedsLimit: false }
  }
  const opened = opening.exec(rest)
  if (opened === null) return readUndelimited(rest) ?? { kind: 'none', body: text }
  const [line, fence = '', languageName = ''] = opened
  const isCode = codeLanguages.test(languageName)
  const declared = languages[languageName.toLowerCase()]
  if (languageName !== '' && declared === undefined && !isCode) return { kind: 'none', body: text }
  const language = declared ?? detectLanguage(fence)
  const closed = findClosingDelimiter(rest, line.length, fence)
  if (closed === undefined) return handleUnclosed(text, rest.slice(line.length), language)
  const source = rest.slice(line.length, closed.start)
  const body = withoutBlankLines(rest.slice(closed.end))
  if (isCode) {
    const reason = `the front matter is code (${languageName}), which is not executed`
    return { kind: 'broken', reason, source, body, exceedsLimit: false }
  }
  const isBare = language === 'JSON' && !/^\s*\{/.test(source)
  return (
    withBody(parseMetadata(isBare ? `{${source}}` : source, language), source, body) ?? {
      kind: 'none',
      body: text,
    }
  )
}

/** @returns undefined if the block is prose between two Markdown thematic breaks. */
function withBody(read: ParsedMetadata, source: string, body: string): FrontMatter | undefined {
  if (read.kind === 'prose') return undefined
  return read.kind === 'broken' ? { ...read, source, body } : { ...read, body }
}

function detectLanguage(fence: string): MetadataLanguage {
  return fence.startsWith('+') ? 'TOML' : fence.startsWith(';') ? 'JSON' : 'YAML'
}

function withoutBlankLines(text: string): string {
  return text.replace(/^\n(?:[ \t]*\n)*/, '')
}

const delimiterPatterns: Readonly<Record<string, string | undefined>> = {
  '-': '-',
  '+': '\\+',
  ';': ';',
}

/** Finds the next line that equals the opening delimiter, or failing that, one made of the same character. */
function findClosingDelimiter(
  text: string,
  from: number,
  fence: string,
): { readonly start: number; readonly end: number } | undefined {
  const char = delimiterPatterns[fence.charAt(0)]
  const same =
    char === '-' ? `(?:-{${fence.length}}|\\.{3})` : `${char ?? '[—–-]'}{${fence.length}}`
  const similar = ` {0,3}${char === undefined ? '[—–-]+' : `${char}{3,}`}`
  for (const mark of [same, similar]) {
    const closing = new RegExp(`^${mark}[ \\t]*$`, 'gm')
    closing.lastIndex = from
    const found = closing.exec(text)
    if (found !== null) return { start: found.index, end: found.index + found[0].length }
  }
  return undefined
}

/** Reads Hugo's undelimited JSON, which ends with a `}` at the start of a line or at the end of the first line. */
function readObject(text: string): FrontMatter {
  const end =
    /^\}[ \t]*$/m.exec(text)?.index ?? /^[^\n]*\}(?=[ \t]*(?:\n|$))/.exec(text)?.[0].length
  if (end === undefined) return handleUnclosed(text, text, 'JSON')
  const closed = text[end] === '}' ? end + 1 : end
  const source = text.slice(0, closed)
  const body = text.slice(closed).replace(/^[ \t]*\n(?:[ \t]*\n)*/, '')
  return withBody(parseMetadata(source, 'JSON'), source, body) ?? { kind: 'none', body: text }
}

/** An unclosed opening delimiter is a thematic break, unless key-value pairs follow it. */
function handleUnclosed(text: string, source: string, language: MetadataLanguage): FrontMatter {
  const looksLikeMetadata = /^\s*(?:\{\s*)?["']?[\w.-]+["']?[ \t]*[:=]/.test(source)
  if (!looksLikeMetadata) return { kind: 'none', body: text }
  const reason = `the ${language} front matter has no closing line`
  return { kind: 'broken', reason, source, body: '', exceedsLimit: false }
}

/*
 * Front matter without an opening delimiter: one `Name: value` per line at the very start of the file.
 *
 *     Title: My bread oven         ends with a blank line (Pelican, MultiMarkdown), or with `---` (old Hexo)
 *     Tags: bread, oven
 *         and more of them         an indented line continues the value
 *
 *     .. title: My bread oven      Nikola, often within <!-- -->
 *
 * Prose can start the same way ("Note: …"), so only known keys count.
 */

/** One of these keys identifies front matter. Otherwise two `commonKey` matches are needed. */
const decisiveKey = /^(?:title|status|draft|published|slug|permalink|post_?status)$/i
const commonKey =
  /^(?:date|authors?|tags?|category|categories|keywords|layout|summary|description|modified|updated|lang|language|subtitle|template|url|save_as|email|type|link|has_math|excerpt|comments)$/i
const nameLine = /^ {0,3}(?:\.\. )?([A-Za-z][\w-]*(?: [\w-]+){0,2}):(?:[ \t]+(.*)|)$/
const continuationLine = /^(?: {2}|\t)[ \t]*([^\s-].*)$/
const item = /^[ \t]*-[ \t]+(\S.*)$/

/**
 * @param text - has no leading blank lines.
 * @returns undefined if there is no front matter.
 */
function readUndelimited(text: string): FrontMatter | undefined {
  const comment = /^<!--[ \t]*(?![ \t])\n?([^]{0,20000}?)-->[ \t]*(?:\n|$)/.exec(text)
  const inner =
    comment === null ? text : (comment[1] ?? '').trimStart().replace(/^[ \t]+(?=\.\. )/gm, '')
  const { lines, end } = readMetadataLines(inner)
  const count = (names: RegExp): number => lines.filter(([name]) => names.test(name)).length
  const isMetadata = count(decisiveKey) > 0 || count(commonKey) > 1
  // A line above a row of `=` is a heading.
  if (!isMetadata || /^ {0,3}=+[ \t]*$/m.test(inner.slice(end, end + 80).split('\n', 1)[0] ?? '')) {
    return undefined
  }
  const rest = comment === null ? text.slice(end) : text.slice(comment[0].length)
  const closed = /^\s*(?:-{3,}|;{3,})[ \t]*(?:\n|$)/.exec(rest)
  const body = (closed === null ? rest : rest.slice(closed[0].length)).replace(/^(?:[ \t]*\n)+/, '')
  const source = text.slice(0, end)
  const isYaml = closed !== null && comment === null
  const yaml = isYaml ? withBody(parseMetadata(source, 'YAML'), source, body) : undefined
  return yaml ?? { kind: 'metadata', metadata: linesToTable(lines), body }
}

const property = /^([^\s:][^:]{0,80}):(?:[ \t]+(.*))?$/
const notionName = /^(?:created|last edited|owner)\b/i
/** Notion appends this URL to a property that refers to another page. */
const pageUrl = / \((?:https:\/\/(?:www\.)?notion\.so\/[^)]*|[^()]*\.md)\)/g

/**
 * Reads the properties of a Notion page: `Name: value` lines below the title, at least one with a known name.
 *
 * @returns undefined if the page has no properties.
 */
export function readNotionProperties(text: string): FrontMatter | undefined {
  const [found = '', title = '', below = ''] =
    /^\s*(# [^\n]*\n)\s*([^\n]+(?:\n[^\n]+)*)/.exec(text) ?? []
  const lines = below.split('\n').flatMap((line): [string, string][] => {
    const [, name, value = ''] = property.exec(line.trimEnd()) ?? []
    return name === undefined ? [] : [[name.toLowerCase(), value.replace(pageUrl, '')]]
  })
  const isKnown = lines.some(([name]) =>
    [decisiveKey, commonKey, notionName].some((one) => one.test(name)),
  )
  if (!isKnown || lines.length < below.split('\n').length) return undefined
  const body = `${title}\n${text.slice(found.length).trimStart()}`
  return { kind: 'metadata', metadata: linesToTable(lines), body }
}

type MetadataLine = readonly [name: string, value: string]

const linesMax = 200

/** @returns the lines, and the offset after them. */
function readMetadataLines(text: string): { lines: readonly MetadataLine[]; end: number } {
  const lines: [string, string][] = []
  let end = 0
  while (end < text.length && lines.length < linesMax) {
    const newline = text.indexOf('\n', end)
    const next = newline < 0 ? text.length : newline + 1
    const line = text.slice(end, newline < 0 ? text.length : newline).trimEnd()
    const [, name, value = ''] = nameLine.exec(line) ?? []
    const [, more] = continuationLine.exec(line) ?? []
    const [, one] = item.exec(line) ?? []
    const last = lines.at(-1)
    if (name !== undefined) lines.push([name.toLowerCase(), value.trim()])
    else if (last !== undefined && one !== undefined) lines.push([last[0], one])
    else if (last !== undefined && more !== undefined) last[1] = `${last[1]} ${more}`.trim()
    else break
    end = next
  }
  return { lines, end }
}

/** The values of a repeated key are collected into a list. */
function linesToTable(lines: readonly MetadataLine[]): ReadonlyMap<string, MetadataValue> {
  const table = new Map<string, MetadataValue>()
  for (const [name, value] of lines) {
    if (value === '') continue
    const before = table.get(name)
    const list = /^\[(.*)\]$/.exec(value)?.[1]?.split(',')
    const read = list?.map((item) => item.trim().replace(/^(["'])(.*)\1$/, '$2')) ?? value
    table.set(name, before === undefined ? read : [before, read].flat())
  }
  return table
}
