// Finds what has changed in a text area, and changes it. A patch is [from, to, words]; several are in ascending order.

const isLow = (text, at) => (text.charCodeAt(at) & 0xfc00) === 0xdc00

/** What became of `before`, as one patch. Where letters repeat, it is the one that ends at the caret. */
function patchBetween(before, after, caret = 0) {
  const most = Math.min(before.length, after.length)
  const tailMax = Math.min(most, after.length - caret)
  let from = 0
  let tail = 0
  const isSameAtEnd = () => before[before.length - 1 - tail] === after[after.length - 1 - tail]
  while (tail < tailMax && isSameAtEnd()) tail++
  while (from < most - tail && before[from] === after[from]) from++
  while (tail < most - from && isSameAtEnd()) tail++
  // Half a character would be lost.
  if (from > 0 && (isLow(before, from) || isLow(after, from))) from--
  if (tail > 0 && isLow(after, after.length - tail)) tail--
  return [from, before.length - tail, after.slice(from, after.length - tail)]
}

/** As `patchBetween`, but words that only gain or lose marks stay the same words: others may be typing in them. */
export function patchesBetween(before, after, caret) {
  const [from, to, words] = patchBetween(before, after, caret)
  const [oldLines, newLines] = [before.slice(from, to).split('\n'), words.split('\n')]
  const lines =
    oldLines.length === newLines.length
      ? oldLines.map((line, at) => [line, newLines[at]])
      : [[before.slice(from, to), words]]
  let start = from
  return lines.flatMap(([old, now]) => {
    const [at, end] = [start, start + old.length]
    start = end + 1
    const [gained, lost] = [now.indexOf(old), old.indexOf(now)]
    if (gained !== -1) {
      return [
        [at, at, now.slice(0, gained)],
        [end, end, now.slice(gained + old.length)],
      ]
    }
    if (lost !== -1) {
      return [
        [at, at + lost, ''],
        [at + lost + now.length, end, ''],
      ]
    }
    const [first, last, text] = patchBetween(old, now)
    return [[at + first, at + last, text]]
  })
}

/** @param delta - of Yjs. */
export function patchesIn(delta) {
  const patches = []
  let at = 0
  for (const { retain = 0, insert = '', delete: gone = 0 } of delta) {
    at += retain
    if (retain > 0) continue
    const [from, , words] = patches.at(-1)?.[1] === at ? patches.pop() : [at, at, '']
    at += gone
    patches.push([from, at, words + insert])
  }
  return patches
}

/** Where a place is after the patches. @param isBehind - it goes behind what is put right there. */
export function moved(patches, place, isBehind = false) {
  let shift = 0
  for (const [from, to, words] of patches) {
    if (place < from || (place === from && !isBehind)) break
    if (place <= to) return from + shift + words.length
    shift += words.length - (to - from)
  }
  return place + shift
}

/** All at once: a browser takes the whole text apart for each change. */
export function writePatches(area, patches) {
  if (patches.length === 0) return
  const { value } = area
  const parts = patches.map(
    ([, to, words], at) => words + value.slice(to, patches[at + 1]?.[0] ?? to),
  )
  area.setRangeText(parts.join(''), patches[0][0], patches.at(-1)[1], 'preserve')
}

/** The first letter that is not scrolled away; the caret, where the browser does not say. */
export function firstInSight(area) {
  const { left, top, width } = area.getBoundingClientRect()
  const found = document.caretPositionFromPoint?.(left + width / 2, Math.max(0, top) + 8)
  return found?.offsetNode === area ? found.offset : area.selectionStart
}

/** A caret before or behind what differs stays with its words. */
export function replaceText(area, text) {
  const [from, to, words] = patchBetween(area.value, text)
  if (area.value !== text) area.setRangeText(words, from, to, 'preserve')
}
