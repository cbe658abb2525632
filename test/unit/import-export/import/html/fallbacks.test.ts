/** Imported HTML contains emoji images, `<noscript>` fallbacks and hidden text. */

import { expect, test } from 'vitest'
import { htmlToMarkdown } from '../../../../../src/import-export/import/html/html-to-markdown.ts'
import { applyFallbacks } from '../../../../../src/import-export/import/html/fallbacks.ts'
import { rewriteProse } from '../../../../../src/import-export/import/text/literals.ts'

test.each([
  [
    'converts a WordPress emoji image',
    'So <img class="emoji" alt="🍐" src="https://s.w.org/images/core/emoji/14.0.0/svg/1f350.svg"> it is',
    'So 🍐 it is',
  ],
  [
    'converts an emoji image whose alt text is a name',
    '<p>Yes <img class="emoji" alt=":pear:" src="https://forum.example/images/emoji/unicode/1f350.png"></p>',
    'Yes 🍐',
  ],
  [
    'converts an emoji with several code points',
    '<img src="https://a.example/twemoji/72x72/1f1eb-1f1ee.png">',
    '🇫🇮',
  ],
  [
    'converts a legacy smiley',
    'Oh <img src="/wp-includes/images/smilies/icon_sad.gif" alt=":(" class="wp-smiley">',
    'Oh :(',
  ],
  [
    'keeps an ordinary image with "emoji" in its name',
    '<img src="/my-emoji.png" alt="All of them">',
    '![All of them](/my-emoji.png)',
  ],
  [
    'unwraps a noscript image',
    '<div><noscript><img src="/map.png" alt="Map"></noscript></div>',
    '![Map](/map.png)',
  ],
  [
    'keeps one copy of a lazy-loaded image',
    '<img src="data:image/gif;base64,R0" data-src="/a/hill.jpg"><noscript><img src="/a/hill-300x200.jpg"></noscript>',
    '![](/a/hill.jpg)',
  ],
  [
    'drops a tracking pixel',
    'A<noscript><img height="1" width="1" src="https://count.example/t?id=1"></noscript>',
    'A',
  ],
  [
    'keeps the noscript link of a poll',
    '<noscript><a href="https://polls.example/7">Which pear?</a></noscript>',
    '[Which pear?](https://polls.example/7)',
  ],
  [
    'drops an "enable JavaScript" notice',
    'A<noscript>Please enable JavaScript to see <a href="https://c.example">comments</a>.</noscript>',
    'A',
  ],
  [
    'keeps line breaks in a table cell',
    '<table><tr><th>Who</th></tr><tr><td>Ann<br/>and <b>Bo</b><br>\n</td></tr></table>',
    '| Who |\n| --- |\n| Ann<br>and **Bo** |',
  ],
  [
    'converts a caption table to a figure',
    '<table class="tr-caption-container"><tr><td style="x"><img src="/hut.jpg" alt="Hut"></td></tr><tr><td class="tr-caption">Our hut</td></tr></table>',
    '![Hut](/hut.jpg "Our hut")',
  ],
  [
    'keeps a table of images and text',
    '<table><tr><td><img src="/a.jpg"></td><td>A</td></tr></table>',
    '|   |   |\n| --- | --- |\n| ![](/a.jpg) | A |',
  ],
  [
    'drops screen-reader-only text',
    '<p>One<span class="screen-reader-text"> (opens in a new tab)</span></p>',
    'One',
  ],
  [
    'keeps the screen-reader label of a link',
    '<a href="/a"><i></i><span class="sr-only">Home</span></a>',
    '[Home](/a)',
  ],
  [
    'drops share buttons',
    '<p>End.</p><div class="sharedaddy sd-sharing-enabled"><h3>Share this:</h3><ul><li><a href="/?share=x">X</a></li></ul></div>',
    'End.',
  ],
])('htmlToMarkdown %s', (_what, html, markdown) => {
  expect(htmlToMarkdown(html)?.trim()).toBe(markdown)
})

test('applyFallbacks leaves Markdown code blocks unchanged', () => {
  const tag = '<noscript><img src="/a.png"></noscript>'
  const text = `${tag}\n\n\`\`\`html\n${tag}\n\`\`\`\n`
  expect(rewriteProse(text, applyFallbacks)).toBe(
    `<img src="/a.png">\n\n\`\`\`html\n${tag}\n\`\`\`\n`,
  )
})
