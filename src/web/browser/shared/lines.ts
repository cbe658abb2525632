import type { TextRange } from '../editor/body-view.ts'

/** Extends a range to complete lines. */
export function expandToLines(text: string, { from, to }: TextRange): TextRange {
  const end = text.indexOf('\n', to)
  return {
    from: from === 0 ? 0 : text.lastIndexOf('\n', from - 1) + 1,
    to: end === -1 ? text.length : end,
  }
}

/** The line breaks that a new block needs after `text`. */
export function separateFrom(text: string): string {
  if (text === '' || text.endsWith('\n\n')) return ''
  return text.endsWith('\n') ? '\n' : '\n\n'
}
