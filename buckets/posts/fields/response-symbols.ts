/** The lines that Micropub puts at the start of a post that responds to another page: `★ [example.org](<https://example.org>)`. */

/** Symbols rather than words, so that they do not depend on the locale. */
export const responseSymbols = {
  'in-reply-to': '↩',
  'like-of': '★',
  'repost-of': '↻',
  'bookmark-of': '🔖',
  checkin: '📍',
} as const

/** Whether the post is a like or a repost, or another response with no text of its own. */
export function isReaction(body: string): boolean {
  const lines = body.trim().split(/[\r\n]+/)
  // The venue of a check-in may have no URL.
  const hasSymbol = (line: string, symbol: string): boolean =>
    line.startsWith(`${symbol} `) && (line.endsWith('>)') || symbol === responseSymbols.checkin)
  return (
    [responseSymbols['like-of'], responseSymbols['repost-of']].some((symbol) =>
      hasSymbol(lines[0] ?? '', symbol),
    ) ||
    lines.every((line) => Object.values(responseSymbols).some((symbol) => hasSymbol(line, symbol)))
  )
}
