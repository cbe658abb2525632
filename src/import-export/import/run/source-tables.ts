/** Adds a source's profiles and redirect rules. Whatever was set, cleared or removed in the blog stays so. */

import { isSameJson } from '../../../../buckets/canonical-json.ts'
import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { authorPath } from '../../../../buckets/sites/listing-paths.ts'
import type { Redirect, RedirectEntry } from '../../../../buckets/sites/redirects.ts'
import { profileId, type Profile, type ProfileName } from '../../../../buckets/sites/profiles.ts'
import { limits } from '../../../common/limits.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import {
  lostUrls,
  SourceError,
  type ImportPlan,
  type SourceProfile,
} from '../source/import-source.ts'
import { listProfileNames } from '../source/profiles.ts'
import type { ImportMedia } from './import-media.ts'
import type { ImportTarget } from './import-target.ts'
import { describeError, isItemError } from './item-errors.ts'
import type { ReportBuilder } from './report-builder.ts'

const skipped = 'skipped: profiles'
const full = `the table is full (${limits.siteTableBytesMax} bytes): remove some entries and import again`

export class SourceTables {
  readonly #blog: Blog
  readonly #target: ImportTarget
  readonly #media: ImportMedia
  readonly #tally: ReportBuilder
  /** The source's authors and tags, and whether one of its posts still has them in the blog. */
  readonly #isInUse = new Map<ProfileName, boolean>()

  constructor(blog: Blog, target: ImportTarget, media: ImportMedia, tally: ReportBuilder) {
    this.#blog = blog
    this.#target = target
    this.#media = media
    this.#tally = tally
  }

  /** Call with each post as the source has it, and as the blog has it. */
  noteNames({ author, tags }: Pick<PostFields, 'author' | 'tags'>, isInUse: boolean): void {
    for (const name of listProfileNames(author, tags))
      if (isInUse || !this.#isInUse.has(name)) this.#isInUse.set(name, isInUse)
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
    await this.#saveRules(redirects.filter(({ to }) => !erasedPages.has(to)))
  }

  async #saveRules(redirects: readonly Redirect[]): Promise<void> {
    if (redirects.length === 0) return
    const lost = new Map<string, string>()
    const planned = await this.#target.addToTable((write) =>
      this.#blog.redirects.set(redirects, write, ({ from }, error) =>
        lost.set(from, describeError(error)),
      ),
    )
    for (const { entry, fits } of planned.values())
      if (fits) this.#tally.counts.rules++
      else lost.set((entry as RedirectEntry).target.value?.from ?? '', full)
    for (const [from, text] of lost) this.#tally.noted(from, { kind: lostUrls.rules, text })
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
    if (filled.length > 0 && this.#isInUse.get(name) === false) {
      const text = 'its posts were not imported, were removed or no longer have this name'
      this.#tally.noted(name, { kind: skipped, text })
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
