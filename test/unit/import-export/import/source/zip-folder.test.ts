import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { isRingpostExport } from '../../../../../src/import-export/import/restore/export-archive.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { craftedZip, type CraftedFile } from '../../../../support/crafted-zip.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

const png = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
)
const files = {
  'hugo.toml': 'title = "Trips"\n',
  'content/posts/porto.md': '---\ntitle: Porto\ndate: 2024-05-03\n---\n![The sea](sea.png)\n',
  'content/posts/sea.png': png,
  'static/manifest.json': '{"name": "A web app"}',
  'public/index.xml': '<rss/>',
}

function zipped(files: Readonly<Record<string, CraftedFile['bytes']>>, folder = ''): string {
  const packed = Object.entries(files).map(([name, bytes]) => ({
    name: folder + name,
    bytes,
    isPacked: true,
  }))
  writeInto(root, { 'packed.zip': craftedZip(packed) })
  return join(root, 'packed.zip')
}

describe('importing a zip of Markdown files', () => {
  test.each(['', 'my blog/'])(
    'gives the same posts as the unpacked folder (prefix %j)',
    async (top) => {
      const zip = zipped({ [`__MACOSX/._x`]: 'x', ...files }, top)
      expect(await isRingpostExport(zip)).toBe(false)
      expect(await importInto(blog, zip)).toBe('created 1, updated 0, unchanged 0, failed 0')
      const post = await postAt(blog, 'porto')
      expect(post.publishedAt).toBe('2024-05-03T00:00:00.000Z')
      expect(post.body).toMatch(/^!\[The sea\]\(\/media\/sea-\w+\.png\)\n$/)
      writeInto(join(root, 'unpacked'), files)
      expect(await importInto(blog, join(root, 'unpacked'))).toBe(
        'created 0, updated 0, unchanged 1, failed 0',
      )
    },
  )

  test.each(['/', './', './/blog/./', 'C:\\blog\\', 'd:/'])(
    'imports every file when entry names start with %j',
    async (top) => {
      const zip = zipped(
        { 'a.md': 'One', 'b.md': 'Two', 'c/d.md': '![](../e.png)', 'e.png': png },
        top,
      )
      expect(await importInto(blog, zip)).toBe('created 3, updated 0, unchanged 0, failed 0')
      expect((await postAt(blog, 'd')).body).toContain('/media/')
    },
  )

  test('reports entry names that escape the archive', async () => {
    const notes: string[] = []
    const zip = zipped({ 'a.md': 'One', '../b.md': 'Two' })
    expect(await importInto(blog, zip, notes)).toBe('created 1, updated 0, unchanged 0, failed 1')
    expect(notes.join('\n')).toContain('"../b.md"')
  })

  test('decodes the unflagged UTF-8 names that macOS writes', async () => {
    const name = Buffer.from('Café in Porto.md'.normalize('NFD'))
    writeInto(root, { 'packed.zip': craftedZip([{ name, bytes: 'We had tea.' }]) })
    await importInto(blog, join(root, 'packed.zip'))
    expect((await postAt(blog, 'café-in-porto')).title).toBe('Café in Porto')
  })

  test.each([
    // `散歩` and `表` in Shift JIS, where the second byte of `表` is a backslash.
    ['Japanese', '散歩 表', '8e5595e02095 5c'],
    ['Russian', 'Прогулка', '8fe0aea3e3abaaa0'],
    ['Brazilian', 'São João', '53c66f204a6fc66f'],
    ['Polish', 'Żółw', 'bda288 77'],
  ])('decodes the entry names written by %s Windows', async (_language, title, hex) => {
    const name = Buffer.from(hex.replaceAll(' ', ''), 'hex')
    const folder = Buffer.from('blog\\')
    const image = Buffer.concat([folder, name, Buffer.from('.png')])
    const text = `${title}\n\n![](<${title}.png>)\n`
    const zip = craftedZip([
      { name: Buffer.concat([folder, name, Buffer.from('.md')]), bytes: text },
      { name: image, bytes: png },
    ])
    writeInto(root, { 'packed.zip': zip })
    await importInto(blog, join(root, 'packed.zip'))
    const [entry] = (await blog.listings.page({ kind: 'all' }, { limit: 2 })).entries
    expect(entry?.title).toBe(title)
    expect((await postAt(blog, entry?.slug ?? '')).body).toContain('](</media/')
  })

  test('reads nested zips as one archive, as in a Notion export', async () => {
    const parts = ['# A\n\n![The sea](../sea.png)', png].map((bytes, at) => ({
      name: `Export-Part-${at + 1}.zip`,
      bytes: craftedZip([{ name: at === 0 ? 'notes/a.md' : 'sea.png', bytes }]),
    }))
    writeInto(root, { 'export.zip': craftedZip(parts) })
    expect(await importInto(blog, join(root, 'export.zip'))).toMatch(/^created 1,/)
    expect((await postAt(blog, 'a')).body).toMatch(/!\[The sea\]\(\/media\/sea-/)
  })

  test('does not extract a nested zip bomb', async () => {
    const zip = zipped({ 'Part-1.zip': Buffer.alloc(10_000_000) })
    await expect(importInto(blog, zip)).rejects.toThrow('Part-1.zip is not a valid zip')
  })

  test.each([
    ['Export-Part-1.zip', 'not a complete zip file'],
    ['photo.jpg', 'has an unknown format'],
  ])('explains the error if there is no Markdown (%s)', async (name, why) => {
    const zip = zipped({ [name]: 'x' })
    expect(await isRingpostExport(zip)).toBe(false)
    await expect(importInto(blog, zip)).rejects.toThrow(why)
  })

  test('imports the other files if one is corrupt', async () => {
    const damaged = { name: 'b.md', bytes: '# B', crc: 1 }
    writeInto(root, { 'packed.zip': craftedZip([{ name: 'a.md', bytes: '# A' }, damaged]) })
    expect(await importInto(blog, join(root, 'packed.zip'))).toBe(
      'created 1, updated 0, unchanged 0, failed 1',
    )
  })
})
