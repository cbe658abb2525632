/** Mixes `#rrggbb` colours and measures their contrast. */

export type Colour = readonly [red: number, green: number, blue: number]

/** @param hex - `#rrggbb`. */
export function parseColour(hex: string): Colour {
  const part = (at: number): number => Number.parseInt(hex.slice(at, at + 2), 16)
  return [part(1), part(3), part(5)]
}

export const toHex = (colour: Colour): string =>
  `#${colour.map((part) => Math.round(part).toString(16).padStart(2, '0')).join('')}`

/** WCAG 2.2, "relative luminance". */
function luminance(colour: Colour): number {
  const [red = 0, green = 0, blue = 0] = colour.map((part) => {
    const share = part / 255
    return share <= 0.040_45 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4
  })
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

/** From 1 to 21. */
export function contrast(a: string, b: string): number {
  const [light = 0, dark = 0] = [luminance(parseColour(a)), luminance(parseColour(b))].sort(
    (x, y) => y - x,
  )
  return (light + 0.05) / (dark + 0.05)
}

/** @param share - the weight of the second colour, from 0 to 1. */
export function mixColours(first: string, second: string, share: number): string {
  const from = parseColour(first)
  const to = parseColour(second)
  const part = (at: 0 | 1 | 2): number => from[at] + (to[at] - from[at]) * share
  return toHex([part(0), part(1), part(2)])
}

/**
 * Darkens or lightens a colour until it meets the WCAG 2.2 contrast ratio of 4.5:1.
 *
 * @param towards - black for light backgrounds, white for dark ones.
 */
export function ensureContrast(
  hex: string,
  backgrounds: readonly string[],
  towards: '#000000' | '#ffffff',
): string {
  for (let step = 0; step <= 50; step++) {
    const found = mixColours(hex, towards, step / 50)
    if (backgrounds.every((background) => contrast(found, background) >= 4.6)) return found
  }
  return towards
}
