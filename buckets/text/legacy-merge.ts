/**
 * The text merge behind joined ids: diff3 on lines, then on the words of each conflicting region.
 *
 * It only reconstructs what a client saw under a revision that names several heads (`src/store/posts/stored-merge.ts`).
 * Its results must never change.
 */

import { diffTokens, splitLines, splitWords, trimCommonEnds, type Budget } from './hunks.ts'
import type { MergedText, TextConflict } from './merge-text.ts'
import {
  createBudgets,
  findRegions,
  mapThree,
  mergeTrivially,
  sideNames,
  type Both,
  type Region,
  type Three,
} from './regions.ts'

type Tokens = Three<readonly string[]>

export function mergeTextLegacy(base: string, earlier: string, later: string): MergedText {
  const texts = { base, earlier, later }
  const trivial = mergeTrivially(texts)
  if (trivial !== undefined) return { text: trivial, conflicts: [] }
  const lines = mapThree((name) => splitLines(texts[name]))
  const regions = diff3(lines, createBudgets())
  if (regions === undefined)
    return { text: later, conflicts: [{ ...trimCommonEnds(lines), shown: 'later' }] }
  const budgets = createBudgets()
  const conflicts: TextConflict[] = []
  const parts = regions.map((region) => {
    const text = mergeRegionLegacy(lines, region) ?? mergeWords(slice(lines, region), budgets)
    if (text === undefined) conflicts.push({ ...mapThree((name) => region[name]), shown: 'later' })
    return text ?? slice(lines, region).later
  })
  return { text: parts.join(''), conflicts }
}

function diff3(tokens: Tokens, budgets: Both<Budget>): readonly Region[] | undefined {
  const earlier = diffTokens(tokens.base, tokens.earlier, budgets.earlier)
  const later = earlier && diffTokens(tokens.base, tokens.later, budgets.later)
  if (earlier && later) return findRegions(tokens.base.length, { earlier, later })
  budgets.earlier.steps = budgets.later.steps = 0
  return undefined
}

const slice = (tokens: Tokens, region: Region): Three<string> =>
  mapThree((name) => tokens[name].slice(...region[name]).join(''))

function mergeRegionLegacy(tokens: Tokens, region: Region): string | undefined {
  const texts = slice(tokens, region)
  const [side = 'later', other = side] = new Set(region.hunks.map(({ by }) => by))
  return texts[side] === texts[other] ? texts[side] : undefined
}

function mergeWords(texts: Three<string>, budgets: Both<Budget>): string | undefined {
  const words = mapThree((name) => splitWords(texts[name]))
  const regions = diff3(words, budgets)
  if (regions === undefined) return undefined
  const count = (tokens: readonly string[]): number =>
    tokens.filter((token) => !/^[ \t\n]+$/.test(token)).length
  const isRewritten = sideNames.every((side) => {
    const changed = regions.filter(({ hunks }) => hunks.some(({ by }) => by === side))
    return 2 * count(changed.flatMap(({ base }) => words.base.slice(...base))) > count(words.base)
  })
  const parts = regions.map((region) => mergeRegionLegacy(words, region))
  return isRewritten || parts.includes(undefined) ? undefined : parts.join('')
}
