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
 * their content. Runs in linear time, on masked text (`literals.ts`).
 */

import { escapeText } from '../html/escape-html.ts'
import { type Literals } from '../text/literals.ts'
import { expandTabs } from '../../../content/syntax/markdown-containers.ts'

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
const hidden = 'unseen'
const foldable = /^(?:details|collapse|spoiler|toggle)$/

const fencedBox = /^( *):{3,} *([^\s:].*?)(?:(?<! ) +:*|(?<!:):*)$/
const boxEnd = /^ *:{3,}(?: +:*)?$/
const indentedBox = /^( *)(!!!|\?\?\?\+?|===) +(\S.*)$/
const obsidianCallout = /^( {0,3}>(?: {0,4}>)* ?)\[!([\w-]{1,40})\]([+-]?)[ \t]*(.*)$/gm
const openMax = 16

/** Quarto can restrict content to one output format. */
const isHiddenInHtml = (info: string): boolean => {
  const isOther = /when-format="(?!html)|unless-format="html/.test(info)
  return /\.hidden\b/.test(info) || (isOther ? /\.content-visible/ : /\.content-hidden/).test(info)
}

interface Callout {
  readonly name: string
  readonly title: string
  readonly isFolded: boolean
}

interface OpenCallout extends Callout {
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

export function convertCallouts(text: string, literals: Literals): string {
  const converted = text.includes('[!')
    ? text.replace(obsidianCallout, convertObsidianCallout)
    : text
  return /^ *(?::::|!!!|\?\?\?|===)/m.test(converted)
    ? convertContainers(converted, literals)
    : converted
}

function convertObsidianCallout(
  line: string,
  quotePrefix: string,
  name: string,
  fold: string,
  title: string,
): string {
  const alert = findAlertType(name.toLowerCase()) ?? 'NOTE'
  if (title === '' && fold === '' && name.toUpperCase() === alert) return line
  const label = title.trim()
  return `${quotePrefix}[!${alert}]${label === '' ? '' : `\n${quotePrefix}**${label}**\n${quotePrefix.trimEnd()}`}`
}

function convertContainers(text: string, literals: Literals): string {
  const output: string[] = []
  const open: OpenCallout[] = []
  /** Returns the lines of the innermost open callout. */
  const currentLines = (): string[] => open.at(-1)?.lines ?? output
  const end = (): void => {
    const box = open.pop()
    if (box === undefined) return
    const rendered = renderCallout(box, box.lines, literals).map((line) =>
      line === '' ? '' : box.indent + line,
    )
    for (const line of rendered) currentLines().push(line)
  }
  const lines = text.split('\n')
  for (const [index, line] of lines.entries()) {
    if (line.trim() !== '') {
      while (measureIndent(line) < (open.findLast(({ isIndented }) => isIndented)?.column ?? 0))
        end()
    }
    const last = open.at(-1)
    const column = last?.column ?? 0
    const dedented =
      column === 0 ? line : expandTabs(line).slice(Math.min(measureIndent(line), column))
    const isEnd = boxEnd.test(dedented)
    if (isEnd && last?.isIndented === false) {
      end()
      continue
    }
    const mayBegin = !isEnd && open.length < openMax
    const opened = mayBegin
      ? parseOpening(dedented, column, isIndentedBelow(lines, index))
      : undefined
    // VuePress uses `@tab` inside `::: tabs`.
    const [, tab] = open.length === 0 ? [] : (/^ *@tab(?::active)? +([^#]+)/.exec(dedented) ?? [])
    if (tab !== undefined) currentLines().push('', `**${tab.trim()}**`, '')
    else if (opened === undefined) currentLines().push(dedented)
    else open.push(opened)
  }
  for (let box = open.at(-1); box !== undefined; box = open.at(-1)) {
    if (box.isIndented) end()
    else {
      open.pop()
      for (const item of [box.line, ...box.lines]) currentLines().push(item)
    }
  }
  return output.join('\n')
}

/**
 * Parses the callout that a line opens, if any.
 * @param hasContent - whether the following lines are indented.
 */
function parseOpening(line: string, column: number, hasContent: boolean): OpenCallout | undefined {
  const [isFenced, within = '', raw = ''] = fencedBox.exec(line) ?? []
  if (isFenced !== undefined) {
    const at = { line, indent: within, column: column + within.length }
    return { ...parseInfo(raw), ...at, isIndented: false, lines: [] }
  }
  const [, indent = '', mark = '', info = ''] = indentedBox.exec(line) ?? []
  if (info === '' || !hasContent) return undefined
  const { name, title } = parseInfo(info)
  const box = { name: mark === '===' ? '' : name, title, isFolded: mark === '???' }
  return { ...box, line, indent, column: column + indent.length + 4, isIndented: true, lines: [] }
}

const measureIndent = (line: string): number => /^ */.exec(expandTabs(line))?.[0].length ?? 0

function isIndentedBelow(lines: readonly string[], index: number): boolean {
  const next = lines.slice(index + 1, index + 4).find((line) => line.trim() !== '')
  return next !== undefined && measureIndent(next) >= measureIndent(lines[index] ?? '') + 4
}

/** Reads `tip Title`, `tip "Title"`, `tip[Title]`, `tip{title="Title"}` and `{.callout-tip title="Title"}`. */
function parseInfo(raw: string): Callout {
  // Zenn has `message alert`, Qiita `note warn`.
  const info = raw.replace(/^(?:message|note) (?=(?:info|warn|alert)$)/, '')
  if (isHiddenInHtml(info)) return { name: hidden, title: '', isFolded: false }
  const [, name = ''] = /^\{?[.#]?(?:callout-)?([\w-]*)/.exec(info) ?? []
  const [, quoted] = /(?:\btitle=|^[^=]*)"([^"]*)"/.exec(info) ?? /^[\w-]+\[(.*)\]/.exec(info) ?? []
  const rest = info.startsWith('{')
    ? ''
    : info.slice(name.length).replace(/^#[\w-]+|\{[^{}]*\}/, '')
  const title = (quoted ?? rest).trim()
  return { name: name.toLowerCase(), title, isFolded: foldable.test(name.toLowerCase()) }
}

/** @param name - in lower case. */
export const isAlertName = (name: string): boolean => findAlertType(name) !== undefined

function findAlertType(name: string): string | undefined {
  return alerts.find(([names]) => names.test(name))?.[1]
}

function renderCallout(
  { name, title: raw, isFolded }: Callout,
  all: readonly string[],
  literals: Literals,
): readonly string[] {
  if (name === hidden) return []
  // Quarto writes the title as a heading.
  const [first = '', ...rest] = dropLeadingBlanks(all)
  const [, heading] =
    raw === '' && findAlertType(name)
      ? (/^#{1,6}[ \t]+(.|.+?[^ \t#\n])[ \t#]*$/.exec(first) ?? [])
      : []
  const title = heading ?? raw
  const lines = heading === undefined ? all : rest
  if (isFolded) {
    // Markdown does not work in a summary, so a link is reduced to its words.
    const label = title.replace(/\[([^[\]]*)\]\([^()]*\)/g, '$1')
    const summary = `<summary>${literals.edit(label || 'Details', escapeText)}</summary>`
    return [`<details>${summary}`, '', ...lines, '', '</details>', '']
  }
  const alert = findAlertType(name)
  const bold = title === '' ? [] : [`**${title}**`, '']
  // Any other container is only for layout.
  if (alert === undefined) return ['', ...bold, ...lines, '']
  const content = [`[!${alert}]`, ...bold, ...dropLeadingBlanks(lines)].join('\n').trimEnd()
  return ['', ...content.split('\n').map((line) => `> ${line}`.trimEnd()), '']
}

function dropLeadingBlanks(lines: readonly string[]): readonly string[] {
  const first = lines.findIndex((line) => line.trim() !== '')
  return lines.slice(Math.max(0, first))
}
