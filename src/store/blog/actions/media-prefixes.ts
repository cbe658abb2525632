/**
 * Recognises uploads in URLs that have a prefix, such as a current or former base path.
 *
 *     /blog/media/boat-7v3m9g2qf8t4.jpg   ──▶  /media/boat-7v3m9g2qf8t4.jpg, if this site stores that file
 *
 * The form of a name proves nothing: `/assets/media/header-illustration.png` has it too.
 */

import { replaceMediaPrefixes } from '../../../../buckets/media/urls.ts'
import { mapConcurrent } from '../../../common/concurrency/async.ts'
import { ignoreStoreError } from '../../../common/errors.ts'
import { limits } from '../../../common/limits.ts'
import type { Media } from '../blog.ts'

/**
 * Costs one read for each file that has a prefix.
 *
 * @param mapUrls - selects the URLs in the text. By default, they may be anywhere.
 * @throws StoreError
 */
export async function removeMediaPrefixes(
  media: Pick<Media, 'open'>,
  text: string,
  mapUrls: (text: string, map: (url: string) => string) => string = (all, map) => map(all),
): Promise<string> {
  const found = new Set<string>()
  replaceMediaPrefixes(text, (prefix, mediaId) => {
    found.add(mediaId)
    return prefix
  })
  if (found.size === 0) return text
  const stored = new Set(
    await mapConcurrent([...found], limits.storeConcurrency, async (mediaId) =>
      (await media.open(mediaId)) === undefined ? undefined : mediaId,
    ),
  )
  return mapUrls(text, (url) =>
    replaceMediaPrefixes(url, (prefix, mediaId) => (stored.has(mediaId) ? '' : prefix)),
  )
}

/** The same for the strings of a value that is about to be shown. It is unchanged if a file cannot be read. */
export async function withoutMediaPrefixes<Value extends object>(
  media: Pick<Media, 'open'>,
  value: Value,
): Promise<Value> {
  const json = JSON.stringify(value)
  const changed = (await removeMediaPrefixes(media, json).catch(ignoreStoreError)) ?? json
  return changed === json ? value : (JSON.parse(changed) as Value)
}
