/**
 * Finds the front matter ("head") of a text, and where the text itself begins.
 *
 *     ---                      a line opens, another one closes: `---` YAML (`...` closes it, too), `+++` TOML,
 *     title: Hello             `;;;` JSON; `---toml` names its language; Hugo's JSON is an object without lines
 *     ---
 *     The text.
 *
 *     title: Hello             nothing opens: old texts of Hexo, which `---` closes, and what Pelican,
 *     date: 2014-09-08         MultiMarkdown and Nikola read, which ends with a blank line
 *
 * Blank lines and HTML comments before it are allowed.
 *
 * Invariant: the text after the head is returned unchanged but for leading blank lines. What looks like a head is never
 * returned as text, as it may say `draft: true`: it is read, or `broken` says why it cannot be.
 * Not here: what stands in it (`head-values.ts`), what the names mean (`markdown-post.ts`).
 *
 * Source: jekyllrb.com/docs/front-matter, gohugo.io/content-management/front-matter, hexo-front-matter,
 * 11ty.dev/docs/data-frontmatter, Python-Markdown's meta extension, getnikola.com/handbook.
 */

import { readHead } from './head-values.ts'
import type { FrontMatter, HeadLanguage, HeadValue, ReadHead } from './head-values.ts'

/** Invisible text before a head. */
const unseen = /^(?:[\s\u200B\u2060\uFEFF]+|<!--[^>]{0,2000}-->(?=\s*(?:---|\+\+\+)))*/
/** Word processors turn `---` into a long dash. */
const opening = /^ {0,3}(-{3,}|\+{3,}|;{3,}|[—–][—–-]*)[ \t]*([a-z\d]*)[ \t]*(?:#[^\n]*)?(?:\n|$)/i
const languages: Readonly<Record<string, HeadLanguage | undefined>> = {
  yaml: 'YAML',
  yml: 'YAML',
  toml: 'TOML',
  json: 'JSON',
  json5: 'JSON',
}
const programs =
  /^(?:js|javascript|ts|typescript|coffee|coffeescript|cson|lua|php|rb|ruby|py|python)$/i

/** @param text - LF line ends, no BOM. */
export function readFrontMatter(text: string): FrontMatter {
  const rest = text.slice(unseen.exec(text)?.[0].length)
  if (/^\{\s*"/.test(rest)) return readObject(rest)
  const [clojure] = /^\{\s*:[a-z][\w?-]*\s[^]*?\}[ \t]*(?:\n|$)/.exec(rest) ?? []
  if (clojure !== undefined) {
    const reason = 'its front matter is data of Clojure (EDN)'
    const body = withoutBlankLines(rest.slice(clojure.length))
    return { kind: 'broken', reason, source: clojure, body, isTooMuch: false }
  }
  const opened = opening.exec(rest)
  if (opened === null) return readPlainHead(rest) ?? { kind: 'none', body: text }
  const [line, fence = '', named = ''] = opened
  const isProgram = programs.test(named)
  const stated = languages[named.toLowerCase()]
  if (named !== '' && stated === undefined && !isProgram) return { kind: 'none', body: text }
  const language = stated ?? languageOf(fence)
  const closed = closingOf(rest, line.length, fence)
  if (closed === undefined) return unclosed(text, rest.slice(line.length), language)
  const source = rest.slice(line.length, closed.start)
  const body = withoutBlankLines(rest.slice(closed.end))
  if (isProgram) {
    const reason = `its front matter is a program (${named}), and is not run`
    return { kind: 'broken', reason, source, body, isTooMuch: false }
  }
  const isBare = language === 'JSON' && !/^\s*\{/.test(source)
  return (
    withBody(readHead(isBare ? `{${source}}` : source, language), source, body) ?? {
      kind: 'none',
      body: text,
    }
  )
}

/** @returns undefined for prose, such as stands between two thematic breaks of Markdown. */
function withBody(read: ReadHead, source: string, body: string): FrontMatter | undefined {
  if (read.kind === 'prose') return undefined
  return read.kind === 'broken' ? { ...read, source, body } : { ...read, body }
}

function languageOf(fence: string): HeadLanguage {
  return fence.startsWith('+') ? 'TOML' : fence.startsWith(';') ? 'JSON' : 'YAML'
}

function withoutBlankLines(text: string): string {
  return text.replace(/^\n(?:[ \t]*\n)*/, '')
}

const signs: Readonly<Record<string, string | undefined>> = { '-': '-', '+': '\\+', ';': ';' }

/** The next line equal to the opening one, else the next one of the same character. */
function closingOf(
  text: string,
  from: number,
  fence: string,
): { readonly start: number; readonly end: number } | undefined {
  const sign = signs[fence.charAt(0)]
  const same =
    sign === '-' ? `(?:-{${fence.length}}|\\.{3})` : `${sign ?? '[—–-]'}{${fence.length}}`
  const similar = ` {0,3}${sign === undefined ? '[—–-]+' : `${sign}{3,}`}`
  for (const mark of [same, similar]) {
    const closing = new RegExp(`^${mark}[ \\t]*$`, 'gm')
    closing.lastIndex = from
    const found = closing.exec(text)
    if (found !== null) return { start: found.index, end: found.index + found[0].length }
  }
  return undefined
}

/** JSON without lines around it, as Hugo has it: ends with a `}` at the beginning of a line, or on the first line. */
function readObject(text: string): FrontMatter {
  const end =
    /^\}[ \t]*$/m.exec(text)?.index ?? /^[^\n]*\}(?=[ \t]*(?:\n|$))/.exec(text)?.[0].length
  if (end === undefined) return unclosed(text, text, 'JSON')
  const closed = text[end] === '}' ? end + 1 : end
  const source = text.slice(0, closed)
  const body = text.slice(closed).replace(/^[ \t]*\n(?:[ \t]*\n)*/, '')
  return withBody(readHead(source, 'JSON'), source, body) ?? { kind: 'none', body: text }
}

/** An opening line without a closing one is a thematic break, unless names with values follow. */
function unclosed(text: string, source: string, language: HeadLanguage): FrontMatter {
  const looksLikeHead = /^\s*\{?\s*["']?[\w.-]+["']?[ \t]*[:=]/.test(source)
  if (!looksLikeHead) return { kind: 'none', body: text }
  const reason = `the ${language} front matter has no closing line`
  return { kind: 'broken', reason, source, body: '', isTooMuch: false }
}

/*
 * Front matter without an opening line: `Name: value`, one a line, at the very beginning of a text.
 *
 *     Title: My bread oven         ends with a blank line (Pelican, MultiMarkdown), or with `---` (old Hexo)
 *     Tags: bread, oven
 *         and more of them         an indented line continues the value
 *
 *     .. title: My bread oven      Nikola, often within <!-- -->
 *
 * Prose may begin like this as well ("Note: …"), so only known names count.
 */

/** One of these names is enough; it takes two of the `known` ones. */
const telling = /^(?:title|status|draft|published|slug|permalink|post_?status)$/i
const known =
  /^(?:date|authors?|tags?|category|categories|keywords|layout|summary|description|modified|updated|lang|language|subtitle|template|url|save_as|email|type|link|has_math|excerpt|comments)$/i
const nameLine = /^ {0,3}(?:\.\. )?([A-Za-z][\w-]*(?: [\w-]+){0,2}):(?:[ \t]+(.*)|)$/
const goesOn = /^(?: {2,}|\t)[ \t]*([^\s-].*)$/
const item = /^[ \t]*-[ \t]+(\S.*)$/

/** @param text - without blank lines before it. @returns undefined where there is no front matter. */
function readPlainHead(text: string): FrontMatter | undefined {
  const remark = /^<!--[ \t]*\n?([^]{0,20000}?)-->[ \t]*(?:\n|$)/.exec(text)
  const inner =
    remark === null ? text : (remark[1] ?? '').trimStart().replace(/^[ \t]+(?=\.\. )/gm, '')
  const { lines, end } = headLines(inner)
  const count = (names: RegExp): number => lines.filter(([name]) => names.test(name)).length
  const isHead = count(telling) > 0 || count(known) > 1
  // A text above a row of `=` is a heading.
  if (!isHead || /^ {0,3}=+[ \t]*$/m.test(inner.slice(end, end + 80).split('\n', 1)[0] ?? '')) {
    return undefined
  }
  const rest = remark === null ? text.slice(end) : text.slice(remark[0].length)
  const closed = /^\s*(?:-{3,}|;{3,})[ \t]*(?:\n|$)/.exec(rest)
  const body = (closed === null ? rest : rest.slice(closed[0].length)).replace(/^(?:[ \t]*\n)+/, '')
  const source = text.slice(0, end)
  const isYaml = closed !== null && remark === null
  const yaml = isYaml ? withBody(readHead(source, 'YAML'), source, body) : undefined
  return yaml ?? { kind: 'head', head: tableOfLines(lines), body }
}

const property = /^([^\s:][^:]{0,80}):(?:[ \t]+(.*))?$/
const notionName = /^(?:created|last edited|owner)\b/i
/** Follows the name of a page to which a property leads. */
const pageAddress = / \((?:https:\/\/(?:www\.)?notion\.so\/[^)]*|[^()]*\.md)\)/g

/**
 * The properties of a page of Notion: `Name: value` lines below the title. One name that is known is enough.
 *
 * @returns undefined for a page without them.
 */
export function readProperties(text: string): FrontMatter | undefined {
  const [found = '', title = '', below = ''] =
    /^\s*(# [^\n]*\n)\s*([^\n]+(?:\n[^\n]+)*)/.exec(text) ?? []
  const lines = below.split('\n').flatMap((line): [string, string][] => {
    const [, name, value = ''] = property.exec(line.trimEnd()) ?? []
    return name === undefined ? [] : [[name.toLowerCase(), value.replace(pageAddress, '')]]
  })
  const isKnown = lines.some(([name]) => [telling, known, notionName].some((one) => one.test(name)))
  if (!isKnown || lines.length < below.split('\n').length) return undefined
  const body = `${title}\n${text.slice(found.length).trimStart()}`
  return { kind: 'head', head: tableOfLines(lines), body }
}

type HeadLine = readonly [name: string, value: string]

const linesMax = 200

/** @returns the lines, and the offset behind them. */
function headLines(text: string): { lines: readonly HeadLine[]; end: number } {
  const lines: [string, string][] = []
  let end = 0
  while (end < text.length && lines.length < linesMax) {
    const feed = text.indexOf('\n', end)
    const next = feed < 0 ? text.length : feed + 1
    const line = text.slice(end, feed < 0 ? text.length : feed).trimEnd()
    const [, name, value = ''] = nameLine.exec(line) ?? []
    const [, more] = goesOn.exec(line) ?? []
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

/** A name that is given twice has a list as its value. */
function tableOfLines(lines: readonly HeadLine[]): ReadonlyMap<string, HeadValue> {
  const table = new Map<string, HeadValue>()
  for (const [name, value] of lines) {
    if (value === '') continue
    const before = table.get(name)
    const list = /^\[(.*)\]$/.exec(value)?.[1]?.split(',')
    const read = list?.map((item) => item.trim().replace(/^(["'])(.*)\1$/, '$2')) ?? value
    table.set(name, before === undefined ? read : [before, read].flat())
  }
  return table
}
