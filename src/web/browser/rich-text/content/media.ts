/** Recognises images, players and embeds. They are inline content, but act as blocks when alone in a paragraph. */

import type { Node } from 'prosemirror-model'

import { findEmbedCard, type EmbedCard } from '../../../../content/markdown/embeds.ts'
import { getAttributes, nodes } from '../schema.ts'

export function readPlayer(node: Node): { tag: 'video' | 'audio'; src: string } | undefined {
  if (node.type !== nodes.inlineSource) return undefined
  const { source } = getAttributes(node)
  const tag = /^<(video|audio)\b[^]*<\/\1>$/.exec(source)?.[1]
  if (tag !== 'video' && tag !== 'audio') return undefined
  return { tag, src: /\ssrc=["']?([^"'\s>]+)/.exec(source)?.[1] ?? '' }
}

export const isMedia = (node: Node): boolean =>
  node.type === nodes.image || node.type === nodes.figure || readPlayer(node) !== undefined

/** Whitespace, or an attribute list such as `{: .wide}`. */
export function isGap(node: Node): boolean {
  if (node.type === nodes.inlineSource) return getAttributes(node).source.startsWith('{')
  return node.type === nodes.lineBreak || node.text?.trim() === ''
}

/** The page shows captions only in such a paragraph. */
export function isMediaParagraph({ type, children }: Node): boolean {
  return (
    type === nodes.paragraph &&
    children.every((child) => isMedia(child) || isGap(child)) &&
    children.some(isMedia)
  )
}

export function isDisplayFormula({ type, childCount, firstChild }: Node): boolean {
  if (type !== nodes.paragraph || childCount !== 1 || firstChild?.type !== nodes.formula)
    return false
  return /^(?:\$\$|\\+[[b])/.test(getAttributes(firstChild).source)
}

/** The card for a paragraph that contains only a URL. */
export function readEmbed({ type, childCount, firstChild }: Node): EmbedCard | undefined {
  if (type !== nodes.paragraph || childCount !== 1 || !firstChild?.text) return undefined
  const url = firstChild.text.trimEnd()
  const isBare = firstChild.marks.every((mark) => getAttributes(mark).href === url)
  return isBare && /^https?:\/\/\S+$/.test(url) ? findEmbedCard(url) : undefined
}

/** Whether other text may join the node. */
export const isTextParagraph = (node: Node): boolean =>
  node.type === nodes.paragraph && !isMediaParagraph(node) && readEmbed(node) === undefined
