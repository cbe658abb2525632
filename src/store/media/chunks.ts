/** Reads and writes the bytes of files. */

import type { LRUCache } from 'lru-cache'

import { media as mediaBucket, type MediaValue } from '../../../buckets/media/bucket.ts'
import { OperationError } from '../../common/errors.ts'
import { unsettled } from '../objects/cluster-state.ts'
import type { Objects } from '../objects/objects.ts'
import { isSiblingLimit } from '../objects/sibling-stats.ts'
import { equalBytes } from '../../common/encoding/bytes.ts'
import { Sha256 } from '../../common/encoding/ids.ts'

export async function readChunk(
  objects: Objects,
  value: MediaValue,
  chunk: number,
): Promise<Uint8Array> {
  const key = `${value.hash}/${chunk}`
  const found = await objects.fetch(objects.at(mediaBucket.type, key), 'page')
  const last = value.byteLength - value.chunkBytes * (value.chunkCount - 1)
  const byteLength = chunk === value.chunkCount - 1 ? last : value.chunkBytes
  const sibling = found?.siblings.find((candidate) => candidate.value.length === byteLength)
  // The manifest was found, so the chunk exists.
  if (sibling === undefined) throw unsettled(`chunk ${key}`)
  return sibling.value
}

/** @param verified - the hashes of files that need no check. */
export async function* streamVerified(
  objects: Objects,
  value: MediaValue,
  verified: LRUCache<string, true>,
): AsyncGenerator<Uint8Array> {
  const hasher = verified.get(value.hash) === undefined ? new Sha256() : undefined
  for (let chunk = 0; chunk < value.chunkCount; chunk++) {
    const bytes = await readChunk(objects, value, chunk)
    hasher?.update(bytes)
    if (hasher !== undefined && chunk === value.chunkCount - 1) {
      if (hasher.digest() !== value.hash) {
        const message = `media ${value.hash}: the content does not match its hash`
        throw new OperationError('BLOG_UNREADABLE_VALUE', message)
      }
      verified.set(value.hash, true)
    }
    yield bytes
  }
}

export async function* streamRange(
  objects: Objects,
  value: MediaValue,
  start: number,
  end: number,
): AsyncGenerator<Uint8Array> {
  for (let at = start; at < end;) {
    const chunk = Math.floor(at / value.chunkBytes)
    const from = chunk * value.chunkBytes
    yield (await readChunk(objects, value, chunk)).subarray(at - from, end - from)
    at = from + value.chunkBytes
  }
}

export async function putBytes(objects: Objects, key: string, bytes: Uint8Array): Promise<void> {
  const at = objects.at(mediaBucket.type, key)
  const found = await objects.fetch(at, 'edit')
  // The same bytes are stored: another put would only add a sibling.
  if (found?.siblings.some((sibling) => equalBytes(sibling.value, bytes)) === true) return
  await objects.send(
    at,
    { value: bytes, contentType: 'application/octet-stream' },
    found === undefined ? {} : { context: found.context },
  )
}

export async function putChunk(objects: Objects, key: string, bytes: Uint8Array): Promise<void> {
  try {
    await putBytes(objects, key, bytes)
  } catch (error) {
    // The key contains the hash of the bytes: every sibling holds these very bytes.
    if (!isSiblingLimit(error)) throw error
  }
}
