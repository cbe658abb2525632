/**
 * Separates the lines of a Markdown text that need no rendering to be checked. Most of a blog is such text, and
 * rendering and parsing it costs more than the rest of an import.
 *
 * A plain line has only words, emphasis, code spans and links to other sites, which the renderer always shows. When in
 * doubt, a line is not plain: that only costs time.
 */

/** Quotation markers, code spans and links to other sites. */
const harmless = /^[\s>]+|`[^`]+`|\[[^[\]<>{}$|]*\]\(https?:\/\/[^\s()<>{}$|]+\)/g
/** HTML, templates, formulas, tables, code, images, other links, escapes, callouts, setext headings and MDX. */
const markup = /[<>{}$|`]|\[[^\]]|\][([:]|="|\\[^[\]_*]|\\\[(?!\])|:::|~~~|^(?:[=-]+\s*$|import\s)/

const isPlain = (line: string): boolean =>
  !line.includes('![') && !markup.test(line.replace(harmless, ''))

export interface SplitText {
  /** The text without its plain lines. Its other lines are parsed as they are in the complete text. */
  readonly rest: string
  readonly plain: readonly string[]
}

export function splitPlainLines(markdown: string): SplitText {
  const lines = markdown.split('\n')
  const isNeeded = markNeededLines(lines)
  const rest: string[] = []
  const plain: string[] = []
  // The indentation of the next line that stays. Its list item must stay too.
  let indent = 0
  // The line above a needed one also stays, because it affects how that is parsed.
  for (let at = lines.length - 1; at >= 0; at--) {
    const line = lines[at] ?? ''
    const start = line.search(/\S/)
    if (start < 0) {
      if (rest.at(-1) !== '') rest.push('')
    } else if (isNeeded[at] === true || isNeeded[at + 1] === true || start < indent) {
      rest.push(line)
      indent = start
    } else plain.push(line)
  }
  return { rest: rest.reverse().join('\n'), plain: plain.reverse() }
}

/** Markdown is not rendered after a tag until the next blank line, and not at all in a comment or raw text element. */
function markNeededLines(lines: readonly string[]): readonly boolean[] {
  let isInHtml = false
  let rawTextEnd: string | undefined
  return lines.map((line) => {
    const isBlank = line.trim() === ''
    isInHtml = !isBlank && (isInHtml || /^[\s>*+\d.-]{0,40}</.test(line))
    if (isBlank || (!isInHtml && rawTextEnd === undefined && isPlain(line))) return false
    for (const [tag, name] of line.toLowerCase().matchAll(rawTextTag)) {
      if (tag === rawTextEnd) rawTextEnd = undefined
      else if (tag === '<!--') rawTextEnd ??= '-->'
      else if (name !== undefined) rawTextEnd ??= `</${name}`
    }
    return true
  })
}

const rawTextNames = 'pre|script|style|textarea|noscript|template|svg|iframe|video|audio'
const rawTextTag = new RegExp(`<!--|-->|<(${rawTextNames})\\b|</(?:${rawTextNames})`, 'g')
