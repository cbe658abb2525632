/** Responsive images: the `srcset` markup and on-demand resizing. */

import { describe, expect, test } from 'vitest'

import { resizeQueueMax } from '../../../../src/web/http/files/resized-images.ts'
import { limits } from '../../../../src/common/limits.ts'
import type { ImageScaler } from '../../../../src/common/ports.ts'
import { png } from '../../../support/files.ts'
import { openTestApp, type TestApp } from '../../../support/test-app.ts'

/** A fake PNG with a valid header, large enough to be resized. */
function photo(width: number, mark = 0): Uint8Array {
  const bytes = Buffer.alloc(limits.scaledBytesMin, mark)
  bytes.set(png.subarray(0, 33))
  bytes.writeUInt32BE(width, 16)
  bytes.writeUInt32BE(100, 20)
  return bytes
}

interface Scaler extends ImageScaler {
  readonly asked: number[]
  fault: Error | undefined
  wait: Promise<unknown>
}

function scaler(): Scaler {
  const self: Scaler = {
    asked: [],
    fault: undefined,
    wait: Promise.resolve(),
    canScale: async () => true,
    async scale(_bytes, width) {
      self.asked.push(width)
      await self.wait
      if (self.fault !== undefined) throw self.fault
      return Buffer.from(`a picture of ${width}`)
    },
  }
  return self
}

async function upload(app: TestApp, bytes: Uint8Array) {
  const about = { name: 'boat.jpg', contentType: 'image/png', by: 'ann' }
  const { file } = await app.blog.media.put({ bytes, ...about })
  return file.hash
}

async function postWith(app: TestApp, body: string): Promise<string> {
  const { post } = await app.blog.posts.create(
    { title: 'Boats', body, status: 'published' },
    { by: 'ann' },
  )
  return (await app.get(`/posts/${post.slug}`)).text()
}

describe('a page with an uploaded image', () => {
  test.each([
    [1_600, '', true],
    [1_000, '', false],
    [1_600, ' width="400"', false],
  ])('marks a %i px image%s as wide: %s', async (width, stated, isWide) => {
    const app = openTestApp({ imageScaler: scaler() })
    const hash = await upload(app, photo(width))
    const html = await postWith(app, `<img src="/media/${hash}/boat.jpg" alt=""${stated}>`)
    expect(html).toContain(isWide ? '<picture class="wide">' : '<picture>')
  })

  test('offers widths up to the original’s, with the original as the fallback', async () => {
    const app = openTestApp({ imageScaler: scaler() })
    const hash = await upload(app, photo(1_000))
    const html = await postWith(app, `![A boat](/media/${hash}/boat.jpg)`)
    expect(html).toContain(
      `<source type="image/webp" srcset="/media/${hash}/480/boat.jpg 480w, ` +
        `/media/${hash}/800/boat.jpg 800w, /media/${hash}/1200/boat.jpg 1000w"`,
    )
    expect(html).toContain(
      `<img src="/media/${hash}/boat.jpg" width="1000" height="100" alt="A boat"`,
    )
  })

  test('has no srcset for small files or without a scaler', async () => {
    const app = openTestApp({ imageScaler: scaler() })
    const hash = await upload(app, png)
    expect(await postWith(app, `![A](/media/${hash}/a.png)`)).not.toContain('<source')
    const without = openTestApp()
    const large = await upload(without, photo(1_000))
    expect(await postWith(without, `![A](/media/${large}/a.jpg)`)).not.toContain('<source')
  })

  test('uses absolute srcset URLs in feeds', async () => {
    const app = openTestApp({ imageScaler: scaler() })
    const hash = await upload(app, photo(1_000))
    await postWith(app, `![A boat](/media/${hash}/boat.jpg)`)
    const feed = await (await app.get('/feed.atom')).text()
    expect(feed).toContain(`https://blog.example/media/${hash}/480/boat.jpg 480w`)
    expect(feed).not.toMatch(/(?:srcset=&quot;|, )\/media/)
  })
})

describe('a short media URL', () => {
  test('serves every width and does not shadow imported aliases', async () => {
    const app = openTestApp({ imageScaler: scaler() })
    const hash = await upload(app, photo(1_000))
    const name = (await app.blog.media.open(hash))?.shortName ?? ''
    const html = await postWith(app, `![A boat](/media/${name})`)
    expect(html).toContain(`srcset="/media/480/${name} 480w, /media/800/${name} 800w, `)
    expect(html).toContain(`<img src="/media/${name}" width="1000" height="100" alt="A boat"`)
    const resized = `https://blog.example/media/1200/${name}?format=jpeg`
    expect(html).toContain(`<meta property="og:image" content="${resized}"`)
    expect(await (await app.get('/feed.atom')).text()).toContain(`src=&quot;${resized}`)

    const original = await app.get(`/media/${name}`)
    expect(Buffer.from(await original.arrayBuffer())).toEqual(photo(1_000))
    expect(original.headers.get('content-disposition')).toContain("''boat.jpg")
    const tag = original.headers.get('etag') ?? ''
    expect((await app.get(`/media/${name}`, { 'if-none-match': tag })).status).toBe(304)
    expect(await (await app.get(`/media/480/${name}`)).text()).toBe('a picture of 480')

    const aliases = ['media/team-professional.html']
    await app.blog.posts.create({ title: 'Team', aliases, status: 'published' }, { by: 'ann' })
    expect((await app.get(`/${aliases[0]!}`)).headers.get('location')).toBe('/posts/team')
    expect((await app.get('/media/team-accomplished.jpg')).status).toBe(404)
  })
})

describe('a resized image', () => {
  test('is generated on first request and stored', async () => {
    const imageScaler = scaler()
    const app = openTestApp({ imageScaler })
    const hash = await upload(app, photo(2_000))
    const sendRequest = () => app.get(`/media/${hash}/480/boat.jpg`)
    const [one, two] = await Promise.all([sendRequest(), sendRequest()])
    expect(one.headers.get('content-type')).toBe('image/webp')
    expect(one.headers.get('cache-control')).toContain('immutable')
    expect([await one.text(), await two.text(), await (await sendRequest()).text()]).toEqual(
      Array(3).fill('a picture of 480'),
    )
    expect(imageScaler.asked).toEqual([480])
    const tag = one.headers.get('etag') ?? ''
    const again = await app.get(`/media/${hash}/480/boat.jpg`, { 'if-none-match': tag })
    expect(again.status).toBe(304)
  })

  test('redirects to the original if resizing fails', async () => {
    const imageScaler = scaler()
    imageScaler.fault = new Error('it is damaged')
    const app = openTestApp({ imageScaler })
    const hash = await upload(app, photo(2_000))
    for (const from of [app, openWithoutScaler(app)]) {
      const response = await from.get(`/media/${hash}/480/a%20boat.jpg`)
      expect(response.status).toBe(302)
      expect(response.headers.get('location')).toBe(`/media/${hash}/a%20boat.jpg`)
    }
  })

  test('is served even if storing it fails', async () => {
    const app = openTestApp({ imageScaler: scaler() })
    const hash = await upload(app, photo(2_000))
    app.blog.riak.hooks.put = () => Promise.reject(new Error('away'))
    expect(await (await app.get(`/media/${hash}/480/a.jpg`)).text()).toBe('a picture of 480')
  })

  test('is a 404 for an unsupported width or a missing file', async () => {
    const app = openTestApp({ imageScaler: scaler() })
    const hash = await upload(app, photo(2_000))
    expect((await app.get(`/media/${hash}/481/a.jpg`)).status).toBe(404)
    expect((await app.get(`/media/${'0'.repeat(64)}/480/a.jpg`)).status).toBe(404)
  })

  test('redirects to the original when the resize queue is full', async () => {
    const imageScaler = scaler()
    let go: () => void = () => undefined
    imageScaler.wait = new Promise<void>((resolve) => (go = resolve))
    const app = openTestApp({ imageScaler })
    const hashes: string[] = []
    for (let n = 0; n <= resizeQueueMax; n++) hashes.push(await upload(app, photo(2_000, n)))
    const responses = hashes.map((hash) => app.get(`/media/${hash}/480/a.jpg`))
    expect((await responses.at(-1))?.status).toBe(302)
    go()
    expect((await responses[0])?.status).toBe(200)
    await Promise.all(responses)
  })
})

/** Opens another server on the same store, without an image scaler. */
function openWithoutScaler(app: TestApp): TestApp {
  return openTestApp({ copyOf: app.blog })
}

describe('og:image', () => {
  const findImage = (html: string) => /property="og:image" content="([^"]*)"/.exec(html)?.[1]

  test.each([
    '![](/chart.SVG?v=2)',
    '![](https://other.example/a.avif)',
    '![](https://other.example/uml/svg/abc)',
    '![](https://img.shields.io/npm/v/a)',
    '![](data:image/png;base64,AAAA)',
    '<details><summary>Solution</summary><img src="/solved.png"></details>',
  ])('skips %s', async (first) => {
    const html = await postWith(openTestApp(), `${first}\n\n![](/harbour.jpg)`)
    expect(findImage(html)).toBe('https://blog.example/harbour.jpg')
  })

  test.each(['webp', 'avif'])('is a JPEG version of a small %s upload', async (extension) => {
    const app = openTestApp({ imageScaler: scaler() })
    const hash = await upload(app, png)
    const url = findImage(await postWith(app, `![](/media/${hash}/a.${extension})`))
    expect((await app.get(url ?? '')).headers.get('content-type')).toBe('image/jpeg')
  })

  test.each([
    ['/card.png', 'https://blog.example/card.png'],
    ['/card.svg', undefined],
  ])('of a post with only an SVG, on a site with %s, is %s', async (card, expected) => {
    const app = openTestApp()
    const { look } = await app.blog.settings()
    await app.blog.changeSettings({ look: { ...look, card } }, 'ann')
    expect(findImage(await postWith(app, '![](/chart.svg)'))).toBe(expected)
  })
})
