/** Served photos must render like the originals and have the dimensions that the page reserves for them. */

import type { AddressInfo } from 'node:net'
import { serve } from '@hono/node-server'
import type { Browser, Page } from 'playwright-core'
import sharp from 'sharp'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { readImageSize } from '../../src/web/http/rendering/image-sizes.ts'
import { sharpImageScaler } from '../../src/common/adapters/sharp-images.ts'
import { basePath } from '../support/base-path.ts'
import { jpegWithMetadata, pngWithMetadata, secret, webpWithMetadata } from '../support/photos.ts'
import { openTestApp, type TestApp } from '../support/test-app.ts'
import { withNewPage, hasBrowser, saveScreenshot, openBrowser } from './chromium.ts'

const size = { width: 40, height: 24 }

/** Returns a script that draws four coloured quadrants, so that every orientation looks different. */
const drawImageScript = (type: string): string => `(() => {
  const canvas = document.createElement('canvas')
  Object.assign(canvas, ${JSON.stringify(size)})
  const brush = canvas.getContext('2d')
  for (const [at, colour] of ['#c22', '#2c2', '#22c', '#cc2'].entries()) {
    brush.fillStyle = colour
    brush.fillRect((at % 2) * 20, (at >> 1) * 12, 20, 12)
  }
  return canvas.toDataURL('${type}', 0.95).split(',')[1]
})()`

/** Returns a script that decodes an image and reports its dimensions and pixels. */
const decodeImageScript = (imageUrl: string): string => `(async () => {
  const picture = new Image()
  picture.crossOrigin = 'anonymous'
  picture.src = ${JSON.stringify(imageUrl)}
  await picture.decode()
  const { naturalWidth: width, naturalHeight: height } = picture
  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  const brush = canvas.getContext('2d')
  brush.drawImage(picture, 0, 0)
  return { width, height, pixels: [...brush.getImageData(0, 0, width, height).data].join() }
})()`

interface DecodedImage {
  readonly width: number
  readonly height: number
  readonly pixels: string
}

describe.skipIf(!hasBrowser)('photos', { timeout: 120_000 }, () => {
  let browser: Browser
  let page: Page
  let app: TestApp
  let server: ReturnType<typeof serve>
  let url = ''

  beforeAll(async () => {
    browser = await openBrowser()
    app = openTestApp({
      publicUrl: `http://127.0.0.1${basePath}`,
      imageScaler: sharpImageScaler({ write: () => undefined }),
    })
    server = serve({ fetch: app.fetch, port: 0, hostname: '127.0.0.1' })
    await new Promise<void>((resolve) => server.once('listening', resolve))
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${basePath}`
    page = await (await browser.newContext({ bypassCSP: true })).newPage()
    await page.goto(url)
  })
  afterAll(async () => {
    await browser.close()
    server.close()
    await app.close()
  })

  test('a post with two 12-megapixel photos transfers less than 300 kB to a phone', async () => {
    const hashes = await Promise.all(
      [140, 90].map(async (mean) => {
        // Add noise so that the image compresses like a photo.
        const noise = { type: 'gaussian', mean, sigma: 12 } as const
        const create = { width: 500, height: 375, channels: 3, background: 'grey', noise } as const
        const small = await sharp({ create }).png().toBuffer()
        const bytes = await sharp(small).resize(4_000, 3_000).jpeg({ quality: 92 }).toBuffer()
        const metadata = { name: 'a.jpg', contentType: 'image/jpeg', by: 'ann' }
        return (await app.blog.media.put({ ...metadata, bytes })).file.hash
      }),
    )
    const body = hashes.map((hash) => `![Grain](/media/${hash}/a.jpg)`).join('\n\nWords.\n\n')
    await app.blog.posts.create({ title: 'Phone', body, status: 'published' }, { by: 'ann' })
    const phone = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 3, isMobile: true }
    await withNewPage(browser, { width: 390, ...phone }, async (phonePage) => {
      const sizes: number[] = []
      phonePage.on(
        'response',
        (response) => void response.body().then((bytes) => sizes.push(bytes.length)),
      )
      await phonePage.goto(`${url}/posts/phone`)
      await phonePage.locator('img').last().scrollIntoViewIfNeeded()
      const shown = await phonePage.evaluate<readonly string[]>(
        'Promise.all([...document.images].map((each) => each.decode().then(() => each.currentSrc)))',
      )
      expect(shown).toEqual(hashes.map((hash) => `${url}/media/${hash}/1200/a.jpg`))
      const total = sizes.reduce((sum, size) => sum + size, 0)
      expect(total).toBeGreaterThan(50_000)
      expect(total).toBeLessThan(300_000)
      await saveScreenshot(phonePage, 'phone')
    })
  })

  const orientations = [1, 3, 6, 8]
  test.each([
    ['image/jpeg', jpegWithMetadata],
    ['image/png', pngWithMetadata],
    [
      'image/webp',
      (webp: Buffer, orientation: number) => webpWithMetadata(webp, orientation, size),
    ],
  ] as const)(
    '%s renders like the original for each EXIF orientation',
    async (contentType, addMetadata) => {
      const plain = Buffer.from(await page.evaluate<string>(drawImageScript(contentType)), 'base64')
      for (const orientation of orientations) {
        const bytes = addMetadata(plain, orientation)
        expect(bytes.toString('latin1')).toContain(secret)
        const { file } = await app.blog.media.put({ bytes, name: 'photo', contentType, by: 'ann' })
        const original = await page.evaluate<DecodedImage>(
          decodeImageScript(`data:${contentType};base64,${bytes.toString('base64')}`),
        )
        const served = await page.evaluate<DecodedImage>(
          decodeImageScript(`${url}/media/${file.hash}/photo`),
        )
        expect([orientation, served]).toEqual([orientation, original])
        const { width, height } = original
        expect([orientation, readImageSize(bytes)]).toEqual([orientation, { width, height }])
      }
    },
  )
})
