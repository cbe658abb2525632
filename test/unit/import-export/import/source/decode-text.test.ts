import { expect, test } from 'vitest'
import {
  detectDecoder,
  decodeText,
  describeEncodingError,
} from '../../../../../src/import-export/import/source/decode-text.ts'
import { decodeFile } from '../../../../../src/import-export/import/source/source-folder.ts'

/** A title and one line of text in each legacy encoding. */
const texts: readonly (readonly [codePage: string, hex: string])[] = [
  ['windows-1250', 'a3f3649f0a447a699c206279b36120b361646e6120706f676f64612e'],
  ['windows-1251', 'cff0eee3f3ebeae00ad1e5e3eee4edff20e1fbebe020f5eef0eef8e0ff20efeee3eee4e02e'],
  ['koi8-r', 'f0d2cfc7d5cccbc10af3c5c7cfc4ced120c2d9ccc120c8cfd2cfdbc1d120d0cfc7cfc4c12e'],
  ['windows-1253', 'c2fcebf4e10ad3deece5f1e120ef20eae1e9f1fcf220def4e1ed20eae1ebfcf22e'],
  ['windows-1255', 'e8e9e5ec0ae4e9e5ed20e4e9e420eee6e220e0e5e5e9f820e9f4e42e'],
  ['windows-1256', 'e4d2e5c90adfc7e420c7e1d8ded320cce3ede1c720c7e1ede6e32e'],
  ['windows-874', 'e0b4d4b9e0c5e8b90ac7d1b9b9d5e9cdd2a1d2c8b4d5'],
  ['gb18030', 'c9a2b2bd0abdf1ccecccecc6f8badcbac3a3acced2c3c7c8a5b9abd4b0c1cba1a3'],
  ['big5', 'b4b2a8420aa4b5a4d1a4d1aef0abdca66ea141a7daadcca568a4bdb6e9a446a143'],
  ['shift_jis', '8e5595e00a8da193fa82cd93568b4382aa82e682a982c182bd82c582b78142'],
  ['euc-jp', 'bbb6cae20abaa3c6fca4cfc5b7b5a4a4aca4e8a4aba4c3a4bfa4c7a4b9a1a3'],
  [
    'euc-kr',
    'bbeac3a50abfc0b4c3c0ba20b3afbebeb0a120c1c1bec6bcad20b0f8bff8bfa120b0acbdc0b4cfb4d92e',
  ],
]

test.each(texts)('the encoding error suggests %s with a correct preview', (codePage, hex) => {
  const bytes = Buffer.from(hex, 'hex')
  const [title = ''] = new TextDecoder(codePage).decode(bytes).split('\n', 1)
  const { reason, encodings } = describeEncodingError(bytes)
  expect(reason).toContain(`it reads "${title}" in ${codePage}`)
  expect(encodings).toContain(codePage)
})

test('decodes the quotes and dashes of windows-1252', () => {
  const bytes = Buffer.from('93e9942096208020929c', 'hex')
  expect(decodeText(bytes, 'windows-1252')).toBe('“é” – € ’œ')
})

test('accepts one zero byte in a text file, but not four', () => {
  const times = { changedAtMs: 0 }
  const text = `C:\\Users\\0 ${'word '.repeat(50)}`
  expect(decodeFile(Buffer.from(text.replace('\\0', '\0')), times, undefined).kind).toBe('text')
  expect(decodeFile(Buffer.from(`${text}\0\0\0\0`), times, undefined).kind).toBe('unreadable')
})

test('decodes ISO-2022-JP, and does not mistake terminal escapes for it', () => {
  const old = Buffer.from('title: \x1b$B;6Jb\x1b(B\n\x1b$B:#F|$O$$$$E75$\x1b(B.', 'latin1')
  expect(decodeText(old)).toBe('title: 散歩\n今日はいい天気.')
  expect(detectDecoder(old).decode(old)).toBe('title: 散歩\n今日はいい天気.')
  for (const text of ['\x1b[31mred\x1b(B', 'é \x1b$B'])
    expect(decodeText(Buffer.from(text))).toBe(text)
})
