/**
 * Downloads files from the old site when `--fetch-media` is set.
 *
 * Invariants: each URL is requested once per run, with limited concurrency. Downloads are buffered in a temporary
 * folder, not in memory. A failure is reported, and the post keeps its original link.
 *
 * The `Downloads` port decides which URLs may be requested.
 */

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

import { limitConcurrency } from '../../../common/concurrency/async.ts'
import { sha256 } from '../../../common/encoding/ids.ts'
import { parseMediaId, fileNameFromUrl } from '../../../../buckets/media/urls.ts'
import { sanitiseFileName, sniffContentType } from '../../../../buckets/media/file-types.ts'
import { limits } from '../../../common/limits.ts'
import type { Downloads } from '../../../common/ports.ts'
import { decodeUri, parseUrl } from '../../../common/encoding/text.ts'
import { findLinkTargets } from '../text/links.ts'
import type { Note } from '../text/notes.ts'
import { missingFiles, type ImportedFile } from './import-source.ts'

const fetchConcurrency = 4
/** Circuit breaker: a host is skipped after this many consecutive connection failures. */
const fetchHostFailuresMax = 5

export interface FetchedMedia {
  /** @param url - http or https. */
  fetch(url: string, notes: Note[]): Promise<ImportedFile | undefined>
  /** Deletes the temporary folder. */
  close(): Promise<void>
}

/** A dry run reports each file, and downloads none. */
export const fetchNothing: FetchedMedia = {
  fetch: (url, notes) => {
    notes.push({
      kind: 'files that would be downloaded from the old site',
      text: url.slice(0, 200),
    })
    return Promise.resolve(undefined)
  },
  close: () => Promise.resolve(),
}

/**
 * Skips files that an earlier run stored with the post: `keepGuesses` finds them by their names. Where two files of
 * the post have one name, both are downloaded again.
 *
 * @param storedBody - the stored body.
 * @param body - the imported body.
 */
export function skipStoredMedia(
  fetched: FetchedMedia,
  storedBody: string | undefined,
  body: string,
): FetchedMedia {
  if (storedBody?.includes('/media/') !== true) return fetched
  const byName = (text: string, isStored: boolean): ReadonlyMap<string | undefined, string[]> =>
    Map.groupBy(
      [...findLinkTargets(text)].filter(
        (target) => (parseMediaId(target) !== undefined) === isStored,
      ),
      fileNameFromUrl,
    )
  const stored = byName(storedBody, true)
  const wanted = byName(body, false)
  return {
    ...fetched,
    fetch: (url, notes) => {
      const name = fileNameFromUrl(url)
      const isKnown =
        name !== undefined && stored.get(name)?.length === 1 && wanted.get(name)?.length === 1
      return isKnown ? Promise.resolve(undefined) : fetched.fetch(url, notes)
    },
  }
}

export async function openFetchedMedia(downloads: Downloads): Promise<FetchedMedia> {
  const folder = await mkdtemp(join(tmpdir(), 'ringpost-fetched-'))
  const requests = new Map<string, Promise<ImportedFile | string>>()
  const failures = new Map<string, number>()
  const limit = limitConcurrency(fetchConcurrency)

  const fetchOne = async (url: string): Promise<ImportedFile | string> => {
    const host = parseUrl(url)?.host ?? ''
    if ((failures.get(host) ?? 0) >= fetchHostFailuresMax) {
      return `${host} was unreachable several times and was not tried again`
    }
    const response = await downloads.get(url, limits.mediaBytesMax)
    if (!(response instanceof Uint8Array)) {
      failures.set(host, response.isUnreachable ? (failures.get(host) ?? 0) + 1 : 0)
      return response.reason
    }
    failures.delete(host)
    const contentType = sniffContentType(response)
    if (contentType === undefined) return 'not an image, document, video or audio file'
    const hash = sha256(response)
    const path = join(folder, hash)
    await writeFile(path, response, { mode: 0o600 })
    // The name in the URL, with the extension that fits its real type.
    const name = sanitiseFileName(
      decodeUri(new URL(url).pathname.replace(/^.*\//, '')),
      contentType,
    )
    return { hash, name, contentType, bytes: () => readFile(path) }
  }

  return {
    async fetch(url, notes) {
      const file = await requests.getOrInsertComputed(url, () => limit(() => fetchOne(url)))
      if (typeof file !== 'string') return file
      notes.push({ kind: missingFiles.notFetched, text: `${url.slice(0, 200)}: ${file}` })
      return undefined
    },
    close: () => rm(folder, { recursive: true, force: true }),
  }
}
