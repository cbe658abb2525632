/**
 * Finds the comments and elements of HTML that readers do not see, in linear time. An HTML parser cannot do this for
 * Markdown source.
 */

import { unescapeHtml } from '../../common/encoding/text.ts'
import { applyEdits, type Edit } from './fences.ts'
import {
  blocks,
  createProseTagTest,
  knownTags,
  nonTextTags,
  replacementTags,
  voidNames,
} from './html-elements.ts'

export type Attributes = Readonly<Record<string, string>>

const displayNone = /(?:^|;)\s{0,99}display\s*:\s*none\b/i
const visibilityHidden = /(?:^|;)\s{0,99}visibility\s*:\s*hidden\b/i

export const isPlayer = (name: string): boolean => name === 'video' || name === 'audio'

/**
 * What readers could reach is not hidden. They can open a tab panel and reveal `hidden="until-found"`. Sites hide the
 * whole document while it loads, and WordPress makes a player invisible until its script has styled it.
 */
export function isHiddenElement(name: string, attributes: Attributes): boolean {
  const { hidden, style = '', role, controls } = attributes
  if (name === 'html' || name === 'body' || role === 'tabpanel') return false
  return (
    displayNone.test(style) ||
    (visibilityHidden.test(style) && !(isPlayer(name) && controls !== undefined)) ||
    (hidden !== undefined && !/^(?:until-found|\{false\})$/i.test(hidden))
  )
}

/** KaTeX's HTML output duplicates its MathML. */
export const katexHtmlClass: RegExp = /(?:^|\s)katex-html(?:\s|$)/

export interface HiddenHtml {
  /**
   * - `hidden`: `isHiddenElement` matches it, or it is KaTeX's HTML.
   * - `dropped`: pages drop the content of every such element.
   * - `fallback`: content of a player that is meant for old browsers. It has no tags of its own.
   */
  readonly kind: 'comment' | 'hidden' | 'dropped' | 'fallback'
  readonly start: number
  readonly end: number
  /** The offsets of what is between the tags. */
  readonly contentStart: number
  readonly contentEnd: number
}

interface Token {
  /** Empty for a comment. */
  readonly name: string
  readonly attributes: string
  readonly isClosing: boolean
  readonly start: number
  readonly end: number
  /** The index of the matching tag. A void element or comment matches itself. */
  match?: number
}

/** Markdown needs such a comment between some blocks. It hides nothing. */
export const separator = '<!-- -->'

/** Its groups are the slash of a closing tag, the name and the attributes. */
export const looseTagSource: string = String.raw`<(/?)([a-z][\w.-]*(?::\w+)?)(?=[\s/>])((?:=\s*"[^"]{0,9999}"|=\s*'[^']{0,9999}'|=(?!\s*["'])|[^<>=])*|[^<>]*)>`

/** Browsers also read `<!x>`, `<?x>` and `</ x>` as comments. A known tag such as `</ b>` is left for `repairTags`. */
const commentOrTag = new RegExp(
  String.raw`<!--|<!\[CDATA\[|<[!?]|</(?![a-z>]| (?:${[...knownTags].join('|')})>)|${looseTagSource}`,
  'gi',
)
const attribute = /([^\s/=]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S*)))?/g
const hidingAttribute = /hidden|style\s*=|katex-html/i
const droppedTags = new Set([...nonTextTags, 'annotation', 'annotation-xml', 'mphantom'])
/** Their content has no tags or comments. */
const rawTextTag = /^(?:script|style|textarea|title|xmp)$/
const blockTags = new Set([...blocks, ...Object.keys(replacementTags)])
const endsParagraph = (name: string): boolean =>
  blockTags.has(name) && !/^(?:img|ruby|r[tp]|tt|big|strike)$/.test(name)
/** The elements whose closing tag is optional, and the opening tags that end them. */
const endingTags: ReadonlyMap<string, RegExp> = new Map(
  Object.entries({
    li: /^li$/,
    dt: /^d[dt]$/,
    dd: /^d[dt]$/,
    td: /^t[dhr]$/,
    th: /^t[dhr]$/,
    tr: /^tr$/,
  }),
)

const hiddenHtmlStart = new RegExp(
  `<(?:[!?]|/[^a-z]|${[...droppedTags, 'video', 'audio'].join('|')})|${hidingAttribute.source}`,
  'i',
)

/** False if `findHiddenHtml` would find nothing. */
export const mayHaveHiddenHtml = (html: string): boolean =>
  hiddenHtmlStart.test(html) && html.includes('<')

function readTokens(html: string): readonly Token[] {
  const tokens: Token[] = []
  const open = new Map<string, number[]>()
  const isProse = createProseTagTest(html)
  const pattern = new RegExp(commentOrTag)
  for (let found = pattern.exec(html); found !== null; found = pattern.exec(html)) {
    const { 0: text, 1: slash, 3: attributes = '', index: start } = found
    const name = found[2]?.toLowerCase() ?? ''
    if (slash === '' && isProse(name, attributes, start)) continue
    if (name === '') {
      const terminator = text === '<!--' ? '-->' : text.endsWith('[') ? ']]>' : '>'
      const at = html.indexOf(terminator, start + 2)
      pattern.lastIndex = at === -1 ? html.length : at + terminator.length
    }
    const token: Token = {
      name,
      attributes,
      isClosing: slash === '/',
      start,
      end: pattern.lastIndex,
    }
    const index = tokens.push(token) - 1
    const stack = open.get(name) ?? []
    open.set(name, stack)
    if (token.isClosing) {
      const opening = tokens[stack.at(-1) ?? -1]
      if (opening === undefined) continue
      token.match = stack.pop() ?? index
      opening.match = index
    } else if (name === '' || voidNames.has(name) || attributes.endsWith('/')) token.match = index
    else {
      stack.push(index)
      if (rawTextTag.test(name))
        pattern.lastIndex += html.slice(token.end).search(new RegExp(`</${name}[\\s/>]|$`, 'i'))
    }
  }
  return tokens
}

/** The first of two attributes with the same name applies. */
export function parseAttributes(text: string): Attributes {
  const entries = Array.from(text.matchAll(attribute), ([, name = '', double, single, bare]) => [
    name.toLowerCase(),
    unescapeHtml(double ?? single ?? bare ?? ''),
  ])
  return Object.fromEntries(entries.reverse()) as Attributes
}

function classify({ name, attributes, match }: Token): HiddenHtml['kind'] | undefined {
  if (name === '') return 'comment'
  const parsed = hidingAttribute.test(attributes) ? parseAttributes(attributes) : {}
  const isKatex = name === 'span' && katexHtmlClass.test(parsed['class'] ?? '')
  if (isKatex || isHiddenElement(name, parsed)) return 'hidden'
  if (droppedTags.has(name)) return 'dropped'
  if (!isPlayer(name)) return undefined
  if (match !== undefined) return 'fallback'
  // Without a closing tag, an invisible player cannot be separated from its fallback text.
  return visibilityHidden.test(parsed['style'] ?? '') ? 'hidden' : undefined
}

/** As in a browser, an unclosed element ends with its parent, or where a tag implies its end. */
function findImpliedEnd(tokens: readonly Token[], index: number, limit: number): number {
  const name = tokens[index]?.name ?? ''
  for (let at = index + 1; ; at++) {
    const next = tokens[at]
    if (next === undefined || next.start >= limit) return limit
    const isEnd = next.isClosing
      ? (next.match ?? at) < index
      : name === 'p'
        ? endsParagraph(next.name)
        : endingTags.get(name)?.test(next.name)
    if (isEnd === true) return next.start
    at = Math.max(at, next.match ?? at)
  }
}

/** The content of a closed player, except for the sources and tracks that are not hidden. */
function* findFallbacks(
  html: string,
  tokens: readonly Token[],
  index: number,
): Generator<HiddenHtml> {
  const last = tokens[index]?.match ?? index
  let from = tokens[index]?.end ?? 0
  let hiddenUntil = index
  for (const [offset, token] of tokens.slice(index + 1, last + 1).entries()) {
    const { name, start: to, end: next } = token
    const at = index + 1 + offset
    if (!token.isClosing && classify(token) !== undefined)
      hiddenUntil = Math.max(hiddenUntil, token.match ?? last)
    // defence: hidden-sources
    const isShown = at > hiddenUntil
    if (at < last && !(isShown && (name === 'source' || name === 'track'))) continue
    const content = html.slice(from, to)
    const [start, end] = [to - content.trimStart().length, from + content.trimEnd().length]
    if (start < end && content.trim() !== separator)
      yield { kind: 'fallback', start, end, contentStart: start, contentEnd: end }
    from = next
  }
}

/**
 * @param findLimit - for Markdown: where an unclosed element at this offset ends at the latest.
 * @returns the outermost parts, in order.
 */
export function findHiddenHtml(
  html: string,
  findLimit: (start: number, name: string) => number = () => html.length,
): readonly HiddenHtml[] {
  if (!mayHaveHiddenHtml(html)) return []
  const tokens = readTokens(html)
  const parts: HiddenHtml[] = []
  let from = 0
  for (const [index, token] of tokens.entries()) {
    const { name, start, end: contentStart } = token
    const kind = start < from || token.isClosing ? undefined : classify(token)
    const closing = tokens[token.match ?? -1]
    if (kind === undefined) continue
    const end = closing?.end ?? findImpliedEnd(tokens, index, findLimit(start, name))
    const contentEnd = Math.max(contentStart, closing?.start ?? end)
    from = Math.max(end, contentEnd)
    if (kind === 'fallback') for (const part of findFallbacks(html, tokens, index)) parts.push(part)
    else if (html.slice(start, end) !== separator)
      parts.push({ kind, start, end: from, contentStart, contentEnd })
  }
  return parts
}

/**
 * Removes hidden parts from rendered HTML. Dropped elements keep their tags, so that the sanitiser reports them. The
 * result is not safe yet.
 *
 * @param keep - returns what remains of a part's content.
 */
export function removeHiddenHtml(
  html: string,
  parts: readonly HiddenHtml[] = findHiddenHtml(html),
  keep?: (part: HiddenHtml) => string,
): string {
  if (parts.length === 0) return html
  // The separator keeps the neighbours from joining into a tag.
  const edits = parts.map((part): Edit => {
    const kept = keep?.(part) ?? ''
    return part.kind === 'dropped'
      ? [part.contentStart, part.contentEnd, kept]
      : [part.start, part.end, kept === '' ? separator : separator + kept + separator]
  })
  return applyEdits(html, edits).replace(/<p>(?:<!-- -->\s*)+<\/p>\n?/g, '')
}
