/** Smart quotes, dashes and ellipses by language. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../../src/content/markdown/markdown.ts'
import { withPunctuation } from '../../../../src/content/markdown/punctuation.ts'
import { openTestApp } from '../../../support/test-app.ts'

const inPost = (html: string): string => `<article class="post">${html}</article>`
const convert = (html: string, language = 'en'): string =>
  withPunctuation(inPost(html), { language, look: {} })

test.each([
  ['en', `"It's 'fine'," she said.`, '“It’s ‘fine’,” she said.'],
  ['en', `The '90s, rock 'n' roll, the dogs' bowls`, 'The ’90s, rock ’n’ roll, the dogs’ bowls'],
  ['en', `"'Tis late," ("really")`, '“’Tis late,” (“really”)'],
  ['en', 'Wait... so -- or--not, 1914--18 --- no', 'Wait… so – or—not, 1914–18 — no'],
  [
    'en',
    '"*Both* and `this`" is `x`\'s',
    '“<em>Both</em> and <code>this</code>” is <code>x</code>’s',
  ],
  ['de', `Sie sagte "geht's 'so'?" -- ja`, 'Sie sagte „geht’s ‚so‘?“ – ja'],
  ['en', '"But I---" He said--"no!"--and "--yes"', '“But I—” He said—“no!”—and “--yes”'],
  ['en', `'Stop--' Why?--Because (so)--in 1990--then`, '‘Stop—’ Why?—Because (so)—in 1990—then'],
  ['en', `Read '1984' and '20 Dog's Days'.`, 'Read ‘1984’ and ‘20 Dog’s Days’.'],
  [
    'en',
    `In '68 he said 'no', in '69 the boys' band`,
    'In ’68 he said ‘no’, in ’69 the boys’ band',
  ],
  ['de-CH', '"Grüezi"', '«Grüezi»'],
  ['fr', `L'été, "c'est fini"`, 'L’été, «\u202fc’est fini\u202f»'],
  ['ru', 'Он сказал "да" -- и ушёл', 'Он сказал «да» — и ушёл'],
  ['pl', 'Powiedział "tak"', 'Powiedział „tak”'],
  ['ja', `彼は"これは'海'だ"と言った...それだけ`, '彼は「これは『海』だ」と言った…それだけ'],
  ['zh-Hans', '他说："你好。"', '他说：“你好。”'],
  ['sv', 'Han sa "hej" och "då"', 'Han sa ”hej” och ”då”'],
])('applies smart punctuation in %s: %s', (language, typed, printed) => {
  expect(convert(renderPostMarkdown(typed), language)).toBe(inPost(`<p>${printed}</p>\n`))
})

test.each([
  ['en', 'Run it with --force, count i-- or a----b, compare main...topic.'],
  ['en', `He is 5' 10" tall, and sets name="x".`],
  ['en', '`"a" -- b...` and\n\n    say "it\'s" -- ...'],
  ['en', "See https://a.example/it's--so...long and $f'(x) -- g'(x)$."],
  ['en', '[a](/b "it\'s -- so") ![it\'s "so"](/c.png)'],
  ['ja', 'File "a.txt" not found と出た'],
  ['he', 'צה"ל ו"שלום"'],
])('leaves punctuation unchanged in %s: %s', (language, typed) => {
  const html = renderPostMarkdown(typed)
  expect(convert(html, language)).toBe(inPost(html))
})

test('smart quotes follow lang attributes and reset at each paragraph', () => {
  expect(convert('<p><i lang="de"><i>"ja"</i> "nein"</i> "yes</p><p>5" tall</p>')).toBe(
    inPost('<p><i lang="de"><i>„ja“</i> „nein“</i> “yes</p><p>5" tall</p>'),
  )
})

test('smart punctuation never changes tags, attributes or words', async () => {
  const parts = ['"', "'", '-', '.', ' ', 'a', '1', '*', '`', '$', '&', '<', '\n\n', '[a](/"b)']
  const rest = (html: string): string => html.replace(/&quot;|&#39;|["'.“”‘’–—…-]/g, '')
  const tags = (html: string): unknown => html.match(/<[^>]*>/g)
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...parts), { maxLength: 40 }), (typed) => {
      const html = renderPostMarkdown(typed.join(''))
      expect(tags(convert(html))).toEqual(tags(inPost(html)))
      expect(rest(convert(html))).toBe(rest(inPost(html)))
    }),
  )
})

test('smart punctuation applies to titles and bodies, skips comments, and can be disabled', async () => {
  const app = openTestApp()
  const text = { title: "Ola's boat", slug: 'boat', body: 'She is "old".' }
  const { post } = await app.blog.posts.create({ ...text, status: 'published' }, { by: 'ed' })
  await app.blog.comments.add(post.id, { author: 'A', body: 'So -- old' }, { verdict: 'approved' })
  const show = async (path: string): Promise<string> => (await app.get(path)).text()
  for (const path of ['/', '/posts/boat']) expect(await show(path)).toContain('She is “old”.')
  for (const path of ['/', '/posts/boat', '/archive'])
    expect(await show(path)).toContain('Ola’s boat')
  expect(await show('/posts/boat')).toContain('So -- old')
  await app.blog.changeSettings({ look: { punctuation: 'typed' } }, 'ed')
  expect(await show('/posts/boat')).not.toMatch(/Ola’s|“old”/)
})
