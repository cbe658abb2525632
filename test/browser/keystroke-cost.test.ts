/** Measures the browser's main-thread CPU time per keystroke in a 500 KB post, including syncing and rendering. */

import { expect, onTestFinished, test } from 'vitest'

import { startBlogFixture } from './blog-fixture.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { createLongBody, measureKeystrokeMs } from './keystroke-cost.ts'
import { variants } from '../support/rounds.ts'

const keystrokeMsMax = 40

test.skipIf(!hasBrowser)(
  'a keystroke in a 500 KB post stays within its CPU budget',
  { timeout: 300_000 },
  async () => {
    const [browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    onTestFinished(() => browser.close().then(fixture.stop))
    const { id } = await fixture.post({ title: 'Long', body: createLongBody(500_000) })
    const page = await fixture.openTab(browser, 'ann', { width: 1000 })
    await page.goto(`${fixture.url}/admin/posts/${id}`)
    for (const key of variants(1, ['End', 'Home'] as const)) {
      const perKeyMs = await measureKeystrokeMs(page, key)
      console.log(`After Ctrl+${key}: ${perKeyMs.toFixed(1)} ms per keystroke`)
      expect.soft(perKeyMs).toBeLessThan(keystrokeMsMax)
    }
  },
)
