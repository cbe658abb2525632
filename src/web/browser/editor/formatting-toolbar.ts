/** The formatting buttons, their keyboard shortcuts and the word count. */

import { StateEffect, type EditorState, type Text } from '@codemirror/state'
import { keymap, ViewPlugin, type Command, EditorView, type ViewUpdate } from '@codemirror/view'

import { formatPlural } from '../admin/format.ts'
import { imageTypes } from '../admin/upload.ts'
import { toggleBlockFormat } from '../markdown/block-formats.ts'
import { insertTable, readActiveFormats, toggleCode, toggleInline } from '../markdown/commands.ts'
import { setSourceMode, sourceMode } from '../markdown/editing-state.ts'
import { formats, type Format } from '../markdown/inline-model.ts'
import { readLine, type BlockFormat } from '../markdown/lines.ts'
import { countWords } from '../markdown/syntax.ts'
import { createButton, createElement, setText } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { loadValues, storeValues } from '../shared/storage.ts'
import { editLink } from './link-dialog.ts'
import { showHint } from './status.ts'
import { createFileInput, uploadFiles } from './uploads.ts'

interface Tool {
  readonly label: string
  /** An SVG path on a 16 × 16 grid. */
  readonly icon: string
  /** Pressed together with Ctrl or ⌘. */
  readonly key?: string
  readonly tooltip?: string
  /** The button appears pressed while this is active. */
  readonly format?: Format['type'] | BlockFormat | 'source'
  readonly run: Command
}

const labels = messages.editorScript
export const isApple = /Mac|iP/.test(navigator.userAgent)
export const modifierLabel = isApple ? '⌘' : 'Ctrl+'

const tools: readonly Tool[] = [
  {
    label: labels.heading,
    icon: 'M4 3v10M12 3v10M4 8h8',
    format: 'heading',
    run: toggleBlockFormat('heading'),
  },
  {
    label: labels.bold,
    icon: 'M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10h5a2.5 2.5 0 0 0 0-5z',
    key: 'B',
    format: 'strong',
    run: toggleInline(formats.strong),
  },
  {
    label: labels.italic,
    icon: 'M7 3h5M4 13h5M9.5 3l-3 10',
    key: 'I',
    format: 'em',
    run: toggleInline(formats.em),
  },
  {
    label: labels.link,
    icon: 'M6.4 9.6l3.2-3.2M7 4.6l1.3-1.3a2.9 2.9 0 0 1 4.4 4.4L11.4 9M9 11.4l-1.3 1.3a2.9 2.9 0 0 1-4.4-4.4L4.6 7',
    key: 'K',
    run: editLink,
  },
  {
    label: labels.list,
    icon: 'M6 4h8M6 8h8M6 12h8M2.5 4v0M2.5 8v0M2.5 12v0',
    key: 'Shift+8',
    format: 'list',
    run: toggleBlockFormat('list'),
  },
  {
    label: labels.numberedList,
    icon: 'M7 4h7M7 8h7M7 12h7M2 3l1-.7v3.4M1.8 10.3c.2-1 2-1 1.9.1-.1.8-1.9 1.6-1.9 2.3h2',
    key: 'Shift+7',
    format: 'numbers',
    run: toggleBlockFormat('numbers'),
  },
  {
    label: labels.quote,
    icon: 'M3 11.5c2 0 3-1.5 3-4v-3H2.5V8H6M10 11.5c2 0 3-1.5 3-4v-3H9.5V8H13',
    key: 'Shift+.',
    format: 'quote',
    run: toggleBlockFormat('quote'),
  },
  {
    label: labels.code,
    icon: 'M5 4L1.5 8 5 12M11 4l3.5 4-3.5 4',
    key: 'E',
    format: 'code',
    run: toggleCode,
  },
  {
    label: labels.table,
    icon: 'M2 3h12v10H2zM2 6.5h12M2 10h12M8 3v10',
    run(view) {
      showHint(labels.tableKeys)
      return insertTable(view, labels.column)
    },
  },
]

const sourceModeKey = 'ringpost source mode'

const sourceTool: Tool = {
  label: 'Markdown',
  icon: 'M1 11.5v-7l3.2 4 3.2-4v7M12.6 4.5v7M10.2 9l2.4 2.5L15 9',
  format: 'source',
  run(view) {
    const isOn = !view.state.field(sourceMode)
    storeValues('localStorage', sourceModeKey, { isOn: String(isOn) })
    view.dispatch({ effects: setSourceMode.of(isOn) })
    return true
  },
}

/** Reading the formats of a longer selection would slow down selecting. */
const inspectedCharsMax = 10_000

function listActive(state: EditorState): readonly Tool['format'][] {
  const { from, to } = state.selection.main
  const inline =
    to - from > inspectedCharsMax ? [] : readActiveFormats(state).map(({ type }) => type)
  return [...inline, readLine(state, from).format, state.field(sourceMode) ? 'source' : undefined]
}

export const formattingShortcuts = keymap.of(
  tools.flatMap(({ key, run }) =>
    key ? { key: `Mod-${key.replace('+', '-').toLowerCase()}`, run } : [],
  ),
)

const wordCount = createElement('span', { className: 'words' })

function countWordsInLines(doc: Text, from: number, to: number): number {
  return countWords(doc.sliceString(doc.lineAt(from).from, doc.lineAt(to).to))
}

/** Recounts only the lines between the first and the last change. */
export const wordCounter = ViewPlugin.define((view) => {
  let total = 0
  const add = (count: number): void =>
    setText(wordCount, formatPlural(labels.words, (total += count)))
  add(countWords(view.state.sliceDoc()))
  return {
    update({ changes, startState, state }: ViewUpdate) {
      if (changes.empty) return
      let [from, oldEnd, newEnd] = [Infinity, 0, 0]
      changes.iterChangedRanges((fromA, toA, _fromB, toB) => {
        from = Math.min(from, fromA)
        oldEnd = toA
        newEnd = toB
      })
      const added =
        countWordsInLines(state.doc, from, newEnd) - countWordsInLines(startState.doc, from, oldEnd)
      if (added !== 0) add(added)
    },
  }
})

export function createFormattingToolbar(view: EditorView): HTMLElement {
  let hasCaret = view.hasFocus
  view.contentDOM.addEventListener('focus', () => (hasCaret = true))
  const accept = `${imageTypes},application/pdf,video/*,audio/*`
  const fileInput = createFileInput({ accept, multiple: true, ariaLabel: labels.files }, (files) =>
    uploadFiles(view, files),
  )
  const imageTool: Tool = {
    label: labels.image,
    tooltip: labels.imageHint,
    icon: 'M2 3h12v10H2zM2.5 11.5l3.5-4 3 3 2-2 2.5 3M10.5 6v0',
    run() {
      fileInput.click()
      return true
    },
  }
  const toggles = new Map<Tool['format'], HTMLElement>()
  const buttons = [...tools, imageTool, sourceTool].map(
    ({ label, tooltip = label, icon, key, format, run }) => {
      const button = createButton('', () => {
        // Until the user has placed the caret, append to the post.
        if (!hasCaret) view.dispatch({ selection: { anchor: view.state.doc.length } })
        view.focus()
        run(view)
      })
      button.innerHTML = `<svg viewBox="0 0 16 16" aria-hidden="true"><path d="${icon}"/></svg>`
      button.ariaLabel = label
      button.title = key ? `${label} (${modifierLabel}${key})` : tooltip
      if (key) button.ariaKeyShortcuts = `${isApple ? 'Meta' : 'Control'}+${key}`
      if (format) toggles.set(format, button)
      return button
    },
  )
  const showActive = EditorView.updateListener.of(({ state, transactions }) => {
    if (transactions.length === 0) return
    const active = listActive(state)
    for (const [format, button] of toggles) {
      const isPressed = String(active.includes(format))
      if (button.ariaPressed !== isPressed) button.ariaPressed = isPressed
    }
  })
  const { isOn } = loadValues('localStorage', sourceModeKey)
  view.dispatch({
    effects: [StateEffect.appendConfig.of(showActive), setSourceMode.of(isOn === 'true')],
  })
  return createElement('div', { className: 'tools' }, ...buttons, fileInput, wordCount)
}
