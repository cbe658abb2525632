/**
 * Decodes a MySQL dump. Binary columns are invalid in any encoding, so only the values that are imported must be valid.
 */

import { isUtf8 } from 'node:buffer'
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding.js'
import { latin1 } from '../../../common/encoding/bytes.ts'
import {
  createChunkDecoder,
  isValid,
  readBeginning,
  type EncodedFile,
  type ImportDecoder,
} from '../source/decode-text.ts'

export interface DumpDecoder {
  /** Converts the file's chunks, in order, for the parser. */
  readonly decodeChunk: (chunk: Uint8Array) => string
  /** Converts a hexadecimal literal in the same way. */
  readonly decodeHex: (bytes: Uint8Array) => string
  /**
   * Converts a parsed value to text.
   * @throws EncodingError
   */
  readonly decodeValue: (value: string, line: number) => string
}

export async function openDumpDecoder(
  file: EncodedFile,
  decoder: ImportDecoder,
): Promise<DumpDecoder> {
  const beginning = await readBeginning(file)
  const marked = getBOMEncoding(beginning)
  const declared = /\bSET NAMES '?(\w+)/i.exec(latin1(beginning))?.[1]?.toLowerCase() ?? ''
  let encoding = marked ?? decoder.encoding ?? encodings[declared] ?? 'utf-8'
  if (!isDecodedByValue(encoding) && (await isValid(file, 'utf-8'))) encoding = 'utf-8'
  const check = (text: string, line: number): string => {
    if (text.includes('\uFFFD')) decoder.reportInvalid(file.name, line, text, encoding)
    return text
  }
  if (!isDecodedByValue(encoding)) {
    return {
      decodeChunk: createChunkDecoder(encoding),
      decodeHex: (bytes) => legacyHookDecode(bytes, marked === null ? encoding : 'utf-8'),
      decodeValue: check,
    }
  }
  const isMixed =
    (marked !== null || declared.startsWith('utf8')) && decoder.encoding === 'windows-1252'
  return {
    decodeChunk: (chunk) => latin1(chunk).replace(/^\xef\xbb\xbf/, ''),
    decodeHex: latin1,
    decodeValue(value, line) {
      if (!/[\x80-\xff]/.test(value)) return value
      const bytes = Buffer.from(value, 'latin1')
      if (isUtf8(bytes)) return legacyHookDecode(bytes)
      return isMixed
        ? decoder.decodeMixed(file.name, line, bytes)
        : check(legacyHookDecode(bytes, encoding), line)
    },
  }
}

/**
 * Many old blogs store UTF-8 in `latin1` tables, beside real Latin-1 values. Other encodings apply to the whole file:
 * their short words can be valid UTF-8, and in some the second byte of a character can be a backslash.
 */
const isDecodedByValue = (encoding: string): boolean =>
  encoding === 'utf-8' || encoding === 'windows-1252'

/** Maps MySQL's legacy character sets to WHATWG encoding names. */
const encodings: Readonly<Record<string, string>> = {
  latin1: 'windows-1252',
  latin2: 'iso-8859-2',
  latin5: 'iso-8859-9',
  latin7: 'iso-8859-13',
  cp1250: 'windows-1250',
  cp1251: 'windows-1251',
  koi8r: 'koi8-r',
  koi8u: 'koi8-u',
  cp866: 'ibm866',
  cp1256: 'windows-1256',
  greek: 'iso-8859-7',
  hebrew: 'iso-8859-8-i',
  tis620: 'windows-874',
  gbk: 'gbk',
  gb2312: 'gbk',
  gb18030: 'gb18030',
  big5: 'big5',
  euckr: 'euc-kr',
  sjis: 'shift_jis',
  cp932: 'shift_jis',
  ujis: 'euc-jp',
  eucjpms: 'euc-jp',
}
