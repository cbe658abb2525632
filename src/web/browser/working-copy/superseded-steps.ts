/**
 * Finds the undo or redo steps that a co-author's edit has superseded. Yjs restores whatever a step deleted, so here
 * Ana's Undo would bring back the number:
 *
 *     base                    Call Jo on 555 0100. ¶ Bring a coat.
 *     Ana moves a paragraph   Bring a coat. ¶ Call Jo on 555 0100.
 *     Ben deletes             Bring a coat. ¶ Call Jo.
 *
 * A step is superseded if a co-author has since:
 *
 * - deleted from the pasted copy of its text, or typed into it (`findMoves`)
 * - deleted from its replacement (`readSurroundings`)
 * - deleted the text around it (`findOrphanTime`)
 * - deleted all that it would remove (`hasNoEffect`)
 */

import * as Y from 'yjs'

import { findSimilarPairs } from '../../../../buckets/text/similarity.ts'

export type StackItem = Y.UndoManager['undoStack'][number]

/** By character key. Times come from a counter that orders remote edits and steps. */
export interface RemoteEdits {
  readonly deletions: Map<string, { readonly value: string; readonly time: number }>
  /** When somebody else continued the line after the character. */
  readonly insertions: Map<string, number>
}

interface Step {
  readonly item: StackItem
  readonly time: number
  /** When it was found that somebody else had concurrently deleted part of the same text. */
  readonly crossedAt: number | undefined
  readonly inserted: Character[]
  readonly deleted: Character[]
  /** When somebody else typed into its inserted text. */
  extendedAt?: number | undefined
  /** The time of the remote edit that has superseded it. */
  supersededAt?: number
}

interface Character {
  readonly index: number
  value: string
  readonly insertedBy: Step | undefined
  readonly deletedBy: Step | undefined
  readonly remoteTime: number | undefined
}

export const characterKey = ({ client, clock }: Y.ID, offset: number): string =>
  `${client} ${clock + offset}`

/** Omits the numbers of list items, which change in a move. */
const findWords = (text: string): readonly string[] =>
  text
    .replace(/^[ >]*\d+[.)] /gm, '')
    .match(/\p{Ideographic}|(?:(?!\p{Ideographic})[\p{L}\p{N}])+/gu) ?? []

const join = (characters: readonly Character[]): string =>
  characters.map(({ value }) => value).join('')

function indexSteps(steps: readonly Step[], set: 'insertions' | 'deletions'): Map<string, Step> {
  const index = new Map<string, Step>()
  for (const step of steps)
    for (const [client, ranges] of step.item[set].clients)
      for (const { clock, len } of ranges)
        for (let at = 0; at < len; at++) index.set(characterKey({ client, clock }, at), step)
  return index
}

/** Lists the visible, restorable and remotely deleted characters, and adds them to their steps. */
function readCharacters(text: Y.Text, steps: readonly Step[], remote: RemoteEdits) {
  const insertions = indexSteps(steps, 'insertions')
  const deletions = indexSteps(steps, 'deletions')
  const items = Y.getTypeChildren(text)
  // A restored copy precedes its original, and takes its place in the step that inserted it.
  for (const { id, length, redone } of items.toReversed()) {
    for (let at = 0; redone && at < length; at++) {
      const step = insertions.get(characterKey(id, at))
      if (step) insertions.set(characterKey(redone, at), step)
    }
  }
  const characters: Character[] = []
  for (const { id, length, deleted, content } of items) {
    const stored = content instanceof Y.ContentString ? content.str : ''
    for (let at = 0; at < length; at++) {
      const key = characterKey(id, at)
      const insertedBy = insertions.get(key)
      const deletedBy = deletions.get(key)
      const { value = stored[at] ?? ' ', time: remoteTime } = remote.deletions.get(key) ?? {}
      if (deleted && !remoteTime && (!deletedBy || deletedBy === insertedBy)) continue
      const character = { index: characters.length, value, insertedBy, deletedBy, remoteTime }
      characters.push(character)
      if (insertedBy && value !== '\n') insertedBy.extendedAt ??= remote.insertions.get(key)
      insertedBy?.inserted.push(character)
      deletedBy?.deleted.push(character)
    }
  }
  // The placeholder of an empty paragraph counts as whitespace.
  for (const { 0: entity, index } of join(characters).matchAll(/&nbsp;/g))
    for (const character of characters.slice(index, index + entity.length)) character.value = ' '
  return characters
}

const existedAt = ({ time }: Step, { remoteTime, deletedBy }: Character): boolean =>
  (remoteTime ?? deletedBy?.time ?? Infinity) > time

/** When one of the characters was permanently deleted after `step`. A superseded step's deletions are permanent too. */
function findDeletionTime(step: Step, characters: readonly Character[]): number | undefined {
  return characters
    .filter((each) => existedAt(step, each) && /\S/.test(each.value))
    .map(({ remoteTime, deletedBy }) => remoteTime ?? deletedBy?.supersededAt)
    .find(Boolean)
}

/** Lines that share fewer words are a move only if all their words match. */
const sharedWordsMin = 3
const similarityMin = 0.5

/** Pairs each inserted line with the most similar deleted one, preferably the last that was deleted before it. */
function findMoves(steps: readonly Step[]) {
  const listLines = (set: 'inserted' | 'deleted') =>
    steps.flatMap((step) => {
      let end = 0
      return join(step[set])
        .split('\n')
        .map((line) => {
          const characters = step[set].slice(end, (end += line.length + 1))
          return { step, characters, words: findWords(line) }
        })
    })
  const cuts = listLines('deleted')
  const pastes = listLines('inserted')
  const moves = findSimilarPairs(
    cuts.map(({ words }) => words),
    pastes.map(({ words }) => words),
  ).flatMap(({ from, to, count, similarity, containment }) => {
    const cut = cuts[from]?.step
    const paste = pastes[to]
    const isCopy =
      count < sharedWordsMin ? similarity === 1 : similarity >= similarityMin || containment === 1
    if (!cut || !paste || !isCopy) return []
    if (paste.characters.some(({ deletedBy }) => deletedBy === cut)) return []
    const rank = cut.time <= paste.step.time ? cut.time : -cut.time
    return { cut, paste: paste.step, to, similarity, rank }
  })
  moves.sort(
    (a, b) =>
      Math.sign(a.rank) - Math.sign(b.rank) || a.similarity - b.similarity || a.rank - b.rank,
  )
  const best = new Map(moves.map((move) => [move.to, move]))
  return [
    ...new Map(
      [...best.values()].map((move) => [`${move.rank} ${move.paste.time}`, move]),
    ).values(),
  ]
}

/** Reads outwards from each end of the passages that a step would restore. */
function readSurroundings(step: Step, characters: readonly Character[]) {
  const read = (edge: Character, direction: 1 | -1) => {
    const replacement: Character[] = []
    for (let at = edge.index + direction; ; at += direction) {
      const next = characters[at]
      if (!next || next.deletedBy === step) return { edge, replacement, next }
      if (!existedAt(step, next)) continue
      if ((next.insertedBy?.time ?? 0) < step.time) {
        if (!/[^\S\n]/.test(next.value)) return { edge, replacement, next }
        // Beyond the length of the deleted text, the author was writing something else.
      } else if (replacement.length < step.deleted.length) replacement.push(next)
    }
  }
  const [starts = [], ends = []] = ([-1, 1] as const).map((direction) =>
    step.deleted
      .filter(({ index }) => characters[index + direction]?.deletedBy !== step)
      .map((edge) => read(edge, direction)),
  )
  const sides = [starts, ends].map((all) => all.filter(({ next }) => next?.deletedBy !== step))
  const passages = (sides[0] ?? []).map(({ edge, next: before }, at) => {
    const { edge: last = edge, next: after } = sides[1]?.[at] ?? {}
    return { before, after, text: join(characters.slice(edge.index, last.index + 1)) }
  })
  return { passages, replacement: [...starts, ...ends].flatMap((side) => side.replacement) }
}

/** When the text on both sides of a passage was deleted, or the rest of the sentence that it starts or ends. */
function findOrphanTime(
  step: Step,
  { before, text, after }: ReturnType<typeof readSurroundings>['passages'][number],
  characters: readonly Character[],
): number | undefined {
  const [left, right] = [before, after].map((each) => each && findDeletionTime(step, [each]))
  const isStart = /^[\p{STerm}\n]|^.\n/u.test((before?.value ?? '\n') + text)
  const isEnd = /[\p{STerm}\n]\s*.?$/u.test(text.slice(-3) + (after?.value ?? '\n'))
  if (isStart === isEnd || (left && right)) return left && right
  let next = isStart ? after : before
  while (next && !/[\p{STerm}\n]/u.test(next.value)) {
    const survives = existedAt(step, next) && !findDeletionTime(step, [next])
    if (survives && findWords(next.value).length > 0) return undefined
    next = characters[next.index + (isStart ? 1 : -1)]
  }
  return isStart ? right : left
}

/** Whether a step changes only whitespace and markup, as Enter does before a paste. */
const isStructural = ({ inserted, deleted }: Step): boolean =>
  [inserted, deleted].every((all) => findWords(join(all)).length === 0)

/** Yjs would skip such a step. */
const hasNoEffect = ({ inserted, deleted }: Step): boolean =>
  deleted.length === 0 && inserted.length > 0 && inserted.every(({ remoteTime }) => remoteTime)

/** Groups those of the steps that have only whitespace between their changes. */
function groupAdjacent(steps: ReadonlySet<Step>, characters: readonly Character[]) {
  const groups = [new Set<Step>()]
  for (const { value, insertedBy, deletedBy } of characters) {
    const owners = [insertedBy, deletedBy].flatMap((step) => (step && steps.has(step) ? step : []))
    for (const step of owners) groups.at(-1)?.add(step)
    if (owners.length === 0 && /\S/.test(value) && groups.at(-1)?.size) groups.push(new Set())
  }
  return groups.map((group) => [...group])
}

/** Includes the other steps of the same move or replacement, because undoing only those would lose text. */
export function findSupersededSteps(
  text: Y.Text,
  stack: readonly Pick<Step, 'item' | 'time' | 'crossedAt'>[],
  remote: RemoteEdits,
): ReadonlySet<StackItem> {
  const steps = stack.map((step): Step => ({ ...step, inserted: [], deleted: [] })).reverse()
  const characters = readCharacters(text, steps, remote)
  const moves = findMoves(steps)
  const edits = steps.map((step) => ({ step, ...readSurroundings(step, characters) }))
  const structural = new Set(steps.filter(isStructural))
  // Adjacent moves share line breaks, so undoing only one of them would join two paragraphs.
  const groups = groupAdjacent(
    new Set([...structural, ...moves.flatMap(({ cut, paste }) => [cut, paste])]),
    characters,
  )
  const superseded = new Set(steps.filter(hasNoEffect).map(({ item }) => item))
  const supersede = (step: Step, time: number | undefined): void => {
    if (!time) return
    step.supersededAt ??= time
    superseded.add(step.item)
  }
  const supersedeEarlier = (partners: readonly (Step | undefined)[], time = 0): void => {
    for (const step of partners) if (step && step.time < time) supersede(step, time)
  }
  for (let count = -1; count < superseded.size;) {
    count = superseded.size
    for (const { cut, paste } of moves) {
      supersede(cut, paste.supersededAt ?? cut.crossedAt ?? findDeletionTime(cut, paste.inserted))
      // Words that were typed into the pasted text would stay behind.
      supersede(paste, cut.supersededAt ?? paste.extendedAt)
    }
    for (const { step, passages, replacement } of edits) {
      if (!structural.has(step)) supersede(step, findDeletionTime(step, replacement))
      for (const passage of passages) supersede(step, findOrphanTime(step, passage, characters))
      supersedeEarlier(
        replacement.map(({ insertedBy }) => insertedBy),
        step.supersededAt,
      )
    }
    for (const group of groups)
      supersedeEarlier(group, Math.max(...group.map(({ supersededAt = 0 }) => supersededAt)))
  }
  return superseded
}
