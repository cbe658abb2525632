/** Helpers that keep marked extensions fast. */

import type { MarkedExtension } from 'marked'

const emptyLine = /\n[ \t]*\n/

/**
 * For an extension's `start` function: finds the next matching line in this paragraph. marked omits the first character
 * of the text, so `^` would match mid-line.
 *
 * marked calls this once per paragraph. Searching the rest of the document each time could take minutes.
 */
export function lineStart(source: string, pattern: RegExp): number | undefined {
  const end = source.search(emptyLine)
  const at = (end === -1 ? source : source.slice(0, end)).search(pattern)
  return at === -1 ? undefined : at + 1
}

/**
 * marked tries every extension at every token, so a text gets only those that it may need.
 *
 * @param marker - matches every text that the extension affects. It must not depend on what precedes the syntax on its
 *   line, because lists, quotes and footnotes remove their prefixes.
 */
export function ifUsed(
  source: string,
  marker: RegExp,
  extension: MarkedExtension,
): readonly MarkedExtension[] {
  return marker.test(source) ? [extension] : []
}
