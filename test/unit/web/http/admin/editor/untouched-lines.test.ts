/** A line that the editor rewrites needlessly would conflict with a co-author's edit. */

import type { Command } from 'prosemirror-state'
import { describe, expect, test } from 'vitest'

import { mergeText } from '../../../../../../buckets/text/merge-text.ts'
import { insertFootnote } from '../../../../../../src/web/browser/rich-text/editing/commands.ts'
import {
  alignColumn,
  insertRow,
  removeRow,
} from '../../../../../../src/web/browser/rich-text/editing/tables.ts'
import { HeadlessEditor, maskNewLabels } from '../../../../../support/headless-editor.ts'

const backspace = '⟨Backspace⟩'

describe('other list items keep their markers', () => {
  // A slash separates lines.
  test.each([
    ['adding an item', '1. a‸/2. b/3. c', '\nx', '1. a/2. x/2. b/3. c'],
    ['adding a first item', '3) ‸a/4) b', '\n', '3) &nbsp;/3) a/4) b'],
    ['adding an item above another', '1. a/1. ‸b/1. c', '\n', '1. a/2. /1. b/1. c'],
    ['adding a ninth item', '8. a‸/9. b/   - c', '\nx\ny', '8. a/9. x/10. y/9. b/   - c'],
    ['adding a task', '1. [X] a‸/2. [X] b', '\nx', '1. [X] a/2. [ ] x/2. [X] b'],
    ['adding a quoted item', '> 1. a‸/> 2. b', '\nx', '> 1. a/> 2. x/> 2. b'],
    ['adding a nested item', '- a/  1. b‸/  2. c', '\nx', '- a/  1. b/  2. x/  2. c'],
    ['splitting an item', '1. a‸b//2. c', '\n', '1. a//2. b//2. c'],
    ['deleting an item', '8. a‸/9. b‸/10. c/    - d', backspace, '8. a/10. c/    - d'],
    ['deleting up to the next item', '1. a/2. ‸b/3. ‸c/4. d', backspace, '1. a/3. c/4. d'],
    ['deleting an item key by key', '1. a/2. b‸/3. c/4. d', backspace.repeat(3), '1. a/3. c/4. d'],
    ['indenting an item', '1. a/2. b‸/3. c', '⟨Tab⟩', '1. a/   1. b/3. c'],
    ['indenting a zero-padded item', '01. a/02. b‸/03. c', '⟨Tab⟩', '01. a/    1. b/03. c'],
    ['indenting after a tab', '1.\ta/2.\tb‸/3.\tc', '⟨Tab⟩', '1.\ta/    1. b/3.\tc'],
    ['adding to aligned items', '9.  a‸/10. b', '\nx', '9.  a/10.  x/10. b'],
    ['adding above a tabbed item', '- a/\t- b/\t- ‸c', '\n', '- a/\t- b/    - /\t- c'],
    ['outdenting an item', '1. a/   1. b‸/2. c', '⟨Shift-Tab⟩', '1. a/2. b/2. c'],
    ['joining two lists', '1. a//x‸//1. b/2. c', backspace.repeat(2), '1. a/1. b/2. c'],
    ['typing a bullet above a list', '‸x//* a//* b', '- ', '* x//* a//* b'],
    ['typing a number above a list', '‸x//1) a/2) b', '1. ', '1) x/1) a/2) b'],
    ['changing the start', '1) ‸a/2) b', '5. ', '5) a/2) b'],
    ['the second item becomes the first', '1. ‸a/2. ‸b/3. c', backspace, '1. b/3. c'],
    ['splitting the list', '1. a‸/2. b/3. c', '\n\nx', '1. a//x//1. b/3. c'],
  ])('after %s', (_title, source, keys, expected) => {
    const { markdown } = new HeadlessEditor(source.replaceAll('/', '\n')).type(keys)
    expect(markdown.replaceAll('\n', '/')).toBe(expected)
  })

  test('after moving an item', () => {
    const editor = new HeadlessEditor('1. a\n2. b‸\n3. c\n4. d')
    const { tr, selection } = editor.state
    const { $from } = selection
    tr.insert($from.end(1), $from.node(2)).delete($from.before(2), $from.after(2))
    editor.dispatch(tr)
    expect(editor.markdown).toBe('1. a\n3. c\n4. d\n5. b')
  })

  test('after a co-author has changed the bullets', () => {
    const editor = new HeadlessEditor('- a‸\n- b')
    const bullet = [{ delete: 1 }, { insert: '*' }]
    editor.text.applyDelta([...bullet, { retain: 3 }, ...bullet])
    expect(editor.type('\nx').markdown).toBe('* a\n* x\n* b')
  })
})

describe('other table rows keep their padding', () => {
  const rows = ['|  Flour | g   |', '|--------|-----|', '|    Rye | 5   |', '|  Spelt | 7   |']
  const added = '|  |  |'
  test.each<[string, string, Command, string[]]>([
    ['adding a first row', 'Rye', insertRow('top'), rows.toSpliced(2, 0, added)],
    ['adding a row', 'Rye', insertRow('bottom'), rows.toSpliced(3, 0, added)],
    ['adding a last row', 'Spelt', insertRow('bottom'), [...rows, added]],
    ['deleting the first row', 'Rye', removeRow, rows.toSpliced(2, 1)],
    ['deleting the last row', 'Spelt', removeRow, rows.slice(0, 3)],
    ['aligning a column', 'Rye', alignColumn('right'), rows.with(1, '| --: | --- |')],
  ])('after %s', (_title, cell, command, expected) => {
    const { markdown } = new HeadlessEditor(rows.join('\n')).placeAfter(cell).run(command)
    expect(markdown).toBe(expected.join('\n'))
  })
})

test('a new footnote leaves the labels and spacing of the others', () => {
  const editor = new HeadlessEditor('a‸ b[^1] c[^2]\n\n[^1]:  one\n[^2]:  two')
  expect(maskNewLabels(editor.run(insertFootnote).type('x').markdown)).toBe(
    'a[^new] b[^1] c[^2]\n\n[^new]: x\n\n[^1]:  one\n[^2]:  two',
  )
})

test('steps that two authors add at different places merge without a conflict', () => {
  const steps = ['Weigh', 'Mix', 'Knead', 'Shape', 'Bake']
  const base = steps.map((step, at) => `${at + 1}. ${step}`).join('\n')
  for (const [first, step] of steps.entries()) {
    for (let second = first + 1; second < steps.length; second++) {
      const ada = new HeadlessEditor(base)
      const ben = new HeadlessEditor(ada).placeAfter(steps[second]!).type('\nRest')
      ada.placeAfter(step).type('\nSift')
      const merged = mergeText(base, ada.markdown, ben.markdown)
      expect(merged).toMatchObject({ text: ada.receive(ben).markdown, conflicts: [] })
      expect(ada.html.match(/(?<=<li>)[^<]*/g)).toEqual(
        steps.toSpliced(second + 1, 0, 'Rest').toSpliced(first + 1, 0, 'Sift'),
      )
    }
  }
})

test.each(['a', 'b', 'c'])('an item added after "%s" survives a concurrent deletion', (item) => {
  const ada = new HeadlessEditor('1. a\n2. ‸b\n3. ‸c')
  const ben = new HeadlessEditor(ada).placeAfter(item).type('\nx')
  const { html } = ada.type(backspace).receive(ben)
  expect(html.match(/(?<=<li>)[^<]*/g)?.join()).toBe(item === 'c' ? 'a,c,x' : 'a,x,c')
})
