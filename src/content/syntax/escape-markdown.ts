/**
 * Escapes plain text so that Markdown shows it unchanged.
 *
 * Only characters that would have a meaning are escaped, so that the text stays readable in the editor:
 * `snake_case`, `$BIGCMS` and `https://a.example/~ann_b` are left unchanged.
 *
 * Source: CommonMark 0.31 §2.4, §6; GFM §4.10, §6.5, §6.9.
 */

/** Bare URLs are not escaped: renderers autolink them, and a backslash would become part of the URL. */
const url = /((?:https?|ftp):\/\/[^\s<>]+)/
const specialChars = /[\\`*[\]~]|<(?=[a-z/!?])|&(?=#\d{1,7};|#x[\da-f]{1,6};|[a-z][a-z\d]{1,31};)/gi

/** Text between two tags. Line starts are escaped later, when the lines are known (`escapeLineStarts`). */
export function escapeMarkdown(text: string): string {
  return mapUrlsAndText(text, (found) => found, escapeInline)
}

/** These placeholders enclose a URL while its line is being built, because the following text is not known yet. */
const urlStart = '\u0007'
const urlEnd = '\u000e'
const plainUrl = /^(?:https?|ftp):\/\/[\w.~/?=&%#:@+,;!$'()-]*[\w/=&%#~+-]/i

/** Escapes part of a line. The finished line must be passed to `resolvePlaceholders`. */
export function escapeLine(text: string): string {
  const markUrl = (found: string): string => {
    const [plain = ''] = plainUrl.exec(found) ?? []
    if (plain === '' || /&#?\w+;/.test(found))
      return escapeWithoutAutolinks(found).replace('://', '\\://')
    return urlStart + plain + urlEnd + escapeWithoutAutolinks(found.slice(plain.length))
  }
  return mapUrlsAndText(text, markUrl, escapeWithoutAutolinks)
}

/** Also stops renderers from autolinking `www.`. */
function escapeWithoutAutolinks(text: string): string {
  return escapeInline(text).replace(/\bwww\.(?=\S)/gi, (start) => `${start.slice(0, 3)}\\.`)
}

/** A placeholder for the `!` of an image, to distinguish it from an exclamation mark before a link. */
export const imageStart = '\u000f'
/** Precedes a code span, so that the backticks of adjacent spans can be kept apart. */
export const codeStart = '\u0010'

/**
 * Matches a URL. The second group is set if it needs no angle brackets, because `next` or the end of the line follows.
 */
const urlBefore = (next: string): RegExp =>
  new RegExp(
    `\\u0007([^\\u000e]*)\\u000e(?=([.,;:!?'"”’)]*(?:${next}|[\\s\\u0001-\\u0006]*$))|)`,
    'g',
  )
const blankInLine = '[^\\S\\n](?![\\s\\u0001-\\u0006]*\\n)'
const endOfMark = '[\\u0002\\u0004\\u0006]'
const urlInPost = urlBefore(`${blankInLine}|${endOfMark}`)
/** Comments may drop emphasis, so a closing mark alone does not end a URL. */
const urlInComment = urlBefore(`${endOfMark}*${blankInLine}`)

/**
 * Replaces the placeholders in a finished line. A URL gets angle brackets unless whitespace or the end follows, because
 * renderers would include other characters in it.
 *
 * @param hasTags - adjacent code spans may be separated by an HTML comment.
 */
export function resolvePlaceholders(line: string, hasTags: boolean): string {
  return line
    .replace(hasTags ? urlInPost : urlInComment, (_match, found: string, end?: string) =>
      end === undefined ? `<${found}>` : found,
    )
    .replace(/!(?=[\u0001-\u0006]*\[)/g, '\\!')
    .replaceAll(imageStart, '!')
    .replace(/(?<![`\\])`\u0010`(?!`)/g, '')
    .replace(/(?<!\\)`\u0010`/g, hasTags ? '`<!-- -->`' : '`&#8203;`')
    .replaceAll(codeStart, '')
}

/** Escapes link text, in which URLs are not autolinked and a bracket would end the link. */
export function escapeLinkText(text: string): string {
  return escapeInline(text).replace(/\\([[\]])/g, (_match, char: string) =>
    char === '[' ? '&#91;' : '&#93;',
  )
}

/**
 * In escaped text, a `\[` that could open a formula: no `\]` follows, or an operator, a command or leading whitespace
 * precedes it. The first alternative skips backslashes that the text itself had, and with them real TeX delimiters.
 */
export const texLikeBracket: RegExp =
  /\\\\(?:\\\[)?|(\\\[)(?!(?: |(?!\s)(?:\\[^\\[\]_<]|[^\\^_=<>+(]|="|(?<![\w'])\()*)\\\])/g

/**
 * Rewrites the escaped brackets that could be read as TeX, as in `\[n=24\]`.
 * @param escaped - has no code spans.
 */
export const protectBrackets = (escaped: string, replacement = '&#91;'): string =>
  escaped.replace(texLikeBracket, (found, bracket?: string) => (bracket ? replacement : found))

/** Escapes only what would end the label of a link or image. */
export const escapeLabel = (text: string): string =>
  protectBrackets(text.replace(/[[\]\\]/g, '\\$&'))

function mapUrlsAndText(
  text: string,
  mapUrl: (found: string) => string,
  mapText: (text: string) => string,
): string {
  const parts = text.split(url).map((part, at) => (at % 2 === 0 ? mapText(part) : mapUrl(part)))
  return parts.join('')
}

/**
 * The escaping by which the renderer recognises an already escaped formula. It looks up an underscore's neighbours at
 * offsets that earlier escapes have shifted. Correcting that would change how stored posts render.
 */
export const escapeFormulaText = (formula: string): string =>
  mapUrlsAndText(
    formula,
    (found) => found,
    (text) => escapeInline(text, text),
  )

function escapeInline(text: string, neighbours?: string): string {
  return text
    .replace(specialChars, (char) => (char === '&' ? '&amp;' : `\\${char}`))
    .replace(/_+/g, (run, at: number, escaped: string) => {
      const isInWord =
        /[\p{L}\p{N}]/u.test((neighbours ?? escaped)[at - 1] ?? '') &&
        /[\p{L}\p{N}]/u.test((neighbours ?? escaped)[at + run.length] ?? '')
      return isInWord ? run : '\\_'.repeat(run.length)
    })
}

/** Escapes what would begin a heading, a list, a quotation, a rule, a table, or an import line of MDX. */
export function escapeLineStarts(block: string): string {
  return block
    .split('\n')
    .map((line) => {
      const bare = line.trimStart()
      if (/^(?:#{1,6}(?:\s|$)|[-+:](?:\s|$)|>|:?-+:?\s*\||[-=+|:][-=+|:\s]*$)/.test(bare)) {
        return `\\${bare}`
      }
      // The renderer drops import lines of MDX.
      if (/^(?:import|export)\s/.test(bare)) return `&#${bare.charCodeAt(0)};${bare.slice(1)}`
      return bare.replace(/^(\d{1,9})([.)])(?=\s|$)/, '$1\\$2')
    })
    .join('\n')
}

/** The destination of a link or image, in angle brackets where it needs them. */
export function formatDestination(url: string): string {
  const plain = url
    .trim()
    .replace(/[\n\r\t]+/g, '')
    .replace(/</g, '%3C')
    .replace(/>/g, '%3E')
  return plain === '' || /[\s()\\]/.test(plain) ? `<${plain.replace(/\\/g, '%5C')}>` : plain
}

/** Returns the ` "title"` that follows a destination, or an empty string. */
export function titlePart(title: string): string {
  const line = title.replace(/\s+/g, ' ').trim()
  if (line === '') return ''
  // A title needs no escape for a bracket.
  return ` "${protectBrackets(escapeMarkdown(line), '[').replace(/"/g, '\\"')}"`
}

/** A code span, with more backticks around it than any run within. */
export function codeSpan(code: string): string {
  const line = code.replace(/(?<!\s)\s*\n\s*/g, ' ')
  if (line.trim() === '') return ''
  const runs = new Set([...line.matchAll(/`+/g)].map(([run]) => run.length))
  let length = 1
  while (runs.has(length)) length += 1
  const fence = '`'.repeat(length)
  const needsPadding = /^`|`$|^ .* $/.test(line)
  return needsPadding ? `${fence} ${line} ${fence}` : `${fence}${line}${fence}`
}

/** A fenced block, with a fence longer than any within. */
export function codeBlock(code: string, language: string): string {
  const longest = [...code.matchAll(/^ {0,3}(`{3,})/gm)].reduce(
    (most, [, run = '']) => Math.max(most, run.length),
    2,
  )
  const fence = '`'.repeat(longest + 1)
  return `${fence}${language}\n${code}\n${fence}`
}
