/** The plugins for typing and structure that need no DOM. */

import { gapCursor } from 'prosemirror-gapcursor'
import { inputRules, undoInputRule } from 'prosemirror-inputrules'
import { Plugin } from 'prosemirror-state'
import { tableEditing } from 'prosemirror-tables'

import { blockRules } from './block-rules.ts'
import { cutCleanup } from './deletion.ts'
import { inlineRules } from './inline-rules.ts'
import { editingKeymap } from './keymap.ts'
import { listJoining } from './lists.ts'
import { markEnding, typingOnBlocks } from './navigation.ts'
import { cellSelecting } from './tables.ts'

const markdownRules = inputRules({ rules: [...blockRules, ...inlineRules] })

/** `_private_` looks like emphasis until the next character shows that it starts `_private_name`. */
const identifierRestoring = new Plugin({
  props: {
    handleTextInput(view, _from, _to, text) {
      const isAfterUnderscore = markdownRules.getState(view.state)?.text === '_'
      if (!isAfterUnderscore || !/^[a-z\d]/i.test(text) || view.composing) return false
      return undoInputRule(view.state, (tr) => view.dispatch(tr.insertText(text)))
    },
  },
})

export const editingPlugins: Plugin[] = [
  identifierRestoring,
  markdownRules,
  markEnding,
  typingOnBlocks,
  editingKeymap,
  cutCleanup,
  listJoining,
  cellSelecting,
  gapCursor(),
  tableEditing(),
]
