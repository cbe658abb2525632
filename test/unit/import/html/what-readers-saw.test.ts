/** HTML of old blogs has pictures of signs, twins for browsers without scripts, and words that nobody saw. */

import { expect, test } from 'vitest'
import { htmlToMarkdown } from '../../../../src/import/html/html-to-markdown.ts'
import { applyFallbacks } from '../../../../src/import/html/fallbacks.ts'
import { codeRanges } from '../../../../src/import/text/fences.ts'

test.each([
  [
    'a sign of WordPress',
    'So <img class="emoji" alt="🍐" src="https://s.w.org/images/core/emoji/14.0.0/svg/1f350.svg"> it is',
    'So 🍐 it is',
  ],
  [
    'a sign that has only a name',
    '<p>Yes <img class="emoji" alt=":pear:" src="https://forum.example/images/emoji/unicode/1f350.png"></p>',
    'Yes 🍐',
  ],
  [
    'a sign of several letters',
    '<img src="https://a.example/twemoji/72x72/1f1eb-1f1ee.png">',
    '🇫🇮',
  ],
  [
    'a smiley of old',
    'Oh <img src="/wp-includes/images/smilies/icon_sad.gif" alt=":(" class="wp-smiley">',
    'Oh :(',
  ],
  [
    'a picture called after a sign',
    '<img src="/my-emoji.png" alt="All of them">',
    '![All of them](/my-emoji.png)',
  ],
  [
    'a picture without scripts',
    '<div><noscript><img src="/map.png" alt="Map"></noscript></div>',
    '![Map](/map.png)',
  ],
  [
    'a picture once that a script loads late',
    '<img src="data:image/gif;base64,R0" data-src="/a/hill.jpg"><noscript><img src="/a/hill-300x200.jpg"></noscript>',
    '![](/a/hill.jpg)',
  ],
  [
    'nothing that counts readers',
    'A<noscript><img height="1" width="1" src="https://count.example/t?id=1"></noscript>',
    'A',
  ],
  [
    'a poll as a link',
    '<noscript><a href="https://polls.example/7">Which pear?</a></noscript>',
    '[Which pear?](https://polls.example/7)',
  ],
  [
    'no call for scripts',
    'A<noscript>Please enable JavaScript to see <a href="https://c.example">comments</a>.</noscript>',
    'A',
  ],
  [
    'lines in a cell',
    '<table><tr><th>Who</th></tr><tr><td>Ann<br/>and <b>Bo</b><br>\n</td></tr></table>',
    '| Who |\n| --- |\n| Ann<br>and **Bo** |',
  ],
  [
    'a caption in a table',
    '<table class="tr-caption-container"><tr><td style="x"><img src="/hut.jpg" alt="Hut"></td></tr><tr><td class="tr-caption">Our hut</td></tr></table>',
    '![Hut](/hut.jpg "Our hut")',
  ],
  [
    'a table of pictures and words',
    '<table><tr><td><img src="/a.jpg"></td><td>A</td></tr></table>',
    '|   |   |\n| --- | --- |\n| ![](/a.jpg) | A |',
  ],
  [
    'no words for those who hear a page',
    '<p>One<span class="screen-reader-text"> (opens in a new tab)</span></p>',
    'One',
  ],
  [
    'the words of a link',
    '<a href="/a"><i></i><span class="sr-only">Home</span></a>',
    '[Home](/a)',
  ],
  [
    'no buttons to share',
    '<p>End.</p><div class="sharedaddy sd-sharing-enabled"><h3>Share this:</h3><ul><li><a href="/?share=x">X</a></li></ul></div>',
    'End.',
  ],
])('readers see %s', (_what, html, markdown) => {
  expect(htmlToMarkdown(html)?.trim()).toBe(markdown)
})

test('in Markdown, code that shows the same stays', () => {
  const tag = '<noscript><img src="/a.png"></noscript>'
  const text = `${tag}\n\n\`\`\`html\n${tag}\n\`\`\`\n`
  expect(applyFallbacks(text, codeRanges(text))).toBe(
    `<img src="/a.png">\n\n\`\`\`html\n${tag}\n\`\`\`\n`,
  )
})
