import { Buffer } from 'node:buffer'
import { describe, expect, test } from 'vitest'

import {
  createImageSizer,
  readImageSize,
  imageLookupsMax,
} from '../../../../../src/web/http/rendering/image-sizes.ts'
import { createRenderedPosts } from '../../../../../src/web/http/rendering/rendered-posts.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'
import { gif, png, svg, rotatedJpeg, webp } from '../../../../support/image-headers.ts'

const hash = 'ab'.repeat(32)
const uploadedImage = `<img src="/media/${hash}/a%20map.png" alt="A map" decoding="async" />`

function sizes(bytes: Uint8Array | Error | undefined): {
  readonly put: (html: string) => Promise<{ readonly html: string; readonly isComplete: boolean }>
  readonly reads: () => number
} {
  let reads = 0
  const beginning = async (): Promise<Uint8Array | undefined> => {
    reads++
    if (bytes instanceof Error) throw bytes
    return bytes
  }
  const sizer = createImageSizer({ media: { beginning }, log: { write: () => undefined } })
  return { put: (html) => sizer.put(html), reads: () => reads }
}

describe('image dimensions', () => {
  test.each([
    ['PNG', png, { width: 3, height: 2 }],
    ['GIF', gif, { width: 5, height: 4 }],
    ['SVG, by its view box', svg, { width: 40, height: 20 }],
    ['WebP', webp, { width: 30, height: 20 }],
    ['rotated JPEG', rotatedJpeg, { width: 4, height: 8 }],
  ])('are read from the first bytes: %s', (_name, bytes, size) => {
    expect(readImageSize(bytes)).toEqual(size)
  })

  test('are unknown for truncated images and other files', () => {
    expect(readImageSize(Buffer.from('hello'))).toBeUndefined()
    expect(readImageSize(png.subarray(0, 10))).toBeUndefined()
    expect(readImageSize(new Uint8Array(0))).toBeUndefined()
  })

  test('are added to the HTML and cached', async () => {
    const { put, reads } = sizes(png)
    const html = `<p>${uploadedImage} and ${uploadedImage}</p>`
    const sized = uploadedImage.replace(' alt=', ' width="3" height="2" alt=')
    expect(await put(html)).toEqual({ html: `<p>${sized} and ${sized}</p>`, isComplete: true })
    await put(html)
    expect(reads()).toBe(1)
  })

  test('are not looked up for remote images or those with an explicit size', async () => {
    const { put, reads } = sizes(png)
    const html = `${uploadedImage.replace(' alt=', ' width="100" alt=')}<img src="https://e.example/x.png" alt="" />`
    expect(await put(html)).toEqual({ html, isComplete: true })
    expect(reads()).toBe(0)
  })

  test.each([
    'https://cdn.example/cdn-cgi/image/width=200',
    'https://web.archive.org/web/2020/https://blog.example',
    'https://i0.wp.com/blog.example',
  ])('are not added to an upload that is served through %s', async (proxy) => {
    const html = uploadedImage.replace('/media/', `${proxy}/media/`)
    expect((await sizes(png).put(html)).html).toBe(html)
  })

  test('are looked up for at most 100 images per post', async () => {
    const { put, reads } = sizes(png)
    const many = Array.from({ length: 1_000 }, (_, n) =>
      uploadedImage.replace(hash, String(n).padStart(64, '0')),
    )
    await put(many.join(''))
    expect(reads()).toBe(imageLookupsMax)
  })

  test('are retried on the next render after a read error', async () => {
    let bytes: Uint8Array | Error = new Error('away')
    const rendered = createRenderedPosts({
      clock: fakeClock(),
      log: { write: () => undefined },
      blog: {
        media: {
          open: async () => undefined,
          beginning: async () => {
            if (bytes instanceof Error) throw bytes
            return bytes
          },
        },
      },
    })
    const post = { id: 'i', revision: 'r', body: `![A map](/media/${hash}/a.png)`, summary: '' }
    expect((await rendered.render(post)).html).not.toContain('width=')
    bytes = png
    const shown = await rendered.render(post)
    expect(shown.html).toContain('width="3" height="2"')
    expect(await rendered.render(post)).toBe(shown)
    await rendered.close()
  })
})
