/** Inserts pasted blocks in either mode, unless the result would fail the checks of `paste-check.ts`. */

import type { Node } from 'prosemirror-model'
import { EditorState, type Transaction } from 'prosemirror-state'
import type { EditorView } from 'prosemirror-view'

import type { TextRange } from '../../editor/body-view.ts'
import { findChange } from '../../shared/text-change.ts'
import { applyChanges, type Changes } from '../markdown/changes.ts'
import type { Definitions } from '../markdown/lex.ts'
import { parseMarkdown } from '../markdown/parse.ts'
import { createSourceMap, toDocument, toOffset, toPosition } from '../markdown/source-map.ts'
import { writeEdit } from '../markdown/write-edit.ts'
import { nodes } from '../schema.ts'
import { insertBlocks } from './insert-blocks.ts'
import { isFaithful, keepsSurroundings, listKeys } from './paste-check.ts'
import { parsePlainText } from './plain-text.ts'

/** A definition or HTML block that affects the rest of the post is tried again as text. */
function listAlternatives(blocks: readonly Node[]): (readonly Node[])[] {
  const isSource = ({ type }: Node): boolean => type === nodes.source
  const asText = blocks.flatMap((block) =>
    isSource(block) ? parsePlainText(block.textContent) : block,
  )
  return blocks.some(isSource) ? [blocks, asText] : [blocks]
}

/** The binding discards a transaction whose `pasteCheck` fails. */
const startPaste = ({ tr }: EditorState, range: TextRange): Transaction =>
  tr
    .setMeta('uiEvent', 'paste')
    .setMeta('pasteCheck', (written: Node) => isFaithful(tr, range, written))

/** For rich-text mode. @returns false if nothing was inserted. */
export function pasteBlocks(
  view: Pick<EditorView, 'state' | 'dispatch'>,
  range: TextRange,
  blocks: readonly Node[],
): boolean {
  return listAlternatives(blocks).some((alternative) => {
    const tr = startPaste(view.state, range)
    insertBlocks(tr, range, alternative)
    view.dispatch(tr)
    return view.state.doc !== tr.before
  })
}

interface SourceEdit {
  readonly changes: Changes
  /** The end of the pasted content in the resulting text. */
  readonly end: number
}

/** A letter, so that delimiters around it work as they do around a word. */
const placeholder = '\ua66e'

/** Parses the post with a placeholder instead of the range. @returns undefined inside code, HTML or a URL. */
function locateRange(text: string, { from, to }: TextRange) {
  const [head, tail] = [text.slice(0, from), text.slice(to)]
  const original = listKeys(parseMarkdown(head + tail)).join()
  // Directly before `## Title` or after a closing fence, text would turn that syntax into text too.
  const starts = /^(?:\n|$)/.test(tail) ? [head, `${head}\n\n`] : [head]
  const ends = from === 0 || head.endsWith('\n') ? [tail, `\n\n${tail}`] : [tail]
  let first
  for (const start of starts) {
    for (const end of ends) {
      const map = createSourceMap(start + placeholder + end, 'auto')
      const doc = toDocument(map)
      const { pos, parent, nodeBefore } = doc.resolve(toPosition(map, start.length + 1))
      if (parent.type.spec.code || !nodeBefore?.text?.endsWith(placeholder)) continue
      const place = { map, doc, parent, range: { from: pos - 1, to: pos } }
      if (
        listKeys(doc)
          .filter((key) => !key.startsWith(placeholder))
          .join() === original
      )
        return place
      if (start === head && end === tail) first = place
    }
  }
  return first
}

/** For Markdown mode, which fits and escapes the blocks as rich-text mode does. */
export function planSourcePaste(
  text: string,
  range: TextRange,
  blocks: readonly Node[],
): SourceEdit | undefined {
  const place = locateRange(text, range)
  if (!place) return undefined
  const { map, doc } = place
  for (const alternative of listAlternatives(blocks)) {
    const tr = startPaste(EditorState.create({ doc }), place.range)
    const inserted = insertBlocks(tr, place.range, alternative)
    const written =
      tr.docChanged && writeEdit(map, { before: doc, after: tr.doc, mapping: tr.mapping })
    if (!written || !isFaithful(tr, place.range, toDocument(written.map))) continue
    // New footnotes are separate changes, so that the text before them keeps its Yjs identity.
    const shift = text.length - map.text.length
    const later = written.changes.filter(({ from }) => from + shift > range.to)
    const limit = later[0]?.from ?? map.text.length
    const start = applyChanges(
      map.text.slice(0, limit),
      written.changes.slice(0, written.changes.length - later.length),
    )
    const changes = [
      findChange(text.slice(0, limit + shift), start),
      ...later.map(({ from, to, insert }) => ({ from: from + shift, to: to + shift, insert })),
    ]
    return { changes, end: toOffset(written.map, inserted.to) }
  }
  return undefined
}

/** For a code block in Markdown mode. Lengthens its fences, so that the pasted code cannot close it. */
export function planCodePaste(
  text: string,
  range: TextRange,
  code: string,
): SourceEdit | undefined {
  const map = createSourceMap(text, 'auto')
  const doc = toDocument(map)
  const [from, to] = [toPosition(map, range.from), toPosition(map, range.to)]
  const $from = doc.resolve(from)
  if ($from.parent.type !== nodes.codeBlock || toOffset(map, to) !== range.to || to > $from.end())
    return undefined
  const tr = EditorState.create({ doc }).tr.insertText(code, from, to)
  const written = writeEdit(map, { before: doc, after: tr.doc, mapping: tr.mapping })
  return written && { changes: written.changes, end: toOffset(written.map, from + code.length) }
}

/** Whether source that was pasted into the range in Markdown mode can stay as it is. */
export function isSelfContained(text: string, range: TextRange): boolean {
  const pasted = text.slice(range.from, range.to)
  const place = locateRange(text, range)
  if (!place) return true
  const splitsRow =
    place.parent.type === nodes.cell &&
    /(?<!\\)\||\n/.test(pasted) &&
    /^.*\|/.test(text.slice(range.to))
  if (splitsRow || redefinesLink(pasted, place.map.definitions.links)) return false
  // A lone delimiter, tag or list of definitions is meant to affect the text around it.
  const isSyntax = /^(?:[^\p{L}\d\s]*|```\w*|<[^<>]+>|(?:\*?\[[^\]\n]+\]:.*(?:\n+|$))+)$/u.test(
    pasted.trim(),
  )
  return isSyntax || keepsSurroundings(place.doc, place.range, parseMarkdown(text))
}

/** Whether the pasted Markdown gives one of the post's link labels another URL. */
function redefinesLink(pasted: string, links: Definitions['links']): boolean {
  const own = Object.entries(createSourceMap(pasted, false).definitions.links)
  return own.some(([label, { href }]) => (links[label]?.href ?? href) !== href)
}
