/**
 * Theme settings. They are stored as a single site setting, and a theme file has the same format.
 *
 * Names from other versions are preserved, and rendering falls back to the default for them.
 */

import { z } from 'zod'

/** A sidebar block. Blocks that are not listed follow in their default order. */
export interface ThemeBlock {
  readonly id: string
  /** If empty, the default title is used. */
  readonly title?: string
  readonly isHidden?: boolean
}

/** A menu item, identified by URL. Items that are not listed follow in their default order. */
export interface ThemeMenuItem {
  readonly url: string
  readonly isHidden?: boolean
}

/** Omitted properties use the preset's values. */
export interface ThemeSettings {
  readonly preset?: string
  /** `#rrggbb`. */
  readonly accent?: string
  /** The name of a font pairing, or `device` for system fonts. */
  readonly fonts?: string
  /** `logo`, `icon` and `card` are image URLs. The logo replaces the site title. */
  readonly logo?: string
  readonly icon?: string
  readonly card?: string
  /** The home page layout: `full`, `front` (a lead story above excerpts), `excerpts` or `list`. */
  readonly home?: string
  /** `typed` disables smart quotes, dashes and ellipses. */
  readonly punctuation?: string
  readonly blocks?: readonly ThemeBlock[]
  readonly menu?: readonly ThemeMenuItem[]
  /** Custom CSS, appended to the preset's. */
  readonly css?: string
}

/** An RFC 7396 merge patch: null removes a key. */
export type ThemePatch = {
  readonly [Name in keyof ThemeSettings]?: Required<ThemeSettings>[Name] | null
}

function defineTheme(
  object: <T extends z.ZodRawShape>(shape: T) => z.ZodObject<z.util.Writeable<T>>,
) {
  return object({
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
        object({
          id: z.string(),
          title: z.string().exactOptional(),
          isHidden: z.boolean().exactOptional(),
        }),
      )
      .exactOptional(),
    menu: z
      .array(object({ url: z.string(), isHidden: z.boolean().exactOptional() }))
      .exactOptional(),
    css: z.string().exactOptional(),
  })
}

export const themeSettingsSchema: z.ZodType<ThemeSettings> = defineTheme(z.looseObject)
/** Removes the names that this version does not know. */
export const knownThemeSchema: z.ZodType<ThemeSettings> = defineTheme(z.object)

export const themePatchSchema: z.ZodType<ThemePatch> = z.looseObject(
  Object.fromEntries(
    Object.entries(defineTheme(z.looseObject).shape).map(([name, schema]) => [
      name,
      schema.unwrap().nullable().exactOptional(),
    ]),
  ),
)

export const presetNames = ['quiet', 'magazine', 'workshop', 'poster', 'letter'] as const
export const fontNames = ['book', 'modern', 'typewriter'] as const
/** The `fonts` value that selects system fonts. */
export const deviceFonts = 'device'
export const homeNames = ['full', 'front', 'excerpts', 'list'] as const
export const blockNames = ['about', 'tags', 'stuff', 'spam', 'colophon'] as const
export type PresetName = (typeof presetNames)[number]
export type FontsName = (typeof fontNames)[number]
export type BlockName = (typeof blockNames)[number]

/** Returns `requested` if it is one of `names`, otherwise the first name. */
export function knownOrDefault<T extends string>(
  names: readonly T[],
  requested: string | undefined,
): T {
  return names.find((name) => name === requested) ?? (names[0] as T)
}

/** Sorts the items listed in `order` first, followed by the rest. */
export function sortByIdOrder<T>(
  all: readonly T[],
  getId: (item: T) => string,
  order: readonly string[],
): readonly T[] {
  const rank = (item: T): number => {
    const index = order.indexOf(getId(item))
    return index === -1 ? order.length : index
  }
  return [...all].sort((a, b) => rank(a) - rank(b))
}

/** What setup gives a blog whose theme was never written. */
export const newBlogTheme: ThemeSettings = { home: 'front' }
