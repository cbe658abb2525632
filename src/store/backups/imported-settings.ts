/** Decides which settings an import may change. That depends on whether the blog has a published post. */

import { adminListField, posts, statusIndexPrefix } from '../../../buckets/posts/bucket.ts'
import { sites, type SiteValue } from '../../../buckets/sites/bucket.ts'
import { newBlogTheme } from '../../../buckets/sites/theme.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { pageIndex } from '../../riak/index-pages.ts'
import type { AdoptedName, RecordImportSteps, SettingsPlan } from '../blog/backup-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import type { PostSource } from '../posts/post-source.ts'
import { isProvisional, isUnset, overrideProvisional } from '../site/provisional-settings.ts'
import { checkSettings } from '../site/site-input.ts'
import {
  defaultSettings,
  listChangedSettings,
  mergeSettings,
  settingsKey,
  type StoredSite,
} from '../site/sites.ts'

type Options = StoreCore & { readonly source: PostSource }

/** See `Backups.hasNoPublishedPost`. */
export async function hasNoPublishedPost({
  riak,
  site,
  source,
  cluster,
}: Options): Promise<boolean> {
  if (!cluster.hasFullCoverage()) return false
  const prefix = statusIndexPrefix('published')
  const range = { field: adminListField, from: `${prefix}/`, to: `${prefix}/~` }
  for await (const ids of pageIndex(riak, { type: posts.type, bucket: site, ...range })) {
    for (const id of ids) {
      // The index also lists a post for a head that lost the merge.
      const post = (await source.read(id, 'edit').catch(ignoreStoreError))?.merged?.forAuthors
      if (post === undefined || post.status === 'published') return false
    }
  }
  return cluster.verifyFullCoverage()
}

const readStored = async ({ objects }: Options): Promise<SiteValue> =>
  (await objects.read(sites, settingsKey, 'edit'))?.value ?? { schema: 1 }

export async function canAdoptTimeZone(options: Options): Promise<boolean> {
  const { timeZone } = await readStored(options)
  return isProvisional('timeZone', timeZone) && hasNoPublishedPost(options)
}

/** See `Backups.listAdoptable`. */
export async function listAdoptable(options: Options): Promise<readonly AdoptedName[]> {
  const { look, ...stored } = await readStored(options)
  // The theme's keys are written separately, so one may be chosen while the logo is not.
  const logo = look?.parts ? (look.parts.keys['logo'] ?? look.parts.whole) : look
  const names = (['title', 'tagline', 'menu', 'logo'] as const).filter((name) =>
    name === 'logo' ? isProvisional('look', logo) : isProvisional(name, stored[name]),
  )
  return names.length > 0 && (await hasNoPublishedPost(options)) ? names : []
}

/** See `Backups.adopt`. */
export async function adopt(
  options: Options & { readonly settings: StoredSite },
  name: AdoptedName,
  wanted: unknown,
  recordSteps: RecordImportSteps,
): Promise<void> {
  const stored = await readStored(options)
  const nowMs = options.clock.nowMs()
  const key = name === 'logo' ? 'look' : name
  // Setup gives its default only to a theme that was never written.
  const look = isUnset(stored.look) ? newBlogTheme : stored.look?.value
  const change = { [key]: name === 'logo' ? { ...look, logo: wanted } : wanted }
  const clock = nextClock(nowMs, [stored[key]?.clock ?? 0])
  const register = { value: checkSettings(change, nowMs)[key], clock, by: systemActors.importer }
  await options.settings.restore({ schema: 1, isPartial: true, [key]: register }, recordSteps)
}

export async function planSettings(options: Options, exported: SiteValue): Promise<SettingsPlan> {
  const defaults = defaultSettings(options.site)
  const stored = await readStored(options)
  const nowMs = options.clock.nowMs()
  const { timeZone: _timeZone, ...withoutZone } = exported
  const value = (await hasNoPublishedPost(options))
    ? overrideProvisional(stored, exported, defaults, nowMs)
    : withoutZone
  const merged = mergeSettings(stored, value, nowMs)
  const readZone = (site: SiteValue): string => site.timeZone?.value ?? defaults.timeZone
  const [exportedZone, timeZone] = [readZone(exported), readZone(merged)]
  const names = new Set(listChangedSettings(options.site, exported, merged))
  if (timeZone !== exportedZone) names.add('timeZone')
  return {
    record: { type: 'sites', key: settingsKey, json: JSON.stringify(value) },
    differences: [...names].map((name) => ({ kind: 'changed setting', name })),
    exportedZone,
    timeZone,
  }
}
