/**
 * Records the README animation `.github/together.webp`: two people type in the Lab before and during a network
 * partition, which then heals.
 */

import type { Browser, Page } from 'playwright-core'
import sharp from 'sharp'

import { Laboratory } from '../support/laboratory.ts'
import { freshFolder, until } from '../support/program.ts'
import { withNewPage } from './chromium.ts'
import { placeCaretAfter, readBody } from './editor-body.ts'

const viewport = { width: 800, height: 460 }
const keyMs = 110
const pauseMs = 1_300

/** Captures one frame per step, so that the result does not depend on the machine's speed. */
async function play(page: Page, frame: (ms: number) => Promise<void>): Promise<void> {
  const textIn = (id: string): Promise<string> => readBody(page, id)
  const waitForSync = (): Promise<unknown> =>
    until(
      'both editors show the same text',
      120_000,
      async () => (await textIn('ana')) === (await textIn('ben')),
    )
  const type = async (
    words: Record<'ana' | 'ben', string>,
    isConnected: boolean,
  ): Promise<void> => {
    for (let at = 0; at < Math.max(words.ana.length, words.ben.length); at += 2) {
      for (const id of ['ana', 'ben'] as const) {
        await page.locator(`#${id}`).focus()
        await page.keyboard.type(words[id].slice(at, at + 2))
      }
      if (isConnected) await waitForSync()
      await frame(keyMs)
    }
  }
  const press = async (name: string, words: string): Promise<void> => {
    await page.getByRole('button', { name }).click()
    await page.getByText(words).waitFor()
  }

  await placeCaretAfter(page, 'Ana brings', 'ana')
  await placeCaretAfter(page, 'Ben brings', 'ben')
  await page.locator('[data-name=Ana]').waitFor({ state: 'attached' })
  await frame(pauseMs / 2)
  await type({ ana: ' bread and cheese', ben: ' apples and tea' }, true)
  await frame(pauseMs / 2)
  await press('Partition the network', 'The network is partitioned')
  await frame(pauseMs)
  await type({ ana: ', and a warm blanket', ben: ', and the red kite' }, false)
  await frame(pauseMs)
  await press('Heal the network', 'The network is healthy')
  await frame(pauseMs / 2)
  await waitForSync()
  await frame(3 * pauseMs)
}

export async function recordLabAnimation(browser: Browser, file: string): Promise<void> {
  const folder = freshFolder('lab-film')
  const laboratory = await Laboratory.start(folder.path, (run) => run, { nodes: 2 })
  const frames: Buffer[] = []
  const delay: number[] = []
  try {
    await withNewPage(browser, { width: viewport.width, viewport }, async (page) => {
      await page.goto(`${laboratory.url}/together`)
      await play(page, async (ms) => {
        frames.push(await page.screenshot({ timeout: 120_000 }))
        delay.push(ms)
      })
    })
  } finally {
    await laboratory.killAll()
    folder.remove()
  }
  await sharp(frames, { join: { animated: true } })
    .webp({ delay, lossless: true })
    .toFile(file)
}
