/**
 * Decodes text files in the encodings that can be detected reliably: UTF-8, UTF-16 and ISO-2022-JP.
 *
 * Other encodings are never guessed, because a wrong guess would silently corrupt the text. The user passes
 * `--encoding`, and the error message previews the likely candidates.
 */

import { readFile, stat } from 'node:fs/promises'
import { limits } from '../../../common/limits.ts'
import { SourceError, type EncodingHint } from './import-source.ts'

/**
 * @param codePage - the fallback encoding.
 * @returns undefined if the text cannot be decoded.
 */
export function decodeText(bytes: Uint8Array, codePage?: string): string | undefined {
  const text = tryDecode(bytes, detectEncoding(bytes))
  if (text !== undefined || codePage === undefined || isDamaged(bytes)) return text
  return tryDecode(bytes, codePage)
}

/**
 * Whether this is UTF-8 with a few corrupt bytes. Decoding it with a code page would garble every other non-ASCII
 * character.
 */
function isDamaged(bytes: Uint8Array): boolean {
  const chars = new TextDecoder().decode(bytes).match(/[^\x00-\x7f]/g) ?? []
  const broken = chars.filter((char) => char === '\uFFFD').length
  return broken <= chars.length - broken
}

/** Whether `name` is a known encoding: `windows-1251`, `gb18030`, `shift_jis`. */
export function isEncoding(name: string): boolean {
  try {
    return new TextDecoder(name) instanceof TextDecoder
  } catch {
    return false
  }
}

function tryDecode(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    const decoder = new TextDecoder(encoding, { fatal: true })
    // Without streaming, Node 20 decodes windows-1252 as Latin-1, which loses quotes and dashes.
    return encoding === 'utf-8'
      ? decoder.decode(bytes)
      : decoder.decode(bytes, { stream: true }) + decoder.decode()
  } catch {
    return undefined
  }
}

/** Uses the byte order mark. Without one, UTF-16 is recognised by the zero bytes in its ASCII characters. */
function detectEncoding(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' | 'iso-2022-jp' {
  const [a, b] = bytes
  if (a === 0xff && b === 0xfe) return 'utf-16le'
  if (a === 0xfe && b === 0xff) return 'utf-16be'
  const start = bytes.subarray(0, 4_096)
  if (!start.includes(0)) return isIso2022Jp(bytes) ? 'iso-2022-jp' : 'utf-8'
  const zerosAt = (parity: number): number =>
    start.filter((byte, at) => byte === 0 && at % 2 === parity).length
  const even = zerosAt(0)
  const odd = zerosAt(1)
  // A UTF-8 file may contain a few stray zero bytes.
  if (even + odd < Math.min(8, bytes.length / 8)) return 'utf-8'
  if (odd > 4 * even) return 'utf-16le'
  return even > 4 * odd ? 'utf-16be' : 'utf-8'
}

const latinCodePages = ['windows-1252', 'windows-1250', 'windows-1254']
const otherCodePages = [
  ...['windows-1251', 'koi8-r', 'windows-1253', 'windows-1255', 'windows-1256', 'windows-874'],
  ...['gb18030', 'big5', 'shift_jis', 'euc-jp', 'euc-kr'],
]
/** The most frequent characters of the languages that use these encodings. A wrong encoding yields few of them. */
const frequent = new Set(
  'éèàçêâîôûëïüöäßñœáíóúãõ’“”–…«»ąęłńśżźćěščřžýůőűışğ' +
    'оеаинтсрвлкмдпуяыαοιετσνηυρκμπςάέίόύή' +
    'יוהלאתמרבשנדחاليمونتربةدسعكานรอกเ่งมย' +
    'いのはにをたがでしとてなかるもっれんらう日本人大年出会中生私今行見時' +
    '的一是不了在有我他这這个個们們来來上为為和国國地到以说說就要可也你对對能而得自之过過后後天' +
    '이는을를에의가은하고다한지로어요',
)
const suggestionsMax = 3

/** The error for bytes that are not UTF-8: the line, and how it reads in the likely code pages. */
export function describeEncodingError(
  bytes: Uint8Array,
): EncodingHint & { readonly reason: string } {
  const [before = ''] = new TextDecoder().decode(bytes).split('\uFFFD', 1)
  const start = new TextEncoder().encode(before).lastIndexOf(10) + 1
  const newline = bytes.indexOf(10, start)
  const line = bytes.subarray(start, newline < 0 ? undefined : newline).subarray(0, 400)
  const number = before.split('\n').length
  if (isDamaged(bytes)) {
    const preview = new TextDecoder().decode(line).trim().slice(0, 60)
    return { reason: `line ${number} contains invalid UTF-8: retype the character in "${preview}"` }
  }
  const beginning = bytes.subarray(0, 16_384)
  const highBytes = beginning.filter((byte) => byte > 127).length
  // Accented Latin characters are isolated high bytes, whereas other scripts produce runs of them.
  const runs = beginning.filter((byte, at) => byte > 127 && (bytes[at + 1] ?? 0) > 127).length
  const candidates = (runs * 2 > highBytes ? otherCodePages : latinCodePages)
    .map((name) => ({ name, share: shareOfFrequent(beginning, name) }))
    .sort((one, other) => other.share - one.share)
  const readings = new Map<string, string>()
  for (const { name } of candidates.filter(
    ({ share }) => share >= (candidates[0]?.share ?? 0) * 0.7,
  )) {
    const text = Array.from(tryDecode(line, name)?.trim() ?? '')
      .slice(0, 40)
      .join('')
    const isText = text !== '' && !/[\p{Cc}\p{Co}\p{Cn}\uFFFD]/u.test(text.replace(/\s/g, ''))
    if (isText && !readings.has(text)) readings.set(text, name)
  }
  const advice = 'specify the encoding with --encoding, or save it as UTF-8'
  const likely = [...readings].slice(0, suggestionsMax)
  const preview = likely.map(([text, name]) => `"${text}" in ${name}`).join(', ')
  const previewClause = preview === '' ? '' : `; it reads ${preview}`
  const reason = `the text is not UTF-8, line ${number}${previewClause}: ${advice}`
  return { reason, encodings: likely.map(([, name]) => name) }
}

function shareOfFrequent(bytes: Uint8Array, codePage: string): number {
  const text = new TextDecoder(codePage).decode(bytes, { stream: true })
  const letters = text.match(/[^\x00-\x7f]/gu) ?? []
  return letters.filter((letter) => frequent.has(letter)).length / letters.length
}

/** Chooses an XML or JSON export's decoder from the byte order mark, then the XML declaration. Defaults to UTF-8. */
export function detectDecoder(beginning: Uint8Array): TextDecoder {
  // UTF-16 is identified by its byte order mark or zero bytes, regardless of the XML declaration.
  const [first = 0, second = 0] = beginning
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) {
    return new TextDecoder('utf-16le')
  }
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) {
    return new TextDecoder('utf-16be')
  }
  if (isIso2022Jp(beginning)) return new TextDecoder('iso-2022-jp')
  const head = Buffer.from(beginning.subarray(0, 200)).toString('latin1')
  const [, declared = 'utf-8'] = /<\?xml[^>]*\bencoding\s*=\s*["']([\w.-]+)["']/.exec(head) ?? []
  // The declaration was readable as ASCII, so the file is not UTF-16.
  const isUsable = !/^(?:utf-?16|ucs-?2|iso-10646)/i.test(declared) && isEncoding(declared)
  return new TextDecoder(isUsable ? declared : 'utf-8')
}

/** ISO-2022-JP is a 7-bit encoding with an escape sequence before Japanese text. */
function isIso2022Jp(bytes: Uint8Array): boolean {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const isEscaped = ['\x1b$B', '\x1b$@'].some((escape) => buffer.includes(escape))
  return isEscaped && bytes.every((byte) => byte < 128)
}

/**
 * Reads a single-document export such as JSON.
 * @throws SourceError if it is too large to load.
 */
export async function readExportText(path: string): Promise<string> {
  const bytes = await readExportBytes(path, 'this type of export')
  return detectDecoder(bytes)
    .decode(bytes)
    .replace(/^\uFEFF/, '')
}

/**
 * @param description - names the format in the error.
 * @throws SourceError if the file is too large to load.
 */
export async function readExportBytes(path: string, description: string): Promise<Uint8Array> {
  assertSize(path, (await stat(path)).size, description)
  return readFile(path)
}

/**
 * @param description - names the format in the error.
 * @throws SourceError if the size exceeds the limit.
 */
export function assertSize(path: string, bytes: number, description: string): void {
  if (bytes <= limits.jsonExportBytesMax) return
  const mib = Math.ceil(bytes / 1_048_576)
  throw new SourceError(
    `${path} is ${mib} MiB, but ${description} is loaded into memory and is limited to ${limits.jsonExportBytesMax / 1_048_576} MiB`,
  )
}
