import sharp from 'sharp'
import { describe, expect, test } from 'vitest'
import { readImageSize } from '../../../src/web/http/rendering/image-sizes.ts'
import type { Log } from '../../../src/common/ports.ts'
import { sharpImageScaler, scaledPixelsMax } from '../../../src/common/adapters/sharp-images.ts'

const quiet: Log = { write: () => undefined }
const scaler = sharpImageScaler(quiet)

/** One quadrant is red, to reveal the orientation. */
async function photo(width: number, height: number): Promise<Uint8Array> {
  const red = { width: width / 2, height: height / 2, channels: 3, background: 'red' } as const
  return sharp({ create: { width, height, channels: 3, background: 'blue' } })
    .composite([{ input: { create: red }, left: 0, top: 0 }])
    .withExif({ IFD0: { Copyright: 'Solveig' }, IFD3: { GPSLatitude: '60/1 23/1 30/1' } })
    .withMetadata({ orientation: 6 })
    .jpeg()
    .toBuffer()
}

describe('sharpImageScaler', () => {
  test('resizes, auto-orients and strips metadata', async () => {
    const bytes = await photo(400, 200)
    expect(Buffer.from(bytes).includes('Solveig')).toBe(true)
    const resized = await scaler.scale(bytes, 100)
    const metadata = await sharp(resized).metadata()
    expect(metadata).toMatchObject({ format: 'webp', width: 100, height: 200 })
    expect(metadata.exif).toBeUndefined()
    expect(Buffer.from(resized).includes('Solveig')).toBe(false)
    const { data } = await sharp(resized).raw().toBuffer({ resolveWithObject: true })
    const redAt = (x: number, y: number): number => data[(y * 100 + x) * 3] ?? 0
    expect(redAt(90, 10)).toBeGreaterThan(200)
    expect(redAt(10, 10)).toBeLessThan(50)
  })

  const defects: Record<string, (jpeg: Buffer) => Buffer> = {
    'invalid scan parameters': (jpeg) => {
      const spectralEnd = jpeg.lastIndexOf('ffda', 'hex') + 12
      return jpeg.fill(0, spectralEnd, spectralEnd + 1)
    },
    'stray bytes between segments': (jpeg) => {
      const frame = jpeg.lastIndexOf('ffc0', 'hex')
      return Buffer.concat([jpeg.subarray(0, frame), Buffer.from([1, 2, 3]), jpeg.subarray(frame)])
    },
    'a truncated end': (jpeg) => jpeg.subarray(0, -10),
  }

  test.each(Object.entries(defects))('measures and resizes a JPEG with %s', async (_, damage) => {
    const bytes = damage(Buffer.from(await photo(400, 200)))
    await expect(sharp(bytes).toBuffer()).rejects.toThrow(/jpeg/i)
    expect(readImageSize(bytes)).toEqual({ width: 200, height: 400 })
    expect(await sharp(await scaler.scale(bytes, 100)).metadata()).toMatchObject({
      format: 'webp',
      width: 100,
    })
  })

  test('rejects a truncated PNG', async () => {
    const png = await sharp(await photo(400, 200))
      .png()
      .toBuffer()
    await expect(scaler.scale(png.subarray(0, png.length / 2), 100)).rejects.toThrow(/png/i)
  })

  test('never enlarges an image', async () => {
    const resized = await scaler.scale(await photo(400, 200), 1_600)
    expect(await sharp(resized).metadata()).toMatchObject({ width: 200, height: 400 })
  })

  test('rejects an image above the pixel limit', async () => {
    const side = Math.ceil(Math.sqrt(scaledPixelsMax)) + 1
    const create = { width: side, height: side, channels: 3, background: 'white' } as const
    const bomb = await sharp({ create, limitInputPixels: false }).png().toBuffer()
    expect(bomb.length).toBeLessThan(1_000_000)
    await expect(scaler.scale(bomb, 100)).rejects.toThrow('pixel limit')
  })

  test('rejects formats outside the allowlist', async () => {
    expect(await scaler.canScale()).toBe(true)
    const svg = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"></svg>')
    await expect(scaler.scale(svg, 100)).rejects.toThrow('unsupported')
    await expect(scaler.scale(Buffer.from('GIF89a'), 100)).rejects.toThrow('unsupported')
  })
})

test('sharpImageScaler warns once and disables resizing if sharp cannot be loaded', async () => {
  const logged: string[] = []
  const without = sharpImageScaler(
    { write: (level, event) => void logged.push(`${level} ${event}`) },
    () => Promise.reject(new Error('Could not load the "sharp" module')),
  )
  expect(await Promise.all([without.canScale(), without.canScale()])).toEqual([false, false])
  await expect(without.scale(new Uint8Array(9), 100)).rejects.toThrow('sharp is not loaded')
  expect(logged).toEqual(['warn images are served without resizing: sharp cannot be loaded'])
})
