/**
 * Site settings, each merged independently, and the list of a server's additional sites.
 *
 *     sites/<site>/settings        SiteValue
 *     sites/<first site>/others    OtherSitesValue
 */

import { z } from 'zod'
import { siteType } from '../bucket-types.ts'
import { jsonCodec, registerSchema, clockSchema, type Bucket } from '../bucket.ts'
import {
  effectiveClock,
  largerJson,
  later,
  unionBy,
  withUnknown,
  lastTime,
  type Register,
} from '../lattice.ts'
import { isPartialSchema, mergePartial } from '../partial.ts'
import { mergeRetractable, retractableSchema, type Retractable } from '../retractable.ts'
import { buildOriginsField, storedOriginsSchema, type StoredOrigins } from './comment-origins.ts'
import {
  mergeContentTypes,
  storedContentTypesSchema,
  type StoredContentType,
} from './content-types.ts'
import { themeSettingsSchema, type ThemeSettings } from './theme.ts'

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
  readonly look?: Register<ThemeSettings>
  /** Custom content types, merged independently by name. */
  readonly kinds?: readonly StoredContentType[]
  /** Redirects from the former URLs of imported and renamed tags. Sorted. */
  readonly tagAddresses?: readonly TagRedirect[]
}

const text = registerSchema(z.string())
const retractable = <T>(value: z.ZodType<T>): z.ZodType<Register<T>> =>
  retractableSchema(registerSchema(value))
const linkSchema: z.ZodType<SiteLink> = z.looseObject({ name: z.string(), url: z.string() })

const links = registerSchema<readonly SiteLink[]>(z.array(linkSchema))

/** Settings that are replaced as a whole. */
export type StoredSetting = Exclude<
  keyof SiteValue,
  'schema' | 'isPartial' | 'kinds' | 'tagAddresses' | 'commentOrigins'
>

const settings = {
  title: z.exactOptional(text),
  tagline: z.exactOptional(text),
  about: z.exactOptional(retractable(z.string())),
  colophon: z.exactOptional(text),
  stuff: z.exactOptional(links),
  menu: z.exactOptional(links),
  aboutPicture: z.exactOptional(retractable(z.string())),
  language: z.exactOptional(text),
  timeZone: z.exactOptional(text),
  spamSince: z.exactOptional(registerSchema<number | null>(z.int().nullable())),
  spamBefore: z.exactOptional(registerSchema<number>(z.int().min(0))),
  comments: z.exactOptional(retractable<'open' | 'closed'>(z.enum(['open', 'closed']))),
  commentDays: z.exactOptional(retractable<number | null>(z.int().nullable())),
  webmentions: z.exactOptional(retractable<'on' | 'off'>(z.enum(['on', 'off']))),
  views: z.exactOptional(retractable<'on' | 'off'>(z.enum(['on', 'off']))),
  look: z.exactOptional(registerSchema<ThemeSettings>(themeSettingsSchema)),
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

/** The settings that can retract something, with the strictness of a value (`../retractable.ts`). */
const strictnessBySetting: Partial<Record<StoredSetting, (value: unknown) => number>> = {
  comments: (value) => Number(value === 'closed'),
  commentDays: (days) => (typeof days === 'number' ? 1 / (1 + Math.abs(days)) : 0),
  webmentions: (value) => Number(value === 'off'),
  views: (value) => Number(value === 'off'),
  about: (value) => Number(value === ''),
  aboutPicture: (value) => Number(value === ''),
}

/** Whether the setting must be written with `writeRetractable`. */
export const isRetractable = (name: StoredSetting): boolean => name in strictnessBySetting

export const getStrictness = (name: StoredSetting): ((value: unknown) => number) | undefined =>
  strictnessBySetting[name]

export const isRetraction = (name: StoredSetting, value: unknown): boolean =>
  (strictnessBySetting[name]?.(value) ?? 0) > 0

function mergeSetting(name: StoredSetting, a: Register<unknown>, b: Register<unknown>) {
  const strictness = strictnessBySetting[name]
  if (strictness === undefined) return later(a, b)
  // Undoing an import may return a setting to its default, which retracts nothing.
  return mergeRetractable(a, b, (write) =>
    effectiveClock(write) > 0 ? strictness(write.value) : 0,
  )
}

/** Merges each setting separately: a retraction wins over concurrent writes, otherwise the latest write wins. */
export function mergeSites(a: SiteValue, b: SiteValue): SiteValue {
  const merged = storedSettings.flatMap((name) => {
    const [ours, theirs]: readonly (Register<unknown> | undefined)[] = [a[name], b[name]]
    const latest = ours && theirs ? mergeSetting(name, ours, theirs) : (ours ?? theirs)
    return latest === undefined ? [] : [[name, latest] as const]
  })
  const kinds = mergeContentTypes(a.kinds ?? [], b.kinds ?? [])
  const tagAddresses = unionBy(
    a.tagAddresses ?? [],
    b.tagAddresses ?? [],
    ({ at }) => at,
    (one, other) => {
      const age = (one.clock ?? 0) - (other.clock ?? 0)
      return age === 0 ? largerJson(one, other) : age > 0 ? one : other
    },
  )
  const value = withUnknown<SiteValue>(a, b, {
    schema: 1,
    ...Object.fromEntries(merged),
    ...(kinds.length === 0 ? {} : { kinds }),
    ...buildOriginsField(a.commentOrigins?.entries, b.commentOrigins?.entries),
    ...(tagAddresses.length === 0 ? {} : { tagAddresses }),
  })
  return mergePartial(a, b, value)
}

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
  /** Additions with a clock up to this value count as removed. Older servers read and write only this field. */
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

function mergeSite(a: OtherSiteValue, b: OtherSiteValue): OtherSiteValue {
  const removed = lastTime(a.removed, b.removed)
  return withUnknown<OtherSiteValue>(a, b, {
    name: a.name,
    url: mergeRetractable(a.url, b.url, ({ isRemoval }) => Number(isRemoval === true)),
    ...(removed === undefined ? {} : { removed }),
  })
}

export function mergeOtherSites(a: OtherSitesValue, b: OtherSitesValue): OtherSitesValue {
  const sites = unionBy(a.sites, b.sites, ({ name }) => name, mergeSite)
  return withUnknown<OtherSitesValue>(a, b, { schema: 1, sites })
}

export const otherSites: Bucket<OtherSitesValue> = {
  ...siteType,
  ...jsonCodec('other sites', otherSitesSchema),
  merge: mergeOtherSites,
  indexes: () => [],
}
