import { describe, expect, test } from 'vitest'

import { findImages, removeImage } from '../../../../../../src/web/browser/editor/source-images.ts'
import { clipboard } from '../../../../../../src/web/browser/rich-text/content/clipboard.ts'
import { insertBlocks } from '../../../../../../src/web/browser/rich-text/content/insert-blocks.ts'
import { setLink } from '../../../../../../src/web/browser/rich-text/content/links.ts'
import { mediaEditing } from '../../../../../../src/web/browser/rich-text/content/media-editing.ts'
import { parseMarkdown } from '../../../../../../src/web/browser/rich-text/markdown/parse.ts'
import { HeadlessEditor } from '../../../../../support/headless-editor.ts'

const open = (source: string | HeadlessEditor) =>
  new HeadlessEditor(source, [mediaEditing, clipboard])
const titled = (caption: string): string => `![Kiln](/a.jpg "${caption}")`
const figure = (caption: string, image = '<img src="/a.jpg" alt="Kiln">'): string =>
  `<figure>${image}<figcaption>${caption}</figcaption></figure>`
const hot = titled('Hot')

test.each([
  ['a plain caption stays a title', hot, ' "&" <3', titled('Hot \\"&\\" <3')],
  ['a title keeps its spelling', "![](</a.jpg>  '1\\*2‸')", '3', "![](</a.jpg>  '1\\*23')"],
  ['Alt+Enter starts a caption', '![Kiln](/a.jpg)', '⟨ArrowLeft⟩⟨Alt-Enter⟩Hot', hot],
  ['an emptied caption keeps the caret', titled('‸Cold‸'), '⟨Backspace⟩Hot', hot],
  ['emphasis turns a title into HTML', titled('A & ‸B‸'), '⟨Mod-i⟩', figure('A &amp; <em>B</em>')],
  ['removing new emphasis restores the title', titled('‸Hot‸'), '⟨Mod-b⟩⟨Mod-b⟩', hot],
  [
    'a Markdown link typed in a caption is converted',
    hot,
    ' [Jo](/jo).',
    figure('Hot <a href="/jo">Jo</a>.'),
  ],
  ['a tag typed in a caption stays text', figure('a'), '</figure>', figure('a&lt;/figure&gt;')],
  ['a footnote typed in a caption stays text', hot, '[^1]', titled('Hot[^1]')],
  ['Shift+Enter breaks a caption’s line', hot, '⟨Shift-Enter⟩b', figure('Hot<br>b')],
  ['Enter in a caption continues below the image', titled('H‸ot'), '\nb', `${hot}\n\nb`],
  ['Enter at a caption’s start continues above the image', titled('‸Hot'), '\nb', `b\n\n${hot}`],
  [
    'Enter goes to a gallery’s next caption',
    `${titled('Hot‸')}\n![](/b.jpg)`,
    '\nb',
    `${hot}\n![](/b.jpg "b")`,
  ],
  [
    'Down stops on the image and in its caption',
    `a‸\n\n${hot}`,
    '⟨ArrowDown⟩⟨ArrowDown⟩!',
    `a\n\n${titled('Hot!')}`,
  ],
  ['Up leaves a figure at the start of the post', hot, '⟨ArrowUp⟩⟨ArrowUp⟩a', `a\n\n${hot}`],
  ['typing does not replace a selected figure', hot, '⟨ArrowUp⟩b', `${hot}\n\nb`],
  ['Backspace does not join text to a caption', `${hot}\n\n‸b`, '⟨Backspace⟩', `${hot}\n\nb`],
  ['a second Backspace deletes the figure', `${hot}\n\n‸b`, '⟨Backspace⟩⟨Backspace⟩', 'b'],
  [
    'a deleted selection does not join text to a caption',
    `${titled('Hot‸')}\n\na‸b`,
    '⟨Delete⟩',
    `${hot}\n\nb`,
  ],
  [
    'a replaced selection does not join a caption to text',
    `a‸b\n\n${titled('‸Hot')}`,
    'cd',
    `acd\n\n${hot}`,
  ],
])('%s', (_, source, keys, expected) => {
  expect(open(source).type(keys).markdown).toBe(expected)
})

describe.each([
  [
    'WordPress',
    '<figure id="attachment_7"><a href="/large.jpg"><img width="300" src="/a.jpg" alt="Kiln"></a> <figcaption id="c7">By <a href="/jo">Jo</a></figcaption></figure>',
  ],
  ['Ghost', figure('<span>By </span><a href="/jo"><span>Jo</span></a>')],
  ['Medium', figure('By <a href="/jo">Jo</a>')],
  [
    'Substack',
    figure(
      'By <a href="/jo">Jo</a>',
      '<a href="/large.jpg"><div><picture><source type="image/webp"><img src="/a.jpg" alt="Kiln"></picture></div></a>',
    ),
  ],
  [
    'indented HTML',
    "<figure>\n  <img alt='Kiln' src='/a.jpg' />\n  <figcaption>\n    <p>By <a href='/jo'>Jo</a></p>\n  </figcaption>\n</figure>",
  ],
])('a figure from %s', (_, source) => {
  test('opens as an image, and typing changes only its caption', () => {
    const editor = open(source)
    expect(editor.state.doc.toString()).toBe('doc(gallery(figure("By ", link("Jo"))))')
    expect(editor.placeAfter('By').type(' our').markdown).toBe(source.replace('By', 'By our'))
  })

  test('keeps its other attributes when its alt text changes', () => {
    const editor = open(source)
    editor.dispatch(editor.state.tr.setNodeAttribute(1, 'alt', 'A "kiln"'))
    expect(editor.markdown).toBe(source.replace('Kiln', 'A &quot;kiln&quot;'))
  })

  test('is found as the cover, and removed with its caption', () => {
    const post = `${source}\n\n![](/b.jpg)`
    const images = findImages(post)
    expect(images.map(({ destination: { from, to } }) => post.slice(from, to))).toEqual([
      '/a.jpg',
      '/b.jpg',
    ])
    expect(removeImage(post, images[0]!)).toEqual({ from: 0, to: source.length + 2, insert: '' })
  })
})

test.each([
  figure('a', '<video src="/a.mp4"></video>'),
  figure('a', '<img src="/a.jpg">Other text'),
  figure('<ul><li>a</li></ul>'),
  `${figure('a')}\nOther text`,
])('a figure with other content opens as source: %s', (source) => {
  expect(parseMarkdown(source).child(0).type.name).toBe('source')
})

test('a formatted caption changes nothing else on the page', () => {
  const editor = open(`[${titled('‸Hot‸')}](/large.jpg)`)
  const before = editor.html.trim()
  expect(editor.press('Mod-i').html).toBe(before.replace('Hot', '<em>Hot</em>'))
})

test('a link on a selected figure goes around its image', () => {
  const editor = open(hot).press('ArrowUp')
  editor.dispatch(setLink(editor.state, '/shop'))
  expect(editor.markdown).toBe(`[${hot}](/shop)`)
})

test.each([0, 1])(
  'typing in a title survives its conversion to HTML by author %i, and Undo',
  (index) => {
    const first = open(titled('Hot kiln'))
    const authors = [first, open(first)]
    const [formatter, typist] = [authors[index]!, authors[1 - index]!]
    formatter.select('Hot').press('Mod-b')
    typist.placeAfter('kiln').type(' today')
    expect(formatter.receive(typist).markdown).toBe(figure('<strong>Hot</strong> kiln today'))
    formatter.binding.undo()
    expect(formatter.markdown).toBe(titled('Hot kiln today'))
  },
)

test.each([
  ['*ter*', figure('Hot<em>ter</em>')],
  ['![](/b.jpg)', `${hot}\n\n![](/b.jpg)\n\n`],
  ['a\n\nb', `${hot}\n\na\n\nb`],
])('pastes %j in or below a caption', (pasted, expected) => {
  const editor = open(hot)
  const { tr, selection } = editor.state
  insertBlocks(tr, selection, parseMarkdown(pasted).children)
  editor.dispatch(tr)
  expect(editor.markdown).toBe(expected)
})

test('a caption is published if its image was directly below a callout’s marker', () => {
  const editor = open('> [!NOTE]\n> ![](/a.jpg)').type('⟨ArrowLeft⟩⟨Alt-Enter⟩Hot')
  expect(editor.html).toContain('<figcaption>Hot</figcaption>')
})
