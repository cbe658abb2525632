/** `editor.*`: what the post editor costs in Chromium. There is no baseline, so use `--against`. */

import { gzipSync } from 'node:zlib'
import type { Page } from 'playwright-core'

import { openBrowser } from '../browser/chromium.ts'
import { createLongBody, measureKeystrokeMs } from '../browser/keystroke-cost.ts'
import { freshFolder, startServe } from './program.ts'
import { median } from './statistics.ts'
import type { Suite } from './suite.ts'
import { createWriters } from './writers.ts'

/** @returns the gzipped size of all scripts that the editor loads before it is usable, in kB. */
async function openEditor(page: Page, url: string): Promise<number> {
  const scripts: Promise<Buffer>[] = []
  page.on('response', (response) => {
    if (response.request().resourceType() === 'script') scripts.push(response.body())
  })
  await page.goto(url)
  await page.locator('#body[contenteditable]').waitFor()
  const sizes = (await Promise.all(scripts)).map((bytes) => gzipSync(bytes, { level: 9 }).length)
  return sizes.reduce((sum, size) => sum + size, 0) / 1_000
}

export const editorSuite: Suite = {
  names: ['editor.load', 'editor.keystroke'],
  isExtra: true,

  async run({ cleanUp, addResult, wants, rounds, turn }) {
    const folder = freshFolder('editor')
    cleanUp(folder.remove)
    const server = await startServe(folder.path)
    cleanUp(server.stop)
    const [writer] = await createWriters(server, { count: 1, body: createLongBody(100_000) })
    const { token, postId } = writer!
    const browser = await openBrowser()
    cleanUp(() => browser.close())
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 } })
    await page.context().addCookies([{ name: 'ringpost_session', value: token, url: server.url }])

    const size = await openEditor(page, `${server.url}/admin/posts/${postId}`)
    if (wants('editor.load'))
      addResult({ name: 'editor.load', value: size, unit: 'kB', p50: NaN, p99: NaN, floor: 0 })
    if (!wants('editor.keystroke')) return
    const samples: number[] = []
    for (let round = 0; round < rounds; round++) {
      await turn()
      const atStart = await measureKeystrokeMs(page, 'Home')
      samples.push((atStart + (await measureKeystrokeMs(page, 'End'))) / 2)
    }
    const value = median(samples)
    addResult({
      name: 'editor.keystroke',
      value,
      unit: 'ms',
      p50: NaN,
      p99: NaN,
      floor: 0,
      cpuMicros: 1_000 * value,
    })
  },
}
