/** Selects the text of an excerpt: a post's first paragraphs, without headings, captions and code. */

/** A post without blocks of one role is described by those of the next. */
const roles = ['paragraph', 'item', 'other', 'caption', 'heading'] as const
type Role = (typeof roles)[number]

interface Block {
  readonly role: Role
  readonly text: string
}

/** Separates list items, and blocks that end without punctuation. */
export const blockSeparator = ' · '

const blockTag =
  /<(\/?)(p|h[1-6]|[uod]l|li|d[td]|div|section|blockquote|figure|(?:fig)?caption|t[dh]|pre)(?: [^<>]*)?>|$/g
const media = /<(?:img|video|audio|iframe)\b|<a [^<>]*class="embed"/
const leadingImages = /^(?:\s*(?:<a [^<>]*>)?<img [^<>]*>(?:<\/a>)?)+/
const italics = /<(em|i|small|sub|sup|cite)>.*?<\/\1>/gs
const bold = /<(strong|b)>.*?<\/\1>/gs
/** Embeds, and the entries of a table of contents. */
const navigation = /<a [^<>]*(?:class="embed"|href="#)[^<>]*>.*?<\/a>/gs
const credit =
  /^\(?(?:(?:\w+ )?(?:photo(?:graph)?|foto|image|picture|illustration)s?(?: ?:| (?:by|credits?|courtesy|via|source)\b)|(?:credits?|source) ?:|©)/i
/** Prose that starts like a credit, but has no capitalised name: "Photos by my father filled the attic." */
const unnamedSentence = /^[^:©]{0,30} by \p{Ll}+,? \P{Lu}*[.!?]$/u
const captionCharsMax = 300
const colon = /[:：]$/
const sentenceEnd = /[\p{Terminal_Punctuation}…—][\p{Quotation_Mark})]*$/u

/** Whether all words are inside these elements. */
const consistsOf = (html: string, elements: RegExp): boolean =>
  html.search(elements) !== -1 &&
  !/[\p{L}\p{N}]/u.test(html.replace(elements, '').replace(/<[^<>]*>/g, ''))

/** @param parents - the names of the enclosing elements. */
function classify(html: string, text: string, parents: string, isBelowMedia: boolean): Role {
  if (/\bh\d|alert-title/.test(parents)) return 'heading'
  if (parents.includes('caption')) return 'caption'
  // Markdown has no syntax for a formatted caption, so authors put it below the image.
  const mayBeCaption = isBelowMedia && text.length <= captionCharsMax
  if (
    mayBeCaption &&
    (consistsOf(html, italics) || (credit.test(text) && !unnamedSentence.test(text)))
  )
    return 'caption'
  if (consistsOf(html, navigation)) return 'other'
  if (/\b(?:li|dt|dd)\b/.test(parents)) return 'item'
  if (sentenceEnd.test(text) && !/t[dh]$/.test(parents)) return 'paragraph'
  if (!parents.endsWith('p')) return 'other'
  if (consistsOf(html, bold)) return 'heading'
  const isMostlyUrls = text.replace(/https?:\/\/\S+/g, '').length < text.length / 2
  return isMostlyUrls ? 'other' : 'paragraph'
}

function* readBlocks(html: string, toText: (html: string) => string): Generator<Block> {
  const parents: string[] = []
  let from = 0
  let isBelowMedia = false
  for (const { 0: tag, 1: slash, 2: name = '', index } of html.matchAll(blockTag)) {
    const inner = html.slice(from, index).trim()
    const text = inner === '' || parents.includes('pre') ? '' : toText(inner)
    isBelowMedia ||= leadingImages.test(inner)
    if (text !== '') yield { role: classify(inner, text, parents.join(), isBelowMedia), text }
    isBelowMedia = media.test(inner) || /^https?:\S+$/.test(text) || (isBelowMedia && text === '')
    from = index + tag.length
    if (slash === '/') parents.pop()
    else parents.push(tag.includes('class="alert-title"') ? 'alert-title' : name)
  }
}

function joinBlocks(blocks: readonly Block[]): string {
  const parts = blocks.map(({ role, text }, at) => {
    const previous = blocks[at - 1]
    if (previous === undefined) return text
    const isSeparated =
      role === 'item' ? colon.test(previous.text) : sentenceEnd.test(previous.text)
    return (isSeparated ? ' ' : blockSeparator) + text
  })
  return parts.join('')
}

/**
 * A list is included if it continues a sentence, or if it fills the excerpt before the first paragraph.
 *
 * @param html - well-formed, with every `<` in text escaped.
 * @param toText - converts inline HTML to one line of text.
 * @returns complete blocks, up to the one that exceeds `chars`.
 */
export function selectLeadText(
  html: string,
  chars: number,
  toText: (html: string) => string,
): string {
  const selected = new Map<Role, { readonly blocks: Block[]; length: number }>()
  let isListIntroduced = false
  for (const block of readBlocks(html, toText)) {
    if (block.role !== 'item')
      isListIntroduced =
        block.role === 'paragraph' && (colon.test(block.text) || !sentenceEnd.test(block.text))
    const role = isListIntroduced ? 'paragraph' : block.role
    const group = selected.get(role) ?? { blocks: [], length: 0 }
    selected.set(role, group)
    if (group.length > chars) continue
    group.blocks.push(block)
    group.length += block.text.length
    if (group.length > chars && role === (selected.has('paragraph') ? 'paragraph' : 'item')) break
  }
  return joinBlocks(roles.map((role) => selected.get(role)).find(Boolean)?.blocks ?? [])
}
