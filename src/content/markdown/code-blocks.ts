/** Renders fenced code with syntax highlighting, a title and highlighted lines. The HTML must pass `sanitize.ts`. */

import { createRequire } from 'node:module'
import type { HLJSApi, LanguageFn } from 'highlight.js'
import type { Tokens } from 'marked'

import { escapeHtml } from '../../common/encoding/text.ts'

/** Longer code blocks are not highlighted. */
const highlightCharsMax = 65_536

/** Languages besides the 36 of highlight.js/common. */
const extraLanguages =
  'apache awk clojure cmake dart dockerfile elixir erlang erlang-repl fsharp haskell ' +
  'http julia lisp nginx ocaml powershell prolog properties protobuf scala scheme vim'

let loaded: HLJSApi | undefined

/** Loads highlight.js lazily, because its sixty grammars would slow down startup. */
function loadHighlighter(): HLJSApi {
  if (loaded !== undefined) return loaded
  const require = createRequire(import.meta.url)
  const highlighter = require('highlight.js/lib/common') as HLJSApi
  for (const name of extraLanguages.split(' ')) {
    highlighter.registerLanguage(name, require(`highlight.js/lib/languages/${name}`) as LanguageFn)
  }
  return (loaded = highlighter)
}

/**
 * @param language - the first word after the fence, as written.
 * @returns HTML with `hljs-…` spans; undefined for an unknown language or a text too long to parse.
 */
function highlightCode(code: string, language: string): string | undefined {
  if (code.length > highlightCharsMax) return undefined
  const name = language.toLowerCase()
  if (name === '') return undefined
  const highlighter = loadHighlighter()
  if (!highlighter.getLanguage(name)) return undefined
  try {
    return highlighter.highlight(code, { language: name, ignoreIllegals: true }).value
  } catch {
    // A grammar may fail on unusual code, which is then shown without highlighting.
    return undefined
  }
}

/** A line longer than this scrolls at 320 px, so the block must be reachable by keyboard. */
const columnsThatFit = 32
const infoCharsMax = 500

/** Excludes VuePress options such as `js:no-line-numbers`. */
const colonTitle =
  /^((?:diff +)?[\w+#.-]*):(?!(?:no-)?line-numbers|v-pre|(?:no-)?collapsed-lines)(?:title=)?("[^"]+"|[^\s{][^{]*)/
const titleAttribute = /(?:^|[\s{,])(?:title|filename)=(?:"([^"]+)"|'([^']+)'|([^\s"'{},]+))/
const bracketTitle = /[ \t]\[([^[\]\p{L}]*\p{L}[^[\]]*)\]/u

/** Reads `js title="a.js"` (Docusaurus, MkDocs), `js:a.js` (Qiita, Zenn, Gatsby) or `js [a.js]` (VitePress). */
function extractTitle(info: string): { readonly title: string; readonly rest: string } {
  const colon = colonTitle.exec(info)
  if (colon !== null) {
    const [fullMatch, language = '', title = ''] = colon
    return {
      title: title.replace(/^"|"$/g, '').trim(),
      rest: language + info.slice(fullMatch.length),
    }
  }
  const [fullMatch = '', double, single, plain] =
    titleAttribute.exec(info) ?? bracketTitle.exec(info) ?? []
  const title = double ?? single ?? plain ?? ''
  return { title: title.trim(), rest: info.replace(fullMatch, '').trim() }
}

type LineRange = readonly [first: number, last: number]

/** Reads `{1,3-5}`, `hl_lines="1 3-5"` (MkDocs, Zola) or `hl_lines=[1,"3-5"]` (Hugo). */
function parseLineRanges(info: string): readonly LineRange[] {
  const [list = ''] =
    /(?<!=)\{[\d, -]+\}|\b(?:hl_lines|mark_lines|highlight|mark) ?=[\d,"'[{ -]+/.exec(info) ?? []
  return Array.from(list.matchAll(/(\d+)(?: ?- ?(\d+))?/g), ([, first, last = first]) => [
    Number(first),
    Number(last),
  ])
}

/** Wraps lines in `<mark>`. Syntax spans that cross a line break are closed and reopened around it. */
function markLines(html: string, ranges: readonly LineRange[]): string {
  if (ranges.length === 0 || html.length > 8 * highlightCharsMax) return html
  const open: string[] = []
  const outsideSpans = (tag: string): string => '</span>'.repeat(open.length) + tag + open.join('')
  const lines = html.split('\n').map((line, at) => {
    const isMarked = ranges.some(([first, last]) => first <= at + 1 && at + 1 <= last)
    const start = isMarked ? outsideSpans('<mark class="line">') : ''
    for (const [tag] of line.matchAll(/<[^>]*>/g)) {
      if (tag === '</span>') open.pop()
      else open.push(tag)
    }
    return isMarked ? start + line + outsideSpans('</mark>') : line
  })
  return lines.join('\n')
}

export function renderCode(
  { text, lang }: Tokens.Code,
  highlighted: readonly LineRange[] = [],
  highlightsSyntax = true,
): string {
  const language = /^[\w+#.-]+/.exec((lang ?? '').trim())?.[0]?.toLowerCase() ?? ''
  const code = text.replace(/\n$/, '')
  const html = markLines(
    highlightCode(code, highlightsSyntax ? language : '') ?? escapeHtml(code),
    highlighted,
  )
  const isWide = code.split('\n').some((line) => line.length > columnsThatFit)
  const name = language === '' ? '' : ` class="language-${language.replace(/[^\w+-]/g, '')}"`
  return `<pre${isWide ? ' tabindex="0"' : ''}><code${name}>${html}\n</code></pre>\n`
}

/** Unlike comments, posts support titles and highlighted lines. */
export function renderPostCode(token: Tokens.Code, highlightsSyntax = true): string {
  const { title, rest } = extractTitle((token.lang ?? '').trim().slice(0, infoCharsMax))
  const block = renderCode({ ...token, lang: rest }, parseLineRanges(rest), highlightsSyntax)
  if (title === '') return block
  return `<figure class="code"><figcaption>${escapeHtml(title)}</figcaption>${block}</figure>\n`
}
