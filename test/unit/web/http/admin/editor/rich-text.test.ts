/** What keys, input rules and commands do to the Markdown source. */

import { selectNodeBackward } from 'prosemirror-commands'
import type { Command } from 'prosemirror-state'
import { describe, expect, test } from 'vitest'

import { renderPostMarkdown } from '../../../../../../src/content/markdown/markdown.ts'
import {
  insertCodeBlock,
  insertDivider,
  insertFootnote,
  insertSource,
  insertTable,
  readActiveFormats,
} from '../../../../../../src/web/browser/rich-text/editing/commands.ts'
import { goToEnd } from '../../../../../../src/web/browser/rich-text/editing/navigation.ts'
import {
  alignColumn,
  insertColumn,
  insertRow,
  removeColumn,
  removeRow,
  removeTable,
} from '../../../../../../src/web/browser/rich-text/editing/tables.ts'
import { listReferencedLabels } from '../../../../../../src/web/browser/rich-text/editing/footnotes.ts'
import { HeadlessEditor, maskNewLabels } from '../../../../../support/headless-editor.ts'

const [bullets, numbers, tasks, quote] = [
  '⟨Mod-Shift-8⟩',
  '⟨Mod-Shift-7⟩',
  '⟨Mod-Shift-9⟩',
  '⟨Mod-Shift-.⟩',
]
const image = '![Loaf](/media/a.jpg "Fresh")'
const render = (source: string): string => renderPostMarkdown(source, { math: true })
const fence = (code: string, info = ''): string => `\`\`\`${info}\n${code}\n\`\`\``
const cut: Command = ({ tr }, dispatch) => {
  dispatch?.(tr.deleteSelection().setMeta('uiEvent', 'cut'))
  return true
}

/** Commas separate the cells of each row. */
function table(header: string, ...rows: string[]): string {
  const delimiters = header.split(',').fill('---').join()
  return [header, delimiters, ...rows].map((row) => `| ${row.replaceAll(',', ' | ')} |`).join('\n')
}

function expectMarkdown(_title: string, source: string, keys: string, expected: string): void {
  expect(new HeadlessEditor(source).type(keys).markdown).toBe(expected)
}

describe('paragraphs and headings', () => {
  test.each([
    ['Enter starts a paragraph', '', 'a\nb', 'a\n\nb'],
    ['two Enters leave an empty line between stanzas', '', 'a\n\nb', 'a\n\n&nbsp;\n\nb'],
    ['Enter after a price starts a paragraph', '', '$5\n⟨Mod-b⟩$6', '$5\n\n**$6**'],
    ['Enter splits bold text and drops the space', '**a‸ b**', '\n', '**a**\n\n**b**'],
    ['Enter before a heading keeps the heading', '## ‸a', '\n', '&nbsp;\n\n## a'],
    ['Enter after a heading starts a paragraph', '## a', '\nb', '## a\n\nb'],
    ['Enter replaces a line break', 'a‸  \nb', '\n', 'a\n\nb'],
    ['Enter replaces everything selected', '## a\n\n- b', '⟨Mod-a⟩\nc', '&nbsp;\n\nc'],
    ['Shift+Enter breaks the line', '', 'a⟨Shift-Enter⟩b', 'a  \nb'],
    ['Shift+Enter adds a line between two lines', 'a‸  \nc', '⟨Shift-Enter⟩b', 'a  \nb  \nc'],
    ['retyping a line keeps it a line', 'a  \nb‸  \nc', '⟨Backspace⟩x', 'a  \nx  \nc'],
    ['leading spaces indent a paragraph', '', '    a', `${'&nbsp;'.repeat(4)}a`],
    ['Tab indents a line of a poem', 'a', '⟨Shift-Enter⟩⟨Tab⟩b', `a  \n${'&nbsp;'.repeat(4)}b`],
    ['Backspace undoes Shift+Enter', 'a', '⟨Shift-Enter⟩⟨Backspace⟩b', 'ab'],
    [
      'the up arrow leaves an empty last line',
      'a  \nb',
      '⟨Shift-Enter⟩⟨ArrowUp⟩x⟨End⟩c',
      'a  \nxb  \nc',
    ],
    [
      'the left arrow steps over a footnote reference',
      'a[^1]‸.\n\n[^1]: c',
      '⟨ArrowLeft⟩b',
      'ab[^1].\n\n[^1]: c',
    ],
    [
      'Tab indents the selected lines of a poem',
      'a  \n‸b  \nc‸',
      '⟨Tab⟩',
      ['a', 'b', 'c'].join(`  \n${'&nbsp;'.repeat(4)}`),
    ],
    ['Backspace undoes Enter', 'a‸\n\nc', '\n⟨Backspace⟩b', 'ab\n\nc'],
    ['Backspace joins paragraphs', 'a\n\n**‸b**', '⟨Backspace⟩', 'a**b**'],
    ['Backspace turns a heading into a paragraph', '## ‸a', '⟨Backspace⟩', 'a'],
    ['Backspace removes an empty line above a heading', '## ‸a', '\n⟨Backspace⟩', '## a'],
    ['Backspace removes a divider', 'a\n\n---\n\n‸b', '⟨Backspace⟩', 'a\n\nb'],
    ['three hyphens below text make a divider', 'a', '\n---\nb', 'a\n\n---\n\nb'],
    ['deleting a heading’s text removes the heading', '## ‸a‸', '⟨Delete⟩b', 'b'],
    ['typing over a heading keeps the heading', '## ‸a‸', 'b', '## b'],
    ['a wrapped paragraph becomes one heading', 'a\nb', '⟨Mod-Alt-2⟩', '## a b'],
    ['only the current line becomes a heading', 'a‸  \nb', '⟨Mod-Alt-2⟩', '## a\n\nb'],
    ['a heading changes its level', '## a', '⟨Mod-Alt-3⟩', '### a'],
    ['a heading starts below an image', image, '⟨Mod-Alt-2⟩a', `${image}\n\n## a`],
    ['a list item becomes a heading', '- a\n- b', '⟨Mod-Alt-2⟩', '- a\n\n## b'],
  ])('%s', expectMarkdown)
})

describe('inline formats', () => {
  test.each([
    ['bold excludes a trailing space', '', '⟨Mod-b⟩Tip: ⟨Mod-b⟩wait', '**Tip:** wait'],
    ['bold continues across spaces', '', '⟨Mod-b⟩a b c', '**a b c**'],
    ['bold without text leaves no delimiters', 'a', '⟨Mod-b⟩', 'a'],
    ['bold uses HTML where Markdown cannot', '‸Tip:‸wait', '⟨Mod-b⟩', '<strong>Tip:</strong>wait'],
    ['bold works in a table cell', table('a', '‸'), '⟨Mod-b⟩b c', table('a', '**b c**')],
    ['bold continues after Enter', '', '⟨Mod-b⟩a\nb⟨Mod-b⟩ c', '**a**\n\n**b** c'],
    ['italic continues after Shift+Enter', '', '⟨Mod-i⟩a⟨Shift-Enter⟩b', '*a*  \n*b*'],
    ['italic after bold keeps the bold', '‸a‸', '⟨Mod-b⟩⟨Mod-i⟩', '***a***'],
    ['formatting keeps other notation', '__a__ x _b_ ‸c‸', '⟨Mod-b⟩', '__a__ x _b_ **c**'],
    ['removing code escapes its text', '`‸*a*‸`', '⟨Mod-e⟩', '\\*a\\*'],
    ['deleting the last bold character removes the delimiters', 'a **b**', '⟨Backspace⟩', 'a '],
    ['Backspace after a link shortens its text', '[ab](/x)', '⟨Backspace⟩', '[a](/x)'],
    ['an exclamation mark before a link makes no image', 'a‸[b](/x)', '!', 'a\\![b](/x)'],
    ['Backspace undoes a typed link', '', '[a](/x)⟨Backspace⟩⟨Backspace⟩y)', '[a](/xy)'],
    ['a space ends a link', '[a](/x)', 'b c', '[ab](/x) c'],
    ['typing before a link does not extend it', '‸[b](/x)', 'a ', 'a [b](/x)'],
    ['the right arrow leaves inline code', '`a`', 'b⟨ArrowRight⟩ c', '`ab` c'],
    ['the left arrow leaves inline code', '`‸b`', '⟨ArrowLeft⟩a ', 'a `b`'],
    ['a backtick leaves inline code', 'a ', '⟨Mod-e⟩b` c', 'a `b` c'],
    ['Enter ends inline code', '`a`', '\nb', '`a`\n\nb'],
    ['Backspace removes a superscript with its tags', 'm<sup>2</sup>', '⟨Backspace⟩', 'm'],
    ['Enter splits underlined text', '<u>a‸b</u>', '\n', '<u>a</u>\n\n<u>b</u>'],
  ])('%s', expectMarkdown)

  test.each([
    ['> 1. **a‸**', ['strong', 'quote', 'numbers']],
    ['### ‸***a*** *b*‸', ['em', 'heading', 'heading3']],
    [fence('a‸'), ['code']],
  ])('reports the active formats in %j', (source, formats) => {
    expect([...readActiveFormats(new HeadlessEditor(source).state)]).toEqual(formats)
  })
})

describe('lists and quotes', () => {
  test.each([
    ['Enter splits a list item', '1. a‸b', '\n', '1. a\n2. b'],
    ['Enter in an empty item ends the list', '- a‸\n- c', '\n\nb', '- a\n\nb\n\n- c'],
    ['Enter continues and ends a task list', '- [x] a', '\nb\n\nc', '- [x] a\n- [ ] b\n\nc'],
    ['Enter continues and ends a quote', '', `${quote}a\nb\n\nc`, '> a\n>\n> b\n\nc'],
    ['Alt+Enter completes a task', '- [ ] a', '⟨Alt-Enter⟩', '- [x] a'],
    ['Shift+Enter stays in a list item', '- a', '⟨Shift-Enter⟩b\nc', '- a  \n  b\n- c'],
    ['a list is made from lines and paragraphs', '‸a  \nb\n\nc‸', numbers, '1. a\n2. b\n3. c'],
    ['a list is made from everything selected', '## a\n\n1. b', `⟨Mod-a⟩${bullets}`, '- a\n- b'],
    ['a list changes its type', '1. a\n2. b', tasks, '- [ ] a\n- [ ] b'],
    ['a paragraph joins the lists around it', '- a\n\nb‸\n\n- c', bullets, '- a\n- b\n- c'],
    ['spaces before an item nest it', '1. a\n2. ‸b', '  ', '1. a\n   1. b'],
    ['an empty item can be nested', '- a', '\n⟨Mod-]⟩b\nc', '- a\n  - b\n  - c'],
    ['Tab and Shift+Tab change the level', '- a', '\n⟨Tab⟩b\n⟨Shift-Tab⟩c', '- a\n  - b\n- c'],
    ['Enter in an empty nested item moves it out', '- a\n  - b', '\n\nc', '- a\n  - b\n- c'],
    ['Backspace moves a nested item out', '- a\n  - ‸b\n    c', '⟨Backspace⟩', '- a\n- b\n    c'],
    ['Backspace joins a paragraph to a list', '- a\n\n‸b', '⟨Backspace⟩', '- ab'],
    [
      'Backspace twice removes an empty item',
      '1. a‸\n2. b',
      '\n⟨Backspace⟩⟨Backspace⟩',
      '1. a\n2. b',
    ],
    ['Backspace removes a quote', '- a\n\n> ‸b', '⟨Backspace⟩', '- a\n\nb'],
    ['Delete joins items', '- a‸\n- b', '⟨Delete⟩', '- ab'],
    ['removing a list leaves paragraphs', '‸- a\n  - b\n- c‸', bullets, 'a\n\nb\n\nc'],
    ['a list can be quoted and unquoted', '- a\n- b', `${quote}c${quote}`, '- a\n- bc'],
    ['a typed number replaces the added one', '', `${numbers}a\n2. b`, '1. a\n2. b'],
    ['a typed bullet changes a nested list', '1. a', '\n⟨Tab⟩- b', '1. a\n   - b'],
    ['a typed quote marker replaces the added one', '', '> a\n> b', '> a\n>\n> b'],
    ['deleting a list leaves no marker', '- ‸a\n- b‸', '⟨Backspace⟩c', 'c'],
    ['an item can be deleted and retyped', '- a\n- ‸b‸', '⟨Backspace⟩c', '- a\n- c'],
  ])('%s', expectMarkdown)
})

describe('typed numbers and signs', () => {
  test.each([
    ['dates stay text', '', '9. a\n23. b\n1. c', '9\\. a\n\n23\\. b\n\n1\\. c'],
    ['a countdown stays text', '', '3) *a*\n\n2) b', '3\\) *a*\n\n2\\) b'],
    ['a restart keeps its number', '', '1. a\n2. b\n1. c', '1\\. a\n\n2\\. b\n\n1\\. c'],
    ['pros and cons keep their signs', '', '+ a\n- b\n+ c', '\\+ a\n\n\\- b\n\n\\+ c'],
    ['a dash does not replace the day', '', '9. - 11. a', '9\\. - 11. a'],
    ['the first days of months stay text', '', '1. Okt.\n1. März', '1\\. Okt.\n\n1\\. März'],
    ['a tie keeps its ranks', '', '1. a\n1. b\n3. c', '1\\. a\n\n1\\. b\n\n3\\. c'],
    ['ones count up', '', '1. a\n1. b\n1. c', '1. a\n2. b\n3. c'],
    ['ones return before another number', '', '1. a\n1. b\n8. c', '1\\. a\n\n1\\. b\n\n8\\. c'],
    ['a list can start at any number', '', '7. a\n8. b\nc', '7. a\n8. b\n9. c'],
    ['a month does not replace the day', '', '1. 1. 2027', '1\\. 1. 2027'],
    ['a year and a leading zero stay text', '', '1999. a\n08. b', '1999\\. a\n\n08\\. b'],
    ['dates stay in their bullets', '', '- 9. a\n1. b', '- 9\\. a\n- 1\\. b'],
    ['an existing list ends above a date', '1. a\n2. b', '\n9. c', '1. a\n2. b\n\n9\\. c'],
    ['a date inside a list is its item', '1. a‸\n2. b', '\n9. c', '1. a\n2. 9\\. c\n2. b'],
    ['a date does not renumber the list below', '‸a\n\n1. b', '9. ', '9\\. a\n\n1. b'],
    ['a number before the first item sets the start', '1. ‸a', '5. ', '5. a'],
    ['dates stay in their quote', '', '> 9. a\n2. b', '> 9\\. a\n>\n> 2\\. b'],
  ])('%s', expectMarkdown)
})

describe('code blocks', () => {
  test.each([
    ['Backspace removes an empty block', '', '⟨Mod-e⟩⟨Backspace⟩a', 'a'],
    [
      'Backspace does not move text into code',
      `${fence('a')}\n\n‸b`,
      '⟨Backspace⟩',
      `${fence('a')}\n\nb`,
    ],
    [
      'Delete does not move code into text',
      `a‸\n\n${fence('b')}`,
      '⟨Delete⟩',
      `a\n\n${fence('b')}`,
    ],
    ['the down arrow leaves the last block', '', '⟨Mod-e⟩a⟨ArrowDown⟩b', `${fence('a')}\n\nb`],
    ['the up arrow leaves the first block', fence('b‸'), '⟨ArrowUp⟩a', `a\n\n${fence('b')}`],
    [
      'Escape stops between two blocks',
      `${fence('a‸')}\n\n${fence('c')}`,
      '⟨Escape⟩b',
      `${fence('a')}\n\nb\n\n${fence('c')}`,
    ],
    [
      'deleting into a block keeps the rest as code',
      `x‸y\n\n${fence('a‸b\nc')}`,
      '⟨Delete⟩z',
      `xz\n\n${fence('b\nc')}`,
    ],
    ['three Enters leave the block', fence('  a‸'), '\n\n\nb', `${fence('  a')}\n\nb`],
    ['Python keeps two empty lines', fence('a‸', 'py'), '\n\n\nb', fence('a\n\n\nb', 'py')],
    [
      'Enter keeps the indentation',
      fence('a‸'),
      '\n⟨Tab⟩b\nc\n⟨Shift-Tab⟩d',
      fence('a\n  b\n  c\nd'),
    ],
    ['Tab indents the selected lines', fence('‸a\nb\n‸c'), '⟨Tab⟩', fence('  a\n  b\nc')],
    ['several lines become one block', '‸a  \n**b**\n\nc‸', '⟨Mod-e⟩', fence('a\nb\nc')],
    ['a block becomes lines of text', fence('a\nb‸'), '⟨Mod-e⟩', 'a  \nb'],
    [
      'a fence in a list belongs to the item above',
      '- a',
      '\n```\nb\n```\n\nc',
      '- a\n\n  ```\n  b\n  ```\n- c',
    ],
  ])('%s', expectMarkdown)
})

describe('tables', () => {
  test.each([
    ['Tab in the last cell adds a row', table('a,b', 'c,d‸'), '⟨Tab⟩e', table('a,b', 'c,d', 'e,')],
    [
      'deleting up to a table deletes only the selected text',
      `x‸y\n\n${table('‸a,b')}`,
      '⟨Delete⟩',
      `x\n\n${table('a,b')}`,
    ],
    ['Tab selects the next cell', table('a‸,b'), '⟨Tab⟩c', table('a,c')],
    ['Enter does not split a cell', table('a‸b,c', 'd,e'), '\nf', table('ab,c', 'df,e')],
    ['Enter in an empty last row leaves', table('a', 'b‸'), '\n\nc', `${table('a', 'b')}\n\nc`],
    ['a pipe stays in its cell', table('a‸,c'), '|b', table('a\\|b,c')],
    ['Shift+Enter breaks a line in a cell', table('a‸'), '⟨Shift-Enter⟩b', table('a<br>b')],
    [
      'the down arrow stays in the column',
      table('a,b‸', 'c,d'),
      '⟨ArrowDown⟩e',
      table('a,b', 'c,de'),
    ],
    ['Backspace does not join cells', table('a,‸b'), '⟨Backspace⟩', table('a,b')],
    ['Delete does not join cells', table('a‸,b'), '⟨Delete⟩', table('a,b')],
    ['Backspace removes an empty row', table('a,b‸'), '\n⟨Backspace⟩c', table('a,bc')],
    ['deleting several cells empties them', table('a,‸b', 'c,d‸'), '⟨Delete⟩', table('a,', 'c,')],
    ['deleting all cells removes the table', table('‸a,b', 'c,d‸'), '⟨Delete⟩e', 'e'],
    [
      'deleting into a table keeps its columns',
      `x‸y\n\n${table('a,b‸c,d', 'e,f,g')}`,
      '⟨Delete⟩',
      `xc\n\n${table(',,d', 'e,f,g')}`,
    ],
    [
      'deleting out of a table keeps its columns',
      `${table('a,b', 'c‸d,e')}\n\nx‸y`,
      '⟨Delete⟩',
      table('a,b', 'cy,'),
    ],
  ])('%s', expectMarkdown)

  test.each([
    ['inserts a row above', insertRow('top'), table('a,b', 'x,', 'c,d')],
    ['inserts a row below', insertRow('bottom'), table('a,b', 'c,d', 'x,')],
    ['inserts a column before', insertColumn('left'), table('a,x,b', 'c,,d')],
    ['inserts a column after', insertColumn('right'), table('a,b,x', 'c,d,')],
    ['deletes a row', removeRow, table('a,bx')],
    ['deletes a column', removeColumn, table('a', 'cx')],
    ['deletes the table', removeTable, 'x'],
    ['aligns a column', alignColumn('right'), '| a | b |\n| --- | --: |\n| c | dx |'],
  ])('%s and places the caret', (_, command, expected) => {
    expect(new HeadlessEditor(table('a,b', 'c,d‸')).run(command).type('x').markdown).toBe(expected)
  })
})

test.each([
  ['fills a new table by Tab and Enter', '', insertTable, 'a⟨Tab⟩b\nc⟨Tab⟩d', table('a,b', 'c,d')],
  ['removes a new table by Backspace', '', insertTable, '⟨Backspace⟩a', 'a'],
  ['inserts a table below a list', '- a', insertTable, 'b', `- a\n\n${table('b,', ',')}`],
  ['inserts a divider', 'a', insertDivider, 'b', 'a\n\n---\n\nb'],
  ['inserts a code block', 'a', insertCodeBlock('js'), 'b', `a\n\n${fence('b', 'js')}`],
  ['inserts HTML', 'a', insertSource, '<div>\nb\n</div>⟨Escape⟩c', 'a\n\n<div>\nb\n</div>\n\nc'],
  ['inserts a definition list as source', '', insertSource, 'a\n: b', 'a\n: b'],
  [
    'returns from a footnote by Escape',
    'a',
    insertFootnote,
    'b⟨Escape⟩ c',
    'a[^new] c\n\n[^new]: b',
  ],
  ['leaves a footnote by two Enters', 'a', insertFootnote, 'b\n\nc', 'a[^new]\n\nc\n\n[^new]: b'],
  [
    'adds footnotes in the order of their references',
    'a‸ b[^1]\n\n[^1]: d',
    insertFootnote,
    'c',
    'a[^new] b[^1]\n\n[^new]: c\n\n[^1]: d',
  ],
  ['turns selected paragraphs into code', '‸a\n\nb‸', insertCodeBlock(''), '', fence('a\nb')],
  ['keeps a selected divider when typing', '---\n\n‸b', selectNodeBackward, 'a', '---\n\na\n\nb'],
  [
    'goes to a footnote by Alt+Enter',
    'a',
    insertFootnote,
    'b⟨Escape⟩⟨Alt-Enter⟩c',
    'a[^new]\n\n[^new]: bc',
  ],
  ['deletes an empty footnote with its reference', 'a‸c', insertFootnote, '⟨Backspace⟩b', 'abc'],
  ['continues above the footnotes', '- a[^1]\n\n[^1]: c', goToEnd, 'b', '- a[^1]\n\nb\n\n[^1]: c'],
  ['continues above link definitions', 'a\n\n[x]: /x', goToEnd, 'b', 'ab\n\n[x]: /x'],
  [
    'adds a paragraph above link definitions',
    '- a\n\n[x]: /x',
    goToEnd,
    'b',
    '- a\n\nb\n\n[x]: /x',
  ],
  ['cuts a list without leaving a marker', 'a\n\n- ‸b\n- c‸\n\nd', cut, '', 'a\n\nd'],
  ['cuts an item without leaving a marker', '- a\n- ‸b‸\n- c', cut, '', '- a\n- c'],
  ['cuts a heading without leaving an empty one', '## ‸a‸\n\nb', cut, 'x', 'x\n\nb'],
  ['cuts a quote without leaving an empty one', '> ‸a‸\n\nb', cut, 'x', 'x\n\nb'],
])('%s', (_, source, command, keys, expected) => {
  expect(maskNewLabels(new HeadlessEditor(source).run(command).type(keys).markdown)).toBe(expected)
})

test('gives different labels to footnotes that offline authors add after the same word', () => {
  const ann = new HeadlessEditor('One claim.\n\nAnother claim.\n\nEnd.')
  const ben = new HeadlessEditor(ann)
  ann.placeAfter('One claim').run(insertFootnote).type('First')
  ben.placeAfter('Another claim').run(insertFootnote).type('Second')
  expect(ann.receive(ben).html).toMatch(/fn-1">First.*fn-2">Second/s)
})

test('numbers footnotes as the page does, ignoring references in unused ones', () => {
  const { state } = new HeadlessEditor(
    'A[^a]\n\n[^a]: x[^c]\n\nB[^b]\n\n[^b]: x\n\n[^c]: x\n\n[^d]: x[^e]\n\n[^e]: x',
  )
  expect(listReferencedLabels(state.doc)).toEqual(['a', 'b', 'c'])
})

test('publishes both footnotes that two authors add concurrently', () => {
  const ann = new HeadlessEditor('One claim.\n\nSome proof.\n\nEnd.')
  const ben = new HeadlessEditor(ann)
  ann.placeAfter('claim.').run(insertFootnote).type('First')
  ben.placeAfter('proof.').run(insertFootnote).type('Second')
  expect(ann.receive(ben).html).toMatch(/id="fn-1">First.*id="fn-2">Second/s)
})

describe('typed Markdown', () => {
  test.each([
    '2*3*4*5',
    '2 * 3 * 4, 2**3**4',
    '$5 for 2*3 or 4*5',
    '$5-$10, US$7 or 8$',
    '$HOME/$USER:$PATH',
    'Price: $$',
    '$$$',
    'd**n it, d**n it, d**n',
    'don`t, won`t, can`t',
    'snake_case_name, _private_name and __init__',
    'width*height*depth',
    'src/**/*.ts, *.js,*.css',
    'handlers[0](event) and [^a-z]',
    '[Update]: fixed',
    '#1 and -5',
    '1.5 cups',
    'a | b',
    '```js is a fence',
  ])('is not recognised in %j', (text) => {
    expect(new HeadlessEditor().type(`${text}\nend`).html).toBe(`<p>${text}</p>\n<p>end</p>\n`)
  })

  test.each(['## ', '- ', '7. ', '> ', '[ ] ', '---', '**a**', '`a`', '$x^2$', 'a[^1]', image])(
    'is restored as text by Backspace: %j',
    (text) => {
      const { doc } = new HeadlessEditor('- x').type(`\n\n${text}⟨Backspace⟩`).state
      expect(doc.lastChild?.toString()).toBe(`paragraph(${JSON.stringify(text)})`)
    },
  )

  test.each([
    '| a | b |\n|:-:|--:|\n| **1** | `x` |\n| | 4 |\n\nafter',
    '- a\n- b\n  - c\n  - d\n- e\n\n7. f\n8. g\n\nafter',
    '- [ ] a\n- [x] b\n\n* * *\nafter',
    '***\nafter',
    'un**believ**able `2*3*4` [a](/2*3*4) m<sup>2</sup> 是**第 1 名** $2*3*4$',
    '# A\n**b** *c* ***d*** `e` ~~f~~ **g *h* i** _j_, [k](/l "m") <kbd>n</kbd>',
    '``a ` b`` and [**c**](/d_(e)) and **f**g and *a* *b*',
    '**a `b` c** `d *e* f` (*g*) [`h`](/i) **.env**',
    '```js title="a.js"\nlet a\n\nlet b\n```\nafter',
    '$$\na*b*c \\\\\n+ d\n$$',
    '$x_1*y*z_2$ and \\(a_i\\)',
    '\\[\na\n\\]',
    '\\begin{align}\na \\\\\nb\n\\end{align}',
    '$$x^2$$',
    '> [!NOTE]\n> a\n\nafter',
    'a[^1][^2]\n[^1]: One note\n[^2]: Another note',
    '**a**  \nb',
    image,
  ])('renders as its source does: %j', (source) => {
    expect(render(new HeadlessEditor().type(source).markdown)).toBe(render(source))
  })
})

test.each([
  ['Mod-End', 'a‸b\n\n- c\n\n[x]: /x\n[y]: /y', 'ab\n\n- cZ\n\n[x]: /x\n[y]: /y'],
  ['Mod-End', '‸a[^1] b\n\n[^1]: c\n\n[x]: /x', 'a[^1] bZ\n\n[^1]: c\n\n[x]: /x'],
  ['Shift-Mod-End', 'a‸b\n\nc\n\n[x]: /x', 'aZ\n\n[x]: /x'],
  ['Mod-Home', '[x]: /x\n\na‸b', '[x]: /x\n\nZab'],
])('%s stays out of link definitions in %j', (key, source, expected) => {
  expect(new HeadlessEditor(source).type(`⟨${key}⟩Z`).markdown).toBe(expected)
})
