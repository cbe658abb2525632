/** Converts `<sup>` and `<sub>` to text with the same meaning: `10³`, `H₂O`, `2^(n+1)`, `1st`. */

const baseline = '0123456789+-−–()'
const scripts = {
  sup: { characters: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁻⁽⁾', operator: '^' },
  sub: { characters: '₀₁₂₃₄₅₆₇₈₉₊₋₋₋₍₎', operator: '_' },
}

/** An element that contains no other superscript or subscript. */
const innermost = /<(su[pb])(?: [^>]*)?>((?:(?!<\/?su[pb][ >])[^]){0,300})<\/\1>/g
const depthMax = 3

/** Ordinal suffixes, abbreviations, symbols and citations read the same on the baseline. */
const typographic =
  /^(?:st|nd|rd|th|(?:e|er|[eè]?re|[eè]?me|lle|nde|de|ste|o)s?|TM|SM|[ªº]|[^\p{L}\p{N}]*|\[.*\])$/u

/**
 * @returns undefined unless the text has only digits and signs.
 * @param name - `sup` or `sub`.
 */
export function toScriptCharacters(name: string, text: string): string | undefined {
  const { characters } = name === 'sup' ? scripts.sup : scripts.sub
  const converted = Array.from(text, (character) => characters[baseline.indexOf(character)])
  return converted.includes(undefined) ? undefined : converted.join('')
}

function convert(element: string, name: string, content: string, at: number, html: string): string {
  const { operator } = name === 'sup' ? scripts.sup : scripts.sub
  const text = content.replace(/<[^<>]*>/g, '')
  const converted = toScriptCharacters(name, text)
  if (converted !== undefined) return converted
  // Without a base, the element is only small print.
  const hasBase = !/(?:^|\s|<\w[^<>]*>)$/.test(html.slice(Math.max(0, at - 40), at))
  if (!hasBase || (name === 'sup' && typographic.test(text))) return text
  const continues = /[\p{L}\p{N}]/u.test(html.charAt(at + element.length))
  return operator + (text.length === 1 && !continues ? text : `(${text})`)
}

export function withPlainTextScripts(html: string): string {
  let text = html
  for (let depth = 0; depth < depthMax; depth++) text = text.replace(innermost, convert)
  return text
}
