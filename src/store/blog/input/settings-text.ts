/**
 * Converts settings to and from the text used in forms and on the command line.
 *
 *     stuff, menu             one link per line: the name, then the URL
 *     spamSince, commentDays  a number, or empty
 *     commentOrigins          one origin per line
 *     look                    the JSON of a theme file
 *     all others              plain text
 */

import type { ThemeSettings } from '../../../../buckets/sites/theme.ts'
import type { SiteSettings } from '../blog.ts'
import { trimmedParts } from '../../../common/encoding/text.ts'

/** Content types are excluded because they are edited individually on their own page. */
export type SettingName = Exclude<keyof SiteSettings, 'kinds'>

const verbatim = (text: string): string => text
const parseOptionalInteger = (text: string): number | null =>
  text.trim() === '' ? null : parseInteger(text)
export const parseLinks = (text: string): SiteSettings['stuff'] =>
  trimmedParts(text, /\r\n?|\n/).map(parseLink)

export const formatLinks = (links: SiteSettings['stuff']): string =>
  links.map((link) => `${link.name} ${link.url}`).join('\n')

export const parseOrigins = (text: string): readonly string[] => trimmedParts(text, /[\s,]/)

/** The parser for each setting, in form order. */
const parsers: { readonly [Name in SettingName]: (text: string) => SiteSettings[Name] } = {
  title: verbatim,
  tagline: verbatim,
  language: verbatim,
  timeZone: verbatim,
  about: verbatim,
  aboutPicture: verbatim,
  stuff: parseLinks,
  menu: parseLinks,
  colophon: verbatim,
  // `checkSettings` rejects other values.
  comments: (text) => text.trim().toLowerCase() as SiteSettings['comments'],
  commentDays: parseOptionalInteger,
  commentOrigins: parseOrigins,
  webmentions: (text) => text.trim().toLowerCase() as SiteSettings['webmentions'],
  views: (text) => text.trim().toLowerCase() as SiteSettings['views'],
  spamSince: parseOptionalInteger,
  spamBefore: (text) => (text.trim() === '' ? 0 : parseInteger(text)),
  // `checkSettings` rejects invalid themes.
  look: (text) => parseThemeJson(text) as ThemeSettings,
}

export const settingNames: readonly SettingName[] = Object.keys(parsers) as SettingName[]

export function isSettingName(text: string): text is SettingName {
  return (settingNames as readonly string[]).includes(text)
}

export function formatSetting(settings: SiteSettings, name: SettingName): string {
  if (name === 'stuff' || name === 'menu') return formatLinks(settings[name])
  if (name === 'commentOrigins') return settings[name].join('\n')
  if (name === 'look') {
    return Object.keys(settings.look).length === 0 ? '' : JSON.stringify(settings.look, null, 2)
  }
  const value = settings[name]
  return value === null ? '' : String(value)
}

/** Parses a setting. `checkSettings` validates the result. */
export function parseSetting(name: SettingName, text: string): Partial<SiteSettings> {
  return { [name]: parsers[name](text) }
}

/** @returns null for invalid JSON. */
export function parseThemeJson(text: string): ThemeSettings | null {
  if (text.trim() === '') return {}
  try {
    return JSON.parse(text) as ThemeSettings
  } catch {
    return null
  }
}

/** The URL is the last word of the line. */
function parseLink(line: string): SiteSettings['stuff'][number] {
  const at = Math.max(line.lastIndexOf(' '), line.lastIndexOf('\t'))
  return { name: line.slice(0, Math.max(0, at)).trim(), url: line.slice(at + 1) }
}

/**
 * Allows thousands separators.
 * @returns NaN for invalid input.
 */
function parseInteger(text: string): number {
  const digits = text.trim().replace(/(?<=\d)[ ,.'_](?=\d{3}(?:\D|$))/g, '')
  return /^\d{1,15}$/.test(digits) ? Number(digits) : Number.NaN
}
