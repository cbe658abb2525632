/** Supported upload types, detected by file extension or by content. */

/** Excludes the extension. File systems allow 255 bytes in total. */
const fileNameBytesMax = 200

const contentTypes: ReadonlyMap<string, string> = new Map([
  ['png', 'image/png'],
  ['jpg', 'image/jpeg'],
  ['jpeg', 'image/jpeg'],
  ['gif', 'image/gif'],
  ['webp', 'image/webp'],
  ['avif', 'image/avif'],
  ['svg', 'image/svg+xml'],
  ['ico', 'image/x-icon'],
  ['bmp', 'image/bmp'],
  ['pdf', 'application/pdf'],
  ['mp4', 'video/mp4'],
  ['webm', 'video/webm'],
  ['mp3', 'audio/mpeg'],
  ['m4a', 'audio/mp4'],
  ['ogg', 'audio/ogg'],
])

/** Supported extensions, without the dot. */
export const fileExtensions: readonly string[] = [...contentTypes.keys()]

/** Returns the MIME type for a file name or path, or undefined if it is unsupported. */
export function contentTypeFromName(name: string): string | undefined {
  return contentTypes.get(/\.(\w+)$/.exec(name)?.[1]?.toLowerCase() ?? '')
}

/** Returns the extension without the dot, or undefined if the type is unsupported. */
export function extensionForType(contentType: string): string | undefined {
  return [...contentTypes].find(([, type]) => type === contentType)?.[0]
}

const latin1 = (bytes: Uint8Array, start: number, end: number): string =>
  String.fromCharCode(...bytes.subarray(start, end))

/** Maps ISO media `ftyp` brands to MIME types. Formats with poor browser support map to undefined. */
const brands: readonly (readonly [RegExp, string | undefined])[] = [
  [/^avi[fs]/, 'image/avif'],
  [/^m[is]f1.*avi[fs]/s, 'image/avif'],
  [/^M4A /, 'audio/mp4'],
  [/^(?:he[iv][cxms]|mif1|msf1|jxl |jp2 |jpx )/, undefined],
]

function sniffIsoType(bytes: Uint8Array): string | undefined {
  const brand = latin1(bytes, 8, 12) + latin1(bytes, 16, 48)
  const known = brands.find(([pattern]) => pattern.test(brand))
  if (known !== undefined) return known[1]
  return isAudioOnly(bytes) ? 'audio/mp4' : 'video/mp4'
}

/** Sibling boxes that are examined. The movie box and its tracks are among the first few. */
const boxesMax = 32

/** The contents of the boxes of one type (ISO 14496-12 §4.2). Stops at a truncated box. */
function findBoxes(bytes: Uint8Array, type: string): readonly Uint8Array[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const found: Uint8Array[] = []
  for (let offset = 0, count = 0; offset + 16 <= bytes.length && count < boxesMax; count++) {
    const declared = view.getUint32(offset)
    const header = declared === 1 ? 16 : 8
    const size =
      declared === 1 ? Number(view.getBigUint64(offset + 8)) : declared || bytes.length - offset
    if (size < header || offset + size > bytes.length) break
    if (latin1(bytes, offset + 4, offset + 8) === type)
      found.push(bytes.subarray(offset + header, offset + size))
    offset += size
  }
  return found
}

/** Generic brands such as `mp42` are used for both audio and video, so the tracks decide. */
function isAudioOnly(bytes: Uint8Array): boolean {
  let boxes = findBoxes(bytes, 'moov').slice(0, 1)
  for (const type of ['trak', 'mdia', 'hdlr']) boxes = boxes.flatMap((box) => findBoxes(box, type))
  const handlers = boxes.map((box) => latin1(box, 8, 12))
  return handlers.includes('soun') && !handlers.includes('vide')
}

/** Detects the iPhone photo format, which few browsers can display. */
export function isHeic(bytes: Uint8Array): boolean {
  return /^ftyp(?:he[iv][cxms]|mif1|msf1)/.test(latin1(bytes, 4, 12))
}

/** Detects the MIME type from the file's magic bytes. Returns undefined if it is unsupported. */
export function sniffContentType(bytes: Uint8Array): string | undefined {
  const head = latin1(bytes, 0, 12)
  if (head.startsWith('\x89PNG\r\n\x1a\n')) return 'image/png'
  if (head.startsWith('\xff\xd8\xff')) return 'image/jpeg'
  if (/^GIF8[79]a/.test(head)) return 'image/gif'
  if (head.startsWith('RIFF') && head.endsWith('WEBP')) return 'image/webp'
  if (head.slice(4, 8) === 'ftyp') return sniffIsoType(bytes)
  if (head.startsWith('\0\0\x01\0')) return 'image/x-icon'
  if (head.startsWith('BM') && bytes.length >= 26 && head.slice(6, 10) === '\0\0\0\0') {
    return 'image/bmp'
  }
  if (head.startsWith('%PDF-')) return 'application/pdf'
  if (head.startsWith('\x1aE\xdf\xa3')) return 'video/webm'
  if (head.startsWith('OggS')) return 'audio/ogg'
  if (head.startsWith('ID3') || /^\xff[\xf2\xf3\xfa\xfb]/.test(head)) return 'audio/mpeg'
  return isSvg(bytes) ? 'image/svg+xml' : undefined
}

function isSvg(bytes: Uint8Array): boolean {
  const first = new TextDecoder()
    .decode(bytes.subarray(0, 4_096))
    .replace(/<\?[\s\S]*?\?>|<!--[\s\S]*?-->|<!DOCTYPE\s+svg[^>[]*(?:\[[^\]]*\]\s*)?>/gi, '')
    .trimStart()
  return /^<svg[\s>]/i.test(first)
}

/** Control characters, lone surrogates, and those that reverse text, which make `gpj.exe` look like `exe.jpg`. */
const invisibleChars = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}\u{FEFF}]/gu

/**
 * Strips directories and invisible characters from a file name, and makes its extension match the content.
 *
 * @param input - an untrusted name from an upload, URL or import. May be empty.
 * @param contentType - the result of `sniffContentType`.
 */
export function sanitiseFileName(input: string, contentType: string): string {
  const last = input.split(/[/\\]/).at(-1) ?? ''
  // defence: file-name-sanitising
  const plain = last
    .normalize('NFC')
    .replace(invisibleChars, '')
    .replace(/\s+/g, ' ')
    .replace(/^[. ]+|(?<![. ])[. ]+$/g, '')
  const declaredType = contentTypeFromName(plain)
  const dot = declaredType === undefined ? plain.length : plain.lastIndexOf('.')
  const extension =
    declaredType === contentType ? plain.slice(dot) : `.${extensionForType(contentType) ?? 'bin'}`
  return (truncateStem(plain.slice(0, dot)) || 'file') + extension.toLowerCase()
}

/** Shortens a name to `fileNameBytesMax`, without splitting a character. */
function truncateStem(stem: string): string {
  const chars = Array.from(stem.slice(0, fileNameBytesMax))
  const encoder = new TextEncoder()
  let byteLength = 0
  let count = 0
  for (const char of chars) {
    byteLength += encoder.encode(char).length
    if (byteLength > fileNameBytesMax) break
    count++
  }
  return chars.slice(0, count).join('').trimEnd()
}

/** Returns the original's path for a WordPress thumbnail such as `cat-300x200.jpg`. */
export function stripThumbnailSuffix(path: string): string {
  return path.replace(/-\d+x\d+(?=\.\w+$)/, '')
}
