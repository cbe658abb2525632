/** Decides whether a comparison must also show a block's Markdown. When in doubt, it must. */

import { unescapeHtml } from '../../../../common/encoding/text.ts'
import { codeRanges, isInside } from '../../../../content/syntax/markdown-code.ts'
import { findHunks } from './align.ts'
import { listLeaves, readText, type FormattedNode } from './formatted-text.ts'

export interface RenderedBlock {
  /** The Markdown that was rendered: `source`, and the definitions that it refers to. */
  readonly input: string
  readonly source: string
  readonly nodes: readonly FormattedNode[]
}

/** The HTML that the editor writes, all of which formatted text shows. */
const shownTags = '(?:strong|em|del|code|sub|sup|kbd|br|a|img|figure|figcaption)'

/** Other HTML, a comment, or the definition of a link, footnote or abbreviation. */
const opaqueSyntax = new RegExp(
  String.raw`\\.|(<(?!/?${shownTags}[\s/>]|https?:)[a-zA-Z/!?]|\]:)`,
  'g',
)

/** Syntax that contains letters or digits, and table alignment. */
const markers = String.raw`^[ \t>]*(?:\d{1,9}[.)]|[-*+])(?: \[[ xX]\])?(?=\s|$)|\[!(?:NOTE|TIP|IMPORTANT|WARNING|CAUTION)\]|</?${shownTags}(?:>|(?=\s))|\b(?:href|src|alt)="|:-+:?|-:`
const tokenPattern = new RegExp(
  String.raw`${markers}|&#?\w{1,32};|[\u3000-\u9fff]|(?:(?![\u3000-\u9fff])[\p{L}\p{M}\p{N}])+|[^]`,
  'gmu',
)
const syntaxToken = new RegExp(String.raw`^(?:${markers}|</?\w+|[\s*_~\x60#<>|\\[\]()!"'+=-])$`)

const tokenize = (text: string): readonly string[] => text.match(tokenPattern) ?? []

/** Omits whitespace and everything that can be Markdown syntax. */
const listContent = (text: string): readonly string[] =>
  tokenize(unescapeHtml(text)).filter((token) => !syntaxToken.test(token))

function hasOpaqueSyntax({ source }: RenderedBlock): boolean {
  const code = codeRanges(source)
  return [...source.matchAll(opaqueSyntax)].some(
    ({ 1: syntax, index }) => syntax !== undefined && !isInside(code, index),
  )
}

/** The content of the Markdown that formatted text lacks, such as TeX, labels and surplus table cells. */
function readHiddenContent({ input, nodes }: RenderedBlock): string {
  const counts = new Map<string, number>()
  const shown = listLeaves(nodes).flatMap((leaf) => ('text' in leaf ? listContent(leaf.text) : []))
  for (const token of shown) counts.set(token, (counts.get(token) ?? 0) + 1)
  const hidden = listContent(input).filter((token) => {
    const count = counts.get(token) ?? 0
    counts.set(token, count - 1)
    return count <= 0
  })
  return hidden.join(' ')
}

/** The nesting of elements, without their text. */
const readStructure = (nodes: readonly FormattedNode[]): string =>
  nodes
    .map((node) => ('children' in node ? `${node.name}(${readStructure(node.children)})` : ''))
    .join('')

/** The whitespace that formatted text collapses. */
const readSpacing = ({ source }: RenderedBlock) => source.match(/^\s+|\s{2,}|[\n\t]| $/g)?.join()

/** Whether an edit changes only syntax or whitespace, and formatted text may not reflect that. */
function hasSyntaxEdit(before: RenderedBlock, after: RenderedBlock): boolean {
  // The level of a block's first heading is shown as an attribute.
  const read = ({ source }: RenderedBlock) => tokenize(source.replace(/^#{1,6} /, '# '))
  const old = read(before)
  const now = read(after)
  const isReformatted = readStructure(before.nodes) !== readStructure(after.nodes)
  const isRespaced = readSpacing(before) !== readSpacing(after)
  const growth = new Map<string, number>()
  for (const each of readText(before.nodes)) growth.set(each, (growth.get(each) ?? 0) - 1)
  for (const each of readText(after.nodes)) growth.set(each, (growth.get(each) ?? 0) + 1)
  return findHunks(old, now).some(({ base, side }) => {
    const deleted = old.slice(...base).join('')
    const inserted = now.slice(...side).join('')
    const oldWords = listContent(deleted)
    const newWords = listContent(inserted)
    // Spacing that comes or goes with words is part of a visible change.
    if (oldWords.join() !== newWords.join())
      return isRespaced && oldWords.length === newWords.length && /\s/.test(deleted + inserted)
    const both = deleted + inserted
    const togglesFormat =
      (deleted === '' || inserted === '') && /^(?:[*_~`[]+|#+ |[->] )$/.test(both)
    if (togglesFormat && isReformatted) return false
    const togglesTask = deleted.replace('[x]', '[ ]') === inserted.replace('[x]', '[ ]')
    const isPunctuation = both.match(/\S/g)?.every((each) => growth.get(each)) === true
    return !togglesTask && !isPunctuation
  })
}

/** For a block whose formatted text shows a change: whether it may have another that is not shown. */
export function hasHiddenChange(before: RenderedBlock, after: RenderedBlock): boolean {
  return (
    hasOpaqueSyntax(before) ||
    hasOpaqueSyntax(after) ||
    readHiddenContent(before) !== readHiddenContent(after) ||
    (before.source !== '' && after.source !== '' && hasSyntaxEdit(before, after))
  )
}
