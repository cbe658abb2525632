/** The keyboard shortcuts for text and structure. */

import { baseKeymap, chainCommands, macBaseKeymap } from 'prosemirror-commands'
import { undoInputRule } from 'prosemirror-inputrules'
import { keydownHandler } from 'prosemirror-keymap'
import { Plugin, type Command, type PluginView } from 'prosemirror-state'
import { goToNextCell, isInTable } from 'prosemirror-tables'
import type { EditorView } from 'prosemirror-view'

import { isComposing } from '../../shared/dom.ts'
import { editCaption } from '../content/figures.ts'
import { marks, nodes, schema } from '../schema.ts'
import { indentCode } from './code-blocks.ts'
import { toggleCode, toggleHeading, toggleInline, toggleList, toggleQuote } from './commands.ts'
import { deleteBackward, deleteForward, deleteLeafAsWord } from './deletion.ts'
import { readText, toCommand } from './edits.ts'
import { breakLine, startBlock } from './enter.ts'
import { followReference, leaveFootnote } from './footnotes.ts'
import { countLevels, indentItem, outdentItem, toggleTask } from './lists.ts'
import {
  jumpToEdge,
  leaveBlock,
  leaveEmptyLastLine,
  leaveMark,
  moveVertically,
  skipLinkDefinitions,
} from './navigation.ts'
import { goToNextRow } from './tables.ts'

/** Prevents the browser's own action, such as going back a page, even if no command applies. */
const consume = (...commands: Command[]): Command => chainCommands(...commands, () => true)

const isInList: Command = ({ selection }) => countLevels(selection.$from) > 0

const outdentNestedItem: Command = (state, dispatch) =>
  countLevels(state.selection.$from) > 1 && outdentItem(state, dispatch)

/** Indents the lines of a poem that start in the selection. At the start of the post, Tab moves on through the form. */
const indentLines = toCommand((tr) => {
  const { $from, from, to, empty } = tr.selection
  if ($from.parent.type !== nodes.paragraph || to === 1) return false
  const activeMarks = tr.storedMarks ?? $from.marks()
  const starts: number[] = []
  tr.doc.nodesBetween(from, to, (node, position) => {
    if (node.type !== nodes.paragraph) return
    for (const { 0: indent, index } of readText(node).matchAll(/^[^\S\n]*/gm)) {
      const start = position + 1 + index
      if (start + indent.length >= from && start <= (empty ? to : to - 1)) starts.push(start)
    }
  })
  for (const start of starts.toReversed()) tr.insert(start, schema.text('    '))
  if (empty) tr.ensureMarks(activeMarks)
  return tr.docChanged
})

/** The base keymap has several keys for each direction of deletion, and more on a Mac. */
function replaceDeletion(command: Command): Command {
  if (command === baseKeymap['Backspace']) return deleteBackward
  return command === baseKeymap['Delete'] ? deleteForward : command
}

const baseBindings = Object.entries(baseKeymap)
  // Ctrl+Enter publishes.
  .filter(([key]) => key !== 'Mod-Enter')
  .map(([key, command]) => [key, replaceDeletion(command)] as const)

const deleteWordKey = baseKeymap === macBaseKeymap ? 'Alt-Backspace' : 'Mod-Backspace'

const handleKey = keydownHandler({
  ...Object.fromEntries(baseBindings),
  Enter: startBlock,
  'Shift-Enter': breakLine,
  'Alt-Enter': chainCommands(editCaption, followReference, toggleTask, leaveFootnote),
  Backspace: chainCommands(undoInputRule, deleteBackward),
  [deleteWordKey]: chainCommands(deleteLeafAsWord, deleteBackward),
  Tab: chainCommands(
    goToNextCell(1),
    goToNextRow,
    indentCode(1),
    indentItem,
    isInList,
    indentLines,
  ),
  'Shift-Tab': chainCommands(goToNextCell(-1), isInTable, indentCode(-1), outdentNestedItem),
  Escape: chainCommands(leaveBlock, leaveFootnote),
  ArrowUp: chainCommands(leaveEmptyLastLine, moveVertically(-1), skipLinkDefinitions(-1)),
  ArrowDown: chainCommands(moveVertically(1), skipLinkDefinitions(1)),
  ArrowLeft: leaveMark('left'),
  ArrowRight: leaveMark('right'),
  'Mod-Home': jumpToEdge(-1),
  'Shift-Mod-Home': jumpToEdge(-1, true),
  'Mod-End': jumpToEdge(1),
  'Shift-Mod-End': jumpToEdge(1, true),
  'Meta-ArrowUp': jumpToEdge(-1),
  'Shift-Meta-ArrowUp': jumpToEdge(-1, true),
  'Meta-ArrowDown': jumpToEdge(1),
  'Shift-Meta-ArrowDown': jumpToEdge(1, true),
  'Mod-]': consume(indentCode(1), indentItem),
  'Mod-[': consume(indentCode(-1), outdentItem),
  'Mod-b': consume(toggleInline(marks.strong)),
  'Mod-i': consume(toggleInline(marks.em)),
  'Mod-e': consume(toggleCode),
  'Mod-Shift-x': consume(toggleInline(marks.del)),
  'Mod-Shift-7': toggleList('numbers'),
  'Mod-Shift-8': toggleList('bullets'),
  'Mod-Shift-9': toggleList('tasks'),
  'Mod-Shift-.': toggleQuote,
  'Mod-Alt-2': toggleHeading(2),
  'Mod-Alt-3': toggleHeading(3),
})

const lastKeys = new WeakMap<EditorView, string>()

/** In WebKit, ProseMirror hides Enter from plugins for 200 ms after a composition, even if it confirms nothing. */
function handleMissedEnter(view: EditorView): PluginView {
  const listener = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || event.target !== view.dom || isComposing(event)) return
    // On touch devices, ProseMirror lets the browser act first and then replays Enter itself.
    if (navigator.maxTouchPoints === 0 && handleKey(view, event)) event.preventDefault()
  }
  view.dom.addEventListener('keypress', listener)
  return { destroy: () => view.dom.removeEventListener('keypress', listener) }
}

export const editingKeymap: Plugin = new Plugin({
  view: handleMissedEnter,
  props: {
    handleKeyDown(view, event) {
      // After Escape, Tab always moves the focus, so that the editor is no keyboard trap.
      const isLeaving = event.key === 'Tab' && lastKeys.get(view) === 'Escape'
      if (event.key !== 'Shift') lastKeys.set(view, event.key)
      return !isLeaving && handleKey(view, event)
    },
    handleClick: (view) => void lastKeys.delete(view),
  },
})
