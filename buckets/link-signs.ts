/** The lines that Micropub puts at the start of a post that responds to another page: `★ [example.org](<https://example.org>)`. */

/** Symbols rather than words, so that they do not depend on the locale. */
export const linkSigns = {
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
  const hasSign = (line: string, sign: string): boolean =>
    line.startsWith(`${sign} `) && (line.endsWith('>)') || sign === linkSigns.checkin)
  return (
    [linkSigns['like-of'], linkSigns['repost-of']].some((sign) => hasSign(lines[0] ?? '', sign)) ||
    lines.every((line) => Object.values(linkSigns).some((sign) => hasSign(line, sign)))
  )
}
