/**
 * Resizes images with sharp (libvips).
 *
 * sharp is optional and loaded lazily. Without it, images are served as uploaded.
 *
 * Images are untrusted input: only four formats are decoded, with pixel and time limits, on a libuv thread. Metadata is
 * stripped, including location and owner.
 */

import type SharpFunction from 'sharp'
import type { Log, ImageScaler } from '../ports.ts'

/** Larger images are served unchanged. Decoding a progressive JPEG of this size takes 150 MB. */
export const scaledPixelsMax = 52_000_000
const scaleMsMax = 20_000

type Sharp = typeof SharpFunction

const allowedLoaders = ['Jpeg', 'Png', 'Webp', 'Heif'].map((name) => `VipsForeignLoad${name}Buffer`)

async function load(): Promise<Sharp> {
  const { default: sharp } = await import('sharp')
  sharp.cache(false)
  sharp.concurrency(1)
  // defence: image-format-allow-list
  sharp.block({ operation: ['VipsForeignLoad'] })
  sharp.unblock({ operation: allowedLoaders })
  return sharp
}

const jpegEnd = Buffer.from([0xff, 0xd9])

/** Lets the decoder finish a JPEG that ends early. `failOn: 'none'` would too, but leaves undecoded pixels undefined. */
function withEndMarker(bytes: Uint8Array): Uint8Array {
  const isJpeg = bytes[0] === 0xff && bytes[1] === 0xd8
  return isJpeg && !jpegEnd.equals(bytes.subarray(-2)) ? Buffer.concat([bytes, jpegEnd]) : bytes
}

/** @param open - how sharp is loaded; for tests. */
export function sharpImageScaler(log: Log, open: () => Promise<Sharp> = load): ImageScaler {
  let loading: Promise<Sharp | undefined> | undefined

  const loaded = (): Promise<Sharp | undefined> =>
    (loading ??= open().catch((error: unknown) => {
      log.write('warn', 'images are served without resizing: sharp cannot be loaded', {
        error: String(error),
        help: 'npm install --include=optional sharp',
      })
      return undefined
    }))

  return {
    canScale: async () => (await loaded()) !== undefined,

    async scale(bytes, width, format) {
      const sharp = await loaded()
      if (sharp === undefined) throw new Error('sharp is not loaded')
      const image = sharp(withEndMarker(bytes), {
        // Many cameras write JPEGs that cause decoder warnings, which browsers ignore too.
        failOn: 'error',
        // defence: image-pixel-limit
        limitInputPixels: scaledPixelsMax,
        sequentialRead: true,
      })
      // A PNG is often a screenshot, and text needs sharper colour edges than a photo.
      const isPng = bytes[0] === 0x89
      const resized = image
        .timeout({ seconds: scaleMsMax / 1_000 })
        .autoOrient()
        .resize({ width, withoutEnlargement: true })
      if (format === 'jpeg') {
        return resized
          .flatten({ background: '#ffffff' })
          .jpeg({ quality: 76, chromaSubsampling: isPng ? '4:4:4' : '4:2:0' })
          .toBuffer()
      }
      return resized
        .webp(isPng ? { quality: 80, smartSubsample: true } : { quality: 72 })
        .toBuffer()
    },
  }
}
