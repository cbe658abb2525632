import { describe, expect, it } from 'vitest'

import {
  recordRemoval,
  watchDeletions,
} from '../../../../../../src/store/working-copies/removals.ts'
import { writeChanges } from '../../../../../../src/web/browser/shared/text-change.ts'
import { HeadlessEditor } from '../../../../../support/headless-editor.ts'

const sentence = ' Dial 555-0142 at the gate.'
const paragraph = `The tour starts early.${sentence} Wear boots.`
const original = `Welcome.\n\n${paragraph}\n\nLunch is free.\n\nGoodbye.`

describe.each(['rich-text', 'Markdown'])('undo history in %s mode', (mode) => {
  type Edit = (editor: HeadlessEditor) => void

  /** Makes one undo step, as Markdown mode does. */
  function write(editor: HeadlessEditor, search: string, insert: string, keeps = false): void {
    expect(editor.markdown).toContain(search)
    const from = editor.markdown.indexOf(search)
    const to = from + search.length
    editor.undoManager.addTrackedOrigin(editor)
    editor.undoManager.stopCapturing()
    writeChanges(editor.text, [{ from: keeps ? to : from, to, insert }], editor)
    editor.undoManager.stopCapturing()
  }

  const replace =
    (search: string, insert = ''): Edit =>
    (editor) => {
      editor.undoManager.stopCapturing()
      if (mode === 'Markdown') write(editor, search, insert)
      else editor.select(search).type(insert || '⟨Backspace⟩')
    }
  const append =
    (search: string, insert: string): Edit =>
    (editor) =>
      write(editor, search, insert, true)
  const move =
    (target = 'Goodbye.', pattern = /The tour.*/): Edit =>
    (editor) => {
      const [line] = pattern.exec(editor.markdown)!
      if (mode === 'Markdown') {
        write(editor, `\n\n${line}`, '')
        write(editor, target, '\n\n', true)
        write(editor, `${target}\n\n`, line, true)
      } else {
        const slice = editor.select(line).state.selection.content()
        editor.type('⟨Backspace⟩⟨Backspace⟩').placeAfter(target).type('\n').paste(slice)
      }
    }
  const undo: Edit = ({ binding }) => binding.undo()
  const undoAll: Edit = ({ binding, undoManager }) => {
    while (undoManager.canUndo()) binding.undo()
  }
  const redoAll: Edit = ({ binding, undoManager }) => {
    while (undoManager.canRedo()) binding.redo()
  }

  /** A co-author receives the edits, and then makes the deletions one at a time. */
  function collaborate(edits: readonly Edit[], ...deletions: string[]): HeadlessEditor {
    const editor = new HeadlessEditor(original)
    for (const edit of edits) edit(editor)
    const coauthor = new HeadlessEditor(editor)
    for (const deletion of deletions) {
      write(coauthor, deletion, '')
      editor.receive(coauthor)
    }
    return editor
  }

  const correct = replace('555-0142', '777-2288')
  const corrected = sentence.replace('555-0142', '777-2288')

  it.each<[string, Edit[], ...string[]]>([
    ['a move', [move()], sentence],
    ['a move of only the deleted text', [move()], paragraph],
    ['adjacent moves', [move(), move('Welcome.', /Goodbye./)], sentence],
    ['two moves', [move(), move('free.')], sentence],
    [
      'a move that pastes first',
      [append('Welcome.', sentence), replace(`${sentence} Wear`)],
      sentence,
    ],
    ['a move of one word', [replace(' 555-0142'), append('Goodbye.', ' 555-0142')], '555-0142'],
    ['a redone move', [move(), undoAll, redoAll], sentence],
    ['a move whose paste was deleted and restored', [move(), replace(paragraph), undo], sentence],
    ['a correction', [correct], corrected],
    ['a correction in two steps', [replace('555-0142'), append('Dial ', '777-2288')], '777-2288'],
    ['a correction before a move', [correct, move()], corrected],
    ['a correction after a move', [move(), correct], '777-2288'],
    ['a deletion inside a sentence', [replace('555-0142 ')], 'at the gate.', ' Dial '],
    ['a deletion in two steps', [replace('0142 '), replace('555-')], ' Dial at the gate.'],
    ['a deletion at the start of a sentence', [replace('Dial 555-0142 ')], 'at the gate. '],
    ['a deletion at the end of a sentence', [replace(' 555-0142 at the gate.')], ' Dial'],
  ])('does not undo %s after a co-author deletes its text', (_name, edits, ...deletions) => {
    const editor = collaborate(edits, ...deletions)
    const expected = editor.markdown
    editor.binding.undo()
    expect(editor.markdown).toBe(expected)
    undoAll(editor)
    expect(editor.markdown).toBe(expected)
  })

  it.each<[string, Edit]>([
    ['a move', move()],
    ['a correction', correct],
    ['an insertion', append('Dial', ' only')],
  ])('does not redo %s after a co-author deletes its sentence', (_name, edit) => {
    const editor = collaborate([edit, undoAll], sentence)
    redoAll(editor)
    expect(editor.markdown).toBe(original.replace(sentence, ''))
  })

  it.each<[string, Edit[], string]>([
    ['a move', [move()], ' is free'],
    ['a correction', [correct], ' at the gate'],
    ['the deletion of a last word', [replace(' gate')], ' the'],
    ['the deletion of a sentence', [replace(sentence)], ' Wear boots.'],
    ['the deletion of a paragraph', [replace(`${paragraph}\n\n`)], 'Lunch is free.\n\n'],
    ['typing', [append('Goodbye.', ' See you'), append('See you', ' very soon.')], ' very'],
  ])('undoes and redoes %s beside a co-author’s deletion', (_name, edits, deletion) => {
    const editor = collaborate(edits, deletion)
    const edited = editor.markdown
    undoAll(editor)
    expect(editor.markdown).toBe(original.replace(deletion, ''))
    redoAll(editor)
    expect(editor.markdown).toBe(edited)
  })

  it.each([
    ['inside it', 'tour', 'ney', false],
    ['at its end', 'boots.', ' Or sandals.', false],
    ['in another paragraph', 'Lunch is', ' always', true],
    ['in a new paragraph below it', 'boots.', '\n\nBring water.', true],
  ])(
    'leaves no words of a moved paragraph behind if a co-author types %s',
    (_name, after, text, canUndo) => {
      const editor = collaborate([move()])
      const coauthor = new HeadlessEditor(editor)
      append(after, text)(coauthor)
      editor.receive(coauthor)
      expect(editor.undoManager.canUndo()).toBe(canUndo)
      undoAll(editor)
      expect(editor.markdown).toContain(text)
      if (canUndo) expect(editor.markdown.replace(text, '')).toBe(original)
      else expect(editor.markdown).toBe(coauthor.markdown)
    },
  )

  it('undoes all of an insertion that was deleted, restored and then typed into', () => {
    const added = ' See you soon.'
    const editor = collaborate([
      append('Goodbye.', added),
      replace(added),
      undo,
      append('See you', ' all'),
    ])
    undoAll(editor)
    expect(editor.markdown).toBe(original)
    redoAll(editor)
    expect(editor.markdown).toBe(`${original} See you all soon.`)
  })

  it('restores a paragraph without the sentence that a co-author deleted concurrently', () => {
    const editor = new HeadlessEditor(original)
    const coauthor = new HeadlessEditor(editor)
    for (const [each, text] of [
      [editor, paragraph],
      [coauthor, sentence],
    ] as const) {
      const { runs } = watchDeletions(each.doc, () => replace(text)(each))
      recordRemoval(each.doc, { by: [[each.doc.clientID, 1]], runs, accounts: [], hour: 0 })
    }
    undo(editor.receive(coauthor))
    expect(editor.markdown).toBe(original.replace(sentence, ''))
  })

  it.each<[string, Edit, string]>([
    ['one character of a rewrite', replace('Lunch is free.', 'Meals costt extra.'), 'x'],
    ['all of an insertion', append('Lunch is', ' always'), ' always'],
  ])('ends the history when a co-author deletes %s', (_name, edit, deletion) => {
    const editor = collaborate([append('Goodbye.', ' See you.'), edit], deletion)
    const expected = editor.markdown
    expect(editor.undoManager.canUndo()).toBe(false)
    undo(editor)
    expect(editor.markdown).toBe(expected)
  })

  it('undoes only the edits after a move that cannot be undone', () => {
    const editor = collaborate(
      [replace('Welcome', 'Hi'), move(), replace('Lunch', 'Tea')],
      sentence,
    )
    move('free.')(editor)
    replace('The tour starts early. Wear boots.')(editor)
    undoAll(editor)
    expect(editor.markdown).toBe(collaborate([replace('Welcome', 'Hi'), move()], sentence).markdown)
  })
})
