/** Bodies of several megabytes must not stop an import or take more than linear time. */

import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'

import type { ImportSource } from '../../../../src/import-export/import/source/import-source.ts'
import { openGhost } from '../../../../src/import-export/import/ghost/ghost-source.ts'
import { markdownSource } from '../../../../src/import-export/import/markdown/markdown-source.ts'
import { openSourceFolder } from '../../../../src/import-export/import/source/source-folder.ts'
import type { Blog } from '../../../../src/store/blog/blog.ts'
import { emptyForEach, importFrom, recordingListener } from '../../../support/import-into.ts'
import type { ImportListener } from '../../../../src/import-export/import/run/import-run.ts'
import { openWxr } from '../../../../src/import-export/import/wordpress/wxr-source.ts'
import { InlineFiles } from '../../../../src/import-export/import/source/resolve-files.ts'

const image = `data:image/png;base64,${'QUJD'.repeat(1_500_000)}`
const texts = {
  picture: `Before <img src="${image}" alt="Map"> after`,
  blanks: `Before${' '.repeat(400_000)}\t${'\n'.repeat(400_000)}${' '.repeat(400_000)}after`,
  endless: 'word '.repeat(500_000),
  ordinary: 'Text',
}

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

const formats: Readonly<Record<string, () => Promise<ImportSource>>> = {
  Markdown: async () => {
    const folder = join(root, 'texts')
    mkdirSync(folder)
    for (const [name, text] of Object.entries(texts)) {
      writeFileSync(
        join(folder, `${name}.md`),
        `---\ntitle: ${name}\ndate: 2020-01-01\n---\n${text}\n`,
      )
    }
    return markdownSource(await openSourceFolder(folder))
  },
  WordPress: () => {
    const items = Object.entries(texts).map(
      ([name, text], at) =>
        `<item><title>${name}</title><wp:post_id>${at + 1}</wp:post_id><wp:post_name>${name}</wp:post_name>` +
        '<wp:post_date_gmt>2020-01-01 00:00:00</wp:post_date_gmt><wp:status>publish</wp:status>' +
        `<wp:post_type>post</wp:post_type><content:encoded><![CDATA[${text}]]></content:encoded></item>`,
    )
    const file = join(root, 'blog.xml')
    writeFileSync(file, `<?xml version="1.0"?><rss><channel>${items.join('')}</channel></rss>`)
    return openWxr(file, { html: 'markdown', media: undefined })
  },
  Ghost: () => {
    const posts = Object.entries(texts).map(([slug, html]) => ({
      id: slug,
      slug,
      title: slug,
      html,
      status: 'published',
      published_at: '2020-01-01T00:00:00.000Z',
    }))
    const file = join(root, 'blog.json')
    writeFileSync(file, JSON.stringify({ db: [{ meta: { version: '5.0.0' }, data: { posts } }] }))
    return openGhost(file, { html: 'markdown', media: undefined })
  },
}

describe.each(Object.entries(formats))('large posts from %s', (_format, open) => {
  test('extracts a 6 MiB inline image, reports an oversized post and imports the rest', async () => {
    const failed: string[] = []
    const listener: ImportListener = {
      ...recordingListener(),
      failed: (_origin, reason) => failed.push(reason),
    }
    const report = await importFrom(await open(), blog, { listener })
    expect(failed).toEqual(['2.4 MiB of text is too large for a post'])
    expect(report).toMatchObject({ created: 3, failed: 1, files: 1 })
    const readBody = async (slug: string): Promise<string> => {
      const found = await blog.posts.bySlug(slug)
      return found.kind === 'post' ? found.post.body : found.kind
    }
    expect(await readBody('picture')).toMatch(/\/media\/picture-[0-9a-v]{12}\.png/)
    expect((await readBody('blanks')).replace(/\s+/g, ' ').trim()).toBe('Before after')
    expect(await readBody('ordinary')).toContain('Text')
  }, 60_000)
})

test('InlineFiles restores extracted URIs and ignores text that resembles a placeholder', () => {
  const script = `data:text/html,${'x'.repeat(5_000)}`
  const text = `data:, [a](${script}) data:,held9x5 (data:image/png;base64,QUJD) data:`
  const inline = new InlineFiles()
  const short = inline.extract(text)
  expect(short.length).toBeLessThan(200)
  expect(inline.restore(short)).toBe(text)
})
