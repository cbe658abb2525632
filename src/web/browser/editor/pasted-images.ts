/** Extracts the images that are embedded in pasted rich text. */

import { blockSeparator } from '../markdown/syntax.ts'

export interface PastedImage {
  /** The index among the images in the pasted HTML. */
  readonly index: number
  /** Markdown with a placeholder URL, such as `![boat](pasted:0)`. */
  readonly markdown: string
  /** The position in the text from which the placeholders were removed. */
  readonly offset: number
  readonly isInline: boolean
}

export function extractPlaceholders(source: string): { text: string; images: PastedImage[] } {
  const images: PastedImage[] = []
  let text = ''
  let from = 0
  const placeholders = /!\[(?:\\.|[^\]\\])*\]\(pasted:(\d+)(?: "(?:\\.|[^"\\])*")?\)/g
  for (const { 0: markdown, 1: number, index: start } of source.matchAll(placeholders)) {
    const end = start + markdown.length
    const isInline =
      blockSeparator(source.slice(0, start)) !== '' || !/^(?:\n\n|$)/.test(source.slice(end))
    text += source.slice(from, start)
    images.push({ index: Number(number), markdown, offset: text.length, isInline })
    from = isInline ? end : end + 2
  }
  return { text: text + source.slice(from), images }
}

/** RTF stores PNG and JPEG images as hexadecimal digits. */
function readRtfImages(rtf: string): Uint8Array<ArrayBuffer>[] {
  const headers = /\\(?:png|jpeg)blip\b(?:\s|\\[a-z]+-?\d*|\{[^}]*\})*/g
  return Array.from(rtf.matchAll(headers), ({ 0: header, index }) => {
    const from = index + header.length
    const hex = rtf.slice(from, rtf.indexOf('}', from)).replace(/\s+/g, '')
    return Uint8Array.from({ length: hex.length / 2 }, (_, byte) =>
      parseInt(hex.slice(2 * byte, 2 * byte + 2), 16),
    )
  })
}

/** Web pages embed images as data URLs. Word and LibreOffice use unreadable `file:` URLs, but also provide RTF. */
export function readImageFiles(html: string, rtf: string): (File | undefined)[] {
  const images = [...new DOMParser().parseFromString(html, 'text/html').images]
  const local = images.filter(({ src }) => src.startsWith('file:'))
  const fromRtf = local.length > 0 ? readRtfImages(rtf) : []
  return images.map((image) => {
    const base64 = /^data:image\/[^,]*;base64,(.*)/s.exec(image.src)?.[1]
    const bytes = base64
      ? Uint8Array.from(atob(base64), (character) => character.charCodeAt(0))
      : fromRtf.length === local.length && fromRtf[local.indexOf(image)]
    return bytes ? new File([bytes], image.alt.slice(0, 60) || 'picture') : undefined
  })
}
