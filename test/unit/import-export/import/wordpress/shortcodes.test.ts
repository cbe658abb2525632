/** Shortcodes for galleries, footnotes, tables and code. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { emptyForEach, importInto, postAt } from '../../../../support/import-into.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

const item = (id: number, type: string, text: string, more = ''): string =>
  `<item><title>T${id}</title><guid>https://w.example/?p=${id}</guid><wp:post_id>${id}</wp:post_id>
<content:encoded><![CDATA[${text.replaceAll(']]>', ']]]]><![CDATA[>')}]]></content:encoded>
<wp:post_date_gmt>2016-07-08 09:10:11</wp:post_date_gmt><wp:post_name>t${id}</wp:post_name>
<wp:status>publish</wp:status><wp:post_type>${type}</wp:post_type>${more}</item>`
const image = (id: number, parent: number): string =>
  item(
    id,
    'attachment',
    '',
    `<wp:post_parent>${parent}</wp:post_parent><wp:attachment_url>https://w.example/f/${id}.jpg</wp:attachment_url>`,
  )
const meta = (name: string, value: string): string =>
  `<wp:postmeta><wp:meta_key>${name}</wp:meta_key><wp:meta_value><![CDATA[${value}]]></wp:meta_value></wp:postmeta>`

async function importBody(text: string, others = ''): Promise<string> {
  const xml = `<rss xmlns:wp="w" xmlns:content="c"><channel><wp:wxr_version>1.2</wp:wxr_version>${others}${item(1, 'post', text)}</channel></rss>`
  writeFileSync(join(root, 'blog.xml'), xml)
  notes.length = 0
  await importInto(blog, join(root, 'blog.xml'), notes)
  return (await postAt(blog, 't1')).body.trim()
}
const notes: string[] = []
const images = [image(21, 1), image(22, 1), image(23, 5)].join('')
const galleryMarkdown = (...ids: number[]): string =>
  ids.map((id) => `![](https://w.example/f/${id}.jpg)`).join('\n')

test.each([
  ['[gallery include="23, 21"]', galleryMarkdown(23, 21)],
  ['[gallery exclude="21"]', galleryMarkdown(22)],
  ['[gallery id="5" size="full"]', galleryMarkdown(23)],
  ['[slideshow]', galleryMarkdown(21, 22)],
  ['[envira-gallery images="22,23"]', galleryMarkdown(22, 23)],
])('imports the images selected by %s', async (shortcode, body) => {
  expect(await importBody(`A\n\n${shortcode}\n\nB`, images)).toBe(`A\n\n${body}\n\nB`)
})

test.each([
  'Salt[fn]Of the sea.[/fn] and pears[fn]Of <em>ours</em>.[/fn]',
  'Salt[efn_note]Of the sea.[/efn_note] and pears[footnote]Of <em>ours</em>.[/footnote]\n\n[footnotes]',
  'Salt((Of the sea.)) and pears((Of <em>ours</em>.))',
])('moves footnotes below the body and links to them: %s', async (text) => {
  const body = await importBody(text)
  expect(body).toMatch(
    /^Salt<sup>.*\[1\]\(#([\w-]+)\)<\/sup> and pears<sup>.*\[2\]\(#[\w-]+\)<\/sup>\n/,
  )
  expect(body.replace(/<a [^>]*><\/a>|\s\[↩\]\([^)]*\)/g, '')).toMatch(
    /\n1\. Of the sea\.\n2\. Of \*ours\*\.$/,
  )
})

test.each(['f((a b)) = c', '<code>x((a b c))</code>', 'a ((b c)) d'])(
  'keeps double parentheses that are not footnotes: %s',
  async (text) => {
    expect(await importBody(text)).not.toContain('***')
  },
)

const rows = '[["Day","Hours"],["Monday","9 to 12\\nand later"]]'
const table = '| Day | Hours |\n| --- | --- |\n| Monday | 9 to 12<br>and later |'

test('inlines a TablePress table by its table id', async () => {
  const stored = item(40, 'tablepress_table', rows, meta('_tablepress_export_table_id', '7'))
  expect(await importBody('Open:\n\n[table id=7 responsive=scroll /]\n\nCome!', stored)).toBe(
    `Open:\n\n${table}\n\nCome!`,
  )
})

test('reports a TablePress table that no post uses', async () => {
  await importBody('No table.', item(40, 'tablepress_table', rows))
  expect(notes).toContain('skipped: tables not used by any post')
})

test('converts a table shortcode with inline cells', async () => {
  const text = '[table]\nDay,Hours\nMonday,"9 to 12"\n[/table]'
  expect(await importBody(text)).toBe('| Day | Hours |\n| --- | --- |\n| Monday | 9 to 12 |')
})

test.each([
  ['[ccnL_php]$a = "[b]";\n$c = 1;[/ccnL_php]', 'php'],
  ['[cc lang="php"]$a = "[b]";\n$c = 1;[/cc]', 'php'],
  ['[crayon lang="php"]$a = "[b]";\n$c = 1;[/crayon]', 'php'],
  ['<pre class="lang:php decode:true">$a = "[b]";\n$c = 1;</pre>', 'php'],
  ['<pre data-enlighter-language="php">$a = "[b]";\n$c = 1;</pre>', 'php'],
])("converts a plugin's code block and keeps its language: %s", async (text, language) => {
  expect(await importBody(text)).toBe(`\`\`\`${language}\n$a = "[b]";\n$c = 1;\n\`\`\``)
})

test('skips a menu item even if it has a description', async () => {
  const more =
    '<link>https://w.example/menu/</link><category domain="nav_menu" nicename="top">Top</category>'
  await importBody('A', item(8, 'nav_menu_item', 'Where we are', more))
  expect(notes).toContain('skipped: items that are not posts: nav_menu_item')
})

test('reports a gallery whose images are missing from the export', async () => {
  expect(await importBody('A\n\n[gallery ids="8,9"]')).toBe('A')
  expect(notes).toEqual(['galleries whose images are not in the export'])
})
