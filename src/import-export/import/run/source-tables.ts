/** Adds a source's profiles and redirect rules. Whatever was set, cleared or removed in the blog stays so. */

import { isSameJson } from '../../../../buckets/canonical-json.ts'
import { authorKey, authorKeys, slugify } from '../../../../buckets/names.ts'
import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { authorPath } from '../../../../buckets/sites/listing-paths.ts'
import {
  followRedirects,
  toRulePath,
  type Redirect,
  type RedirectEntry,
} from '../../../../buckets/sites/redirects.ts'
import { profileId, type Profile, type ProfileName } from '../../../../buckets/sites/profiles.ts'
import { limits } from '../../../common/limits.ts'
import { decodeUri } from '../../../common/encoding/text.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import {
  lostUrls,
  SourceError,
  type ImportPlan,
  type SourcePost,
  type SourceProfile,
} from '../source/import-source.ts'
import { listProfileNames, unusedProfile } from '../source/profiles.ts'
import { extractPath, postPath } from '../text/slugs.ts'
import type { ImportMedia } from './import-media.ts'
import type { ImportTarget } from './import-target.ts'
import { describeError, isItemError } from './item-errors.ts'
import type { ReportBuilder } from './report-builder.ts'

const skipped = unusedProfile.kind
const full = `the table is full (${limits.siteTableBytesMax} bytes): remove some entries and import again`

export class SourceTables {
  readonly #blog: Blog
  readonly #target: ImportTarget
  readonly #media: ImportMedia
  readonly #tally: ReportBuilder
  /** The authors and tags of the source's posts that are published in the blog. */
  readonly #inUse = new Set<ProfileName>()
  /** The path in the blog of each post, by its planned path and its old ones. Empty if it is not published. */
  readonly #paths = new Map<string, string>()
  /** The keys of authors whose names were read as several, by the key of each part. */
  readonly #joined = new Map<string, string>()

  constructor(blog: Blog, target: ImportTarget, media: ImportMedia, tally: ReportBuilder) {
    this.#blog = blog
    this.#target = target
    this.#media = media
    this.#tally = tally
  }

  /** Call before each post is saved, which may fail, and again with the post as the blog has it. */
  notePost({ kind, slug, aliases }: SourcePost, saved?: PostFields): void {
    const isPublic = saved?.status === 'published'
    const path = isPublic ? postPath(saved.kind, saved.slug) : ''
    this.#paths.set(extractPath(postPath(kind, slug)), path)
    for (const alias of aliases)
      if (!/^(?:posts|pages)\/[^/]+$/.test(alias) && !this.#paths.get(alias))
        this.#paths.set(alias, path)
    if (isPublic)
      for (const name of listProfileNames(saved.author, saved.tags)) this.#inUse.add(name)
  }

  /** Keeps the pages of `Parks` and `Gardens` working when a public post's byline joins them. */
  noteByline(before: string, after: string): void {
    if (before === after) return
    const [old, keys] = [new Set(authorKeys(before)), new Set(authorKeys(after))]
    const contains = (text: string, part: string): boolean => `-${text}-`.includes(`-${part}-`)
    const whole = authorKey(before)
    for (const key of keys)
      for (const part of old.difference(keys))
        if (contains(key, part) && !contains(whole.replace(key, ''), part))
          this.#joined.set(part, key)
  }

  /** Call after the posts. */
  async save({ profiles = [], redirects = [] }: ImportPlan): Promise<void> {
    const present: SourceProfile[] = []
    const erasedPages = new Set<string>()
    for (const profile of profiles) {
      const { name, identities = [] } = profile
      if (await this.#target.read(({ backups }) => backups.hasErasedPerson(identities))) {
        erasedPages.add(`${authorPath(name.slice('author/'.length))}/*`)
        this.#tally.differs(name, { kind: 'erased item', name: 'the profile' })
      } else present.push(profile)
    }
    await this.#saveProfiles(present)
    // The old URL of an author's page has their username.
    const joined = [...this.#joined].map(
      ([part, key]) =>
        ({ from: `${authorPath(part)}/*`, to: `${authorPath(key)}/*`, status: 301 }) as const,
    )
    await this.#saveRules([...redirects, ...joined].filter(({ to }) => !erasedPages.has(to)))
  }

  async #saveRules(redirects: readonly Redirect[]): Promise<void> {
    if (redirects.length === 0) return
    const lost = new Map<string, string>()
    const isPublic = await this.#readTargets()
    const all = [...redirects, ...(await this.#target.read((blog) => blog.redirects.list()))]
    const byPath = new Map(all.map((rule) => [toRulePath(rule.from), rule]))
    const kept = redirects.flatMap((rule) => {
      const [, path = '', rest = ''] = /^(\/[^?#]*)(.*)/s.exec(rule.to) ?? []
      const later = followRedirects((id) => byPath.get(id), path) ?? []
      const found = [rule, ...later].map(({ to }) => isPublic(to))
      const moved = path === '' ? undefined : this.#paths.get(extractPath(path))
      if (moved !== '' && (found.includes(true) || !found.includes(false)))
        return [moved ? { ...rule, to: moved + rest } : rule]
      lost.set(rule.from, 'its target is not published in this blog')
      return []
    })
    const planned = await this.#target.addToTable((write) =>
      this.#blog.redirects.set(kept, write, ({ from }, error) =>
        lost.set(from, describeError(error)),
      ),
    )
    for (const { entry, fits } of planned.values())
      if (fits) this.#tally.counts.rules++
      else lost.set((entry as RedirectEntry).target.value?.from ?? '', full)
    for (const [from, text] of lost) this.#tally.noted(from, { kind: lostUrls.rules, text })
  }

  /** @returns whether a URL shows a published post. Undefined unless it is an imported post's, an author's or a tag's. */
  async #readTargets(): Promise<(url: string) => boolean | undefined> {
    const [tags, former, { authors }] = await this.#target.read((blog) =>
      Promise.all([blog.listings.tags(), blog.tagRedirects(), blog.listings.authors()]),
    )
    // The server also finds a tag by its plain spelling, or without its parents.
    const loosen = (name: string): string =>
      name.replace(/(?<=^tag\/)(?:.*\/)?(.+)/, (_, last: string) => slugify(last) || last)
    const keys = [...tags.map(({ tag }) => tag), ...former.keys()]
    const names = [
      ...keys.map((key) => `tag/${key}`),
      ...authors.map(({ slug }) => `author/${slug}`),
    ]
    const shown = new Set([...this.#inUse, ...names].map(loosen))
    return (url) => {
      const [, kind, key = ''] = /^\/(author|tag)s\/([^/?#*]+)/.exec(url) ?? []
      if (kind !== undefined)
        return shown.has(
          loosen(`${kind}/${kind === 'tag' ? decodeUri(key) : authorKey(decodeUri(key))}`),
        )
      const path = url.startsWith('/') ? this.#paths.get(extractPath(url)) : undefined
      return path === undefined ? undefined : path !== ''
    }
  }

  async #saveProfiles(profiles: readonly SourceProfile[]): Promise<void> {
    const wanted = []
    for (const profile of profiles) wanted.push(await this.#resolve(profile))
    const changes = wanted.flatMap(({ name, fields }) =>
      fields && Object.keys(fields).length > 0 ? [[name, fields] as const] : [],
    )
    if (changes.length === 0) return
    const stored = this.#blog.profiles
    const planned = await this.#target.addToTable((write) => stored.change(changes, write))
    this.#tally.counts.profiles += [...planned.values()].filter(({ fits }) => fits).length
    for (const { name, fields = {}, files = [] } of wanted) {
      const { entry = {}, fits = true } = planned.get(profileId(name)) ?? {}
      const kept = (Object.keys(fields) as (keyof Profile)[]).filter(
        (field) => !(field in entry) && !isSameJson(fields[field], stored.get(name)[field]),
      )
      const text = fits ? `${kept.join(', ')}: already set or cleared in this blog` : full
      if (!fits || kept.length > 0) this.#tally.noted(name, { kind: skipped, text })
      if (fits && !kept.includes('image'))
        await this.#media
          .save(name, files)
          .catch((error: unknown) => this.#skipInvalid(name, error))
    }
  }

  #skipInvalid(name: ProfileName, error: unknown): void {
    if (!(error instanceof SourceError) && !isItemError(error)) throw error
    this.#tally.noted(name, { kind: skipped, text: describeError(error) })
  }

  /** @returns the fields that may be added, normalised, and the image's file. */
  async #resolve(profile: SourceProfile) {
    const { name } = profile
    const { url, files, notes } = await profile.resolveImage()
    const values = Object.entries({ ...profile.fields, image: url })
    const filled = values.filter(([, value]) => value.length > 0)
    if (filled.length > 0 && !this.#inUse.has(name)) {
      this.#tally.noted(name, unusedProfile)
      return { name }
    }
    for (const note of notes) this.#tally.noted(name, note)
    const isRemoved = await this.#media.isRemoved(name, files[0])
    const fields: Partial<Profile> = {}
    for (const [field, value] of filled) {
      if (field === 'image' && isRemoved) continue
      try {
        Object.assign(fields, this.#blog.profiles.edited([name, { [field]: value }], undefined))
      } catch (error) {
        this.#skipInvalid(name, error)
      }
    }
    return { name, files: fields.image ? files : [], fields }
  }
}
