/** What a page of another site says of a post here: whether it links to it, and what it is called (Webmention §3.2.2). */

import { Parser } from 'htmlparser2'

import { decodeUri, oneLine, parseUrl } from '../../kernel/text.ts'

/** The title of a page that links to a post here. */
const mentionTitleCharsMax = 200
/** Of the links that may contain the target's slug. Parsing this many URLs takes about 50 ms. */
const linksComparedMax = 10_000

export interface MentioningPage {
  readonly bytes: Uint8Array
  readonly address: string
  /** `Content-Type`, or empty. */
  readonly type: string
}

/** Attributes by which a page leads to another. */
const linkAttributes = ['href', 'src', 'cite', 'data', 'poster']

/** The host without `www.`, by which a site is known with http and with https. */
export function bareHost(url: URL): string {
  return url.host.replace(/^www\./, '')
}

/** The same for an address with http or https, and with and without a fragment or a slash at its end, however it is escaped. */
function comparableAddress(address: string, base?: string): string | undefined {
  const url = parseUrl(address, base)
  return url && bareHost(url) + decodeUri(url.pathname).replace(/\/+$/, '') + url.search
}

/** Treats every element but the first title as empty. The parser's time grows with the square of the nesting depth. */
class FlatParser extends Parser {
  hasReadTitle = false

  protected override isVoidElement(name: string): boolean {
    return name !== 'title' || this.hasReadTitle
  }
}

/** @returns the title of the page, perhaps empty; undefined where it has no link to `target`. */
export function titleOfMention(page: MentioningPage, target: string): string | undefined {
  const text = pageText(page)
  const place = comparableAddress(target)
  const slug = place?.split('?')[0]?.split('/').slice(1).at(-1) ?? ''
  let compared = 0
  const isTarget = (address: unknown): boolean =>
    typeof address === 'string' &&
    (address.includes(slug) || address.includes('%')) &&
    ++compared <= linksComparedMax &&
    comparableAddress(address, page.address) === place
  if (/^[^;]*[/+]json\b/i.test(page.type)) return hasJsonValue(text, isTarget) ? '' : undefined
  if (/^text\/(?!html)/i.test(page.type)) return text.includes(target) ? '' : undefined
  const seen = { isLinked: false, isTitle: false, title: '' }
  const parser: FlatParser = new FlatParser({
    onopentag(name, attributes) {
      if (seen.isTitle) parser.hasReadTitle = true
      seen.isTitle = name === 'title' && !parser.hasReadTitle
      seen.isLinked ||= linkAttributes.some((each) => isTarget(attributes[each]))
    },
    ontext(text) {
      if (seen.isTitle && seen.title.length < mentionTitleCharsMax) seen.title += text
    },
    onclosetag(name) {
      if (name === 'title') parser.hasReadTitle = true
      seen.isTitle = false
    },
  })
  parser.end(text)
  return seen.isLinked ? oneLine(seen.title).slice(0, mentionTitleCharsMax) : undefined
}

function hasJsonValue(text: string, isMeant: (value: unknown) => boolean): boolean {
  let isFound = false
  try {
    JSON.parse(text, (_name, value: unknown) => {
      isFound ||= isMeant(value)
      return value
    })
  } catch {
    return false
  }
  return isFound
}

/** Decodes the page as browsers do: by its first bytes, by what its server says, by what it says itself; else UTF-8. */
function pageText({ bytes, type }: MentioningPage): string {
  const start = Buffer.from(bytes.subarray(0, 1_024)).toString('latin1')
  const ofServer = /charset\s*=\s*["']?([\w:-]+)/i.exec(type)?.[1]
  const ofPage = /<meta[^>]+charset\s*=\s*["']?([\w:-]+)/i.exec(start)?.[1]
  const marked = { ÿþ: 'utf-16le', þÿ: 'utf-16be' }[start.slice(0, 2)]
  const label = marked ?? ofServer ?? ofPage ?? 'utf-8'
  try {
    return new TextDecoder(label).decode(bytes)
  } catch {
    // No such encoding.
    return new TextDecoder().decode(bytes)
  }
}

/** A link in Markdown whose words are plain text. */
export function mentionLink(title: string, address: string): string {
  const words = title.replace(/[!-/:-@[-`{-~]/g, String.raw`\$&`)
  return `[${words}](${address.replaceAll('(', '%28').replaceAll(')', '%29')})`
}
