/** Conversion may lose formatting, but never changes a word, a number or anything outside the paste. */

import * as fc from 'fast-check'
import { Slice, type Node } from 'prosemirror-model'
import type { EditorView } from 'prosemirror-view'
import { describe, expect, test } from 'vitest'

import { escapeHtml, unescapeHtml } from '../../../../../../src/common/encoding/text.ts'
import {
  createPastedPattern,
  pastedToMarkdown,
} from '../../../../../../src/import-export/import/html/pasted.ts'
import {
  clearSelection,
  clipboard,
} from '../../../../../../src/web/browser/rich-text/content/clipboard.ts'
import { insertBlocks } from '../../../../../../src/web/browser/rich-text/content/insert-blocks.ts'
import {
  canStaySource,
  pasteBlocks,
  fillCells,
  planCellPaste,
  planCodePaste,
  planSourcePaste,
} from '../../../../../../src/web/browser/rich-text/content/paste-blocks.ts'
import { keepsText } from '../../../../../../src/web/browser/rich-text/content/paste-check.ts'
import { maskMarkup } from '../../../../../../src/web/browser/rich-text/content/pasted-markup.ts'
import {
  convertText,
  readConvertedHtml,
} from '../../../../../../src/web/browser/rich-text/content/pasted-text.ts'
import {
  isCellRange,
  parsePlainText,
  stripTags,
} from '../../../../../../src/web/browser/rich-text/content/plain-text.ts'
import { applyChanges } from '../../../../../../src/web/browser/rich-text/markdown/changes.ts'
import { parseMarkdown } from '../../../../../../src/web/browser/rich-text/markdown/parse.ts'
import { HeadlessEditor, maskNewLabels } from '../../../../../support/headless-editor.ts'
import { isFullRun } from '../../../../../support/rounds.ts'

interface Clipboard {
  readonly text: string
  readonly html?: string
}

function convert({ text, html = '' }: Clipboard): readonly Node[] | undefined {
  const markdown = pastedToMarkdown(html)
  const content = markdown ? readConvertedHtml(markdown, createPastedPattern(html, text)) : text
  return typeof content === 'string' ? convertText(content) : content
}

/** Both functions follow the steps of `editor/paste.ts`. `‸` marks the caret. */
function pasteInRichText(post: string, copied: Clipboard) {
  const editor = new HeadlessEditor(post)
  const { tr } = editor.state
  const position = clearSelection(tr)
  const range = insertBlocks(tr, { from: position, to: position }, parsePlainText(copied.text))
  editor.dispatch(tr)
  const isConverted = pasteBlocks(editor, range, convert(copied) ?? [])
  return { markdown: editor.markdown, isConverted }
}

function insertSource(post: string, text: string) {
  const from = post.indexOf('‸')
  return [post.replace('‸', () => text), { from, to: from + text.length }] as const
}

function pasteInMarkdown(post: string, copied: Clipboard) {
  const [source, range] = insertSource(post, copied.text)
  const converted = planSourcePaste(source, range, convert(copied) ?? [])
  const plan = converted ?? planSourcePaste(source, range, parsePlainText(copied.text))
  return {
    markdown: applyChanges(source, plan?.changes ?? []),
    isConverted: converted !== undefined,
  }
}

const modes = [
  ['rich text', pasteInRichText],
  ['Markdown', pasteInMarkdown],
] as const
const render = (markdown: string): string => new HeadlessEditor(markdown).html

/** The words on the published page, with the numbers that a browser gives to list items. */
function readWords(markdown: string): string {
  const counters: number[] = []
  const text = render(markdown).replace(/<(\/?\w+)[^>]*>/g, (tag, name: string) => {
    if (name === 'ol') counters.push(Number(/start="(\d+)"/.exec(tag)?.[1] ?? 1))
    if (name === 'ul') counters.push(NaN)
    if (name === '/ol' || name === '/ul') counters.pop()
    if (name === 'li' && !Number.isNaN(counters.at(-1)))
      return ` ${counters[counters.length - 1]!++}. `
    return /^\/?(?:a|em|strong|del|code|span)$/.test(name) ? '' : ' '
  })
  return unescapeHtml(text).replace(/\s+/g, ' ').trim()
}

/** The same content as Markdown, as HTML with its plain text, and as the words that a reader must see. */
type Sample = Readonly<Record<'markdown' | 'html' | 'text' | 'words', string>>

const literal = (text: string): Sample => ({
  markdown: text,
  html: escapeHtml(text),
  text,
  words: text,
})

function join(samples: readonly Sample[], separator: string, tag = ''): Sample {
  const all = (key: keyof Sample, between: string) => samples.map((each) => each[key]).join(between)
  return {
    markdown: all('markdown', separator),
    html: all('html', tag),
    text: all('text', separator),
    words: all('words', ' '),
  }
}

const wrap = (sample: Sample, tag: string, opening = '', closing = ''): Sample => ({
  ...sample,
  markdown: opening + sample.markdown + closing,
  html: `<${tag}>${sample.html}</${tag.split(' ')[0]}>`,
})

const literals =
  String.raw`7 45 12*8*3 2**8 w*h*d Leser*innen src/*.ts *.png \\nas\.cache ..\_old a_b_c __init__
  -4 +49 >5 #3 $5 [1] [^a] f[0](x) List<T> <b> </div> R&D 5~9 日本`.split(/\s+/)
const word = fc.constantFrom('rye', 'Öl', '250').map(literal)
const several = <T>(item: fc.Arbitrary<T>, minLength = 1) =>
  fc.array(item, { minLength, maxLength: 3 })
const formats = [
  ['b', '**', '**'],
  ['i', '*', '*'],
  ['code', '`', '`'],
  ['a href="https://b.example/"', '[', '](https://b.example/)'],
] as const
const phrase = several(
  fc.oneof(
    word,
    { arbitrary: fc.constantFrom(...literals).map(literal), weight: 2 },
    fc
      .tuple(word, fc.constantFrom(...formats))
      .map(([each, [tag, opening, closing]]) => wrap(each, tag, opening, closing)),
  ),
).map((words) => join(words, ' ', ' '))

const numberedList = fc
  .tuple(several(phrase, 2), fc.constantFrom(3, 4, 9), fc.constantFrom(1, 1, -1, 7))
  .map(([phrases, start, step]) => {
    const items = phrases.map((each, index) => {
      const number = start + index * step
      const item = wrap(each, step > 1 ? `li value="${number}"` : 'li', `${number}. `)
      return { ...item, text: `${number}. ${each.text}`, words: `${number}. ${each.words}` }
    })
    return wrap(join(items, '\n'), `ol start="${start}"${step < 0 ? ' reversed' : ''}`)
  })

const table = fc
  .tuple(phrase, phrase, fc.oneof(phrase, fc.constant(literal('f(a|b)'))), phrase)
  .map((phrases) => {
    const cells = phrases.map((each) => wrap(each, 'td', '| '))
    const header = wrap(join(cells.slice(0, 2), ' '), 'tr', '', ' |\n|---|---|')
    return wrap(join([header, wrap(join(cells.slice(2), ' '), 'tr', '', ' |')], '\n'), 'table')
  })

const content = several(
  fc.oneof(
    several(phrase).map((lines) => wrap(join(lines, '\n', '<br>'), 'p')),
    several(phrase).map((lines) =>
      join(
        lines.map((line) => wrap(line, 'span style="display: block"')),
        '\n',
      ),
    ),
    phrase.map((each) => wrap(each, 'h2', '## ')),
    phrase.map((each) => wrap(join([literal('Said'), each], ' ', ' '), 'blockquote', '> ')),
    several(phrase, 2).map((lines) => wrap(wrap(join(lines, '\n  ', '<br>'), 'li', '- '), 'ul')),
    phrase.map(({ text }) => wrap(literal(text), 'pre', '```\n', '\n```')),
    several(phrase, 2).map((items) =>
      wrap(
        join(
          items.map((item) => wrap(item, 'li', '- ')),
          '\n',
        ),
        'ul',
      ),
    ),
    word
      .map((each) => wrap(each, 'p', '[see ', '][1]\n\n[1]: https://b.example/'))
      .map((each) => ({ ...wrap(literal(`see ${each.text}`), 'p'), markdown: each.markdown })),
    numberedList,
    table,
  ),
)
  .map((blocks) => join(blocks, '\n\n'))
  .filter(({ markdown }) => markdown.split('[1]:').length < 3)

const targets = {
  'an empty paragraph': 'Left\n\n&nbsp;‸\n\nright',
  'a paragraph': 'Left ‸ right',
  'bold text': '**Left ‸ right**',
  'a heading': '## Left ‸ right',
  'a quote': '> Left ‸ right',
  'a callout': '> [!NOTE]\n> Left ‸ right',
  'a nested list': '- One\n  - Left ‸ right\n- Two',
  'a task': '- [x] Left ‸ right',
  'a numbered list': '101. Left ‸ right',
  'a paragraph between numbered lists': '1. One\n\n&nbsp;‸\n\n1. Two',
  'a cell': '| A | B |\n| --- | --- |\n| Left ‸ right | 8 |\n| C | D |',
  'a caption': '<figure><img src="/a.png" alt=""><figcaption>Left ‸</figcaption></figure>',
  'a footnote': 'Note[^b]\n\n[^b]: Left ‸ right',
}
const rest = '\n\nThe [mill][1] costs $9 * 2.[^a]\n\n[1]: https://a.example/\n\n[^a]: Net.'

describe.each(modes)('pasting in %s', (_, paste) => {
  test.each(Object.entries(targets).map(([name, target], seed) => [name, target, seed] as const))(
    'generated content keeps its words in %s',
    async (_name, target, seed) => {
      const post = target + rest
      // Items that are added to the target's list get numbers or checkboxes of their own, and flattened ones keep bullets.
      const read = (markdown: string): string =>
        readWords(markdown).replace(/\b1[01]\d\. |[☐•-] /g, '')
      const template = read(post.replace('‸', 'PASTE'))
      const findRest = (markdown: string) => /<p>The .*?<\/p>/.exec(render(markdown))?.[0]
      const restHtml = findRest(post)
      const numRuns = isFullRun ? 100 : 4
      let conversions = 0
      const property = fc.property(content, fc.boolean(), (sample, isHtml) => {
        const copied = isHtml ? sample : { text: sample.markdown }
        const { markdown, isConverted } = paste(post, copied)
        conversions += Number(isConverted)
        const words = isConverted
          ? sample.words
          : copied.text.replace(/\s+/g, ' ').replaceAll('- ', '')
        expect(read(markdown), markdown).toBe(template.replace('PASTE', () => words))
        expect(findRest(markdown)).toBe(restHtml)
      })
      await fc.assert(property, { numRuns, ...(isFullRun ? {} : { seed }) })
      expect(conversions).toBeGreaterThan(numRuns * 0.7)
    },
  )

  test.each([
    '2. April\n9. April',
    '3) ready\n\n2) steady',
    '> 8 years: €4\n< 8 years: free',
    '# of beds: 2\n# of baths: 1',
    '# Build\necho `pwd`',
    '1. > 8 years\n2. # of beds',
    'Call __init__ or __add__(a)',
    '01. Intro\n02. Theme',
    '1989. The wall fell.\nSo it began.',
    '+ light\n- slow',
    '+ light\n+ small\n\nBut:\n- slow',
    '+ 2 eggs\n+ 1 yolk',
    'D:\\My Files\\_new\\*.txt',
    'Match \\d+\\.\\d+\\* here ¯\\_(ツ)_/¯',
    'In 1999[1][2].\n\n[1]: https://a.example\n[2]: https://b.example',
    'See [Smith].\n\n[Smith]: unpublished',
    '<span class=a> and <script>b</script>',
  ])('keeps every character of %j, alone and beside Markdown', (text) => {
    const words = text.replace(/\s+/g, ' ')
    expect(readWords(paste('‸', { text }).markdown)).toBe(words)
    expect(readWords(paste('‸', { text: `**New**\n\n${text}` }).markdown)).toBe(`New ${words}`)
  })

  test.each([
    ['keeps the first days of months', '‸', '1. ledna\n\n1. Juli', '1\\. ledna\n\n1\\. Juli'],
    ['counts up a list of ones', '‸', '1. a\n\n1. b', '1. a\n2. b'],
    ['continues a numbered list', '1. a‸', '2. b\n3. c', '1. a\n2. b\n3. c'],
    ['does not join an item to a number', '- 4‸', '- 5\n- 6', '- 4\n- 5\n- 6'],
    [
      'leaves no gap in a split list',
      '1. a\n2. b\n3. ‸\n4. c',
      '7. x\n8. y',
      '1. a\n2. b\n\n7) x\n8) y\n\n3. c',
    ],
    [
      'keeps the lines of an item',
      '‸',
      '1. a\n   b\n2. c\n   a. d',
      '1. a  \n   b\n2. c  \n   a. d',
    ],
    ['keeps the lines of a formatted item', '‸', '- **a**\n  b\n- c', '- **a**  \n  b\n- c'],
    ['keeps a surplus cell', '‸', '| a |\n|---|\n| b | 5 |', '| a |\n| --- |\n| b \\| 5 |'],
    [
      'keeps a pipe in code',
      '‸',
      'a | b\n-|-\n`c|d` | 5',
      '| a | b |\n| --- | --- |\n| `c\\|d` | 5 |',
    ],
    [
      'keeps an unused footnote out of the one above',
      '‸',
      'a[^1]\n\n[^1]: b\n[^2]: c',
      'a[^1]\n\n\\[^2]: c\n\n[^1]: b',
    ],
    ['escapes with backslashes', '‸', '*a* 2*3 D:\\b\\.c', '*a* 2\\*3 D:\\b\\\\.c'],
    ['escapes a source block with backslashes', '‸', 'Size\n: 2*3*4', 'Size\n: 2\\*3\\*4'],
    ['escapes no asterisk in HTML', '‸', '## a\n\n<div>2*3</div>', '## a\n\n<div>2*3</div>'],
    ['keeps dates in items', '‸', '- 2. Mai\n- 9. Mai', '- 2\\. Mai\n- 9\\. Mai'],
    ['keeps signs in items', '‸', '## **a**\n\n- > 5\n- # of b', '## **a**\n\n- \\> 5\n- \\# of b'],
    ['reads underscores as bold', '‸', 'a __bold__ b', 'a __bold__ b'],
    ['closes a fence', 'a‸\n\nb', '```\nc', 'a\n\n```\nc\n```\n\nb'],
    ['does not link existing text', '[x] ‸', '[a][x]\n\n[x]: /a', '[x] [a](/a)'],
    [
      'converts a linked reference image',
      '‸',
      '[![a][b]][c]\n\n[b]: /b\n[c]: /c',
      '[![a](/b)](/c)',
    ],
    [
      'does not give existing text a footnote',
      'a[^1] ‸',
      'b[^1]\n\n[^1]: c',
      'a[^1] b[^new]\n\n[^new]: c',
    ],
    [
      'does not define an existing abbreviation',
      'PM ‸',
      '*a*\n\n*[PM]: b',
      'PM *a*\n\n\\*\\[PM]: b',
    ],
    ['leaves the heading below it', '‸## a', '- b\n- c', '- b\n- c\n\n## a'],
  ])('%s', (_title, post, text, expected) => {
    expect(maskNewLabels(paste(post, { text }).markdown.trimEnd())).toBe(expected)
  })

  test.each([
    [{ text: 'Low\n- 5\n- 3' }, 'Low - 5 - 3'],
    [{ text: '- [x] a\n- [ ] b' }, '- ☑ a - ☐ b'],
    [{ text: '5\n3', html: '<ul><li>5<li>3</ul>' }, '• 5 • 3'],
  ])('keeps the list markers of %j in a cell and a caption', (copied, words) => {
    for (const post of [targets['a cell'], '![](/a.png "Left ‸ right")'])
      expect(readWords(paste(post, copied).markdown)).toContain(`Left ${words} right`)
  })

  test('formats a list in a caption', () => {
    const { markdown } = paste('![](/a.png "Left‸ right")', { text: '3. **a**\n4. b' })
    expect(markdown).toContain('Left<br>3. <strong>a</strong><br>4. b right')
  })

  test.each([
    { text: 'Set $n$ or $PATH$' },
    { text: 'Set $n$', html: '<b>Set</b> $n$' },
    { text: '# setup' },
  ])('does not take one weak sign for Markdown: %j', (copied) => {
    expect(readWords(paste('‸', copied).markdown)).toBe(copied.text)
  })

  test('does not turn existing text into a formula', () => {
    expect(readWords(paste('Use $Id$.\n\nb\n\nc\n\n‸', { text: '$x^2$' }).markdown)).toBe(
      'Use $Id$. b c $x^2$',
    )
  })
})

test('generated text cannot close the code block that it is pasted into', async () => {
  const property = fc.property(content, ({ markdown }) => {
    const [source, range] = insertSource('```\nLeft\n‸\n```\n\n*right*', '')
    const result = applyChanges(source, planCodePaste(source, range, markdown)!.changes)
    expect(readWords(result)).toBe(`Left ${markdown.replace(/\s+/g, ' ')} right`)
  })
  await fc.assert(property, { numRuns: 20, seed: 1 })
})

test('a clipboard with only HTML gets plain text with its lines and indentation', () => {
  const html = '<style>p {}</style><p>a\n<b>4</b>5</p> <p>6 &lt;</p><pre>b\n  c</pre>'
  expect(stripTags(html).trim()).toBe('a 45\n6 <\nb\n  c')
})

test.each([
  ['joined words', '<b>4</b><span>5</span>', '4\n5', '**4**5', '**4** 5'],
  ['a split word', '<b>4</b>5', '45', '**4** 5', '**4**5'],
  ['a lost sign', '<p>-4</p>', '', '4', '-4'],
  ['a changed number', '<ol start=3><li>a</ol>', 'a', '1. a', '3. a'],
  ['a lost word', '<p>a b</p><button>Copy</button>', 'A B\nCopy', 'a', 'a b'],
  ['swapped words', '<a href="/x">a</a> b', '[a](/x) b', 'b a', '[a](/x) b'],
  ['a word missing from the HTML', '<b>a</b>', 'a b', '**a**', '**a** b'],
])('rejects converted HTML with %s', (_, html, text, wrong, right) => {
  const pattern = createPastedPattern(html, text)
  expect(readConvertedHtml(wrong, pattern)).toBeUndefined()
  expect(readConvertedHtml(right, pattern)).toBeDefined()
})

test.each([
  [true, 'a\n\n‸\n\nb', '# c\n\n* d [e][1]\n\n[1]: /e'],
  [true, '[a](‸)', '/b "c d"'],
  [true, '[a][1]\n\n‸', '[1]: /a'],
  [true, '1. a\n‸2. b', '2. c\n'],
  [true, '| a | b |\n|---|---|\n‸', '| c | d |'],
  [false, '| a | b |\n|---|---|\n| ‸ | c |', 'd|e'],
  [true, '‸', '## A\n\n1. [b](/b)\n1. un*believ*able\n2. c'],
  [true, '‸', '# notes\n\n* _a_\nb \\* $c$'],
  [true, '‸', '<div>a</div>\n<script src="/a.js"></script>'],
  [true, '`a ‸`', '2*3*4'],
  [true, '1. a\n1. b\n‸', '1. c'],
  [false, '‸', '2. April\n9. April'],
  [false, '‸', '*Only* 2*3*4'],
  [false, '‸', '> 8 years'],
  [true, '‸', '*a* and __bold__'],
  [true, '- a ‸b', 'c\n- d'],
  [false, '> a ‸b', 'c\n\nd'],
  [false, 'a[^1]\n\n[^1]: b ‸c', 'd\n\ne'],
  [false, 'a[^1]\n\n[^1]: b ‸', 'd\n\ne'],
  [false, '‸', '## A\n\n| a |\n|---|\n| b | c |'],
  [false, '1. a\n\n‸', '6. b\n7. c'],
  [false, '1. a\n‸', '6. b\n7. c'],
  [false, '‸\n\na', '```\nb'],
  [false, '‸\n\na', '<!-- b'],
  [false, '‸\n\na', 'the <b> tag'],
  [false, '‸\n\n1. a', '5. b'],
  [false, '[a][1]\n\n[1]: /a\n\n‸', '[b][1]\n\n[1]: /b'],
  [false, '‸\n\na[^1]\n\n[^1]: b', 'c[^1]\n\n[^1]: d'],
])('source stays as it is (%s) in %j: %j', (expected, post, text) => {
  expect(canStaySource(...insertSource(post, text))).toBe(expected)
})

test.each(['[1]: /other', '<!-- draft', '7. b'])(
  'content from another post changes no existing text: %j',
  (source) => {
    const existing = '1. [a][1]\n\n[1]: /a'
    const editor = new HeadlessEditor(`Top‸\n\n${existing}`, [clipboard])
    editor.paste(new Slice(parseMarkdown(`New\n\n${source}`).content, 0, 0))
    expect(editor.html).toContain('New')
    expect(editor.html).toContain(render(existing))
  },
)

test.each([
  [true, 'a\tb\n', ''],
  [true, '"a\nb"\tc\nd\t', ''],
  [true, '1.\ta', '<style>td {}</style><table><tr><td>1.<td>a</table>'],
  [true, 'a\nb', '<table><tr><td>a</td></tr><tr><td>b</td></tr></table>'],
  [false, '▪\ta\no\tb', ''],
  [false, '(a)\tb\n1.2.\tc', ''],
  [false, 'a\t', ''],
  [false, 'Dear Jo,\nprice:\t5', ''],
  [false, 'a\tb', '<p>a\tb</p>'],
  [false, 'a\nb\tc', '<p>a</p><table><tr><td>b<td>c</table>'],
])('a paste fills cells (%s) with the text %j and the HTML %j', (expected, text, html) => {
  expect(isCellRange(text, html)).toBe(expected)
})

test('generated plain text keeps its words as source, or is escaped with backslashes', async () => {
  const start = fc.constantFrom('', '> 5 ', '# of ', '4. ', '12. ')
  const line = fc
    .tuple(start, fc.constantFrom(...literals))
    .map(([sign, text]) => `${sign}rye ${text}`)
  const property = fc.property(several(line), (lines) => {
    const text = lines.join('\n')
    const markdown = canStaySource(...insertSource('‸', text))
      ? text
      : pasteInMarkdown('‸', { text }).markdown
    expect(readWords(markdown)).toBe(lines.join(' '))
    expect(markdown).not.toContain('&#')
  })
  await fc.assert(property, isFullRun ? { numRuns: 500 } : { numRuns: 40, seed: 1 })
})

test.each([
  '| a |\n|---|\n| b | 5 |',
  '> | a |\n> |---|\n> | b | 5 |',
  "import a from 'b'",
  '[unused]: /a',
  '2. a\n9. b\n\n   <div>c</div>',
])('the check rejects a source block whose text the page changes: %j', (source) => {
  expect(keepsText(maskMarkup(source), parseMarkdown(source).children)).toBe(false)
})

test.each([
  ['1. a\n2. ‸b\n3. c‸', '‸', '2. b 3. c'],
  ['- a\n\n  4. b\n  5. ‸c\n  6. d‸', '‸', '5. c 6. d'],
  ['1. a\n2. ‸b\n\nc‸', '‸', '2. b c'],
  ['1. a\n2. ‸b\n3. c‸', '7. x\n8. ‸', '7. x 8. b 9. c'],
])('items copied from %j into %j show %j', (source, target, words) => {
  const { state } = new HeadlessEditor(source)
  const slice = clipboard.props.transformCopied!.call(clipboard, state.selection.content(), {
    state,
  } as EditorView)
  expect(readWords(new HeadlessEditor(target, [clipboard]).paste(slice).markdown)).toBe(words)
})

test.each([
  ['x', 'a\t1\nb\t2\nc\t3', 'A B a 1 b 2 c 3'],
  ['x', '1.\ta\n2.\tb', 'A B 1. a 2. b'],
  ['x', '1\n2\n', 'A B 1 C 2 D'],
  ['', 'a\nb\n', 'A B a C b D'],
  ['x', 'a\nb\n', undefined],
  ['', '- a\n- b\n', undefined],
])('above the cell %j, both modes fill a table with %j as %j', (below, text, words) => {
  const post = `| A | B |\n|---|---|\n| ‸ | C |\n| ${below} | D |`
  const editor = new HeadlessEditor(post)
  const tr = fillCells(editor.state, text, '')
  if (tr) editor.dispatch(tr)
  expect(tr && readWords(editor.markdown)).toBe(words)
  const [source, range] = insertSource(post, '')
  const plan = planCellPaste(source, range, text, '')
  expect(plan && readWords(applyChanges(source, plan.changes))).toBe(words)
})
