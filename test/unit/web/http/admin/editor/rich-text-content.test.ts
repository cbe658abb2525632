/** Pasting, copying, links and images in the rich-text editor. */

import { describe, expect, test } from 'vitest'

import { extractImages } from '../../../../../../src/web/browser/editor/embedded-images.ts'
import { findImages, removeImage } from '../../../../../../src/web/browser/editor/source-images.ts'
import {
  clearSelection,
  serializeSlice,
} from '../../../../../../src/web/browser/rich-text/content/clipboard.ts'
import { includeFootnotes } from '../../../../../../src/web/browser/rich-text/content/copied-footnotes.ts'
import { insertBlocks } from '../../../../../../src/web/browser/rich-text/content/insert-blocks.ts'
import { removeLink, setLink } from '../../../../../../src/web/browser/rich-text/content/links.ts'
import { mediaEditing } from '../../../../../../src/web/browser/rich-text/content/media-editing.ts'
import { pasteBlocks } from '../../../../../../src/web/browser/rich-text/content/paste-blocks.ts'
import { convertText } from '../../../../../../src/web/browser/rich-text/content/pasted-text.ts'
import { parsePlainText } from '../../../../../../src/web/browser/rich-text/content/plain-text.ts'
import { completeUrl } from '../../../../../../src/web/browser/shared/urls.ts'
import { HeadlessEditor, maskNewLabels } from '../../../../../support/headless-editor.ts'

const image = '![Loaf](/media/a.jpg)'
const table = (cell: string): string => `| a | b |\n| --- | --- |\n| ${cell} | d |`
const open = (source: string): HeadlessEditor => new HeadlessEditor(source, [mediaEditing])
const readPage = ({ html }: HeadlessEditor): string => html.replace(/\s+/g, ' ').trim()

/** Inserts the text and then formats it, as the editor does. */
function paste(source: string, text: string): HeadlessEditor {
  const editor = open(source)
  const plain = editor.state.tr
  const position = clearSelection(plain)
  const range = insertBlocks(plain, { from: position, to: position }, parsePlainText(text))
  editor.dispatch(plain)
  pasteBlocks(editor, range, convertText(text) ?? [])
  return editor
}

describe('pasted text', () => {
  test.each([
    '| a | b |\n|---|---|\n| 1 | 2 |\n| | 4 |\n\nafter',
    '- a\n- b\n  - c\n  - d\n- e\n\n1. f\n2. g\n\nafter',
    `- ${'Some wrapped text. '.repeat(4)}It\n  continues.\n- c`,
    '- [ ] a\n- [x] b\n\n* * *',
    '`2*3*4` [a](/2*3*4) m<sup>2</sup> 是**第 1 名** $2*3*4=x$',
    '$$ a = b\nc $$',
    '# A\ntext\n\n**b** *c* ***d*** `e` ~~f~~ **g *h* i** _j_, [k](/l "m") \\* <kbd>n</kbd>',
    '``a ` b`` and [**c**](/d_(e)) and **f**g and *a* *b*',
    '```js\nlet a\n\nlet b\n  <c>\n```\nafter',
    '**code**:\n\n    a\n    b\n\nafter',
    '$$\na*b*c \\\\\n+ d\n$$\n\n$x_1*y*z_2$',
    '\\[\na\n\\]\n\n\\begin{align}\na \\\\\nb\n\\end{align}',
    'a | b\n--- | ---\n1 | 2\n3 | 4\n\nafter',
    'Title\n===\n\nPart\n---\n\n---\n\nafter',
    'Type (`` `a` ``), then **b**',
    'Term\n: One\n: Two',
    '**a**  \nb\\\nc',
    '## A\n\n<div>\na\nb\n</div>',
    '> a\n>\n> - b\n> - c',
    'See [a][1].\n\n[1]: https://a.example',
    'a[^1][^2]\n\n[^1]: One note\n[^2]: Another note',
    `${image}\n${image}\n\n${image} beside`,
    `${'Some *wrapped* text. '.repeat(3)}It\ncontinues.`,
  ])('renders as its Markdown does: %j', (source) => {
    expect(readPage(paste('x\n\n', source))).toBe(readPage(open(`x\n\n${source}`)))
  })

  test.each([
    ['keeps lines and stanzas', '', 'a\nb\n\nc', 'a  \nb\n\nc'],
    ['keeps indentation', '', 'a\n  b\n\n\tc', `a  \n&nbsp;&nbsp;b\n\n${'&nbsp;'.repeat(4)}c`],
    ['keeps the lines of verse with emphasis', '', 'a *b*\n  c', 'a *b*  \n&nbsp;&nbsp;c'],
    ['keeps tags and labels visible', '', '<div>\n\n[Note]: x', '\\<div>\n\n\\[Note]: x'],
    [
      'keeps tags and labels visible in Markdown',
      '',
      '*a* <T>\n\n[Note]: x',
      '*a* \\<T>\n\n\\[Note]: x',
    ],
    ['has a divider below a line', '', 'a\n---\nb', 'a\n\n---\n\nb'],
    ['has a divider below a line of Markdown', '', '*a*\n---\nb', '*a*\n\n---\n\nb'],
    ['has a list between lines', '', 'Buy:\n- a\n- b\nc\nd', 'Buy:\n\n- a\n- b\n\nc  \nd'],
    [
      'keeps an indented stanza after emphasis',
      '',
      '*a*\n\n    b',
      `*a*\n\n${'&nbsp;'.repeat(4)}b`,
    ],
    ['becomes code if it is a program', '', '# a\nb = 1\nf(b)', '```\n# a\nb = 1\nf(b)\n```'],
    ['has indented code', '', 'Run\n\n    npm ci', 'Run\n\n```\nnpm ci\n```'],
    ['has tab-separated cells', '', 'a\tb\nc\td\n', table('c')],
    ['keeps the asterisks of a product', '', '2*3*4', '2\\*3\\*4'],
    ['keeps the asterisks of a URL', '', 'https://a.example/2*3', 'https://a.example/2*3'],
    ['continues inline code', '`a‸b`', '2*3', '`a2*3b`'],
    ['does not continue a link', '[a](/x)', ' b', '[a](/x) b'],
    ['stays in a quote', '> x', 'a\nb', '> xa  \n> b'],
    ['adds only its first line to a heading', '## x', 'a\nb', '## xa\n\nb'],
    ['goes above a heading', '## ‸x', 'a\n\nb', 'a\n\nb\n\n## x'],
    ['stays in a cell', table('‸'), '- 1|\n- 2', table('- 1\\|<br>- 2')],
    ['adds a list item for each line', '- x\n- ', 'a\nb', '- x\n- a\n- b'],
    ['adds a list item for each bullet', '- x\n- ', '• a\n\n• b\n', '- x\n- a\n- b'],
    ['adds tasks to a task list', '- [x] x', 'a\nb', '- [x] xa\n- [ ] b'],
    ['renumbers no later item', '1. ‸x‸\n2. y', '- a\n- b', '1. a\n2. b\n2. y'],
    ['joins a list', '1. ‸x‸\n\nz', '- **a**\n  - b\n- c', '1. **a**\n   - b\n2. c\n\nz'],
    ['keeps its spaces in a list item', '- a‸c', ' - b ', '- a - b c'],
    ['splits a paragraph with a list', 'x‸y', '- a\n- b', 'x\n\n- a\n- b\n\ny'],
    [
      'reuses an identical footnote',
      'a[^1]‸\n\n[^1]: x',
      'b[^1]\n\n[^1]: x',
      'a[^1]b[^1]\n\n[^1]: x',
    ],
    ['goes below an image', image, 'a', `${image}\n\na`],
    ['leaves no blank line below an image', 'a‸\n\nb', image, `a\n\n${image}\n\nb`],
    [
      'renames a footnote whose label is in use',
      'a[^1]‸\n\n[^1]: x',
      'b[^1]\n\n[^1]: y',
      'a[^1]b[^new]\n\n[^1]: x\n\n[^new]: y',
    ],
  ])('%s', (_, source, text, expected) => {
    expect(maskNewLabels(paste(source, text).markdown.trimEnd())).toBe(expected)
  })
})

test.each([
  ['part of a span with both delimiters', '**a‸b** c‸', '**b** c'],
  ['unformatted text without escapes', '‸2\\*3\\*4\\\nb‸', '2*3*4\nb'],
  ['code without its fence', '```\n‸a\nb‸\n```', 'a\nb'],
  ['the end of a code block and the next block without a fence', '```\na‸b\n```\n\nc‸', 'b\n\nc'],
  ['a word without its list marker', '- a ‸b‸', 'b'],
  ['a reference with its footnote', '‸a[^1]‸ b\n\n[^1]: c', 'a[^1]\n\n[^1]: c'],
  ['list items as a list', '- ‸a\n- b‸', '- a\n- b'],
])('copies %s', (_, source, expected) => {
  const { selection, doc } = open(source).state
  expect(serializeSlice(includeFootnotes(selection.content(), doc))).toBe(expected)
})

test.each([
  ['typing before an image starts a paragraph', `‸${image}`, 'ab', `ab\n\n${image}`],
  ['typing after an image starts a paragraph', image, 'ab', `${image}\n\nab`],
  ['typing does not replace a selected image', image, '⟨ArrowLeft⟩a', `${image}\n\na`],
  ['Backspace below an image first selects it', `${image}\n\n‸a`, '⟨Backspace⟩', `${image}\n\na`],
  ['a second Backspace removes the image', `${image}\n\n‸a`, '⟨Backspace⟩⟨Backspace⟩', 'a'],
  ['Delete above an image first selects it', `a‸\n\n${image}`, '⟨Delete⟩', `a\n\n${image}`],
  ['Backspace does not join an image to text', `a\n\n‸${image}`, '⟨Backspace⟩b', `ab\n\n${image}`],
  ['Backspace joins images into a gallery', `${image}\n\n‸${image}`, '⟨Backspace⟩', image + image],
  [
    'a deleted selection does not join text to an image',
    `${image}‸\n\na‸b`,
    '⟨Delete⟩',
    `${image}\n\nb`,
  ],
  [
    'a replaced selection does not join an image to text',
    `a‸b\n\n‸${image}`,
    'cd',
    `acd\n\n${image}`,
  ],
  [
    'Backspace does not join text to an embed',
    'https://vimeo.com/1\n\n‸a',
    '⟨Backspace⟩',
    'https://vimeo.com/1\n\na',
  ],
  ['Up selects an image after its caption', `${image}\n\na`, '⟨ArrowUp⟩⟨ArrowUp⟩⟨Delete⟩', 'a'],
  [
    'Down goes from a selected image to its caption',
    `a‸\n\n${image}\n\nc`,
    '⟨ArrowDown⟩⟨ArrowDown⟩b',
    'a\n\n![Loaf](/media/a.jpg "b")\n\nc',
  ],
  ['Delete removes an image within text', `a ‸${image}b`, '⟨Delete⟩', 'a b'],
])('%s', (_, source, keys, expected) => {
  expect(open(source).type(keys).markdown).toBe(expected)
})

describe('links', () => {
  test.each([
    ['www.example.org', 'https://www.example.org'],
    [' example.org/a?b ', 'https://example.org/a?b'],
    ['https://https://example.org', 'https://example.org'],
    ['ann@example.org', 'mailto:ann@example.org'],
    ['/posts/a', '/posts/a'],
    ['https://', undefined],
    ['rye bread', undefined],
    ['javascript:alert(1)', undefined],
  ])('completes %j to %j', (input, url) => {
    expect(completeUrl(input)).toBe(url)
  })

  test('changes or removes the link at the caret, and keeps its title and formatting', () => {
    const edit = (change: typeof removeLink): string => {
      const editor = open('[a‸ **b**](/old "T")')
      editor.dispatch(change(editor.state))
      return editor.markdown
    }
    expect([
      edit((state) => setLink(state, '/a (b)')),
      edit((state) => setLink(state, '/x', '*c]')),
      edit(removeLink),
    ]).toEqual(['[a **b**](</a (b)> "T")', '[\\*c\\]](/x "T")', 'a **b**'])
  })
})

test('the cover is the first image that is not code or an embed, and is removed with its link', () => {
  const before = 'See `![](/b.jpg)`\n\n![](https://youtu.be/jNQXAC9IVRw)\n\n'
  const source = `${before}[![A \\[b\\]](/a.jpg "The \\"best\\"")](/x)\n\nEnd`
  const cover = findImages(source)[0]!
  const { from, to } = removeImage(source, cover)
  expect([cover.url, source.slice(0, from) + source.slice(to)]).toEqual(['/a.jpg', `${before}End`])
})

test('extracts embedded images from pasted HTML, and skips damaged ones', async () => {
  const damaged = '<img src="data:image/png;base64,%%">'
  const { html, files } = extractImages(
    `<!-- <img src=x> -->${damaged}<img alt="a > b" src='data:image/png;base64,YQ=='><img src="file:///b">`,
    () => '{\\pict\\pngblip 62}',
  )
  expect(html).toBe(`${damaged}<img alt="a > b" src='pasted:1'><img src="pasted:2">`)
  expect(await Promise.all(files.map(async (file) => file?.text()))).toEqual([undefined, 'a', 'b'])
})
