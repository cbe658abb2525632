/** Captures `lab.png` during a partition, and `simulation.png` from the README's simulation. */

import { pathToFileURL } from 'node:url'
import type { Browser } from 'playwright-core'

import { Laboratory } from '../support/laboratory.ts'
import { freshFolder, runToEnd } from '../support/program.ts'
import { withNewPage } from './chromium.ts'
import { partition, saveEdit, waitForText } from './lab-page.ts'

const width = 1280

export async function captureLab(browser: Browser, path: string): Promise<void> {
  const folder = freshFolder('lab-screenshot')
  const laboratory = await Laboratory.start(folder.path, (run) => run, { nodes: 3 })
  try {
    await withNewPage(browser, { width, viewport: { width, height: 800 } }, async (page) => {
      await page.goto(laboratory.url)
      await waitForText(page, '#node-dev3', 'Ben writes here.')
      await partition(page)
      await waitForText(page, '#log', 'Fallback')
      for (const [author, item] of [
        ['Ana', 'bread'],
        ['Ben', 'apples'],
      ] as const) {
        await saveEdit(page, author, `${author} writes here.`, `$&\n${author} brings ${item}.`)
        await waitForText(page, '#log', `${author} saved`)
      }
      await page.screenshot({ path })
    })
  } finally {
    await laboratory.killAll()
    folder.remove()
  }
}

export async function captureSimulationReport(browser: Browser, path: string): Promise<void> {
  const folder = freshFolder('report-screenshot')
  const report = `${folder.path}/report.html`
  try {
    await runToEnd(
      [...'simulate --seed 5 --workloads posts --faults partition --html'.split(' '), report],
      {},
    )
    await withNewPage(browser, { width, viewport: { width, height: 1040 } }, async (page) => {
      await page.goto(pathToFileURL(report).href)
      await page.screenshot({ path })
    })
  } finally {
    folder.remove()
  }
}
