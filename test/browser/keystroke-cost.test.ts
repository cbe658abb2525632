/** Measures the browser's main-thread CPU time per keystroke in a 500 KB post, including syncing and rendering. */

import { expect, onTestFinished, test } from 'vitest'

import { startBlogFixture } from './blog-fixture.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { variants } from '../support/rounds.ts'

const sentence = 'The boats came back on the *evening* tide, and the harbour was quiet again. '
const section = `## A day at sea\n\n${`${sentence.repeat(5)}\n\n`.repeat(4)}`
const body = section.repeat(500_000 / section.length)
const typed = 'and then we all went home for tea and biscuits by the fire. '
const keyIntervalMs = 100
const keystrokeMsMax = 40

test.skipIf(!hasBrowser)(
  'a keystroke in a 500 KB post stays within its CPU budget',
  { timeout: 300_000 },
  async () => {
    const [browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    onTestFinished(() => browser.close().then(fixture.stop))
    const { id } = await fixture.post({ title: 'Long', body })
    const context = await fixture.signedInContext(browser, 'ann', { width: 1000 })
    const page = await context.newPage()
    await page.goto(`${fixture.url}/admin/posts/${id}`)
    const devtools = await context.newCDPSession(page)
    await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })

    async function readCpuMs(): Promise<number> {
      const { metrics } = await devtools.send('Performance.getMetrics')
      return 1_000 * metrics.find(({ name }) => name === 'TaskDuration')!.value
    }

    for (const key of variants(1, ['End', 'Home'])) {
      await page.locator('#body').press(`Control+${key}`)
      // Warm up.
      await page.keyboard.type(typed)
      const beforeMs = await readCpuMs()
      await page.keyboard.type(typed, { delay: keyIntervalMs })
      const perKeyMs = ((await readCpuMs()) - beforeMs) / typed.length
      console.log(`After Ctrl+${key}: ${perKeyMs.toFixed(1)} ms per keystroke`)
      expect.soft(perKeyMs).toBeLessThan(keystrokeMsMax)
    }
  },
)
