// Undo in Yjs types deleted letters again, right before the deleted ones. Here it does so under a client id of its own, so
// that every window can tell which letter each is a copy of.

import * as Y from 'yjs'

/** Added to a window's id. Above the ids under which servers type saves. */
export const restoring = 2 ** 49

/** The restored pieces of each window, in the order in which they were made. */
export const restoredIn = (doc) =>
  [...doc.store.clients].flatMap(([client, items]) => (client >= restoring ? [items] : []))

const keyOf = ({ client, clock }, offset) => client + ' ' + (clock + offset)

/** Patches that delete all copies of a letter but the first. */
export function doublesIn(text) {
  const sources = new Map()
  for (const items of restoredIn(text.doc)) {
    let offset = 0
    for (const [number, { id, length, rightOrigin }] of items.entries()) {
      // The parts of a piece that was split have the same neighbour.
      if (!Y.compareIDs(rightOrigin, items[number - 1]?.rightOrigin ?? null)) offset = 0
      for (let at = 0; rightOrigin && at < length; at++) {
        sources.set(keyOf(id, at), keyOf(rightOrigin, offset++))
      }
    }
  }
  const seen = new Set()
  const patches = []
  let start = 0
  for (const { id, length, deleted } of Y.getTypeChildren(text)) {
    if (deleted) continue
    for (let at = 0; id.client >= restoring && at < length; at++) {
      let letter = keyOf(id, at)
      while (sources.has(letter)) letter = sources.get(letter)
      if (!seen.has(letter)) seen.add(letter)
      else if (patches.at(-1)?.[1] === start + at) patches.at(-1)[1]++
      else patches.push([start + at, start + at + 1, ''])
    }
    start += length
  }
  return patches
}
