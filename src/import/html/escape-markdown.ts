/**
 * Escapes plain text so that Markdown shows it unchanged.
 *
 * Only characters that would have a meaning are escaped, so that the text stays readable in the editor:
 * `snake_case`, `$BIGCMS` and `https://a.example/~ann_b` are left unchanged.
 *
 * Source: CommonMark 0.31 §2.4, §6; GFM §4.10, §6.5, §6.9.
 */

/** Bare URLs are not escaped: renderers autolink them, and a backslash would become part of the URL. */
const address = /((?:https?|ftp):\/\/[^\s<>]+)/
const meant = /[\\`*[\]~]|<(?=[a-z/!?])|&(?=#\d{1,7};|#x[\da-f]{1,6};|[a-z][a-z\d]{1,31};)/gi

/** Text between two tags. Line starts are escaped later, when the lines are known (`escapeLineStarts`). */
export function escapeMarkdown(text: string): string {
  return withAddresses(text, (found) => found, escapeWords)
}

/** These placeholders enclose a URL while its line is being built, because the following text is not known yet. */
const addressBegins = '\u0007'
const addressEnds = '\u000e'
const plainAddress = /^(?:https?|ftp):\/\/[\w.~/?=&%#:@+,;!$'()-]*[\w/=&%#~+-]/i

/** Escapes part of a line. The finished line must be passed to `resolvePlaceholders`. */
export function escapeLine(text: string): string {
  const withSigns = (found: string): string => {
    const [plain = ''] = plainAddress.exec(found) ?? []
    if (plain === '' || /&#?\w+;/.test(found)) return unlinked(found).replace('://', '\\://')
    return addressBegins + plain + addressEnds + unlinked(found.slice(plain.length))
  }
  return withAddresses(text, withSigns, unlinked)
}

/** Also stops renderers from autolinking `www.`. */
function unlinked(text: string): string {
  return escapeWords(text).replace(/\bwww\.(?=\S)/gi, (start) => `${start.slice(0, 3)}\\.`)
}

/** A placeholder for the `!` of an image, to distinguish it from an exclamation mark before a link. */
export const pictureBegins = '\u000f'
/** Precedes a code span, so that the backticks of adjacent spans can be kept apart. */
export const codeBegins = '\u0010'

/**
 * Matches a URL. The second group is set if it needs no angle brackets, because `next` or the end of the line follows.
 */
const addressBefore = (next: string): RegExp =>
  new RegExp(
    `\\u0007([^\\u000e]*)\\u000e(?=([.,;:!?'"”’)]*(?:${next}|[\\s\\u0001-\\u0006]*$))|)`,
    'g',
  )
const blankInLine = '[^\\S\\n](?![\\s\\u0001-\\u0006]*\\n)'
const endOfMark = '[\\u0002\\u0004\\u0006]'
const addressInPost = addressBefore(`${blankInLine}|${endOfMark}`)
/** Comments may drop emphasis, so a closing mark alone does not end a URL. */
const addressInComment = addressBefore(`${endOfMark}*${blankInLine}`)

/**
 * Replaces the placeholders in a finished line. A URL gets angle brackets unless whitespace or the end follows, because
 * renderers would include other characters in it.
 *
 * @param hasTags - adjacent code spans may be separated by an HTML comment.
 */
export function resolveSigns(line: string, hasTags: boolean): string {
  return line
    .replace(hasTags ? addressInPost : addressInComment, (_whole, found: string, end?: string) =>
      end === undefined ? `<${found}>` : found,
    )
    .replace(/!(?=[\u0001-\u0006]*\[)/g, '\\!')
    .replaceAll(pictureBegins, '!')
    .replace(/(?<![`\\])`\u0010`(?!`)/g, '')
    .replace(/(?<!\\)`\u0010`/g, hasTags ? '`<!-- -->`' : '`&#8203;`')
    .replaceAll(codeBegins, '')
}

/** Escapes link text, in which URLs are not autolinked and a bracket would end the link. */
export function escapeLinkWords(text: string): string {
  return escapeWords(text).replace(/\\([[\]])/g, (_whole, sign: string) =>
    sign === '[' ? '&#91;' : '&#93;',
  )
}

function withAddresses(
  text: string,
  addressOf: (found: string) => string,
  wordsOf: (words: string) => string,
): string {
  const parts = text
    .split(address)
    .map((part, at) => (at % 2 === 0 ? wordsOf(part) : addressOf(part)))
  return parts.join('')
}

function escapeWords(text: string): string {
  return text
    .replace(meant, (sign) => (sign === '&' ? '&amp;' : `\\${sign}`))
    .replace(/_+/g, (run, at: number) => {
      const isInWord =
        /[\p{L}\p{N}]/u.test(text[at - 1] ?? '') &&
        /[\p{L}\p{N}]/u.test(text[at + run.length] ?? '')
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

/** The destination of a link or picture, in angle brackets where it needs them. */
export function destination(address: string): string {
  const plain = address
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
  return ` "${escapeMarkdown(line).replace(/"/g, '\\"')}"`
}

/** A code span, with more backticks around it than any run within. */
export function codeSpan(code: string): string {
  const line = code.replace(/\s*\n\s*/g, ' ')
  if (line.trim() === '') return ''
  const runs = new Set([...line.matchAll(/`+/g)].map(([run]) => run.length))
  let length = 1
  while (runs.has(length)) length += 1
  const fence = '`'.repeat(length)
  const isEdged = /^`|`$|^ .* $/.test(line)
  return isEdged ? `${fence} ${line} ${fence}` : `${fence}${line}${fence}`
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
