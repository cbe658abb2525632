/** Decides which settings an import may change. That depends on whether the blog has a published post. */

import { adminListField, posts, statusIndexPrefix } from '../../../buckets/posts/bucket.ts'
import { sites, type SiteValue } from '../../../buckets/sites/bucket.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { pageIndex } from '../../riak/index-pages.ts'
import type { SettingsPlan } from '../blog/backup-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import type { PostSource } from '../posts/post-source.ts'
import { isProvisional, overrideProvisional } from '../site/provisional-settings.ts'
import { defaultSettings, listChangedSettings, mergeSettings, settingsKey } from '../site/sites.ts'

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
