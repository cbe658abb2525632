/**
 * `npm run pictures` regenerates the screenshots for the README and `docs/` in `.github/`: `home.png`, `home-dark.png`,
 * `post.png`, `moderation.png`, `editor.png` and `themes.webp` (five blogs, one per theme).
 *
 * `npm run pictures themes` generates only `themes.webp`. `npm run pictures together` generates only the Lab animation,
 * and `npm run pictures lab` only `lab.png` and `simulation.png`. Both need a build.
 */

import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import { serve } from '@hono/node-server'
import type { Browser, Page } from 'playwright-core'
import sharp from 'sharp'

import { sharpImageScaler } from '../../src/common/adapters/sharp-images.ts'
import { fillDemoBlog } from '../support/demo-blogs.ts'
import { fillScreenshotBlog } from '../support/screenshot-blog.ts'
import { scriptedCheck } from '../support/spam-checks.ts'
import { addAccount, openTestApp, startSession, type TestApp } from '../support/test-app.ts'
import { withNewPage, hasBrowser, openBrowser } from './chromium.ts'
import { recordLabAnimation } from './lab-animation.ts'
import { captureLab, captureSimulationReport } from './lab-screenshots.ts'

const folder = fileURLToPath(new URL('../../.github/', import.meta.url))
const width = 1200
const height = 870
const imageScaler = sharpImageScaler({ write: () => undefined })
const decodeVisibleImages =
  'Promise.all([...document.images].filter((each) => each.getBoundingClientRect().top < innerHeight).map((each) => each.decode()))'

async function capture(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: `${folder}${name}.png`, timeout: 120_000 })
  console.log(`.github/${name}.png`)
}

async function capturePages(browser: Browser, base: string, session: string): Promise<void> {
  const viewport = { width, height }
  await withNewPage(browser, { width, viewport }, async (page) => {
    await page.goto(base)
    await page.evaluate(decodeVisibleImages)
    await capture(page, 'home')
    await page.emulateMedia({ colorScheme: 'dark' })
    await capture(page, 'home-dark')
  })
  const column = { width: 740, height: 980 }
  const view = { width: column.width, viewport: column, colorScheme: 'dark' as const }
  await withNewPage(browser, view, async (page) => {
    await page.goto(`${base}/posts/siblings`)
    await page.evaluate("scrollTo(0, document.querySelector('#comments').offsetTop - 50)")
    await capture(page, 'post')
  })
  const extraHTTPHeaders = { cookie: session }
  await withNewPage(browser, { width, viewport, extraHTTPHeaders }, async (page) => {
    await page.goto(`${base}/admin/comments`)
    await page.locator('.queued header input').nth(1).check()
    await capture(page, 'moderation')
  })
  await withNewPage(browser, { width, viewport, extraHTTPHeaders }, async (page) => {
    await page.goto(`${base}/admin/posts?shelf=published`)
    await page.getByRole('link', { name: 'Siblings are not conflicts', exact: true }).click()
    await page.locator('#body pre').first().waitFor()
    await page.waitForLoadState('networkidle')
    await capture(page, 'editor')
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
async function captureTile(
  browser: Browser,
  url: string,
  view: { readonly width: number; readonly shown: number; readonly colorScheme: 'light' | 'dark' },
): Promise<Buffer> {
  const { width, shown, colorScheme } = view
  const viewport = { width, height: Math.round((width * tile.height) / shown) }
  const bytes = await withNewPage(browser, { width, viewport, colorScheme }, async (page) => {
    await page.goto(url)
    // Web fonts are used only from the second load on.
    await page.reload()
    await page.evaluate(decodeVisibleImages)
    return page.screenshot({ timeout: 120_000 })
  })
  return sharp(bytes).resize(shown, tile.height).toBuffer()
}

/** Composes a grid of five desktop home pages and a sixth tile with three phones in dark mode. */
async function captureThemes(browser: Browser, blogs: ReadonlyMap<string, TestApp>): Promise<void> {
  const parts: { readonly input: Buffer; readonly left: number; readonly top: number }[] = []
  const onPhones = ['magazine', 'poster', 'letter']
  for (const [index, [name, app]] of [...blogs].entries()) {
    const { url, close } = await serveApp(app)
    const wide = { width: 1_200, shown: tile.width, colorScheme: 'light' } as const
    const left = (index % 3) * (tile.width + gap)
    const top = Math.floor(index / 3) * (tile.height + gap)
    parts.push({ input: await captureTile(browser, url, wide), left, top })
    const phoneIndex = onPhones.indexOf(name)
    if (phoneIndex !== -1) {
      const phone = { width: 390, shown: phoneWidth, colorScheme: 'dark' } as const
      const phoneLeft = 2 * (tile.width + gap) + phoneIndex * (phoneWidth + gap)
      const input = await captureTile(browser, url, phone)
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

/** Selects the home page of a new blog, with its signup form. */
async function useFrontPage({ blog }: TestApp): Promise<void> {
  const { look } = await blog.settings()
  await blog.changeSettings({ look: { ...look, home: 'front' } }, 'vilem')
  await blog.newsletter.setEnabled(true, 'vilem')
}

if (!hasBrowser) process.exit(1)
// Launch the browser first, because the blogs' test clocks do not keep the process alive.
const browser = await openBrowser()
// Populate all blogs first, because sharp stops loading SVG once the image scaler has run.
const themeBlogs = new Map<string, TestApp>()
for (const name of ['quiet', 'magazine', 'workshop', 'poster', 'letter']) {
  const each = openTestApp({ publicUrl: 'http://127.0.0.1', imageScaler, sendsMail: true })
  await fillDemoBlog(each, name)
  await useFrontPage(each)
  themeBlogs.set(name, each)
}
const app = openTestApp({
  publicUrl: 'http://127.0.0.1',
  imageScaler,
  sendsMail: true,
  spam: { check: scriptedCheck(), mode: 'act' },
})
await fillScreenshotBlog(app.blog, app.clock)
await useFrontPage(app)
await addAccount(app.blog, 'vilem', 'editor')
const { cookie } = await startSession(app.blog, 'vilem')
const { url, close } = await serveApp(app)
try {
  const only = process.argv[2]
  if (only === undefined) await capturePages(browser, url, cookie)
  const includes = (name: string): boolean => only === undefined || only === name
  if (includes('themes')) await captureThemes(browser, themeBlogs)
  if (includes('together')) await recordLabAnimation(browser, `${folder}together.webp`)
  if (includes('lab')) {
    await captureLab(browser, `${folder}lab.png`)
    await captureSimulationReport(browser, `${folder}simulation.png`)
  }
} finally {
  await browser.close()
  close()
}
