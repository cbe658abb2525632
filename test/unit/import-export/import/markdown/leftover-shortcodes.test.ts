import { expect, test } from 'vitest'
import { convertLeftoverShortcodes } from '../../../../../src/import-export/import/markdown/theme-tags.ts'
import { rewriteProse } from '../../../../../src/import-export/import/text/literals.ts'

test.each([
  [
    'A [caption id="b" width="250"]![](oven.png) The oven[/caption] b',
    'A ![](oven.png) The oven b',
  ],
  [
    '[caption caption="The oven"]<img src="a.png">[/caption]',
    '\n<figure><img src="a.png"><figcaption>The oven</figcaption></figure>\n',
  ],
  ['A\n[youtube 3IcwG0jUFxU]\n', 'A\nhttps://www.youtube.com/watch?v=3IcwG0jUFxU\n'],
  [
    '[youtube=http://www.youtube.com/watch?v=3IcwG0jUFxU&w=640]',
    'https://www.youtube.com/watch?v=3IcwG0jUFxU',
  ],
  [
    '[youtube]https://youtu.be/3IcwG0jUFxU[/youtube]',
    'https://www.youtube.com/watch?v=3IcwG0jUFxU',
  ],
  ['`[caption]a[/caption]` [caption] [youtube me]', undefined],
  ['```\n[youtube 3IcwG0jUFxU]\n```', undefined],
])('converts leftover caption and YouTube shortcodes outside code: %s', (text, expected) => {
  expect(rewriteProse(text, (masked) => convertLeftoverShortcodes(masked, false))).toBe(
    expected ?? text,
  )
})
