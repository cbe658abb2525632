/**
 * Converts the callouts (admonitions) of other generators to GitHub-style alerts.
 *
 *     ::: tip Mind the gap          VitePress, VuePress, Docusaurus, Starlight, Quarto, pandoc
 *     Words.                          ──▶  > [!TIP]
 *     :::                                  > **Mind the gap**
 *                                          >
 *     !!! tip "Mind the gap"               > Words.
 *         Words.                    MkDocs, Python-Markdown
 *
 *     > [!hint] Mind the gap        Obsidian
 *
 * Collapsible callouts (`::: details`, `???`) become `<details>`. Layout containers (`::: code-group`) are replaced by
 * their content. Runs in linear time.
 */

import { escapeText } from '../html/escape-html.ts'
import { fencedRanges, isInside } from '../text/fences.ts'

const alerts: readonly (readonly [names: RegExp, alert: string])[] = [
  [/^(?:tip|hint|success|check|done|idea)$/, 'TIP'],
  [/^(?:important|key)$/, 'IMPORTANT'],
  [/^(?:warn(?:ing)?|attention|caution)$/, 'WARNING'],
  [/^(?:danger|alert|error|bug|fail(?:ure)?|missing)$/, 'CAUTION'],
  [
    /^(?:note|notice|callout|info|message|abstract|summary|tldr|todo|question|help|faq|example|seealso|admonition|code)$/,
    'NOTE',
  ],
]
const unseen = 'unseen'
const foldable = /^(?:details|collapse|spoiler|toggle)$/

const fencedBox = /^( *):{3,} *([^\s:].*?) *:*$/
const boxEnd = /^ *:{3,} *:*$/
const indentedBox = /^( *)(!!!|\?\?\?\+?|===) +(\S.*)$/
const callout = /^((?: {0,3}> ?)+)\[!([\w-]{1,40})\]([+-]?)[ \t]*(.*)$/gm
const openMax = 16

/** Quarto can restrict content to one output format. */
const isForPrint = (info: string): boolean => {
  const isOther = /when-format="(?!html)|unless-format="html/.test(info)
  return /\.hidden\b/.test(info) || (isOther ? /\.content-visible/ : /\.content-hidden/).test(info)
}

interface Box {
  readonly name: string
  readonly title: string
  readonly isFolded: boolean
}

interface Open extends Box {
  /** The raw opening line, which is restored if the callout is never closed. */
  readonly line: string
  /** The indentation of the opening line. */
  readonly indent: string
  /** Column where its content begins. */
  readonly column: number
  /** Whether a dedent closes the callout, rather than `:::`. */
  readonly isIndented: boolean
  readonly lines: string[]
}

export function withAlerts(text: string): string {
  const named = text.includes('[!') ? text.replace(callout, calloutOf) : text
  return /^ *(?::::|!!!|\?\?\?|===)/m.test(named) ? withoutBoxes(named) : named
}

function calloutOf(line: string, marks: string, name: string, fold: string, title: string): string {
  const alert = alertOf(name.toLowerCase()) ?? 'NOTE'
  if (title === '' && fold === '' && name.toUpperCase() === alert) return line
  const words = title.trim()
  return `${marks}[!${alert}]${words === '' ? '' : `\n${marks}**${words}**\n${marks.trimEnd()}`}`
}

function withoutBoxes(text: string): string {
  const code = fencedRanges(text, 'indented')
  const whole: string[] = []
  const open: Open[] = []
  /** Returns the lines of the innermost open callout. */
  const into = (): string[] => open.at(-1)?.lines ?? whole
  const end = (): void => {
    const box = open.pop()
    if (box === undefined) return
    const shown = boxLines(box, box.lines).map((line) => (line === '' ? '' : box.indent + line))
    for (const line of shown) into().push(line)
  }
  const lines = text.split('\n')
  let at = 0
  for (const [index, line] of lines.entries()) {
    const isCode = isInside(code, at)
    at += line.length + 1
    if (!isCode && line.trim() !== '') {
      while (indentOf(line) < (open.findLast(({ isIndented }) => isIndented)?.column ?? 0)) end()
    }
    const last = open.at(-1)
    const column = last?.column ?? 0
    const own = line.slice(Math.min(indentOf(line), column))
    const isEnd = !isCode && boxEnd.test(own)
    if (isEnd && last?.isIndented === false) {
      end()
      continue
    }
    const mayBegin = !isCode && !isEnd && open.length < openMax
    const begun = mayBegin ? begunBy(own, column, isIndentedBelow(lines, index)) : undefined
    // VuePress uses `@tab` inside `::: tabs`.
    const [, tab] =
      isCode || open.length === 0 ? [] : (/^ *@tab(?::active)? +([^#]+)/.exec(own) ?? [])
    if (tab !== undefined) into().push('', `**${tab.trim()}**`, '')
    else if (begun === undefined) into().push(own)
    else open.push(begun)
  }
  for (let box = open.at(-1); box !== undefined; box = open.at(-1)) {
    if (box.isIndented) end()
    else {
      open.pop()
      for (const each of [box.line, ...box.lines]) into().push(each)
    }
  }
  return whole.join('\n')
}

/** Parses the callout that a line opens, if any. @param hasContent - whether the following lines are indented. */
function begunBy(line: string, column: number, hasContent: boolean): Open | undefined {
  const [isFenced, within = '', stated = ''] = fencedBox.exec(line) ?? []
  if (isFenced !== undefined) {
    const at = { line, indent: within, column: column + within.length }
    return { ...named(stated), ...at, isIndented: false, lines: [] }
  }
  const [, indent = '', mark = '', info = ''] = indentedBox.exec(line) ?? []
  if (info === '' || !hasContent) return undefined
  const { name, title } = named(info)
  const box = { name: mark === '===' ? '' : name, title, isFolded: mark === '???' }
  return { ...box, line, indent, column: column + indent.length + 4, isIndented: true, lines: [] }
}

const indentOf = (line: string): number => /^ */.exec(line)?.[0].length ?? 0

function isIndentedBelow(lines: readonly string[], index: number): boolean {
  const next = lines.slice(index + 1, index + 4).find((line) => line.trim() !== '')
  return next !== undefined && indentOf(next) >= indentOf(lines[index] ?? '') + 4
}

/** Reads `tip Title`, `tip "Title"`, `tip[Title]`, `tip{title="Title"}` and `{.callout-tip title="Title"}`. */
function named(stated: string): Box {
  // Zenn has `message alert`, Qiita `note warn`.
  const info = stated.replace(/^(?:message|note) (?=(?:info|warn|alert)$)/, '')
  if (isForPrint(info)) return { name: unseen, title: '', isFolded: false }
  const [, name = ''] = /^\{?[.#]?(?:callout-)?([\w-]*)/.exec(info) ?? []
  const [, quoted] = /(?:\btitle=|^[^=]*)"([^"]*)"/.exec(info) ?? /^[\w-]+\[(.*)\]/.exec(info) ?? []
  const rest = info.startsWith('{')
    ? ''
    : info.slice(name.length).replace(/^#[\w-]+|\{[^{}]*\}/, '')
  const title = (quoted ?? rest).trim()
  return { name: name.toLowerCase(), title, isFolded: foldable.test(name.toLowerCase()) }
}

/** @param name - in lower case. */
export const isAlertName = (name: string): boolean => alertOf(name) !== undefined

function alertOf(name: string): string | undefined {
  return alerts.find(([names]) => names.test(name))?.[1]
}

function boxLines(
  { name, title: stated, isFolded }: Box,
  all: readonly string[],
): readonly string[] {
  if (name === unseen) return []
  // Quarto writes the title as a heading.
  const [first = '', ...rest] = fromFirstWords(all)
  const [, heading] =
    stated === '' && alertOf(name) ? (/^#{1,6}[ \t]+(.+?)[ \t#]*$/.exec(first) ?? []) : []
  const title = heading ?? stated
  const lines = heading === undefined ? all : rest
  if (isFolded) {
    // Markdown does not work in a summary, so a link is reduced to its words.
    const words = title.replace(/\[([^[\]]*)\]\([^()]*\)/g, '$1')
    const summary = `<summary>${escapeText(words || 'Details')}</summary>`
    return [`<details>${summary}`, '', ...lines, '', '</details>', '']
  }
  const alert = alertOf(name)
  const bold = title === '' ? [] : [`**${title}**`, '']
  // Any other container is only for layout.
  if (alert === undefined) return ['', ...bold, ...lines, '']
  const content = [`[!${alert}]`, ...bold, ...fromFirstWords(lines)].join('\n').trimEnd()
  return ['', ...content.split('\n').map((line) => `> ${line}`.trimEnd()), '']
}

function fromFirstWords(lines: readonly string[]): readonly string[] {
  const first = lines.findIndex((line) => line.trim() !== '')
  return lines.slice(Math.max(0, first))
}
