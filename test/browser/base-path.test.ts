/** One journey through the built server under a base path. `TEST_BASE_PATH` runs the other browser tests that way. */

import { join } from 'node:path'
import type { Locator } from 'playwright-core'
import sharp from 'sharp'
import { expect, onTestFinished, test } from 'vitest'

import { basePath } from '../support/base-path.ts'
import { freePort, freshFolder, serve, until } from '../support/program.ts'
import { password } from './blog-fixture.ts'
import { collectPageProblems, hasBrowser, openBrowser, withNewPage } from './chromium.ts'

const expectLoaded = (image: Locator): Promise<void> =>
  expect
    .poll(() => image.evaluate((each: HTMLImageElement) => each.naturalWidth), { timeout: 30_000 })
    .toBeGreaterThan(0)

test.skipIf(!hasBrowser)(
  'no request leaves the base path from setup to the first comment',
  async () => {
    const base = basePath || '/company/blog'
    const port = await freePort()
    const url = `http://127.0.0.1:${port}${base}`
    const folder = freshFolder('base-path')
    const env = {
      RINGPOST_DATA: join(folder.path, 'data'),
      PORT: String(port),
      RINGPOST_URL: `${url}/`,
    }
    const [server, browser] = await Promise.all([serve(env), openBrowser()])
    onTestFinished(async () => {
      await browser.close()
      await server.kill('SIGTERM').finally(folder.remove)
    })

    await withNewPage(browser, { width: 1280 }, async (page) => {
      const problems = collectPageProblems(page, `${url}/`)
      await page.goto(
        await until(
          'the setup link is printed',
          30_000,
          () => /^Set up {2}(\S+)$/m.exec(server.stdout())?.[1],
        ),
      )
      for (const [name, value] of Object.entries({
        title: 'Kettles',
        name: 'ida',
        password,
        again: password,
      }))
        await page.fill(`[name=${name}]`, value)
      await page.click('button.strong')

      await page.locator('.ProseMirror').waitFor()
      await page.fill('[name=title]', 'First boil')
      await page.click('.ProseMirror')
      await page.keyboard.type('See [prices](/pricing) and [tags](/tags).\n')
      const create = { width: 90, height: 50, channels: 3, background: 'grey' } as const
      const buffer = await sharp({ create }).png().toBuffer()
      const chooser = page.waitForEvent('filechooser')
      await page.getByRole('button', { name: 'Image', exact: true }).click()
      await (await chooser).setFiles({ name: 'steam.png', mimeType: 'image/png', buffer })
      await expectLoaded(page.locator('.ProseMirror img[src*="/media/"]'))
      await page.click('#preview')
      await expectLoaded(page.frameLocator('#preview-pane iframe').locator('main img'))
      await page.click('#do-publish')
      await page.click('#confirm')
      await page.waitForURL(/done=/)
      expect(await (await fetch(`${url}/api/posts`)).text()).toContain('](/media/steam-')

      await page.context().clearCookies()
      await page.goto(`${url}/`)
      await page.getByRole('link', { name: 'First boil' }).first().click()
      await page.waitForURL(`${url}/posts/first-boil`)
      await expectLoaded(page.locator('main img'))
      const hrefs = await page
        .locator('.prose p a')
        .evaluateAll((links) => links.map((link) => link.getAttribute('href')))
      expect(hrefs).toEqual(['/pricing', `${base}/tags`])
      await page.fill('#author', 'Noor')
      await page.fill('#body', 'Mine whistles.')
      await page.locator('.respond button[type=submit]:not([name])').first().click()
      await page.locator('.comment').getByRole('link', { name: /^Edit/ }).click()
      await page.waitForURL(/\/edit/)
      expect(await page.inputValue('#body')).toBe('Mine whistles.')
      expect(problems).toEqual({ errors: [], foreign: [] })
    })

    // As a proxy that strips the base path would send it. The second response comes from the cache.
    for (const cache of ['miss', 'hit']) {
      const { headers } = await fetch(`http://127.0.0.1:${port}/posts/First-Boil`, {
        redirect: 'manual',
      })
      expect(headers.get('location'), cache).toBe(`${base}/posts/first-boil`)
    }
  },
)
