/** The post editor's state and commands, without a browser. */

import { deleteCharBackward, deleteCharForward, insertNewline } from '@codemirror/commands'
import {
  EditorState,
  type StateCommand,
  type Transaction,
  type TransactionSpec,
} from '@codemirror/state'

import { toggleBlockFormat } from '../../src/web/browser/markdown/block-formats.ts'
import { toggleInline } from '../../src/web/browser/markdown/commands.ts'
import { formats } from '../../src/web/browser/markdown/inline-model.ts'
import { insertLineBreak, insertParagraph } from '../../src/web/browser/markdown/line-breaks.ts'
import { changeNesting } from '../../src/web/browser/markdown/list-nesting.ts'
import { richInput } from '../../src/web/browser/markdown/rich-input.ts'

const commands = {
  Enter: (target) => insertParagraph(target) || insertNewline(target),
  ShiftEnter: (target) => insertLineBreak(target) || insertNewline(target),
  // These two use a view only if they are given one.
  Backspace: deleteCharBackward as StateCommand,
  Delete: deleteCharForward as StateCommand,
  indent: changeNesting(1),
  strong: toggleInline(formats.strong),
  em: toggleInline(formats.em),
  code: toggleInline(formats.code),
  heading: toggleBlockFormat('heading'),
  list: toggleBlockFormat('list'),
  numbers: toggleBlockFormat('numbers'),
  quote: toggleBlockFormat('quote'),
} satisfies Record<string, StateCommand>

export class HeadlessEditor {
  state: EditorState

  /** @param source - `‸` marks the caret, and two of them a selection. By default, the caret is at the end. */
  constructor(source = '') {
    const [before = '', selected = '', after] = source.split('‸')
    const head = before.length + (after === undefined ? 0 : selected.length)
    const doc = source.replaceAll('‸', '')
    this.state = EditorState.create({
      doc,
      selection: { anchor: before.length, head },
      extensions: richInput,
    })
  }

  get text(): string {
    return this.state.sliceDoc()
  }

  readonly dispatch = ({ state }: Transaction): void => {
    this.state = state
  }

  apply(...specs: TransactionSpec[]): this {
    this.dispatch(this.state.update(...specs))
    return this
  }

  /** Types character by character. A line break presses Enter, and `⟨name⟩` runs a command. */
  type(keys: string): this {
    for (const [key, name] of keys.replaceAll('\n', '⟨Enter⟩').matchAll(/⟨(\w+)⟩|./gu)) {
      if (name) commands[name as keyof typeof commands](this)
      else this.apply(this.state.replaceSelection(key), { userEvent: 'input.type' })
    }
    return this
  }

  paste(text: string): this {
    return this.apply(this.state.replaceSelection(text), { userEvent: 'input.paste' })
  }
}
