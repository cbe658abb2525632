/** Where a bare URL in prose ends, for pages, the editor and backlinks. */

export const easternPunctuation: RegExp =
  /[\u3000-\u3002\u3008-\u3011\uff01\uff08\uff09\uff0c\uff1a\uff1b\uff1f]/

const delimiters = new RegExp(
  [
    /\[\^/u,
    /(?<open>[([{]|(?<=[_/=(])[“«])|(?<close>\\?[)\]}”»])/u,
    // Page titles contain these too: `/wiki/Red–black_tree`, `/1914—1918`.
    /(?<joiner>[–’](?=[\p{L}\p{N}_])|(?<=[\d_])—(?=[\d_]))/u,
    /[\s<“„‘’‚«‹›–—―…،؛؟۔।\u200b\u200e\u200f]/u,
    /&(?:[lr][ds]quo|[lr]aquo|[mn]dash|hellip|nbsp);/u,
    easternPunctuation,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
)
/** Keeps the search linear in a text full of unclosed brackets. */
const depthMax = 20
/** The end of `/sale–both` or `/shop’s`. */
const lastWord = /^\p{Ll}+(?![\p{L}\p{N}_/#=-]|[.?]\w)/u

/**
 * @param text - starts with a URL.
 * @returns where it ends at the latest. Trailing ASCII punctuation is included.
 */
export function findUrlEnd(text: string): number {
  let depth = 0
  for (const { groups = {}, index } of text.matchAll(delimiters)) {
    if (groups['open']) depth += 1
    else if (groups['close']) depth -= 1
    else if (!groups['joiner'] || !continuesUrl(text, index)) return index
    if (depth < 0 || depth > depthMax) return index
  }
  return text.length
}

function continuesUrl(text: string, joinerAt: number): boolean {
  const [hasPath, wiki] = /\w\/(wiki\/)?/.exec(text.slice(0, joinerAt)) ?? []
  return hasPath !== undefined && (wiki !== undefined || !lastWord.test(text.slice(joinerAt + 1)))
}
