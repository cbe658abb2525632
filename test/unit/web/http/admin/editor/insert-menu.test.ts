/** The query of the `/` menu, and callouts. */

import { Plugin } from 'prosemirror-state'
import { describe, expect, test } from 'vitest'

import * as markdown from '../../../../../../src/web/browser/markdown/commands.ts'
import { insertCallout } from '../../../../../../src/web/browser/rich-text/editing/commands.ts'
import {
  searchItems,
  slashQuery,
} from '../../../../../../src/web/browser/rich-text/editing/slash-query.ts'
import { applyChanges } from '../../../../../../src/web/browser/rich-text/markdown/changes.ts'
import { HeadlessEditor } from '../../../../../support/headless-editor.ts'

describe('the / menu', () => {
  const plugin = new Plugin({ state: slashQuery })

  test.each([
    ['opens on an empty line', 'a', '\n/', ''],
    ['opens in an empty list item', '- a', '\n/ta', 'ta'],
    ['opens with a full-width slash', '', '／表', '表'],
    ['follows a correction', '', '/tx⟨Backspace⟩a', 'ta'],
    ['stays closed after text', 'a', '/', undefined],
    ['stays closed before text', '‸a', '/', undefined],
    ['stays closed in code', '', '```\n/', undefined],
    ['stays closed on an existing line', '/t', '\n⟨Backspace⟩a', undefined],
    ['closes if a space follows the slash', '', '/ ', undefined],
    ['closes when the caret moves', '', '/t⟨ArrowLeft⟩⟨ArrowRight⟩', undefined],
  ])('%s', (_title, source, keys, query) => {
    expect(plugin.getState(new HeadlessEditor(source, [plugin]).type(keys).state)).toBe(query)
  })

  test("is neither opened nor closed by a co-author's typing", () => {
    const ann = new HeadlessEditor('a\n\n', [plugin])
    const ben = new HeadlessEditor(ann, [plugin]).receive(ann.type('/t'))
    expect(plugin.getState(ben.state)).toBeUndefined()
    expect(plugin.getState(ann.receive(ben.placeAfter('a').type('b')).state)).toBe('t')
  })

  test.each([
    ['LIST', ['Liste', 'Task list', 'Aufgabenliste']],
    ['uberschrift2', ['Überschrift 2']],
    ['列表', ['任务列表']],
    ['s', []],
    ['usr/bin', []],
  ])('finds the labels for "%s"', (query, expected) => {
    const items = ['Aufgabenliste', 'Task list', 'Liste', 'Überschrift 2', '任务列表'].map(
      (label) => ({ label }),
    )
    expect(searchItems(items, query).map(({ label }) => label)).toEqual(expected)
  })
})

describe('a callout', () => {
  test.each([
    ['is added below the current paragraph', 'a', 'b\n\nc', 'a\n\n> [!TIP]\n> b\n\nc'],
    ['is added between paragraphs', 'a‸\n\nc', 'b', 'a\n\n> [!TIP]\n> b\n\nc'],
    ['wraps the selected blocks', '‸a\n\nb‸', '', '> [!TIP]\n> a\n>\n> b'],
    ['replaces the current quote', '> _a_', '', '> [!TIP]\n> _a_'],
    ['remains when its text is retyped', '‸a‸', '⟨Backspace⟩b', '> [!TIP]\n> b'],
    ['can start with a list', '', '- a', '> [!TIP]\n>\n> - a'],
    ['is removed by Backspace at its start', '', 'a⟨Home⟩⟨Backspace⟩', 'a'],
  ])('%s', (_title, source, keys, expected) => {
    expect(new HeadlessEditor(source).run(insertCallout('tip')).type(keys).markdown).toBe(expected)
  })

  test.each([
    '> [!NOTE]\n> ‸N',
    '> [!note] ‸N',
    '> [!NOTE]  \n> ‸N',
    '> [!NOTE]\n>\n> ‸N',
    '> [!NOTE]\n‸N',
    '> [!NOTE]\n> **N‸**',
    '> [!NOTE]\n> - ‸N',
    '> > [!NOTE]\n> > ‸N',
    '- N\n\n  > [!NOTE]\n  > ‸N',
    '> [!NOTE]\n> ‸',
  ])('written as %j hides its marker, keeps its spelling and can change its type', (source) => {
    const editor = new HeadlessEditor(source).type('x')
    expect(editor.state.doc.textContent).toMatch(/^[Nx]+$/)
    expect(editor.markdown).toBe(source.replace('‸', 'x'))
    expect(editor.run(insertCallout('warning')).html).toContain('alert-warning')
    expect(editor.markdown).not.toMatch(/note/i)
  })

  test('drops the space that is typed after its marker', () => {
    expect(new HeadlessEditor('').type('> [!TIP] Go early').markdown).toBe('> [!TIP]\n> Go early')
  })

  test('quotes every selected line in Markdown mode', () => {
    const { changes } = markdown.insertCallout('note')('a\nb\nc', { from: 0, to: 3 })
    expect(applyChanges('a\nb\nc', changes)).toBe('> [!NOTE]\n> a\n> b\n\nc')
  })
})

test.each([
  ['URL', '[a]: /a‸b', ' '],
  ['label', '[a‸]: /ab', 'x'],
])('a link is plain text while the %s of its definition is broken', (_, definition, key) => {
  const editor = new HeadlessEditor(`See [a].\n\n${definition}`).type(key)
  expect(editor.state.doc.child(0).textContent).toBe('See [a].')
  expect(editor.type('⟨Backspace⟩').state.doc.child(0).textContent).toBe('See a.')
  expect(editor.markdown).toBe('See [a].\n\n[a]: /ab')
})
