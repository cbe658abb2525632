/**
 * `npm run pictures` regenerates the screenshots for the README and `docs/` in `.github/`: `home.png`, `home-dark.png`,
 * `post.png`, `moderation.png`, `editor.png` and `themes.webp` (five blogs, one per theme).
 *
 * `npm run pictures themes` generates only `themes.webp`. `npm run pictures together` generates only the Lab animation,
 * which needs a build.
 */

import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import { serve } from '@hono/node-server'
import type { Browser, Page } from 'playwright-core'
import sharp from 'sharp'

import { sharpImageScaler } from '../../src/runtime/sharp-images.ts'
import { fillDemoBlog } from '../support/demo-blogs.ts'
import { fillScreenshotBlog } from '../support/screenshot-blog.ts'
import { scriptedCheck } from '../support/spam-checks.ts'
import { openTestApp, type TestApp } from '../support/test-app.ts'
import { asVisitor, hasBrowser, openBrowser } from './chromium.ts'
import { takeLabFilm } from './lab-film.ts'

const folder = fileURLToPath(new URL('../../.github/', import.meta.url))
const width = 1200
const height = 870
const pictures = sharpImageScaler({ write: () => undefined })
const picturesInSight =
  'Promise.all([...document.images].filter((each) => each.getBoundingClientRect().top < innerHeight).map((each) => each.decode()))'

async function take(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: `${folder}${name}.png`, timeout: 120_000 })
  console.log(`.github/${name}.png`)
}

async function takeAll(browser: Browser, base: string, session: string): Promise<void> {
  const viewport = { width, height }
  await asVisitor(browser, { width, viewport }, async (page) => {
    await page.goto(base)
    await page.evaluate(picturesInSight)
    await take(page, 'home')
    await page.emulateMedia({ colorScheme: 'dark' })
    await take(page, 'home-dark')
  })
  const column = { width: 740, height: 980 }
  const view = { width: column.width, viewport: column, colorScheme: 'dark' as const }
  await asVisitor(browser, view, async (page) => {
    await page.goto(`${base}/posts/siblings`)
    await page.evaluate("scrollTo(0, document.querySelector('#comments').offsetTop - 50)")
    await take(page, 'post')
  })
  const extraHTTPHeaders = { cookie: session }
  await asVisitor(browser, { width, viewport, extraHTTPHeaders }, async (page) => {
    await page.goto(`${base}/admin/comments`)
    await page.locator('.queued header input').nth(1).check()
    await take(page, 'moderation')
  })
  await asVisitor(browser, { width, viewport, extraHTTPHeaders }, async (page) => {
    await page.goto(`${base}/admin/posts?shelf=published`)
    await page.getByRole('link', { name: 'Siblings are not conflicts', exact: true }).click()
    await page.frameLocator('iframe').locator('.hljs-keyword').first().waitFor()
    await page.waitForLoadState('networkidle')
    await take(page, 'editor')
  })
}

async function serveApp({ fetch }: TestApp): Promise<{ url: string; close: () => void }> {
  const server = serve({ fetch, port: 0, hostname: '127.0.0.1' })
  await new Promise<void>((resolve) => server.once('listening', resolve))
  const { port } = server.address() as AddressInfo
  return { url: `http://127.0.0.1:${port}`, close: () => void server.close() }
}

const tile = { width: 480, height: 380 }
const gap = 20
const phoneWidth = Math.floor((tile.width - 2 * gap) / 3)

/** Captures a home page at viewport width `width` and scales it down to `shown` pixels. */
async function shoot(
  browser: Browser,
  url: string,
  view: { readonly width: number; readonly shown: number; readonly colorScheme: 'light' | 'dark' },
): Promise<Buffer> {
  const { width, shown, colorScheme } = view
  const viewport = { width, height: Math.round((width * tile.height) / shown) }
  const bytes = await asVisitor(browser, { width, viewport, colorScheme }, async (page) => {
    await page.goto(url)
    // Web fonts are used only from the second load on.
    await page.reload()
    await page.evaluate(picturesInSight)
    return page.screenshot({ timeout: 120_000 })
  })
  return sharp(bytes).resize(shown, tile.height).toBuffer()
}

/** Composes a grid of five desktop home pages and a sixth tile with three phones in dark mode. */
async function takeThemes(browser: Browser, blogs: ReadonlyMap<string, TestApp>): Promise<void> {
  const parts: { readonly input: Buffer; readonly left: number; readonly top: number }[] = []
  const onPhones = ['magazine', 'poster', 'letter']
  for (const [at, [name, app]] of [...blogs].entries()) {
    const { url, close } = await serveApp(app)
    const wide = { width: 1_200, shown: tile.width, colorScheme: 'light' } as const
    const left = (at % 3) * (tile.width + gap)
    const top = Math.floor(at / 3) * (tile.height + gap)
    parts.push({ input: await shoot(browser, url, wide), left, top })
    const place = onPhones.indexOf(name)
    if (place !== -1) {
      const phone = { width: 390, shown: phoneWidth, colorScheme: 'dark' } as const
      const phoneLeft = 2 * (tile.width + gap) + place * (phoneWidth + gap)
      const input = await shoot(browser, url, phone)
      parts.push({ input, left: phoneLeft, top: tile.height + gap })
    }
    close()
    await app.close()
  }
  const size = { width: 3 * tile.width + 2 * gap, height: 2 * tile.height + gap }
  const create = { ...size, channels: 4, background: '#0000' } as const
  await sharp({ create }).composite(parts).webp({ quality: 84 }).toFile(`${folder}themes.webp`)
  console.log('.github/themes.webp')
}

if (!hasBrowser) process.exit(1)
// Launch the browser first, because the blogs' test clocks do not keep the process alive.
const browser = await openBrowser()
// Populate all blogs first, because sharp stops loading SVG once the image scaler has run.
const five = new Map<string, TestApp>()
for (const name of ['quiet', 'magazine', 'workshop', 'poster', 'letter']) {
  const each = openTestApp({ publicUrl: 'http://127.0.0.1', pictures })
  await fillDemoBlog(each, name)
  five.set(name, each)
}
const app = openTestApp({
  publicUrl: 'http://127.0.0.1',
  pictures,
  spam: { check: scriptedCheck(), mode: 'act' },
})
await fillScreenshotBlog(app.blog, app.clock)
app.blog.addAccount('vilem', 'editor')
const { cookie } = await app.blog.signIn('vilem')
const { url, close } = await serveApp(app)
try {
  const only = process.argv[2]
  if (only === undefined) await takeAll(browser, url, cookie)
  if (only !== 'together') await takeThemes(browser, five)
  if (only !== 'themes') await takeLabFilm(browser, `${folder}together.webp`)
} finally {
  await browser.close()
  close()
}
