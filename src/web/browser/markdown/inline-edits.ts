/**
 * Applies a rich-text edit to the Markdown source. The result is parsed again, and the first notation that yields the
 * intended formatting is used.
 *
 * Invariant: a character that the edit keeps is never rewritten, so that a co-author can keep typing beside it.
 */

import { EditorSelection, EditorState, type ChangeSet } from '@codemirror/state'

import { findChange, type TextChange } from '../shared/text-change.ts'
import {
  extendToBlocks,
  formatKey,
  formats,
  includesFormat,
  readCharacters,
  readSelected,
  type Character,
  type Format,
} from './inline-model.ts'
import { isUnambiguous, joinTokens, notations, serialize, type Token } from './inline-serializer.ts'
import { markdownLanguage, type TextRange } from './language.ts'

export interface Replacement extends TextRange {
  readonly insert: readonly Character[]
}

export interface Edit {
  readonly changes: ChangeSet
  readonly selection: EditorSelection
}

export function parseCharacters(markdown: string): Character[] {
  const state = EditorState.create({ doc: markdown, extensions: markdownLanguage })
  const characters = readCharacters(state, { from: 0, to: state.doc.length })
  return characters.map((character) => ({ ...character, source: undefined }))
}

/** Equal for two lists that look the same to a reader. */
function fingerprint(characters: readonly Character[]): string {
  return characters
    .map(({ text, role, formats: applied }) => {
      const keys = applied.map(formatKey).sort().join()
      const visible = text.replace(/[\s\\]/g, '')
      if (role === 'space') return includesFormat(applied, formats.code) ? '\0' : ''
      return role === 'text' && keys !== '' ? `${visible}\0${keys}\0` : visible
    })
    .join('')
}

/** Replaces the range with the tokens. @returns the changes, and where each character ends afterwards. */
function diffTokens(state: EditorState, range: TextRange, tokens: readonly Token[]) {
  const changes: TextChange[] = []
  const ends = new Map<Token | undefined, number>()
  let [from, position, inserted] = [range.from, range.from, '']
  const flush = (to: number): void => {
    if (from === to && inserted === '') return
    const change = findChange(state.sliceDoc(from, to), inserted)
    changes.push({ ...change, from: from + change.from, to: from + change.to })
    inserted = ''
  }
  for (const token of tokens) {
    const { text, source } = token
    position += text.length
    ends.set(token, position)
    if (source === undefined) inserted += text
    else {
      flush(source.from)
      from = source.to
    }
  }
  flush(range.to)
  return { changes: state.changes(changes), ends }
}

/** Delimiters beyond such a character are unaffected by an edit. */
const isPlain = ({ role, text, formats: applied }: Character): boolean =>
  role === 'text' && applied.length === 0 && text !== '!'

/**
 * @param replacements - sorted, and not overlapping.
 * @param caretAfter - the index of the replacement after which the caret goes.
 */
export function replaceCharacters(
  state: EditorState,
  replacements: readonly Replacement[],
  caretAfter = 0,
): Edit {
  const edited = { from: replacements[0]?.from ?? 0, to: replacements.at(-1)?.to ?? 0 }
  const blocks = extendToBlocks(state, edited)
  const old = readCharacters(state, blocks)
  const left = old.filter((each) => each.source.to <= edited.from && isPlain(each)).at(-1)
  const right = old.find((each) => each.source.from >= edited.to && isPlain(each))
  const affected = { from: left?.source.to ?? blocks.from, to: right?.source.from ?? blocks.to }

  let next = 0
  const takeWhile = (test: (source: TextRange) => boolean): Character[] => {
    const start = next
    for (let each = old[next]; each && test(each.source); each = old[next]) next++
    return old.slice(start, next)
  }
  const before = takeWhile(({ to }) => to <= affected.from)
  const parts = replacements.map((replacement) => {
    const kept = takeWhile(({ to }) => to <= replacement.from)
    takeWhile(({ from }) => from < replacement.to)
    return [...kept, ...replacement.insert]
  })
  const characters = [...parts.flat(), ...takeWhile(({ to }) => to <= affected.to)]
  const intended = fingerprint([...before, ...characters, ...old.slice(next)])
  const last = parts
    .slice(0, caretAfter + 1)
    .flat()
    .at(-1)

  const write = (tokens: readonly Token[]): Edit => {
    const { changes, ends } = diffTokens(state, affected, tokens)
    return { changes, selection: EditorSelection.single(ends.get(last) ?? affected.from) }
  }
  if (characters.some((each) => each.formats.length > 0)) {
    for (const notation of notations) {
      const tokens = serialize(characters, notation)
      if (!isUnambiguous([...before.slice(-1), ...tokens, ...old.slice(next, next + 1)])) continue
      const edit = write(tokens)
      const result = state.update({ changes: edit.changes, filter: false }).state
      const range = { from: blocks.from, to: edit.changes.mapPos(blocks.to, 1) }
      if (fingerprint(readCharacters(result, range)) === intended) return edit
    }
  }
  // The edit itself has formed other Markdown, which the editor now displays.
  return write(serialize(characters))
}

/** Adds a format to a character, or removes its format of that type. Code has no escapes, and prose needs them. */
function setFormat(character: Character, type: Format['type'], format?: Format): Character {
  const others = character.formats.filter((each) => each.type !== type)
  const hadFormat = others.length < character.formats.length
  if (character.role === 'structure' && !hadFormat) return character
  let { text } = character
  if (type === 'code' && format) text = text.replace(/^\\(?=.)/, '')
  else if (type === 'code' && hadFormat) text = text.replace(/^[*_`<\\]$/, '\\$&')
  const source = text === character.text ? character.source : undefined
  return { ...character, text, source, formats: format ? [...others, format] : others }
}

/** Without `format`, removes the formats of that type. The caret goes after the range. */
export function formatRange(
  state: EditorState,
  range: TextRange,
  type: Format['type'],
  format?: Format,
): Edit {
  const insert = readSelected(state, range).map((each) => setFormat(each, type, format))
  return replaceCharacters(state, [{ from: range.from, to: range.to, insert }])
}

/** Markdown for characters that are taken out of their context. */
export function toMarkdown(characters: readonly Character[]): string {
  const intended = fingerprint(characters)
  const candidates = notations
    .map((notation) => serialize(characters, notation))
    .filter(isUnambiguous)
    .map(joinTokens)
  const exact = candidates.find((each) => fingerprint(parseCharacters(each)) === intended)
  return exact ?? joinTokens(serialize(characters))
}
