import { expect, test } from 'vitest'

import { findAutolinks } from '../../../../src/content/markdown/autolinks.ts'
import {
  renderCommentMarkdown,
  renderPostMarkdown,
} from '../../../../src/content/markdown/markdown.ts'

// Each link is between ⟦ and ⟧.
test.each([
  '“⟦https://b.example/hive⟧”, „⟦https://b.example/a⟧“ and «⟦https://b.example⟧».',
  '‘⟦https://b.example/a?b=1⟧.’ ⟦www.b.example⟧’s and ⟦https://b.example/a⟧’s',
  '⟦https://b.example/a⟧—⟦https://b.example/b⟧–or ⟦https://b.example/c⟧… no',
  '[⟦https://b.example/a⟧], (⟦https://b.example/a_(b)⟧)and {⟦https://b.example/?a[]=1⟧}',
  '⟦https://b.example/a⟧، ⟦https://b.example/b⟧। ⟦https://b.example/c⟧&mdash;so',
  '⟦https://b.example/wiki/Push–pull⟧ ⟦https://b.example/L’Abeille⟧ ⟦https://b.example/1914—1918⟧',
  '⟦https://b.example/wiki/Фильм_«Улей»⟧ ⟦https://b.example/v1...v2⟧ ⟦https://b.example/a@1.0⟧',
  'hive@3.0.1, @bees/hive@18.x, hive@v1.0.0-rc.final, root@10.0.0.1 and icon@2x.png',
  'git@code.example:mo/hive.git and @mo@social.example',
  '⟦mo@b.example⟧: or “⟦mo.2+a@163.com⟧” or ⟦mailto:mo@b.example⟧.',
])('posts, comments and the editor find the same links in %s', (marked) => {
  const text = marked.replace(/[⟦⟧]/g, '')
  const links = marked.match(/(?<=⟦)[^⟧]*/g) ?? []
  for (const html of [renderPostMarkdown(text), renderCommentMarkdown(text)])
    expect(html.match(/[^>]+(?=<\/a>)/g) ?? []).toEqual(links)
  expect(Array.from(findAutolinks(text), (range) => text.slice(...range))).toEqual(links)
})

test('angle brackets keep punctuation in a URL', () => {
  expect(renderPostMarkdown('<https://b.example/a—b>')).toContain('>https://b.example/a—b</a>')
})
