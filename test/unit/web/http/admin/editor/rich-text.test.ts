/** What keys and commands do to the Markdown source. */

import { describe, expect, test } from 'vitest'

import { setSourceMode } from '../../../../../../src/web/browser/markdown/editing-state.ts'
import { findCover, formatImage } from '../../../../../../src/web/browser/markdown/images.ts'
import { readLink, removeLink, setLink } from '../../../../../../src/web/browser/markdown/links.ts'
import { copySelection } from '../../../../../../src/web/browser/markdown/rich-input.ts'
import { completeUrl } from '../../../../../../src/web/browser/markdown/syntax.ts'
import { renderPostMarkdown } from '../../../../../../src/content/markdown/markdown.ts'
import { HeadlessEditor } from '../../../../../support/headless-editor.ts'

const image = '![Loaf](/media/a.jpg "Fresh")'
const render = (source: string): string => renderPostMarkdown(source, { math: true })

test.each([
  ['Enter starts a paragraph', '', 'a\nb', 'a\n\nb'],
  ['two Enters start one paragraph', '', 'a\n\nb', 'a\n\nb'],
  ['Enter after a price starts a paragraph', '', '$5\n⟨strong⟩$6', '$5\n\n**$6**'],
  ['Enter splits bold text', '**a‸ b**', '\n', '**a**\n\n**b**'],
  ['Enter splits a list item', '1. a‸b', '\n', '1. a\n2. b'],
  ['Enter before a heading keeps the heading', '## ‸a', '\n', '\n\n## a'],
  ['Enter in an empty item ends the list', '- a‸\n- c', '\n\nb', '- a\n\nb\n\n- c'],
  ['Enter continues and ends a task list', '- [x] a', '\nb\n\nc', '- [x] a\n- [ ] b\n\nc'],
  ['Enter continues and ends a quote', '', '⟨quote⟩a\nb\n\nc', '> a\n>\n> b\n\nc'],
  ['Shift+Enter breaks the line', '', 'a⟨ShiftEnter⟩b', 'a  \nb'],
  ['Shift+Enter stays in a list item', '- a', '⟨ShiftEnter⟩b\nc', '- a  \n  b\n- c'],
  ['Shift+Enter adds a line between two lines', 'a‸  \nc', '⟨ShiftEnter⟩b', 'a  \nb  \nc'],
  ['retyping a line keeps it a line', 'a  \nb‸  \nc', '⟨Backspace⟩x', 'a  \nx  \nc'],
  ['Backspace undoes Shift+Enter', 'a', '⟨ShiftEnter⟩⟨Backspace⟩b', 'ab'],
  ['Backspace undoes Enter', 'a‸\n\nc', '\n⟨Backspace⟩b', 'ab\n\nc'],
  ['typing between paragraphs adds a paragraph', 'a\n‸\nc', 'b', 'a\n\nb\n\nc'],
  ['typing over a triple click keeps the paragraph', '‸a\n‸\nc', 'b', 'b\n\nc'],
  ['Backspace between paragraphs keeps them apart', 'a\n‸\nb', '⟨Backspace⟩', 'a\n\nb'],
  ['Backspace joins paragraphs', 'a\n\n**‸b**', '⟨Backspace⟩', 'a**b**'],
  ['Backspace turns a heading into a paragraph', '## ‸a', '⟨Backspace⟩', 'a'],
  ['Backspace leaves a code fence alone', '```\na\n```\n\n‸b', '⟨Backspace⟩', '```\na\n```\n\nb'],
  ['bold excludes a trailing space', '', '⟨strong⟩Tip: ⟨strong⟩wait', '**Tip:** wait'],
  ['bold continues across spaces', '', '⟨strong⟩a b c', '**a b c**'],
  ['bold without text leaves no delimiters', 'a', '⟨strong⟩', 'a'],
  ['bold uses HTML where Markdown cannot', '‸Tip:‸wait', '⟨strong⟩', '<strong>Tip:</strong>wait'],
  ['bold works in a table cell', '| a |\n| - |\n| ‸ |', '⟨strong⟩b c', '| a |\n| - |\n| **b c** |'],
  ['italic after bold keeps the bold', '‸a‸', '⟨strong⟩⟨em⟩', '***a***'],
  ['formatting keeps other notation', '__a__ x _b_ ‸c‸', '⟨strong⟩', '__a__ x _b_ **c**'],
  ['removing code escapes its text', '`‸*a*‸`', '⟨code⟩', '\\*a\\*'],
  ['deleting the last bold character removes the delimiters', 'a **b**', '⟨Backspace⟩', 'a '],
  ['Backspace after a link shortens its text', '[ab](/x)', '⟨Backspace⟩', '[a](/x)'],
  ['an exclamation mark before a link makes no image', 'a‸[b](/x)', '!', 'a\\![b](/x)'],
  ['Backspace corrects Markdown that was just typed', '', '[a](/x)⟨Backspace⟩y)', '[a](/xy)'],
  ['Backspace removes a whole image', `a\n\n${image}`, '⟨Backspace⟩', 'a\n\n'],
  ['Delete removes a whole image', `a ‸${image}b`, '⟨Delete⟩', 'a b'],
  ['Backspace below an image first selects it', `${image}\n\n‸a`, '⟨Backspace⟩', `${image}\n\na`],
  ['typing before an image starts a paragraph', `‸${image}`, 'ab', `ab\n\n${image}`],
  ['typing after an image starts a paragraph', image, 'ab', `${image}\n\nab`],
  ['a list is made from lines and paragraphs', '‸a  \nb\n\nc‸', '⟨numbers⟩', '1. a\n2. b\n3. c'],
  ['spaces before an item nest it', '1. a\n2. ‸b', '  ', '1. a\n   1. b'],
  ['an empty item can be nested', '- a', '\n⟨indent⟩b\nc', '- a\n  - b\n  - c'],
  ['Enter in an empty nested item moves it out', '- a\n  - b', '\n\nc', '- a\n  - b\n- c'],
  ['Backspace moves a nested item out', '- a\n  - ‸b\n    c', '⟨Backspace⟩', '- a\n- b\n  c'],
  ['removing a list leaves paragraphs', '‸- a\n- b‸', '⟨list⟩', 'a\n\nb'],
  ['a wrapped paragraph becomes one heading', 'a\nb', '⟨heading⟩', '## a b'],
  ['a typed number replaces the added one', '', '⟨numbers⟩a\n2. b', '1. a\n2. b'],
  ['a typed quote marker replaces the added one', '', '> a\n> b', '> a\n>\n> b'],
  ['indenting a new paragraph starts no code block', '', '    a\n    b', 'a\n\nb'],
  ['indenting an existing paragraph starts no code block', 'a\n\n‸b', '    ', 'a\n\nb'],
  [
    'Enter after a price rating starts a paragraph',
    '',
    'Price: $$\na\n$$$\nb',
    'Price: $$\n\na\n\n$$$\n\nb',
  ],
  ['bold continues after Enter', '', '⟨strong⟩a\nb⟨strong⟩ c', '**a**\n\n**b** c'],
  ['italic continues after Shift+Enter', '', '⟨em⟩a⟨ShiftEnter⟩b', '*a*  \n*b*'],
  ['Backspace removes a superscript with its tags', 'm<sup>2</sup>', '⟨Backspace⟩', 'm'],
  ['Enter splits underlined text', '<u>a‸b</u>', '\n', '<u>a</u>\n\n<u>b</u>'],
  ['headings cycle through two levels', 'a', '⟨heading⟩⟨heading⟩', '### a'],
])('%s', (_, source, keys, expected) => {
  expect(new HeadlessEditor(source).type(keys).text).toBe(expected)
})

test.each(['2*3*4*5', '$5 for 2*3 or 4*5', 'd**n it, d**n it, d**n', 'don`t, won`t, can`t'])(
  'delimiters inside words are published as typed: %j',
  (text) => {
    expect(render(new HeadlessEditor().type(text).text)).toBe(`<p>${text}</p>\n`)
  },
)

const markdown = [
  '| a | b |\n|---|---|\n| 1 | 2 |\n| | 4 |\n\nafter',
  '- a\n- b\n  - c\n  - d\n- e\n\n1. f\n2. g\n\nafter',
  '- [ ] a\n- [x] b\n\n* * *',
  'un*believ*able `2*3*4` [a](/2*3*4) m<sup>2</sup> 是**第 1 名** $2*3*4$',
  '$$ a = b\nc $$',
  '# A\ntext\n\n**b** *c* ***d*** `e` ~~f~~ **g *h* i** _j_, [k](/l "m") \\* <kbd>n</kbd>',
  '``a ` b`` and [**c**](/d_(e)) and **f**g and *a* *b*',
  '```js\nlet a\n\nlet b\n```\nafter',
  'code:\n\n    a\n    b\n\nafter',
  '$$\na*b*c \\\\\n+ d\n$$\n\n$x_1*y*z_2$',
  '\\[\na\n\\]\n\n\\begin{align}\na \\\\\nb\n\\end{align}',
  'a | b\n--- | ---\n1 | 2\n3 | 4\n\nafter',
  'Title\n===\n\nPart\n---\n\n---\n\nafter',
  'Term\n: One\n: Two',
  '**a**  \nb\\\nc',
  '<div>\na\nb\n</div>',
  'a[^1][^2]\n\n[^1]: One note\n[^2]: Another note',
  `${image}\n${image}\n\n${image} beside`,
]

test.each(markdown)('typed Markdown renders as its source does: %j', (source) => {
  expect(render(new HeadlessEditor().type(source).text)).toBe(render(source))
})

test('source mode edits single characters', () => {
  const editor = new HeadlessEditor('**a**').apply({ effects: setSourceMode.of(true) })
  expect(editor.type('⟨Backspace⟩\nb').paste('\nc\nd').text).toBe('**a*\nb\nc\nd')
})

describe('the clipboard', () => {
  test.each([...markdown, '- a\n  b\n- c', 'some *wrapped*\ntext'])(
    'pastes Markdown unchanged: %j',
    (source) => {
      expect(new HeadlessEditor('x\n\n').paste(source).text).toBe(`x\n\n${source}`)
    },
  )

  test.each([
    ['', 'a\nb\n\nc', 'a  \nb\n\nc'],
    ['', 'Buy:\n- a\n- b\nc\nd', 'Buy:\n- a\n- b\n\nc  \nd'],
    ['- ', 'a\nb', '- a\n- b'],
    ['> ', 'a\nb', '> a  \n> b'],
    ['```\n', 'a\nb', '```\na\nb'],
  ])('keeps plain lines apart after %j: %j', (source, text, expected) => {
    expect(new HeadlessEditor(source).paste(text).text).toBe(expected)
  })

  test.each([
    [
      'indented prose as paragraphs',
      '',
      '\tIt rained.\n\n    We left\nearly',
      'It rained.\n\nWe left  \nearly',
    ],
    ['indented code as code', '', 'Run\n\n    npm ci', 'Run\n\n    npm ci'],
    ['a product with its asterisks', '', '2*3*4', '2\\*3\\*4'],
    ['a product into code unchanged', '`a‸b`', '2*3', '`a2*3b`'],
    ['a URL with asterisks unchanged', '', 'https://a.example/2*3', 'https://a.example/2*3'],
    ['paragraphs into a list as items', '- ', '• a\n\n• b\n', '- a\n- b'],
    ['a list into a list', '1. ', '- **a**\n  - b\n- c', '1. **a**\n   - b\n1. c'],
    ['words into a list item with their spaces', '- a‸c', ' - b ', '- a - b c'],
    ['over a whole list without its markers', '‸- x‸', 'a\nb', 'a  \nb'],
  ])('pastes %s', (_, source, text, expected) => {
    expect(new HeadlessEditor(source).paste(text).text).toBe(expected)
  })

  test('copies part of a span with both delimiters', () => {
    expect(copySelection('b** c', new HeadlessEditor('**a‸b** c‸').state)).toBe('**b** c')
  })

  test('moves part of a span by drag and drop', () => {
    const changes = [
      { from: 3, to: 6 },
      { from: 9, insert: '**b**' },
    ]
    expect(new HeadlessEditor('**a‸b**‸ c ').apply({ changes, userEvent: 'move.drop' }).text).toBe(
      '**a** c **b**',
    )
  })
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
    const { state } = new HeadlessEditor('[a‸ **b**](/old "T")')
    const link = readLink(state, state.selection.main)
    const edits = [
      setLink(state, link, '/a (b)'),
      setLink(state, link, '/x', '*c]'),
      removeLink(state, link),
    ]
    expect(edits.map((edit) => state.update(edit).state.sliceDoc())).toEqual([
      '[a **b**](/a%20%28b%29 "T")',
      '[\\*c\\]](/x "T")',
      'a **b**',
    ])
  })
})

test('the cover is the first image outside code, also after typing above it', () => {
  const fields = { url: '/a.jpg', alt: 'A [b]', caption: 'The "best"' }
  const editor = new HeadlessEditor(`‸${formatImage(fields)}`).type('See `![](/b.jpg)`')
  expect(findCover(editor.state)).toMatchObject(fields)
})
