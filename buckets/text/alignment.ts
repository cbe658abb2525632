/** A base and two edits of it, with their units (lines or sentences) matched and divided into regions. */

import { listIndexes, rangeSize, type Budget, type Range } from './hunks.ts'
import { Matching } from './matching.ts'
import {
  findRegions,
  mapBoth,
  mapThree,
  spend,
  type Both,
  type Region,
  type SideHunk,
  type SideName,
  type Three,
} from './regions.ts'
import { createWeights, sharesHalf, type Weigh } from './similarity.ts'
import { findWords, type SplitText, type Units } from './tokens.ts'

/** One line or sentence. */
export interface Unit {
  /** Its index in each text that has it. */
  readonly at: Three<number | undefined>
  readonly texts: Three<string | undefined>
}

/** The cost of an alignment in steps. One budget covers 30,000 lines, or the sentences of about 1,000. */
const steps = { perAlignment: 200, perUnit: 16 }

/** @returns undefined if the budgets do not cover it. */
export function align(
  texts: Three<string>,
  split: (text: string) => SplitText,
  budgets: Both<Budget>,
): Alignment | undefined {
  if (!spend(budgets, steps.perAlignment)) return undefined
  const parts = mapThree((name) => split(texts[name]))
  const count = Math.max(
    parts.base.units.length,
    parts.earlier.units.length,
    parts.later.units.length,
  )
  if (!spend(budgets, count * steps.perUnit)) return undefined
  const baseWords = new Map(parts.base.units.map((unit) => [unit, findWords(unit)]))
  const units = mapThree((name) => ({
    ...parts[name],
    words: parts[name].units.map((unit) => baseWords.get(unit) ?? findWords(unit)),
  }))
  return new Alignment(units, budgets)
}

export class Alignment {
  readonly texts: Three<Units>
  readonly weigh: Weigh
  readonly regions: readonly Region[]
  /** The units of each text. A matched unit is the same object in every list. */
  readonly units: Three<readonly Unit[]>
  readonly #matchings: Both<Matching>
  readonly #regionsByUnit: Three<readonly Region[]>

  constructor(texts: Three<Units>, budgets: Both<Budget>) {
    this.texts = texts
    this.weigh = createWeights(texts.base)
    const matchings = mapBoth(
      (side) => new Matching(texts.base, texts[side], this.weigh, budgets[side]),
    )
    this.#matchings = matchings
    const createUnit = (at: Unit['at']): Unit => ({
      at,
      texts: mapThree((name) => (at[name] === undefined ? undefined : texts[name].units[at[name]])),
    })
    const base = texts.base.units.map((_text, at) =>
      createUnit(mapThree((name) => (name === 'base' ? at : matchings[name].toSide.get(at)))),
    )
    const sides = mapBoth((side) =>
      texts[side].units.map(
        (_text, at) =>
          base[matchings[side].toBase.get(at) ?? base.length] ??
          createUnit(mapThree((name) => (name === side ? at : undefined))),
      ),
    )
    this.units = { base, ...sides }
    this.regions = findRegions(
      base.length,
      mapBoth((side) => matchings[side].hunks),
      (a, b) => this.#isRewording(a, b) || this.#isRewording(b, a),
    )
    this.#regionsByUnit = mapThree((name) =>
      this.regions.flatMap((region) => listIndexes(region[name]).map(() => region)),
    )
  }

  unitsIn(region: Region, name: SideName | 'base'): readonly Unit[] {
    return this.units[name].slice(...region[name])
  }

  findRegion({ at }: Unit, name: SideName | 'base'): Region | undefined {
    return at[name] === undefined ? undefined : this.#regionsByUnit[name][at[name]]
  }

  words({ at }: Unit, name: SideName | 'base'): readonly string[] {
    return at[name] === undefined ? [] : (this.texts[name].words[at[name]] ?? [])
  }

  isMoved({ at }: Unit, side: SideName): boolean {
    return at.base !== undefined && this.#matchings[side].moved.has(at.base)
  }

  /** The text of a range of units, with the whitespace between them. */
  slice(name: SideName | 'base', [from, to]: Range): string {
    const { units, gaps } = this.texts[name]
    return units
      .slice(from, to)
      .map((unit, at) => (at === 0 ? unit : `${gaps[from + at] ?? ''}${unit}`))
      .join('')
  }

  /** Whether a hunk replaces units one for one, so that the other side's neighbouring change keeps its position. */
  #isRewording(hunk: SideHunk, neighbour: SideHunk): boolean {
    const { base, side, by } = hunk
    const [before, after] = [this.units.base.slice(...base), this.units[by].slice(...side)]
    if (before.length === 0 || before.length !== after.length) return false
    if ([...before, ...after].some((unit) => this.isMoved(unit, by))) return false
    if ([hunk, neighbour].some((each) => this.#matchings[each.by].isDoubtful(each))) return false
    if (rangeSize(neighbour.base) > 0) return true
    // An insertion may belong to a block that was replaced with another.
    const keepsSpacing = ([0, 1] as const).every(
      (end) => this.texts.base.gaps[base[end]] === this.texts[by].gaps[side[end]],
    )
    const isSimilar = (unit: Unit, at: number): boolean =>
      unit.texts.base === after[at]?.texts[by] ||
      sharesHalf(this.words(unit, 'base'), this.texts[by].words[side[0] + at])
    const isInsertion = rangeSize(neighbour.side) > 0
    return keepsSpacing && ((isInsertion && before.length === 1) || before.every(isSimilar))
  }
}
