import { join } from 'node:path'
import { expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../../../src/content/markdown/markdown.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { emptyForEach, importInto, postAt, writeInto } from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...empty) => ([root, blog] = empty))

const file = (fields = '', body = 'Text.'): string =>
  `---\ntitle: Rain\ndate: 2021-05-06\n${fields}\n---\n${body}\n`
const translation = {
  language: 'pt-BR',
  relations: [{ type: 'translation-of', to: 'post:rain', properties: { language: 'pt-BR' } }],
}
const item = (slug: string, content: string): string =>
  `<item><title>${slug}</title><wp:post_date_gmt>2020-01-01 10:00:00</wp:post_date_gmt>${content}</item>`

async function importWordPress(items: string): Promise<void> {
  const namespaces =
    'xmlns:wp="http://wordpress.org/export/1.2/" xmlns:content="http://purl.org/rss/1.0/modules/content/"'
  writeInto(root, {
    'blog.xml': `<rss ${namespaces}><channel><wp:wxr_version>1.2</wp:wxr_version>${items}</channel></rss>`,
  })
  await importInto(blog, join(root, 'blog.xml'))
}

test.each<[string, Record<string, string>]>([
  [
    'file name',
    {
      'hugo.toml': '[languages.en]\n[languages.pt-br]',
      'content/posts/rain.md': file(),
      'content/posts/rain.pt-br.md': file('slug: chuva'),
    },
  ],
  [
    'key',
    {
      'rain.md': file('translationKey: wet'),
      'chuva.md': file('translationKey: wet\nlang: pt_br'),
    },
  ],
])('links translations that share a %s', async (_name, files) => {
  writeInto(root, files)
  await importInto(blog, root)
  expect(await postAt(blog, 'chuva')).toMatchObject(translation)
  expect(await importInto(blog, root)).toContain('unchanged 2')
})

test('links Polylang translations', async () => {
  const terms = (code: string): string =>
    `<category domain="language" nicename="${code}">Name</category><category domain="post_translations" nicename="pll_1">pll_1</category>`
  await importWordPress(item('rain', terms('en')) + item('chuva', terms('pt-br')))
  expect(await postAt(blog, 'chuva')).toMatchObject(translation)
})

test('a repeated import clears settings that no longer apply', async () => {
  writeInto(root, { 'rain.md': file('lang: sv', 'It is $h_0$.') })
  await importInto(blog, root)
  expect(await postAt(blog, 'rain')).toMatchObject({ language: 'sv', math: true })
  writeInto(root, { 'rain.md': file('language: php', 'It is $5 or $6.') })
  await importInto(blog, root)
  const { language, math } = await postAt(blog, 'rain')
  expect([language, math]).toEqual([undefined, undefined])
})

test.each(['\\(@\\)', '\\[@\\]', '$latex @$', '[latex]@[/latex]', '$$\n@\n$$'])(
  'renders the WordPress formula %j',
  async (template) => {
    const tex = String.raw`\sqrt[3]{a_{1}^*}`
    await importWordPress(
      item(
        'rain',
        `<content:encoded><![CDATA[So ${template.replace('@', tex)} [1]]]></content:encoded>`,
      ),
    )
    const post = await postAt(blog, 'rain')
    expect(renderPostMarkdown(post.body, post).match(/(?<=x-tex">)[^<]*/g)).toEqual([tex])
  },
)
