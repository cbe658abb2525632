/** Enter continues a list, quote or table in Markdown mode. */

import type { StateCommand } from '@codemirror/state'

import { isInFencedCode } from '../../../content/syntax/markdown-code.ts'

/** @returns the start of the next line: an empty string if this item is empty, and undefined for ordinary text. */
export function nextMarker(line: string): string | undefined {
  if (/^\s*\|.*\|\s*$/.test(line)) {
    return /^[\s|]*$/.test(line) ? '' : line.match(/(?<!\\)\|/g)?.join('  ')
  }
  const [marker, indent = '', bullet, number, delimiter = '', checkbox] =
    /^(\s*)(?:([-*+]|> ?)|(\d+)([.)])) ?(\[[ xX]\] )?/.exec(line) ?? []
  if (marker === undefined || !/[\s>]$/.test(marker)) return undefined
  if (line.trim() === marker.trim()) return ''
  const next = bullet?.trim() ?? `${Number(number) + 1}${delimiter}`
  return `${indent}${next} ${checkbox === undefined ? '' : '[ ] '}`
}

export const continueList: StateCommand = ({ state, dispatch }) => {
  const { head, empty } = state.selection.main
  const line = state.doc.lineAt(head)
  const marker = nextMarker(line.text)
  if (!empty || marker === undefined || (marker !== '' && head < line.to)) return false
  if (isInFencedCode(state.sliceDoc(), head)) return false
  // An empty item becomes the blank line that ends the list.
  const from = marker === '' ? line.from : head
  const anchor = from + 1 + (marker.startsWith('|') ? '| ' : marker).length
  const changes = { from, to: line.to, insert: `\n${marker}` }
  dispatch(
    state.update({ changes, selection: { anchor }, scrollIntoView: true, userEvent: 'input' }),
  )
  return true
}
