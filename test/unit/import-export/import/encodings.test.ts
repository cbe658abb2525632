/** Every format in every encoding is either imported intact or rejected. */

import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { openImport } from '../../../../src/import-export/import/open-import.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { craftedZip } from '../../../support/crafted-zip.ts'
import { emptyForEach, postAt, recordingListener, writeInto } from '../../../support/import-into.ts'
import { realClock } from '../../../support/real-clock.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

/** @returns the failures, the error that stopped the import, and the replaced bytes. */
async function importFile(name: string, content: Uint8Array, encoding?: string): Promise<string> {
  writeInto(root, { [name]: content })
  const messages: string[] = []
  const listener = { ...recordingListener(messages), noted: () => undefined }
  try {
    const options = { format: undefined, html: 'markdown', media: undefined, encoding } as const
    const opened = await openImport(join(root, name), options)
    const { noted } = await opened
      .run({ blog, clock: realClock(), listener })
      .finally(() => opened.close())
    const replaced = noted.find(({ kind }) => kind === 'damaged bytes replaced')
    for (const { origin, text } of replaced?.examples ?? []) messages.push(`${origin}: ${text}`)
  } catch (error) {
    messages.push(String(error))
  }
  return messages.join('\n')
}

const body = async (slug = 'one'): Promise<string> => (await postAt(blog, slug)).body.trim()
const bytes = (text: string): Buffer => Buffer.from(text, 'latin1')

const text = 'Café “Zoë” costs 5 € – it’s fine'
/** One character for each byte. */
const windows1252 = 'Caf\xe9 \x93Zo\xeb\x94 costs 5 \x80 \x96 it\x92s fine'
const utf8 = Buffer.from(text).toString('latin1')

const item = (id: number, slug: string, content: string): string =>
  `<item><title>${slug}</title><link>https://a.example/${slug}</link><wp:post_id>${id}</wp:post_id><wp:post_name>${slug}</wp:post_name>` +
  '<wp:post_type>post</wp:post_type><wp:status>publish</wp:status><pubDate>Thu, 02 Jan 2020 00:00:00 GMT</pubDate>' +
  `<content:encoded><![CDATA[<p>${content}</p>]]></content:encoded></item>\n`
const rss = (items: string, declared = 'UTF-8', attributes = ''): string =>
  `<?xml version="1.0" encoding="${declared}"?>\n<rss ${attributes}><channel>${items}</channel></rss>`
const wxr = (items: string, declared?: string): string =>
  rss(items, declared, 'xmlns:wp="http://wordpress.org/export/1.2/"')
const row = (id: number, slug: string, content: string): string =>
  `(${id},'post','publish','${slug}','${slug}','2020-01-02 00:00:00',${content})`
const dump = (charset: string, ...rows: readonly string[]): string =>
  `-- MySQL dump 10.13\n/*!40101 SET NAMES ${charset} */;\n` +
  `INSERT INTO \`wp_posts\` (ID,post_type,post_status,post_name,post_title,post_date,post_content) VALUES\n${rows.join(',\n')};\n`

/** Writes a file around a post's body, keyed by file name. The last three formats declare their encoding. */
const formats: Readonly<Record<string, (content: string, declared: string) => string>> = {
  'one.md': (content) => `---\ntitle: One\ndate: 2020-01-02\n---\n${content}\n`,
  'plain.csv': (content) => `Title;Date;Body\r\nOne;2020-01-02;${content}\r\n`,
  'caption.csv': (content) => `My posts\r\nTitle;Date;Body\r\nOne;2020-01-02;${content}\r\n`,
  'feed.json': (content) =>
    `{"version": "https://jsonfeed.org/version/1.1", "items": [{"id": "1", "url": "https://a.example/one", "title": "One", "date_published": "2020-01-02T00:00:00Z", "content_html": "<p>${content}</p>"}]}`,
  'ghost.json': (content) =>
    `{"db": [{"meta": {"version": "5.0.0"}, "data": {"posts": [{"id": "1", "title": "One", "slug": "one", "status": "published", "visibility": "public", "published_at": "2020-01-02T00:00:00.000Z", "html": "<p>${content}</p>"}]}}]}`,
  'movable-type.txt': (content) =>
    `TITLE: One\nBASENAME: one\nSTATUS: Publish\nDATE: 01/02/2020 00:00:00\n-----\nBODY:\n<p>${content}</p>\n-----\n--------\n`,
  'wordpress.xml': (content, declared) => wxr(item(1, 'one', content), declared),
  'rss.xml': (content, declared) => rss(item(1, 'one', content), declared),
  'dump.sql': (content, declared) =>
    dump(declared === 'windows-1252' ? 'latin1' : 'utf8mb4', row(1, 'one', `'<p>${content}</p>'`)),
}

describe.each(Object.entries(formats))('%s', (name, write) => {
  const utf16 = (): Buffer => Buffer.from(`\uFEFF${write(text, 'UTF-16')}`, 'utf16le')
  const legacy = bytes(write(windows1252, 'UTF-8'))
  const declaring = [
    ['declared windows-1252', bytes(write(windows1252, 'windows-1252')), undefined],
    ['UTF-8 declared as windows-1252', bytes(write(utf8, 'windows-1252')), undefined],
  ] as const

  test.each<readonly [string, Buffer, string | undefined]>([
    ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${write(text, 'UTF-8')}`), undefined],
    ['UTF-16LE', utf16(), undefined],
    ['UTF-16BE', utf16().swap16(), undefined],
    ['windows-1252 with --encoding', legacy, 'windows-1252'],
    ...(/xml|sql/.test(name) ? declaring : []),
  ])('is imported from %s', async (_label, content, encoding) => {
    const isListed = encoding !== undefined && content === legacy && /xml|json|sql/.test(name)
    expect(await importFile(name, content, encoding)).toMatch(
      isListed ? /line \d: .*Caf.* read as Windows-1252$/ : /^$/,
    )
    expect(await body()).toBe(text)
  })

  test('with invalid bytes is rejected, until --encoding utf-8 replaces and lists them', async () => {
    expect(await importFile(name, legacy)).toMatch(
      new RegExp(
        `${name}: line \\d is not valid UTF-8: ".*Caf\uFFFD.*windows-1252.*--encoding utf-8`,
      ),
    )
    expect(await blog.posts.findOwnerId({ slug: 'one' })).toBeUndefined()
    expect(await importFile(name, legacy, 'utf-8')).toMatch(
      new RegExp(`${name}, line \\d: ".*Caf\uFFFD`),
    )
    expect(await body()).toContain('Caf\uFFFD')
  })
})

describe('a streamed export', () => {
  const filler = `<!-- ${'x\n'.repeat(150_000)} -->`
  const late = bytes(wxr(item(1, 'one', 'Plain') + filler + item(2, 'two', windows1252)))

  test.each([
    ['a.xml', late, 'a.xml'],
    ['a.xml.gz', gzipSync(late), 'a.xml.gz'],
    ['a.zip', craftedZip([{ name: 'b.xml', bytes: late }]), 'a.zip: b.xml'],
  ])('%s with a late invalid byte stores nothing', async (name, content, shown) => {
    expect(await importFile(name, content)).toContain(`${shown}: line 150003 is not valid`)
    expect(await blog.posts.findOwnerId({ slug: 'one' })).toBeUndefined()
    await importFile(name, content, 'windows-1252')
    expect(await body('two')).toBe(text)
  })

  test('that is truncated within a character is still UTF-8', async () => {
    const xml = wxr(item(1, 'one', utf8) + item(2, 'two', utf8), 'ISO-8859-1')
    await importFile('a.xml', bytes(xml.slice(0, xml.lastIndexOf('\xc3') + 1)))
    expect(await body()).toBe(text)
  })
})

describe('a database dump', () => {
  const blob = "INSERT INTO `wp_cache` (data) VALUES (_binary '\xff\xd8\x81');\n"

  test.each([
    ['UTF-8', 'utf8mb4', `'${utf8}'`, undefined, text],
    ['UTF-8 declared as latin1', 'latin1', `'${utf8}'`, undefined, text],
    ['hexadecimal UTF-8', 'utf8', `0x${Buffer.from(text).toString('hex')}`, undefined, text],
    ['windows-1251 declared as latin1', 'latin1', "'\xcc\xe8\xf0'", 'windows-1251', 'Мир'],
    ['cp1251 that resembles UTF-8', 'cp1251', "'\xcd\xb3'", undefined, 'Ні'],
    ['Shift JIS that ends in a backslash byte', 'sjis', "'\x95\x5c'", undefined, '表'],
  ])('with binary columns is read as %s', async (_label, charset, value, encoding, expected) => {
    const content = bytes(dump(charset, row(1, 'one', value)) + blob)
    expect(await importFile('a.sql', content, encoding)).toBe('')
    expect(await body()).toBe(expected)
  })

  test('in UTF-8 has only its invalid bytes read as windows-1252', async () => {
    const content = bytes(dump('utf8mb4', row(1, 'one', "'caf\xc3\xa9 it\x92s'")) + blob)
    expect(await importFile('a.sql', content, 'windows-1252')).toMatch(
      /^\S*a.sql, line 4: "café it\uFFFDs", .* Windows-1252$/,
    )
    expect(await body()).toBe('café it’s')
  })

  test('in latin1 can mix UTF-8 and windows-1252 values', async () => {
    const rows = [row(1, 'one', `'${utf8}'`), row(2, 'two', `'${windows1252}'`)]
    await importFile('a.sql', bytes(dump('latin1', ...rows)))
    expect([await body('one'), await body('two')]).toEqual([text, text])
  })

  test('is rejected with the line of the invalid row', async () => {
    const rows = [row(1, 'one', `'${'x\n'.repeat(150_000)}'`), row(2, 'two', "'Br\xf6t'")]
    expect(await importFile('a.sql', bytes(dump('utf8', ...rows)))).toContain(
      'a.sql: line 150005 is not valid UTF-8: "Br\uFFFDt"',
    )
  })
})
