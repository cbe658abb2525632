/** The gallery, lightbox, share link and related post cards on a post page. */

import type { AddressInfo } from 'node:net'
import { serve } from '@hono/node-server'
import type { Browser } from 'playwright-core'
import sharp from 'sharp'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { sharpImageScaler } from '../../src/common/adapters/sharp-images.ts'
import { basePath } from '../support/base-path.ts'
import { openTestApp, type TestApp } from '../support/test-app.ts'
import { withNewPage, hasBrowser, openBrowser, measureOverflow } from './chromium.ts'

describe.skipIf(!hasBrowser)('a post with photos', { timeout: 120_000 }, () => {
  let browser: Browser
  let app: TestApp
  let server: ReturnType<typeof serve>
  let postUrl = ''

  /** Uploads an image whose file is large enough to get resized variants, and returns its Markdown. */
  async function uploadPhoto(width: number, height: number): Promise<string> {
    const create = { width, height, channels: 3, background: 'teal' } as const
    const bytes = await sharp({ create }).png({ compressionLevel: 0, palette: true }).toBuffer()
    const metadata = { name: 'a.png', contentType: 'image/png', by: 'ann' }
    const { file } = await app.blog.media.put({ ...metadata, bytes })
    return `![Water](/media/${file.hash}/a.png)`
  }

  beforeAll(async () => {
    browser = await openBrowser()
    const imageScaler = sharpImageScaler({ write: () => undefined })
    app = openTestApp({ publicUrl: `http://127.0.0.1${basePath}`, imageScaler })
    const [wide, tall] = [await uploadPhoto(1_300, 700), await uploadPhoto(400, 600)]
    for (const [title, body] of [
      ['Ebb', `It goes.\n\n${tall}`],
      ['Flow', `${wide}\n\nIt comes.\n\n${wide} ${tall}`],
    ] as const) {
      const post = { title, body, tags: ['sea'], status: 'published' } as const
      await app.blog.posts.create(post, { by: 'ann' })
    }
    server = serve({ fetch: app.fetch, port: 0, hostname: '127.0.0.1' })
    await new Promise<void>((resolve) => server.once('listening', resolve))
    postUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}${basePath}/posts/flow`
  })
  afterAll(async () => {
    await browser.close()
    server.close()
    await app.close()
  })

  test('has gallery rows of equal height, a lightbox, a share link and a related post card', () =>
    withNewPage(
      browser,
      { width: 1280, permissions: ['clipboard-read', 'clipboard-write'] },
      async (page) => {
        await page.goto(`${postUrl}?from=elsewhere`)
        const row = await page.locator('.gallery img').all()
        const [first, second] = await Promise.all(row.map((each) => each.boundingBox()))
        expect(first!.height).toBeCloseTo(second!.height, 0)
        await row[1]!.click()
        expect(await page.getByRole('dialog').boundingBox()).toMatchObject({ height: 900 })
        await page.keyboard.press('Escape')
        await page.getByRole('link', { name: 'Share' }).click()
        await page.getByRole('link', { name: 'Link copied' }).waitFor()
        expect(await page.evaluate('navigator.clipboard.readText()')).toBe(postUrl)
        expect(await page.locator('.cards img').getAttribute('src')).toMatch(/\/480\/a\.png$/)
        expect(await page.locator('.cards p').textContent()).toBe('It goes.')
      },
    ))

  test('stays centred without overflow when custom CSS assumes a sidebar', async () => {
    const css = '.columns { grid-template-columns: 1000px 10rem } main { max-width: 1000px }'
    await app.blog.changeSettings({ look: { css } }, 'ann')
    await withNewPage(browser, { width: 1280 }, async (page) => {
      await page.goto(postUrl)
      expect(await page.locator('main').boundingBox()).toMatchObject({ x: 140, width: 1_000 })
      expect(await measureOverflow(page)).toBeLessThanOrEqual(0)
    })
  })
})
