/**
 * Site settings, each merged independently, and the list of a server's additional sites.
 *
 *     sites/<site>/settings        SiteValue
 *     sites/<first site>/others    OtherSitesValue
 */

import { z } from 'zod'
import { siteType } from '../bucket-types.ts'
import { jsonCodec, registerSchema, clockSchema, type Bucket } from '../bucket.ts'
import { effectiveClock, later, type Register } from '../lattice.ts'
import {
  highest,
  keyed,
  optional,
  same,
  struct,
  type FieldRules,
  type Merge,
} from '../merge-rules.ts'
import { retractable, retractableSchema, type Retractable } from '../retractable.ts'
import { isPartialSchema, partialIfBoth } from '../partial.ts'
import { mergeOrigins, storedOriginsSchema, type StoredOrigins } from './comment-origins.ts'
import {
  mergeContentType,
  storedContentTypesSchema,
  type StoredContentType,
} from './content-types.ts'
import { mergeThemes, themeRegisterSchema, type ThemeRegister } from './theme-register.ts'

export interface SiteLink {
  readonly name: string
  readonly url: string
}

/** A redirect from a tag's former URL, e.g. `uebung` for `übung`. */
export interface TagRedirect {
  /** The last segment of the former URL. */
  readonly at: string
  /** The key of the target tag. */
  readonly tag: string
  /** Set by a rename: the latest one wins. */
  readonly clock?: number
}

/** A setting that was never changed is absent, and has its default. */
export interface SiteValue {
  readonly schema: 1
  /** Written while the stored settings were unreachable: an absent setting is unknown, not at its default. */
  readonly isPartial?: true
  readonly title?: Register<string>
  readonly tagline?: Register<string>
  readonly about?: Register<string>
  readonly colophon?: Register<string>
  /** The links in the sidebar's tools block. */
  readonly stuff?: Register<readonly SiteLink[]>
  /** Further links in the navigation. */
  readonly menu?: Register<readonly SiteLink[]>
  /** The URL of the image next to `about`. */
  readonly aboutPicture?: Register<string>
  /** BCP 47. */
  readonly language?: Register<string>
  /** Time zone in which dates are shown, an IANA name. */
  readonly timeZone?: Register<string>
  /** The start year shown with the spam count, or null to omit it. */
  readonly spamSince?: Register<number | null>
  /** The spam count carried over from a previous blog. */
  readonly spamBefore?: Register<number>
  readonly comments?: Register<'open' | 'closed'>
  /** How many days after publication comments stay open, or null for no limit. */
  readonly commentDays?: Register<number | null>
  readonly commentOrigins?: StoredOrigins
  readonly webmentions?: Register<'on' | 'off'>
  readonly views?: Register<'on' | 'off'>
  /** The theme. */
  readonly look?: ThemeRegister
  /** Custom content types, merged independently by name. */
  readonly kinds?: readonly StoredContentType[]
  /** Redirects from the former URLs of imported and renamed tags, and of feeds (`feed-redirects.ts`). Sorted. */
  readonly tagAddresses?: readonly TagRedirect[]
}

const text = registerSchema(z.string())
const retractableSetting = <T>(value: z.ZodType<T>): z.ZodType<Register<T>> =>
  retractableSchema(registerSchema(value))
const linkSchema: z.ZodType<SiteLink> = z.looseObject({ name: z.string(), url: z.string() })

const links = registerSchema<readonly SiteLink[]>(z.array(linkSchema))

/** Settings that are stored in one register each. */
export type StoredSetting = Exclude<
  keyof SiteValue,
  'schema' | 'isPartial' | 'kinds' | 'tagAddresses' | 'commentOrigins'
>

const settings = {
  title: z.exactOptional(text),
  tagline: z.exactOptional(text),
  about: z.exactOptional(retractableSetting(z.string())),
  colophon: z.exactOptional(text),
  stuff: z.exactOptional(links),
  menu: z.exactOptional(links),
  aboutPicture: z.exactOptional(retractableSetting(z.string())),
  language: z.exactOptional(text),
  timeZone: z.exactOptional(text),
  spamSince: z.exactOptional(registerSchema<number | null>(z.int().nullable())),
  spamBefore: z.exactOptional(registerSchema<number>(z.int().min(0))),
  comments: z.exactOptional(retractableSetting<'open' | 'closed'>(z.enum(['open', 'closed']))),
  commentDays: z.exactOptional(retractableSetting<number | null>(z.int().nullable())),
  webmentions: z.exactOptional(retractableSetting<'on' | 'off'>(z.enum(['on', 'off']))),
  views: z.exactOptional(retractableSetting<'on' | 'off'>(z.enum(['on', 'off']))),
  look: z.exactOptional(themeRegisterSchema),
} satisfies Record<StoredSetting, unknown>

export const storedSettings: readonly StoredSetting[] = Object.keys(settings) as StoredSetting[]

export const siteSchema: z.ZodType<SiteValue> = z.looseObject({
  schema: z.literal(1),
  isPartial: isPartialSchema,
  ...settings,
  kinds: storedContentTypesSchema.exactOptional(),
  commentOrigins: storedOriginsSchema.exactOptional(),
  tagAddresses: z
    .array(z.looseObject({ at: z.string(), tag: z.string(), clock: clockSchema.exactOptional() }))
    .exactOptional(),
})

type Strictness = (value: unknown) => number

/** How each setting merges. One that can retract something gives the strictness of a value (`../retractable.ts`). */
const ruleBySetting: Readonly<Record<StoredSetting, Strictness | 'latest'>> = {
  title: 'latest',
  tagline: 'latest',
  colophon: 'latest',
  stuff: 'latest',
  menu: 'latest',
  language: 'latest',
  timeZone: 'latest',
  spamSince: 'latest',
  spamBefore: 'latest',
  look: 'latest',
  comments: (value) => Number(value === 'closed'),
  commentDays: (days) => (typeof days === 'number' ? 1 / (1 + Math.abs(days)) : 0),
  webmentions: (value) => Number(value === 'off'),
  views: (value) => Number(value === 'off'),
  about: (value) => Number(value === ''),
  aboutPicture: (value) => Number(value === ''),
}

/** Whether the setting must be written with `writeRetractable`. */
export const isRetractable = (name: StoredSetting): boolean => getStrictness(name) !== undefined

export function getStrictness(name: StoredSetting): Strictness | undefined {
  const rule = ruleBySetting[name]
  return rule === 'latest' ? undefined : rule
}

function settingRule(name: StoredSetting): Merge<Register<unknown>> {
  const strictness = getStrictness(name)
  if (strictness === undefined) return later
  // Undoing an import may return a setting to its default, which retracts nothing.
  return retractable((write) => (effectiveClock(write) > 0 ? strictness(write.value) : 0))
}

const settingRules = Object.fromEntries(
  storedSettings.map((name) => [name, optional(settingRule(name))]),
) as FieldRules<Pick<SiteValue, StoredSetting>>

/** Merges each setting separately: a retraction wins over concurrent writes, otherwise the latest write wins. */
export const mergeSites: Merge<SiteValue> = struct<SiteValue>({
  schema: same,
  isPartial: partialIfBoth,
  ...settingRules,
  look: optional(mergeThemes),
  kinds: keyed('name', mergeContentType),
  commentOrigins: mergeOrigins,
  tagAddresses: keyed(
    'at',
    highest<TagRedirect>(({ clock = 0 }) => clock),
  ),
})

export const sites: Bucket<SiteValue> = {
  ...siteType,
  ...jsonCodec('site', siteSchema),
  merge: mergeSites,
  indexes: () => [],
}

/**
 * The key of the list of additional sites, which is stored in the primary site's bucket.
 *
 *     sites/<first site>/others   OtherSitesValue
 *
 * A removal wins over every add or URL change that has not seen it.
 */

export const othersKey = 'others'

export interface OtherSiteValue {
  /** The site's bucket name. */
  readonly name: string
  /** Its public URL, written by each add and each removal. */
  readonly url: Retractable<Register<string> & { readonly isRemoval?: true }>
  /** Additions with a clock up to this value count as removed. A stored removal may lack `isRemoval`. */
  readonly removed?: number
}

export interface OtherSitesValue {
  readonly schema: 1
  /** Sorted by name. Includes removed sites. */
  readonly sites: readonly OtherSiteValue[]
}

const otherSiteSchema: z.ZodType<OtherSiteValue> = z.looseObject({
  name: z.string().min(1),
  url: retractableSchema(
    registerSchema(z.string()).and(z.looseObject({ isRemoval: z.literal(true).exactOptional() })),
  ),
  removed: z.exactOptional(clockSchema),
})

const otherSitesSchema: z.ZodType<OtherSitesValue> = z.looseObject({
  schema: z.literal(1),
  sites: z.array(otherSiteSchema),
})

export function isListed({ url, removed }: OtherSiteValue): boolean {
  return url.isRemoval !== true && (removed === undefined || url.clock > removed)
}

const mergeSite = struct<OtherSiteValue>({
  name: same,
  url: retractable<OtherSiteValue['url']>(({ isRemoval }) => Number(isRemoval === true)),
  removed: optional(Math.max),
})

export const mergeOtherSites: Merge<OtherSitesValue> = struct<OtherSitesValue>({
  schema: same,
  sites: keyed('name', mergeSite),
})

export const otherSites: Bucket<OtherSitesValue> = {
  ...siteType,
  ...jsonCodec('other sites', otherSitesSchema),
  merge: mergeOtherSites,
  indexes: () => [],
}
