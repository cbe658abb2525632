/**
 * Makes TeX colours readable. `mathcolor` holds the colour for a light page, which feed readers use too. In dark mode,
 * a class in `math.css` replaces it with a light colour of the nearest hue.
 */

import cssColours from 'color-name'

import {
  contrast,
  ensureContrast,
  parseColour,
  toHex,
  type Colour,
} from '../../../common/blog/colours.ts'
import { listChildren, type MathNode } from './temml.ts'

const coloursByName = new Map<string, Colour>(Object.entries(cssColours))

/** Slightly darker than any background of the light themes. */
const lightBackground = '#eaeaea'
const hueCount = 12
/** A colour whose channels differ by less is a grey. */
const chromaMin = 24

/**
 * Temml resolves xcolor's names, and leaves those of CSS.
 * @returns undefined for `transparent` and unknown names.
 */
function resolveColour(value: unknown): string | undefined {
  if (typeof value !== 'string') return undefined
  const name = value.toLowerCase()
  if (/^#[\da-f]{6}$/.test(name)) return name
  if (/^#[\da-f]{3}$/.test(name)) return name.replace(/\w/g, '$&$&')
  const colour = coloursByName.get(name)
  return colour && toHex(colour)
}

function selectDarkModeClass(hex: string): string {
  const [red, green, blue] = parseColour(hex)
  const brightest = Math.max(red, green, blue)
  if (brightest - Math.min(red, green, blue) < chromaMin)
    return brightest <= 0x40 ? 'tml-black' : 'tml-grey'
  const turns = Math.atan2(Math.sqrt(3) * (green - blue), 2 * red - green - blue) / (2 * Math.PI)
  return `tml-hue-${Math.round((turns + 1) * hueCount) % hueCount}`
}

const selectTextColour = (background: string): '#000000' | '#ffffff' =>
  contrast(background, '#000000') > contrast(background, '#ffffff') ? '#000000' : '#ffffff'

/**
 * @param outerBox - the background of the enclosing `\colorbox`, which is the same in both modes.
 * @param adjusted - the results so far, because Temml repeats a colour on every symbol.
 */
export function adjustColours(
  node: MathNode,
  outerBox?: string,
  adjusted: Map<string, string> = new Map(),
): void {
  // `\rule` is a space with a background.
  if (node.type === 'mspace' && node.attributes?.['mathbackground'] !== undefined)
    node.attributes = { ...node.attributes, mathbackground: 'currentcolor' }
  const ownBox = resolveColour(node.attributes?.['mathbackground'])
  const box = ownBox ?? outerBox
  const colour =
    resolveColour(node.style?.['color'] ?? node.attributes?.['mathcolor']) ??
    (ownBox && selectTextColour(ownBox))
  if (colour !== undefined) {
    const background = box ?? lightBackground
    const mathcolor =
      adjusted.get(colour + background) ??
      ensureContrast(colour, [background], selectTextColour(background))
    adjusted.set(colour + background, mathcolor)
    node.attributes = { ...node.attributes, mathcolor }
    if (box === undefined) node.classes = [...(node.classes ?? []), selectDarkModeClass(colour)]
  }
  for (const child of listChildren(node)) adjustColours(child, box, adjusted)
}
