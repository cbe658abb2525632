/**
 * Strips location, owner and camera metadata from photos and MP4 videos as they are served, and the location from audio and
 * WebM. Each file is scanned once for the byte ranges to overwrite.
 *
 * The stored file is unchanged, because it is addressed by its hash and its owner may want the original. Nothing is
 * re-encoded: pixels, colour profile and orientation are preserved. SVG and PDF are served unmodified.
 */

import { LRUCache } from 'lru-cache'

import { StoreError } from '../../../common/errors.ts'
import type { Log } from '../../../common/ports.ts'
import type { OpenMedia } from '../../../store/blog/blog.ts'
import { gifPatches } from './gif.ts'
import { id3Patches } from './id3.ts'
import { isoPatches } from './iso-media.ts'
import { jpegPatches } from './jpeg.ts'
import { oggPatches } from './ogg.ts'
import { FileWindow, patch, type Patch } from './patch.ts'
import { pngPatches } from './png.ts'
import { webmPatches } from './webm.ts'
import { webpPatches } from './webp.ts'

/** A file that needs more patches is treated as corrupt. */
const mediaPatchesMax = 2_000
/** The total number of cached patches across all files. */
const cachedPatchesMax = 50_000

interface MetadataScanner {
  /**
   * Returns the ranges to overwrite.
   * @throws StoreError if the file is unreadable.
   */
  findPatches(file: OpenMedia): Promise<readonly Patch[]>
}

type PatchFinder = (file: FileWindow, isAudio: boolean) => AsyncGenerator<Patch>

/** Recognises the format by the first bytes, as browsers do: the stored type may be wrong. */
function patchFinderFor(head: string): PatchFinder | undefined {
  if (head.startsWith('\xff\xd8')) return jpegPatches
  if (head.startsWith('\x89PNG\r\n\x1a\n')) return pngPatches
  if (head.startsWith('GIF8')) return gifPatches
  if (/^RIFF[^]{4}WEBP/.test(head)) return webpPatches
  if (head.startsWith('ID3')) return id3Patches
  if (head.startsWith('OggS')) return oggPatches
  if (head.startsWith('\x1aE\xdf\xa3')) return webmPatches
  return head.slice(4, 8) === 'ftyp' ? isoPatches : undefined
}

export function createMetadataScanner(log: Log): MetadataScanner {
  const cache = new LRUCache<string, readonly Patch[]>({
    maxSize: cachedPatchesMax,
    sizeCalculation: (patches) => 1 + patches.length,
  })

  return {
    async findPatches(file) {
      const { hash, name, byteLength, contentType } = file
      // defence: audio-location
      if (!/^(?:image|video|audio)\/|octet-stream/.test(contentType)) return []
      const cached = cache.get(hash)
      if (cached !== undefined) return cached
      const fileWindow = new FileWindow(file)
      const findPatches = patchFinderFor((await fileWindow.read(0, 12)).toString('latin1'))
      const patches: Patch[] = []
      try {
        for await (const edit of findPatches?.(fileWindow, contentType.startsWith('audio/')) ??
          []) {
          if (edit.end > edit.at) patches.push(edit)
          if (patches.length < mediaPatchesMax) continue
          throw new RangeError(`the file has more than ${mediaPatchesMax} metadata segments`)
        }
      } catch (error) {
        if (error instanceof StoreError) throw error
        // The file is corrupt or an unknown variant, so the remainder may contain private data.
        log.write('warn', 'failed to parse a media file; serving only its beginning', {
          file: `${hash}/${name}`,
          error: String(error),
        })
        patches.push(patch(Math.max(32, ...patches.map(({ end }) => end)), byteLength))
      }
      cache.set(hash, patches)
      return patches
    },
  }
}
