/** Print styles: only the content, dark on white, for every theme and colour scheme. */

import { mkdirSync } from 'node:fs'
import type { Browser, Page } from 'playwright-core'
import sharp from 'sharp'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { presetNames } from '../../buckets/sites/theme.ts'
import { serveSample, type ServedSample } from './blogs.ts'
import { hasBrowser, openBrowser } from './chromium.ts'

const folder = process.env['SCREENSHOTS']

/** Finds interactive elements, light text, dark backgrounds and clipped content. */
const printProblemsScript = `(() => {
  const isShown = (element) => element.checkVisibility() && element.getClientRects().length > 0
  const all = (selector) => [...document.querySelectorAll(selector)].filter(isShown)
  const light = (colour) => {
    const [r, g, b, alpha = 1] = colour.match(/[\\d.]+/g).map(Number)
    return alpha === 0 ? 1 : (0.2126 * r + 0.7152 * g + 0.0722 * b) / 255
  }
  const named = (element) => element.tagName + '.' + element.className + ' ' + element.textContent.trim().slice(0, 30)
  const texts = all('body *').filter((each) =>
    [...each.childNodes].some((node) => node.nodeType === 3 && node.data.trim() !== ''))
  return {
    useless: all('nav, form, button, input, aside, .skip, #comments:not(:has(article))').map(named),
    pale: texts.filter((each) => light(getComputedStyle(each).color) > 0.5).map(named),
    dark: all('html, body, body *').filter((each) => light(getComputedStyle(each).backgroundColor) < 0.8).map(named),
    wide: all('main *').filter((each) => each.getBoundingClientRect().right > innerWidth + 1).map(named),
  }
})()`

async function savePdf(page: Page, name: string): Promise<void> {
  if (folder === undefined) return
  mkdirSync(folder, { recursive: true })
  await page.pdf({ path: `${folder}/${name}.pdf`, format: 'A4', printBackground: true })
}

describe.skipIf(!hasBrowser)('print stylesheet', () => {
  let browser: Browser
  let sample: ServedSample
  let page: Page

  beforeAll(async () => {
    sample = await serveSample()
    browser = await openBrowser()
    page = await browser.newPage({ viewport: { width: 720, height: 900 } })
    const create = { width: 1_600, height: 1_000, channels: 3, background: '#3a6ea5' } as const
    const bytes = await sharp({ create }).jpeg().toBuffer()
    const metadata = { name: 'lake.jpg', contentType: 'image/jpeg', by: 'ann' }
    const { file } = await sample.blog.media.put({ ...metadata, bytes })
    const longUrl = `https://example.org/${'a-long-way/'.repeat(12)}`
    const body = `![The lake](/media/${file.shortName!})\n\nSee [the map](${longUrl}).`
    await sample.blog.posts.create({ title: 'Lake', body, status: 'published' }, { by: 'ann' })
  })
  afterAll(async () => {
    await browser.close()
    sample.close()
  })

  test.each(presetNames)(
    'prints the %s theme dark on white without interactive elements',
    async (preset) => {
      await sample.blog.changeSettings({ look: { preset, accent: '#ffcc00' } }, 'ann')
      for (const path of ['/', '/posts/everything', '/posts/lake']) {
        await page.goto(sample.url + path)
        for (const colorScheme of ['dark', 'light'] as const) {
          await page.emulateMedia({ media: 'print', colorScheme })
          const name = `${preset}-${colorScheme}-${path.split('/').at(-1) || 'home'}`
          await savePdf(page, name)
          expect(await page.evaluate(printProblemsScript), name).toEqual({
            useless: [],
            pale: [],
            dark: [],
            wide: [],
          })
        }
      }
    },
  )
})
