/** Text that looks like Markdown, but that a comment shows as typed. Importers escape it, so theirs does not match. */

const literals: readonly (readonly [before: RegExp, text: RegExp])[] = [
  // Multiplication: `a*b`, `2**8`.
  [/[a-z\d)]$/i, /^\*{1,2}(?=[a-z\d(])/i],
  // Globs: `src/*.js`, `src/**/`.
  [/\/$/, /^\*{1,2}(?=[./])/],
  // Identifiers: `__init__`.
  [/$/, /^__[a-z]\w{0,60}__(?!\w)/i],
  // Emoticons: `^_^`, `>_<`, `¯\_(ツ)_/¯`.
  [/[\^>-]$/, /^_+(?=[\^<>-])/],
  [/¯$/, /^\\?_[^_\\\n]{1,20}_\//],
  // A drive's root: `C:\_new`.
  [/\b[A-Z]:$/, /^\\_(?=\w)/],
]

/** @returns the prefix of `source` to show as typed. For example, `matchCommentLiteral('2', '**8')` is `'**'`. */
export function matchCommentLiteral(preceding: string, source: string): string | undefined {
  for (const [before, text] of literals) {
    const [raw] = text.exec(source) ?? []
    if (raw !== undefined && before.test(preceding)) return raw
  }
  return undefined
}
