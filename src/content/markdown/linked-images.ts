/** Recognises a paragraph of images, for the page and the rich-text editor. */

import type { Token, Tokens } from 'marked'

export interface LinkedImage {
  readonly image: Tokens.Image
  readonly link: Tokens.Link | undefined
}

/** @returns the paragraph's images, or none if it also contains text. */
export function collectImages(tokens: readonly Token[]): readonly LinkedImage[] {
  const images: LinkedImage[] = []
  for (const token of tokens) {
    const isGap = token.type === 'br' || token.type === 'spanAttributes'
    if (isGap || (token.type === 'text' && token.raw.trim() === '')) continue
    const found = toLinkedImage(token)
    if (found === undefined) return []
    images.push(found)
  }
  return images
}

function toLinkedImage(token: Token): LinkedImage | undefined {
  if (token.type === 'image') return { image: token as Tokens.Image, link: undefined }
  if (token.type !== 'link') return undefined
  const link = token as Tokens.Link
  const [only] = link.tokens
  if (link.tokens.length !== 1 || only?.type !== 'image') return undefined
  return { image: only as Tokens.Image, link }
}
