/** Generates two concurrent edits of a document. */

import { Choices } from '../choices.ts'
import {
  createBlock,
  createId,
  createItem,
  genres,
  isFlat,
  listOptions,
  render,
  renumber,
  wrap,
  type Genre,
  type Item,
} from './documents.ts'

export interface Version {
  readonly items: readonly Item[]
  /** The ids of the items that its author moved. */
  readonly moved: readonly string[]
}

export interface EditPair {
  readonly genre: Genre
  readonly base: readonly Item[]
  readonly sides: readonly [Version, Version]
  readonly texts: readonly [base: string, earlier: string, later: string]
}

const operations = [
  'reword',
  'reword',
  'reword',
  'reword',
  'insert',
  'insert',
  'delete',
  'move',
  'split',
  'join',
] as const

/** The document has four to ten blocks. Each side makes one to three edits, and in one pair of six both also make the same one. */
export function generatePair(seed: number): EditPair {
  const choose = new Choices(seed)
  const genre = choose.one(genres)
  const blocks = Array.from({ length: 4 + choose.below(7) }, () => createBlock(choose, genre))
  const base = renumber(blocks.flat())
  const start: Version = { items: base, moved: [] }
  const shared = choose.oneIn(6) ? edit(choose, genre, start) : start
  const createSide = (): Version => {
    let version = shared
    for (let left = choose.one([1, 1, 2, 3]); left > 0; left--)
      version = edit(choose, genre, version)
    return { ...version, items: renumber(version.items) }
  }
  const sides = [createSide(), createSide()] as const
  const isWrapped = genre.gaps[0] === ' ' && choose.oneIn(2)
  const write = (items: readonly Item[]): string =>
    isWrapped ? wrap(render(genre, items), choose.one([40, 72, 72, 72])) : render(genre, items)
  const texts = [write(base), write(sides[0].items), write(sides[1].items)] as const
  return { genre: isWrapped ? { ...genre, name: 'wrapped prose' } : genre, base, sides, texts }
}

function edit(choose: Choices, genre: Genre, version: Version): Version {
  const { items, moved } = version
  const item = choose.one(items)
  const at = items.indexOf(item)
  const isBody = ({ template }: Item): boolean => genre.templates.includes(template)
  const isWholeBlock = isFlat(genre) || !isBody(item) || choose.oneIn(2)
  const selected = isWholeBlock ? items.filter(({ block }) => block === item.block) : [item]
  const rest = items.filter((other) => !selected.includes(other))
  const place = (added: readonly Item[], into: readonly Item[]): readonly Item[] => {
    if (isWholeBlock) {
      const starts = [...into.keys(), into.length].filter(
        (index) => into[index]?.block !== into[index - 1]?.block,
      )
      return into.toSpliced(choose.one(starts), 0, ...added)
    }
    const neighbour = choose.one(into.filter(isBody))
    return into.toSpliced(
      into.indexOf(neighbour) + choose.below(2),
      0,
      ...added.map((each) => ({ ...each, block: neighbour.block })),
    )
  }
  const operation = choose.one(operations)
  if (operation === 'reword' && item.values.length > 0) {
    const slot = choose.below(item.values.length)
    const options = (listOptions(item.template)[slot] ?? []).filter(
      (value) => value !== item.values[slot],
    )
    return {
      moved,
      items: items.with(at, { ...item, values: item.values.with(slot, choose.one(options)) }),
    }
  }
  if (operation === 'insert') {
    const added = isWholeBlock
      ? createBlock(choose, genre)
      : [createItem(choose, choose.one(genre.templates), '')]
    return { moved, items: place(added, items) }
  }
  if (operation === 'delete' && rest.some(isBody)) return { moved, items: rest }
  if (operation === 'move' && rest.some(isBody))
    return { items: place(selected, rest), moved: [...moved, ...selected.map(({ id }) => id)] }
  const previous = items[at - 1]?.block
  const hasParagraphs = !isFlat(genre) && genre.opening === undefined
  if (hasParagraphs && previous && operation === (previous === item.block ? 'split' : 'join')) {
    const block = operation === 'split' ? createId(choose) : previous
    return {
      moved,
      items: items.map((other, index) =>
        index >= at && other.block === item.block ? { ...other, block } : other,
      ),
    }
  }
  return edit(choose, genre, version)
}
