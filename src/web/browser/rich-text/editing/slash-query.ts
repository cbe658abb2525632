/** The text after a `/` that was typed on an empty line, and the menu items that it matches. */

import type { EditorState, StateField } from 'prosemirror-state'

import { isRemote, isCutPasteOrDrop } from '../binding.ts'
import { nodes } from '../schema.ts'
import { isAtEdge, isEmptyParagraph, readText } from './edits.ts'

function readQuery({ selection: { $head, empty } }: EditorState): string | undefined {
  if (!empty || $head.parent.type !== nodes.paragraph || !isAtEdge($head, 1)) return undefined
  return /^[/／](?!\s)(.*)$/.exec(readText($head.parent))?.[1]
}

/** Undefined while the menu is closed. It reads the document, because on-screen keyboards do not report keys. */
export const slashQuery: StateField<string | undefined> = {
  init: () => undefined,
  apply(tr, query, before, after) {
    if (tr.getMeta('closeMenu') || isCutPasteOrDrop(tr)) return undefined
    const isTyping = tr.docChanged && !isRemote(tr)
    if (query !== undefined)
      return isTyping || readQuery(after) === query ? readQuery(after) : undefined
    // Backspace on an empty line can move the caret to an existing line that starts with a slash.
    const { $head } = before.selection
    const isNewLine = isEmptyParagraph($head.parent) || !$head.parent.isTextblock
    const isInserted = after.doc.nodeSize > before.doc.nodeSize
    return isTyping && isNewLine && isInserted ? readQuery(after) : undefined
  },
}

const fold = (text: string): string =>
  text
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase()

/** The best matches come first. One or two Latin letters match only the start of a word. */
export function searchItems<Item extends { readonly label: string; readonly keywords?: string }>(
  items: readonly Item[],
  query: string,
): Item[] {
  const text = fold(query)
  const tests: ((item: Item) => boolean)[] = [
    ({ label }) => fold(label).startsWith(text),
    ({ label }) => fold(label).includes(` ${text}`),
    ({ keywords = '' }) => text.length > 1 && ` ${keywords}`.includes(` ${text}`),
    ({ label }) => !/^[ -~]{0,2}$/.test(text) && fold(label).replaceAll(' ', '').includes(text),
  ]
  return [...new Set(tests.flatMap((test) => items.filter(test)))]
}
