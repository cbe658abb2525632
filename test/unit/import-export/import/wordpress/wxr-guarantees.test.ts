/** A WXR import publishes nothing that was private, reports everything it skips, and preserves code and authors. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import type { Blog, PostView } from '../../../../../src/store/blog/blog.ts'
import { wordpressSite, type WordpressItem } from '../../../../support/wordpress-site.ts'
import { emptyForEach, importFrom, anyPostAt } from '../../../../support/import-into.ts'
import { openWxr } from '../../../../../src/import-export/import/wordpress/wxr-source.ts'

let root: string
let blog: Blog
emptyForEach((...created) => {
  ;[root, blog] = created
})

/** @returns the number of notes of each kind. */
async function runImport(
  items: readonly WordpressItem[],
  change: (xml: string) => string = (xml) => xml,
): Promise<ReadonlyMap<string, number>> {
  const path = join(root, 'export.xml')
  writeFileSync(path, change(wordpressSite('1.2', items)))
  const source = await openWxr(path, { html: 'markdown', media: undefined })
  const report = await importFrom(source, blog)
  return new Map(report.noted.map(({ kind, count }) => [kind, count]))
}
const post = (slug: string): Promise<PostView> => anyPostAt(blog, slug)
const item = (more: Partial<WordpressItem> = {}): WordpressItem => ({
  id: 1,
  title: 'One',
  slug: 'one',
  content: 'Text',
  ...more,
})

describe('restricted WordPress posts', () => {
  test.each<[string, Partial<WordpressItem>]>([
    ['for subscribers', { meta: { _jetpack_newsletter_access: 'paid_subscribers' } }],
    ['for a role', { meta: { _members_access_role: 'subscriber' } }],
    ['with a members-only section', { content: 'Open\n\n[members_only]Closed[/members_only]' }],
    ['with a premium block', { content: '<!-- wp:premium-content/container --><p>Closed</p>' }],
    ['with a password', { password: 'pear' }],
    ['with the status "inherit"', { status: 'inherit' }],
    ['with a custom status', { status: 'archive' }],
  ])('imports a post %s as a draft and reports it', async (_name, more) => {
    const notes = await runImport([item(more)])
    expect((await post('one')).status).toBe('draft')
    expect([...notes.keys()].join()).toContain('imported as drafts')
  })

  test.each<[string, Partial<WordpressItem>]>([
    ['open to all', { meta: { _jetpack_newsletter_access: 'everybody' } }],
    ['about shortcodes', { content: 'Write <code>[[private]x[/private]]</code>' }],
    ['with a collapsible section', { content: '[showhide type="more"]Words[/showhide]' }],
    ['with "[members]" as plain text', { content: 'We are [members] of it' }],
  ])('publishes a post %s', async (_name, more) => {
    await runImport([item(more)])
    expect((await post('one')).status).toBe('published')
  })
})

test('a draft with the placeholder date 1970 has no publication date', async () => {
  const draft = item({ status: 'draft' })
  await runImport([draft], (xml) => xml.replace('Wed, 30 Nov -0001', 'Thu, 01 Jan 1970'))
  expect(await post('one')).toMatchObject({ status: 'draft', publishedAt: null })
})

test('the byline lists all co-authors, with the display names of guests', async () => {
  await runImport([
    item({
      terms: [
        ['author', 'cap-bob', 'bob'],
        ['author', 'cap-mia', 'mia'],
        ['author', 'cap-zoe', 'Zoë'],
      ],
    }),
    {
      id: 9,
      type: 'guest-author',
      title: 'mia',
      slug: 'cap-mia',
      meta: { 'cap-display_name': 'Mia Guest' },
    },
  ])
  expect((await post('one')).author).toBe('Bob \\& Sons, Mia Guest, Zoë')
})

test('the "Uncategorized" category does not become a tag', async () => {
  const notes = await runImport([
    item({
      terms: [
        ['category', 'uncategorized', 'Uncategorized'],
        ['category', 'travel', 'Travel'],
      ],
    }),
    item({ id: 2, slug: 'two', terms: [['category', 'sans', 'Non classé']] }),
  ])
  expect((await post('one')).tags).toEqual(['travel'])
  expect((await post('two')).tags).toEqual([])
  expect(notes.size).toBe(0)
})

describe('custom post types', () => {
  const soup = item({
    comments: [{ id: 1, text: 'Good', type: 'review' }],
    ...{ type: 'recipe', link: '/recipes/one/', meta: { _edit_last: '1' } },
    terms: [['recipe-tag', 'winter', 'Winter']],
  })

  test("imports an item with a permalink as a post tagged with its archive's name", async () => {
    const notes = await runImport([soup])
    expect(await post('one')).toMatchObject({ kind: 'post', status: 'published' })
    expect((await post('one')).tags).toEqual(['recipes', 'winter'])
    expect(notes.get('custom post types imported as posts: recipe')).toBe(1)
    const { comments } = await blog.comments.ofPost((await post('one')).id, { limit: 10 })
    expect(comments.map(({ body }) => body)).toEqual(['Good'])
  })

  test.each<[string, Partial<WordpressItem>]>([
    ['a form submission', { link: '/?post_type=recipe&p=1' }],
    ['a generated item', { meta: {}, terms: [] }],
    ['an order', { status: 'wc-completed' }],
    ['a template', { type: 'page_template' }],
    ['an empty slide', { content: ' ' }],
  ])('skips %s', async (_name, more) => {
    const notes = await runImport([{ ...soup, ...more }])
    expect([...notes.keys()].join()).toMatch(/^skipped: items that are not posts: \w+$/)
  })

  test('imports a draft even though it has no permalink', async () => {
    await runImport([{ ...soup, status: 'draft', link: '/?post_type=recipe&p=1' }])
    expect((await post('one')).status).toBe('draft')
  })
})

test('the report counts skipped items, terms and attachment comments by type', async () => {
  const comments = [{ id: 1, text: 'Nice' }]
  const notes = await runImport([
    item({ terms: [['genre', 'noir', 'Noir']] }),
    { id: 2, type: 'recipe', title: 'Soup', comments },
    { id: 3, type: 'recipe', title: 'Bread' },
    { id: 4, type: 'attachment', title: 'a.jpg', file: 'https://old.example/a.jpg', comments },
  ])
  expect(notes.get('skipped: items that are not posts: recipe')).toBe(2)
  expect(notes.get('skipped: terms of other taxonomies: genre')).toBe(1)
  expect(notes.get('skipped: comments on attachment pages')).toBe(1)
})

describe('code in WordPress posts', () => {
  test.each([
    [
      '<pre lang="rust">let a: Vec<u8> = b"&amp;";</pre>',
      '```rust\nlet a: Vec<u8> = b"&amp;";\n```',
    ],
    [
      '<pre lang="php"><?php echo "<b>"; // [gallery] ?></pre>',
      '```php\n<?php echo "<b>"; // [gallery] ?>\n```',
    ],
    ['<pre lang="c">if (a &lt; b &amp;&amp; c)</pre>', '```c\nif (a < b && c)\n```'],
    ['<pre lang="html"><!-- a --><p>\n\n</p></pre>', '```html\n<!-- a --><p>\n\n</p>\n```'],
    ['<pre class="brush: java">List<Object> a;</pre>', '```java\nList<Object> a;\n```'],
    ['<pre>#include <stdio.h>\n<b>int</b> a<1;</pre>', '```\n#include <stdio.h>\nint a<1;\n```'],
    ['A <code>Map<K, V></code> is one', 'A `Map<K, V>` is one'],
    ['[perl]print "$a->[0]\\n";\n\n# *b*[/perl]', '```perl\nprint "$a->[0]\\n";\n\n# *b*\n```'],
    ['[code lang="js"]a[0] = "[gallery]"[/code]', '```js\na[0] = "[gallery]"\n```'],
  ])('is preserved verbatim: %s', async (html, markdown) => {
    await runImport([item({ content: html })])
    expect((await post('one')).body.trim()).toBe(markdown)
  })
})
