import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findDestinations } from '../../../../../src/import-export/import/text/links.ts'
import {
  resolveFiles,
  InlineFiles,
} from '../../../../../src/import-export/import/source/resolve-files.ts'
import { toShortHash } from '../../../../../buckets/media/urls.ts'
import { findImage } from '../../../../../src/import-export/import/markdown/images.ts'
import {
  openSourceFolder,
  type SourceFolder,
} from '../../../../../src/import-export/import/source/source-folder.ts'

describe('findDestinations', () => {
  test.each([
    ['![a](b.png) and [c](d.png "title")', ['b.png', 'd.png']],
    ['![a [b] c](<with space.png>)', ['with space.png']],
    ['[x](a_(b).png)', ['a_(b).png']],
    ['[![a](inner.png)](outer.png)', ['inner.png', 'outer.png']],
    ['[ref]: ./a.png "T"\n\n![x][ref]', ['./a.png']],
    [`<img\n  alt="x"\n  src="a.png">`, ['a.png']],
    [`<a href='b.pdf'><img src="c.png"></a>`, ['b.pdf', 'c.png']],
    ['`![a](code.png)` ![b](real.png) ``![c](`code`.png)``', ['real.png']],
    ['```\n![a](code.png)\n```\n![b](real.png)', ['real.png']],
    ['~~~\n![a](code.png)\n```\n![still](code.png)\n~~~\n![b](real.png)', ['real.png']],
    ['a lone ` tick ![b](real.png)', ['real.png']],
    ['a lone ` tick\n\nanother ` tick ![b](real.png)', ['real.png']],
    ['[not a link] (x.png) and text](y', []],
  ])('finds the link targets in %j', (text, targets) => {
    expect(findDestinations(text).map((destination) => destination.target)).toEqual(targets)
    for (const { start, end, target } of findDestinations(text)) {
      expect(text.slice(start, end)).toBe(target)
    }
  })

  test('scans 1 MiB of brackets and backticks in linear time', () => {
    for (const hostile of ['![', '](', '`', '` ``', '<img ', '[a]: ']) {
      const text = hostile.repeat(Math.floor(1_000_000 / hostile.length))
      expect(findDestinations(text).length).toBeLessThan(200_000)
    }
  })
})

describe('InlineFiles', () => {
  test('extracts a complete 6 MiB data: URI', () => {
    const uri = `data:image/png;base64,${'QUJD'.repeat(1_500_000)}`
    const inline = new InlineFiles()
    const found = findDestinations(inline.extract(`text ![x](${uri}) <img src="${uri}">`))
    expect(found).toHaveLength(2)
    expect(found.every(({ target }) => inline.resolve(target) === uri)).toBe(true)
  })
})

describe('findImage', () => {
  const root = mkdtempSync(join(tmpdir(), 'ringpost-pictures-'))
  const png = Buffer.from('89504e470d0a1a0a00', 'hex')
  const hash = createHash('sha256').update(png).digest('hex')
  const digits = toShortHash(hash)
  let folder: SourceFolder
  beforeAll(async () => {
    mkdirSync(join(root, 'blog/posts/img'), { recursive: true })
    writeFileSync(join(root, 'secret.png'), png)
    writeFileSync(join(root, 'blog/posts/img/map (1).png'), png)
    writeFileSync(join(root, 'blog/top.png'), png)
    writeFileSync(join(root, 'blog/posts/img/cafe\u0301.png'), png)
    mkdirSync(join(root, 'blog/static/trips/sea'), { recursive: true })
    writeFileSync(join(root, 'blog/static/trips/sea/boat.png'), png)
    writeFileSync(join(root, 'blog/posts/view'), png)
    writeFileSync(join(root, 'blog/posts/LICENSE'), 'text')
    writeFileSync(join(root, 'blog/posts/notes.txt'), 'text')
    symlinkSync(join(root, 'secret.png'), join(root, 'blog/posts/link.png'))
    folder = await openSourceFolder(join(root, 'blog'))
  })
  afterAll(() => {
    rmSync(root, { recursive: true })
  })
  const resolveBody = (body: string) =>
    resolveFiles(body, (target, notes) => findImage(folder, 'posts/post.md', target, notes))

  test('imports a file next to the post and rewrites its link', async () => {
    const resolved = await resolveBody(
      '![Map](img/map%20%281%29.png "T") ![again](<img/map (1).png>)',
    )
    const url = `/media/map-1-${digits}.png`
    expect(resolved.body).toBe(`![Map](${url} "T") ![again](<${url}>)`)
    expect(resolved.files.map(({ name, contentType }) => [name, contentType])).toEqual([
      ['map (1).png', 'image/png'],
    ])
    expect(Buffer.from(await resolved.files[0]!.bytes())).toEqual(png)
  })

  test('finds a file name stored in NFD, as on macOS', async () => {
    const resolved = await resolveBody('![A](img/caf\u00e9.png) ![B](img/caf%C3%A9.png)')
    expect(resolved.files).toHaveLength(1)
    expect(resolved.body).not.toContain('img/')
  })

  test('recognises an image without an extension by its content', async () => {
    const resolved = await resolveBody('![View](view) [terms](LICENSE) [posts](img)')
    expect(resolved.body).toBe(`![View](/media/view-${digits}.png) [terms](LICENSE) [posts](img)`)
  })

  test("finds an image in the static folder that matches the post's URL", async () => {
    for (const path of ['content/trips/sea.md', 'content/trips/sea/index.md']) {
      const found = await findImage(folder, path, 'boat.png', [])
      expect(found?.name).toBe('boat.png')
    }
    expect(await findImage(folder, 'content/trips/hill.md', 'boat.png', [])).toBeUndefined()
  })

  test('resolves a root-relative path in the imported folder', async () => {
    expect((await resolveBody('![x](/top.png?w=3#a)')).body).toBe(`![x](/media/top-${digits}.png)`)
    expect((await resolveBody('![x](../top.png)')).body).toBe(`![x](/media/top-${digits}.png)`)
  })

  test.each(['../../../top.png', 'top.png', './top.png?w=3'])(
    'falls back to the root if the old URL had a different depth than the file: %s',
    async (target) => {
      expect((await resolveBody(`![x](${target})`)).body).toBe(`![x](/media/top-${digits}.png)`)
    },
  )

  test('imports a data: URI as a media file', async () => {
    const resolved = await resolveBody(`![x](data:image/png;base64,${png.toString('base64')})`)
    expect(resolved.body).toBe(`![x](/media/picture-${digits}.png)`)
    expect(Buffer.from(await resolved.files[0]!.bytes())).toEqual(png)
  })

  test.each([
    ['an external URL', '![x](https://a.example/x.png)', []],
    ['a protocol-relative URL', '![x](//a.example/x.png)', []],
    ['a path on the old site', '![x](/static/x.png)', []],
    ['a missing file', '![x](gone.png)', ['gone.png is missing']],
    ['outside the folder', '![x](../../secret.png)', ['../../secret.png is outside the folder']],
    ['a symbolic link out of the folder', '![x](link.png)', ['link.png is missing']],
    ['an unsupported file type', '[x](notes.txt)', []],
    ['another post', '[x](other.md#part)', []],
    ['a script', '![x](data:text/html;base64,aGk=)', []],
    ['a stray percent sign', '![x](100%.png)', ['100%.png is missing']],
  ])(
    'leaves a link unchanged unless it is a media file in the folder (%s)',
    async (_what, text, notes) => {
      const resolved = await resolveBody(text)
      expect(resolved.body).toBe(text)
      expect(resolved.files).toEqual([])
      expect(resolved.notes.map((note) => note.text)).toEqual(notes)
    },
  )
})
