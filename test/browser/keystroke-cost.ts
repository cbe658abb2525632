/** Measures Chromium's main-thread CPU time per keystroke in the editor, including syncing and rendering. */

import type { Page } from 'playwright-core'

const sentence = 'The boats came back on the *evening* tide, and the harbour was quiet again. '
const section = `## A day at sea\n\n${`${sentence.repeat(5)}\n\n`.repeat(4)}`
const typed = 'and then we all went home for tea and biscuits by the fire. '
const keyIntervalMs = 100

export const createLongBody = (chars: number): string => section.repeat(chars / section.length)

/** @param key - selects the end of the post at which to type. */
export async function measureKeystrokeMs(page: Page, key: 'Home' | 'End'): Promise<number> {
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })

  async function readCpuMs(): Promise<number> {
    const { metrics } = await devtools.send('Performance.getMetrics')
    return 1_000 * metrics.find(({ name }) => name === 'TaskDuration')!.value
  }

  await page.locator('#body[contenteditable]').press(`Control+${key}`)
  // Warm up.
  await page.keyboard.type(typed)
  const beforeMs = await readCpuMs()
  await page.keyboard.type(typed, { delay: keyIntervalMs })
  const spentMs = (await readCpuMs()) - beforeMs
  await devtools.detach()
  return spentMs / typed.length
}
