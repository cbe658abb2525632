/**
 * How the blog looks: a theme as data. It is one setting, and also what a theme file holds.
 *
 * Names that another version knows are kept; this one then shows its default (`src/http/themes/themes.ts`).
 */

import { z } from 'zod'

/** A block of the sidebar. Absent ones follow in their usual order. */
export interface LookBlock {
  readonly id: string
  /** Empty: its usual title. */
  readonly title?: string
  readonly isHidden?: boolean
}

/** An entry of the menu, by its address. Absent ones follow in their usual order. */
export interface LookEntry {
  readonly url: string
  readonly isHidden?: boolean
}

/** What is absent is as the preset has it. */
export interface Look {
  readonly preset?: string
  /** `#rrggbb`. */
  readonly accent?: string
  /** A pair, or `device`: those of the reader's device. */
  readonly fonts?: string
  /** Addresses of pictures; the logo stands in place of the title. */
  readonly logo?: string
  readonly icon?: string
  readonly card?: string
  /** How the front page shows posts: `full`, `excerpts` or `list`. */
  readonly home?: string
  /** `typed`: quotation marks, dashes and dots stay as they were typed. */
  readonly punctuation?: string
  readonly blocks?: readonly LookBlock[]
  readonly menu?: readonly LookEntry[]
  /** Rules that follow those of the preset. */
  readonly css?: string
}

export const lookSchema: z.ZodType<Look> = z.looseObject({
  preset: z.string().exactOptional(),
  accent: z.string().exactOptional(),
  fonts: z.string().exactOptional(),
  logo: z.string().exactOptional(),
  icon: z.string().exactOptional(),
  card: z.string().exactOptional(),
  home: z.string().exactOptional(),
  punctuation: z.string().exactOptional(),
  blocks: z
    .array(
      z.looseObject({
        id: z.string(),
        title: z.string().exactOptional(),
        isHidden: z.boolean().exactOptional(),
      }),
    )
    .exactOptional(),
  menu: z
    .array(z.looseObject({ url: z.string(), isHidden: z.boolean().exactOptional() }))
    .exactOptional(),
  css: z.string().exactOptional(),
})

export const presetNames = ['quiet', 'magazine', 'workshop', 'poster', 'letter'] as const
export const fontNames = ['book', 'modern', 'typewriter'] as const
/** As a choice of fonts: those of the reader's device. */
export const deviceFonts = 'device'
export const homeNames = ['full', 'excerpts', 'list'] as const
export const blockNames = ['about', 'tags', 'stuff', 'spam', 'colophon'] as const
export type PresetName = (typeof presetNames)[number]
export type FontsName = (typeof fontNames)[number]
export type BlockName = (typeof blockNames)[number]

/** The name if this version knows it, else the first. */
export function knownOf<T extends string>(names: readonly T[], given: string | undefined): T {
  return names.find((name) => name === given) ?? (names[0] as T)
}

/** Puts the named ones first, in that order, then the others. */
export function ordered<T>(
  all: readonly T[],
  idOf: (each: T) => string,
  named: readonly string[],
): readonly T[] {
  const rank = (each: T): number => {
    const place = named.indexOf(idOf(each))
    return place === -1 ? named.length : place
  }
  return [...all].sort((a, b) => rank(a) - rank(b))
}
