/** Where a footnote or the definition of a term ends. The renderer and `footnotes.ts` must agree on this. */

export const footnoteMarker: RegExp = /^ {0,3}\[\^([^\]\s]{1,64})\]:[ \t]*/
export const noteLinesMax = 2_000

/** The beginning of another note, or of a block that ends a paragraph. */
const blockStart =
  /^ {0,3}(?::\s|\[\^[^\]\s]{1,64}\]:|#{1,6}\s|>|`{3}|~{3}|[-*+]\s|\d{1,9}[.)]\s|<|\{:)/
const indentation = /^(?: {2}|\t)/

/**
 * Reads one paragraph followed by indented lines.
 *
 * @param getLine - returns the lines from the marker on, without the marker, and then undefined.
 * @returns the lines of the note, without their indentation.
 */
export function readNoteLines(getLine: (at: number) => string | undefined): readonly string[] {
  const lines = [getLine(0) ?? '']
  for (let at = 1; at < noteLinesMax; at++) {
    const line = getLine(at)
    if (line === undefined) break
    if (line.trim() === '') continue
    const isNext = at === lines.length && lines[0] !== '' && !blockStart.test(line)
    if (!isNext && !indentation.test(line)) break
    while (lines.length < at) lines.push('')
    lines.push(line.replace(/^(?: {1,4}|\t)/, ''))
  }
  return lines
}
