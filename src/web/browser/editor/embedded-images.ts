/** Extracts the images that are embedded in pasted HTML. */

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

function decodeDataUrl(url: string): BlobPart | undefined {
  const [header] = /^data:[^,]*,/.exec(url) ?? []
  if (header === undefined) return undefined
  try {
    const content = decodeURIComponent(url.slice(header.length))
    if (!header.endsWith(';base64,')) return content
    return Uint8Array.from(atob(content), (character) => character.charCodeAt(0))
  } catch {
    // The caller reports a damaged image as missing.
    return undefined
  }
}

function readAttribute(tag: string, name: string): string {
  const match = new RegExp(`\\s${name}=(?:"([^"]*)"|'([^']*)'|([^\\s>]+))`, 'i').exec(tag)
  return match?.[1] ?? match?.[2] ?? match?.[3] ?? ''
}

/**
 * Web pages embed images as data URLs. Word and LibreOffice use unreadable `file:` URLs, but also provide RTF. This does
 * not use `DOMParser`, which reports every style attribute as a CSP violation.
 *
 * @param readRtf - called only if needed, because RTF can be very large.
 * @returns an entry in `files` for every image, and HTML that refers to the readable ones as `pasted:INDEX`.
 */
export function extractImages(
  source: string,
  readRtf: () => string,
): { html: string; files: (File | undefined)[] } {
  const imageTags = /<img\b(?:"[^"]*"|'[^']*'|[^"'>])*>/gi
  const visible = source.replace(/<!--[^]*?-->/g, '')
  const isLocal = (tag: string): boolean => readAttribute(tag, 'src').startsWith('file:')
  const localCount = visible.match(imageTags)?.filter(isLocal).length ?? 0
  const inRtf = localCount > 0 ? readRtfImages(readRtf()) : []
  const localImages = inRtf.length === localCount ? inRtf : []
  const files: (File | undefined)[] = []
  const html = visible.replace(imageTags, (tag) => {
    const src = readAttribute(tag, 'src')
    const isLazy = readAttribute(tag, 'data(?:-lazy)?-src') !== ''
    const content = isLocal(tag) ? localImages.shift() : !isLazy && decodeDataUrl(src)
    const name = readAttribute(tag, 'alt').slice(0, 60) || 'image'
    files.push(content ? new File([content], name) : undefined)
    return content ? tag.replace(src, `pasted:${files.length - 1}`) : tag
  })
  return { html, files }
}
