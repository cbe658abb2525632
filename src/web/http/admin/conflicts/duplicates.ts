/** Finds the conflicts that describe the same disagreement, so that the admin asks about it once. */

import { splitLines } from '../../../../../buckets/text/hunks.ts'
import { lineMap } from '../../../../../buckets/text/merge-text.ts'
import { subtract, type Words } from '../../../../../buckets/text/similarity.ts'
import { findWords } from '../../../../../buckets/text/tokens.ts'
import { isBlank, trimmedParts } from '../../../../common/encoding/text.ts'
import type {
  ConflictView,
  Overlap,
  PostView,
  WorkingCopyView,
} from '../../../../store/blog/blog.ts'
import { findMoves } from '../../../../store/blog/conflicts/find-moves.ts'
import {
  isInPlace,
  trimBlankLines,
  type Choice,
} from '../../../../store/blog/conflicts/resolution.ts'

/** One conflict, or the ends of a move. They are stored separately if a merged edit lies between them. */
export type ConflictGroup = readonly [ConflictView, ...ConflictView[]]

/** Fewer words can leave one sentence and enter another by chance. */
const phraseWordsMin = 4

const splitAtSentencePunctuation = (text: string): readonly string[] =>
  trimmedParts(text, /\n|(?<=[.!?])\s|(?<=[。！？])/)

function listExclusiveSentences(text: string, other: string): readonly Words[] {
  const sentences = subtract(splitAtSentencePunctuation(text), splitAtSentencePunctuation(other))
  const words = sentences.map((sentence) => findWords(sentence))
  // A horizontal rule or an emoji has no words.
  return words.some(({ length }) => length > 0) ? words : [sentences]
}

function listExclusivePhrases(text: string, other: string): readonly Words[] {
  const words = subtract(findWords(text), findWords(other))
  return words.length < phraseWordsMin ? [] : [words]
}

/** Pairs the conflicts in which one hides text that the other shows. */
function pairMoveEnds(conflicts: readonly ConflictView[]) {
  return [listExclusiveSentences, listExclusivePhrases].flatMap((listExclusive) => {
    const list = (side: 'hidden' | 'shown', other: typeof side) =>
      conflicts.flatMap((conflict, position) =>
        listExclusive(conflict[side].text, conflict[other].text).map((words) => ({
          conflict,
          position,
          words,
        })),
      )
    return findMoves(list('hidden', 'shown'), list('shown', 'hidden'))
  })
}

function groupMoves(conflicts: readonly ConflictView[]): readonly ConflictGroup[] {
  const merges = Map.groupBy(
    conflicts.filter(({ field }) => field === 'body'),
    ({ hidden, shown }) => `${hidden.revision} ${shown.revision}`,
  )
  const moves = new Map<ConflictView, readonly ConflictView[]>()
  for (const pair of [...merges.values()]
    .filter(({ length }) => length > 1)
    .flatMap(pairMoveEnds)) {
    const [from = [], to = []] = pair.map(({ conflict }) => moves.get(conflict) ?? [conflict])
    if (from === to) continue
    const ends = [...from, ...to]
    for (const end of ends) moves.set(end, ends)
  }
  const groups = Map.groupBy(conflicts, (conflict) => moves.get(conflict) ?? conflict)
  return [...groups.values()].flatMap(([first, ...rest]) =>
    first ? [[first, ...rest] as const] : [],
  )
}

/** Different pairs of revisions can have the same two texts for one passage. */
function groupIdentical(conflicts: readonly ConflictView[]): (readonly ConflictGroup[])[] {
  const identify = (conflict: ConflictView): string => {
    const { id, field, part, at, hidden, shown } = conflict
    if (hidden.isUnreadable || shown.isUnreadable || !isInPlace(conflict)) return id
    return JSON.stringify([field, part, at, hidden.text, hidden.value, shown.text])
  }
  return [...Map.groupBy(groupMoves(conflicts), (ends) => ends.map(identify).join()).values()]
}

/** A choice also closes the identical conflicts, which were not listed. */
export function addIdentical(ids: readonly string[], conflicts: readonly ConflictView[]): string[] {
  const chosen = groupIdentical(conflicts).filter((groups) =>
    groups.some((ends) => ends.every(({ id }) => ids.includes(id))),
  )
  return [...new Set([...ids, ...chosen.flat(2).map(({ id }) => id)])]
}

/** @returns one group for each choice that the user has to make. */
export const groupConflicts = (conflicts: readonly ConflictView[]): readonly ConflictGroup[] =>
  groupIdentical(conflicts).flatMap((groups) => groups.slice(0, 1))

/** Finds the passages with more than two versions. Each further version is stored as another conflict. */
export function findSharedPassages(groups: readonly ConflictGroup[]): ReadonlySet<ConflictGroup> {
  const lines = groups.flatMap((ends) => {
    const texts = ends.flatMap(({ field, hidden, shown }) =>
      field === 'body' ? [hidden.text, shown.text] : [],
    )
    return [...new Set(trimmedParts(texts.join('\n'), '\n'))].map((line) => ({ line, ends }))
  })
  const shared = [...Map.groupBy(lines, ({ line }) => line).values()].filter(
    ({ length }) => length > 1,
  )
  return new Set(shared.flat().map(({ ends }) => ends))
}

/** @returns the choice for every end of each move for which a side was chosen at one end only. */
export function listMoveChoices(
  choices: ReadonlyMap<string, Choice>,
  conflicts: readonly ConflictView[],
): readonly (readonly [string, Choice])[] {
  return groupMoves(conflicts).flatMap((ends) => {
    const [choice, ...others] = ends
      .flatMap(({ id }) => choices.get(id) ?? [])
      .filter(({ resolution }) => resolution !== 'later')
    const isSide = choice?.resolution === 'shown' || choice?.resolution === 'hidden'
    return isSide && ends.length > 1 && others.length === 0
      ? ends.map(({ id }) => [id, choice] as const)
      : []
  })
}

/** Presents a move as one conflict, with the current text between its ends. They must be in the order of the text. */
export function joinEnds(ends: ConflictGroup, body: string): ConflictView {
  if (ends.length === 1) return ends[0]
  const { at: start, ...first } = ends[0]
  const end = ends.every(isInPlace) ? ends.at(-1)?.at : undefined
  const lines = splitLines(body)
  const join = (side: 'base' | 'hidden' | 'shown'): string => {
    const texts = ends.map((each) => each[side]?.text ?? '')
    if (end === undefined) return texts.map(trimBlankLines).join('\n\n…\n\n')
    const readGap = (index: number) =>
      lines.slice(ends[index]?.at?.[1], ends[index + 1]?.at?.[0] ?? 0)
    return texts
      .flatMap((text, index) => [...splitLines(text), ...readGap(index)])
      .map((line) => line.replace(/\n$/, ''))
      .join('\n')
  }
  return {
    ...first,
    base: first.base && { ...first.base, text: join('base') },
    hidden: { ...first.hidden, text: join('hidden') },
    shown: { ...first.shown, text: join('shown') },
    ...(start && end && { at: [start[0], end[1]] as const }),
  }
}

/** Omits the saved conflicts whose passage also has an overlap. Two choices for one passage would undo each other. */
export function omitOverlapped(
  groups: readonly ConflictGroup[],
  post: PostView,
  { overlaps, values }: WorkingCopyView,
): readonly ConflictGroup[] {
  if (overlaps.length === 0) return groups
  const toCopyLines = lineMap(post.body, values.body)
  let length = 0
  const offsets = [0, ...splitLines(values.body).map((line) => (length += line.length))]
  const isOverlapped = ({ field, part, at, hidden }: ConflictView): boolean => {
    const [from = 0, to = 0] = (at && toCopyLines?.(at))?.map((line) => offsets[line]) ?? []
    const isSamePassage = ({ range, versions }: Overlap): boolean =>
      field === 'title' ||
      (from < to
        ? from <= range[1] && range[0] < to
        : !isBlank(hidden.text) && versions.some(({ text }) => text.includes(hidden.text.trim())))
    return overlaps.some(
      (overlap) =>
        overlap.field === (part ?? field) && overlap.versions.length > 0 && isSamePassage(overlap),
    )
  }
  return groups.filter((ends) => !ends.some(isOverlapped))
}
