/** Styles that change what characters mean. Without them, 10³ would read 103, and 5 μg would read 5 mg. */

export type Script = 'sup' | 'sub'

/** Whether an inline style makes the text a superscript or a subscript. */
export function readScriptStyle(style: string, text: string): Script | undefined {
  const keyword = /vertical-align:\s*(su[bp])/i.exec(style)?.[1]
  if (keyword) return /p/i.test(keyword) ? 'sup' : 'sub'
  // Offsets also align icons, badges and the letters of logos.
  if (!/^[-−+]?(?:[\d.,]{1,6}|n)$/.test(text.trim())) return undefined
  if (/vertical-align:\s*(?:text-)?top/.test(style) && style.includes('font-size')) return 'sup'
  const [, property, length, unit] =
    /(?<!-)(top|bottom|vertical-align):\s*(-?[\d.]+)(r?em|ex)?/.exec(style) ?? []
  const isApplied = property === 'vertical-align' || /position:\s*relative/.test(style)
  const rise = Number(length) * (property === 'top' ? -1 : 1)
  if (!isApplied || Math.abs(rise || 0) < (unit ? 0.2 : 3)) return undefined
  // KaTeX stacks fractions with larger offsets.
  if (unit && rise > 2) return undefined
  return rise > 0 ? 'sup' : 'sub'
}

const scriptChars = { base: '0123456789+-−n', sup: '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻ⁿ', sub: '₀₁₂₃₄₅₆₇₈₉₊₋₋ₙ' }

/** Writes a superscript or subscript as plain text: `³`, or else `^(k)`. */
export function writeScript(script: Script, text: string): string {
  return text.replace(/\S(?:.*\S)?/, (content) => {
    const chars = Array.from(content, (char) => scriptChars[script][scriptChars.base.indexOf(char)])
    if (chars.every(Boolean)) return chars.join('')
    // Ordinals, citations and symbols mean the same on the baseline.
    if (/^(?:st|nd|rd|th|\[.*\]|[^\p{L}\d]+)$/u.test(content)) return content
    return `${script === 'sup' ? '^' : '_'}(${content})`
  })
}

/** @returns undefined if the style sets no font. */
export function hasSymbolFont(style: string): boolean | undefined {
  const family = /(?<!-)font(?:-family)?:([^;,]*)/i.exec(style)?.[1]
  return family === undefined ? undefined : /^[\s"']*symbol\b/i.test(family)
}

/** The letters and common signs of Adobe's Symbol encoding. */
const symbolCodes = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz@¢£¥«¬®²³´¶¸¹º»ÎÖÞå'
const symbolChars = 'ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖαβχδεφγηιϕκλμνοπθρστυϖωξψζ≅′≤∞↔←→″≥×∂÷≠≡≈∈√⇒∑'

/** Word also writes these codes in the private use area. */
export const decodeSymbolFont = (text: string): string =>
  text.replace(/[!-ÿ\uf020-\uf0ff]/g, (char) => {
    const code = String.fromCharCode(char.charCodeAt(0) % 256)
    return symbolChars[symbolCodes.indexOf(code)] ?? code
  })
