/** How the rich-text editor writes Markdown, and how it follows a co-author's changes. */

import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import {
  insertDivider,
  insertFootnote,
  insertSource,
} from '../../../../../../src/web/browser/rich-text/editing/commands.ts'
import { HeldChanges } from '../../../../../../src/web/browser/rich-text/held-changes.ts'
import { applyChanges } from '../../../../../../src/web/browser/rich-text/markdown/changes.ts'
import { HeadlessEditor, maskNewLabels } from '../../../../../support/headless-editor.ts'

const listTypes = ({ state }: HeadlessEditor): string[] =>
  state.doc.children.map(({ type }) => type.name)

describe('writing an edit as Markdown', () => {
  it.each([
    ['soft line breaks and entities', 'Tea &amp;\n‸cake‸\n', '⟨Mod-b⟩', 'Tea &amp;\n**cake**\n'],
    ['underscores', '_one‸_ __two__', ' more', '_one more_ __two__'],
    ['a tilde fence', '~~~sh\nls‸\n~~~', '\npwd', '~~~sh\nls\npwd\n~~~'],
    ['list markers', '*   tea‸\n*   milk', '\nrum', '*   tea\n*   rum\n*   milk'],
    ['an underlined heading', 'Title‸\n=====', 's', 'Titles\n====='],
    ['indented code', '    a‸', 'b', '    ab'],
    ['cell padding', '| a‸    | b |\n|-|-|', 'x', '| ax    | b |\n|-|-|'],
    ['separate bold spans', '**a** **‸b‸**', 'c', '**a** **c**'],
    ["a shortcut reference's label", '[‸old‸]\n\n[old]: /to', 'new', '[new][old]\n\n[old]: /to'],
  ])('keeps %s', (_name, source, keys, expected) => {
    expect(new HeadlessEditor(source).type(keys).markdown).toBe(expected)
  })

  it.each([
    'a * b < c & d_e [sic] ~5 C:\\temp #1 {x}',
    '-5 degrees, $5 or $6!',
    'https://example.com/~ann/_a_?b=*',
    '\u3000日本語',
  ])('adds no escapes to %j', (text) => {
    const editor = new HeadlessEditor()
    editor.dispatch(editor.state.tr.insertText(text))
    expect(editor.markdown).toBe(text)
  })

  it('writes HTML only while delimiters would not work', () => {
    const editor = new HeadlessEditor('*a* ‸Tip:‸wait').press('Mod-b')
    expect(editor.markdown).toBe('*a* <strong>Tip:</strong>wait')
    expect(editor.placeAfter('Tip:').type(' ').markdown).toBe('*a* **Tip:** wait')
  })

  it('publishes a line of a list item that looks like an MDX import', () => {
    const { html } = new HeadlessEditor('- Add:').type("⟨Shift-Enter⟩import a from 'b'")
    expect(html).toContain("import a from 'b'")
  })

  it('keeps the lines of code that is joined to a paragraph', () => {
    const editor = new HeadlessEditor('Keep ‸this\n\n```\n‸a\n b\n```')
    editor.dispatch(editor.state.tr.deleteSelection())
    expect(editor.markdown).toBe('Keep a  \n&nbsp;b')
  })

  it.each(['', '\n', '\n\n'])('closes an unclosed fence before %j when text follows it', (end) => {
    const editor = new HeadlessEditor(`~~~\ncode‸${end}`).type('⟨Escape⟩text')
    expect(editor.markdown.trimEnd()).toBe('~~~\ncode\n~~~\n\ntext')
  })

  it('rejects formatting that Markdown cannot express, and changes nothing', () => {
    const editor = new HeadlessEditor('1. one')
    const { doc, tr } = editor.state
    editor.dispatch(tr.setNodeAttribute(0, 'start', -1))
    expect([editor.rejections, editor.markdown, editor.state.doc]).toEqual([1, '1. one', doc])
  })

  it('shows a table with surplus cells as source', () => {
    expect(listTypes(new HeadlessEditor('| a |\n|-|\n| b | hidden |'))).toEqual(['source'])
  })

  it('keeps a source block while its HTML is incomplete, and parses it when the caret leaves', () => {
    const editor = new HeadlessEditor('Above').run(insertSource).type('<div>a</div>\n\n## Below')
    expect(listTypes(editor)).toEqual(['paragraph', 'source'])
    expect(editor.markdown).toBe('Above\n\n<div>a</div>\n\n## Below')
    expect(listTypes(editor.placeAfter('Above'))).toEqual(['paragraph', 'source', 'heading'])
  })

  it('updates a distant link when its definition changes', () => {
    const editor = new HeadlessEditor('[a]\n\nb\n\nc\n\n[a]: /old‸').type('er').placeAfter('b')
    expect(editor.state.doc.child(0).child(0).marks[0]?.attrs['href']).toBe('/older')
  })

  it('restores the selection on undo', () => {
    const editor = new HeadlessEditor('one ‸two‸ three').press('Backspace')
    editor.binding.undo()
    expect(editor.type('2').markdown).toBe('one 2 three')
  })
})

describe("a co-author's edit", () => {
  it.each([
    ['an empty paragraph', 'one‸\n\ntwo', '\n', 'one\n\nx\n\ntwo!'],
    ['an empty last paragraph', 'two\n\none‸', '\n', 'two!\n\none\n\nx'],
    ['a trailing space', 'two one‸', ' ', 'two! one x'],
    ['a pending format', 'two one ‸', '⟨Mod-b⟩', 'two! one **x**'],
    ['bold after a space', 'two **one‸**', ' ', 'two! **one x**'],
    ['incomplete HTML', 'two\n\n<div>‸', '⟨Backspace⟩⟨Backspace⟩', 'two!\n\n<dix'],
  ])('keeps %s', (_name, source, keys, expected) => {
    const editor = new HeadlessEditor(source)
    const coauthor = new HeadlessEditor(editor).placeAfter('two').type('!')
    expect(editor.type(keys).receive(coauthor).type('x').markdown).toBe(expected)
  })

  it('leaves two people who start a last paragraph at once in separate paragraphs', () => {
    const editor = new HeadlessEditor('one')
    const coauthor = new HeadlessEditor(editor).type('\nthree')
    editor.type('\n').receive(coauthor).type('two')
    expect(coauthor.receive(editor).markdown).toBe('one\n\ntwo\n\nthree')
  })

  it('stays in its place when the paragraph becomes a bold list item', () => {
    const editor = new HeadlessEditor('‸one three‸')
    const coauthor = new HeadlessEditor(editor).placeAfter('one').type(' two')
    expect(editor.type('⟨Mod-b⟩⟨Mod-Shift-8⟩').receive(coauthor).markdown).toBe(
      '- **one two three**',
    )
  })

  it('restores the paragraph that an unclosed comment had turned into source', () => {
    const editor = new HeadlessEditor('<!-- a\n\ntext').type('!')
    editor.text.insert('<!-- a'.length, ' -->')
    expect(listTypes(editor)).toEqual(['source', 'paragraph'])
  })

  it('in a definition that this author has changed updates its links', () => {
    const editor = new HeadlessEditor('[a]\n\n[a]: /old').type('er')
    editor.text.insert(editor.text.length, '\n\nb')
    expect(editor.state.doc.child(0).child(0).marks[0]?.attrs['href']).toBe('/older')
  })

  it('at the end of the post stays out of a footnote that is added meanwhile', () => {
    const editor = new HeadlessEditor('claim‸\n\nlast')
    const coauthor = new HeadlessEditor(editor).type(' wo')
    editor.run(insertFootnote).type('note')
    expect(maskNewLabels(coauthor.receive(editor).type('rds').markdown)).toBe(
      'claim[^new]\n\nlast words\n\n[^new]: note',
    )
  })

  it('deletes no letter of a word that was typed over the same text', () => {
    const editor = new HeadlessEditor('at ‸dawn‸.')
    const coauthor = new HeadlessEditor(editor).select('dawn').press('Backspace')
    expect(editor.type('noon').receive(coauthor).markdown).toBe('at noon.')
  })

  it('stays in its paragraph when blocks are inserted next to it', () => {
    const coauthor = new HeadlessEditor('one\n\n‸three')
    const editor = new HeadlessEditor(coauthor).placeAfter('one').run(insertDivider).type('two')
    coauthor.type('and ').placeAfter('one').type('!')
    expect(editor.receive(coauthor).markdown).toBe('one!\n\n---\n\ntwo\n\nand three')
  })

  it("is not undone with the author's own edits", () => {
    const editor = new HeadlessEditor('one')
    const coauthor = new HeadlessEditor(editor).type('⟨Home⟩zero ')
    editor.type(' two').receive(coauthor).binding.undo()
    expect(editor.state.doc.textContent).toBe('zero one')
  })

  it('is shown after a composition in the same paragraph, and immediately in another', () => {
    const editor = new HeadlessEditor('far\n\nnear ')
    const coauthor = new HeadlessEditor(editor)
    editor.composing = true
    editor.type('に').receive(coauthor.placeAfter('far').type('ther'))
    editor.receive(coauthor.placeAfter('near').type('er')).type('⟨Backspace⟩日本')
    expect(editor.state.doc.textContent).toBe('farthernear 日本')
    expect(editor.markdown).toBe('farther\n\nnearer 日本')
    editor.composing = false
    editor.binding.refresh()
    expect(editor.type('語').state.doc.textContent).toBe('farthernearer 日本語')
  })
})

describe('changes that are held during a composition', () => {
  it('give the shared text exactly the characters that nobody deleted', async () => {
    const anyEdit = fc.tuple(fc.boolean(), fc.nat(20), fc.nat(4))
    const property = fc.property(fc.array(anyEdit), (edits) => {
      let [shown, shared] = ['abcdefgh', 'abcdefgh']
      const held = new HeldChanges(shown.length)
      const remaining = new Set(shown)
      edits.forEach(([isLocal, at, length], index) => {
        const text = isLocal ? shown : shared
        const from = at % (text.length + 1)
        const change = {
          from,
          to: Math.min(text.length, from + length),
          insert: String.fromCharCode(0x4e00 + index),
        }
        for (const character of text.slice(from, change.to)) remaining.delete(character)
        remaining.add(change.insert)
        if (isLocal) shown = applyChanges(shown, [change])
        else held.hold([change])
        shared = applyChanges(shared, isLocal ? held.rebase([change]) : [change])
      })
      expect(Array.from(shared).sort()).toEqual([...remaining].sort())
      expect(applyChanges(shown, held.release(shared))).toBe(shared)
    })
    await fc.assert(property)
  })
})
