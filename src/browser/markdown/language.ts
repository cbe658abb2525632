/** Uses the Markdown parser directly, because `@codemirror/lang-markdown` also bundles HTML, CSS and JavaScript. */

import { defineLanguageFacet, Language, syntaxTree } from '@codemirror/language'
import type { EditorState } from '@codemirror/state'
import { GFM, parser } from '@lezer/markdown'

export const markdownLanguage = new Language(defineLanguageFacet(), parser.configure(GFM))

export function isInCodeBlock(state: EditorState): boolean {
  const cursor = syntaxTree(state).cursorAt(state.selection.main.from, -1)
  do {
    if (cursor.name === 'FencedCode') return true
  } while (cursor.parent())
  return false
}
