/** The Lab page on three nodes: edits on both sides of a partition, and their merge after it heals. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { Laboratory } from '../support/laboratory.ts'
import { freshFolder, type Run } from '../support/program.ts'
import {
  withNewPage,
  axeViolations,
  hasBrowser,
  saveScreenshot,
  collectPageProblems,
} from './chromium.ts'
import { openBrowser, measureOverflow, measureZoomedOverflow } from './chromium.ts'
import { readBody } from './editor-body.ts'

const pollOptions = { timeout: 120_000 }

/** Returns the distinct entries in the last column of the replica table. */
const readReplicaValues = async (page: Page): Promise<readonly string[]> => [
  ...new Set(await page.locator('#replicas td:last-child').allTextContents()),
]

describe.skipIf(!hasBrowser)('Lab page', { timeout: 600_000 }, () => {
  const folder = freshFolder('lab-page')
  const runs: Run[] = []
  let browser: Browser
  let laboratory: Laboratory

  beforeAll(async () => {
    const remember = (run: Run): Run => {
      runs.push(run)
      return run
    }
    browser = await openBrowser()
    laboratory = await Laboratory.start(folder.path, remember, { nodes: 3 })
  }, 300_000)
  afterAll(async () => {
    await browser.close()
    await laboratory.killAll()
    folder.remove()
  })

  const withLabPage = (width: number, action: (page: Page) => Promise<void>): Promise<void> =>
    withNewPage(browser, { width, colorScheme: width < 400 ? 'dark' : 'light' }, async (page) => {
      const problems = collectPageProblems(page, laboratory.url)
      await page.goto(laboratory.url)
      await expect.poll(() => readReplicaValues(page), pollOptions).toEqual(['one'])
      await action(page)
      expect(problems).toEqual({ errors: [], foreign: [] })
    })

  test('starts without siblings, accepts edits on both sides of a partition and merges them', async () => {
    await withLabPage(1280, async (page) => {
      const [ana, ben] = [page.locator('#ana'), page.locator('#ben')]
      await expect.poll(() => ben.inputValue(), pollOptions).toContain('Ben writes here.')
      expect(await page.locator('#log').textContent()).not.toContain('siblings')
      // These steps follow docs/merge.md.
      const type = async (area: typeof ana, above: string, line: string): Promise<void> => {
        await area.fill((await area.inputValue()).replace(above, `${above}\n${line}`))
        await page.locator('form', { has: area }).getByRole('button').click()
      }
      await page.getByRole('button', { name: 'Partition the network' }).click()
      await expect
        .poll(() => page.locator('#nodes').textContent(), pollOptions)
        .toContain('partitioned from')
      await type(ana, 'Ana writes here.', 'Ana was on this side.')
      await type(ben, 'Ben writes here.', 'Ben was on the other.')
      const log = page.locator('#log')
      await expect.poll(() => log.textContent(), pollOptions).toMatch(/Ana through dev1: saved/)
      await expect.poll(() => log.textContent(), pollOptions).toMatch(/Ben through dev3: saved/)
      await saveScreenshot(page, 'lab-cut')

      await page.getByRole('button', { name: 'Heal the network' }).click()
      for (const area of [ana, ben]) {
        await expect.poll(() => area.inputValue(), pollOptions).toMatch(/Ana was on[^]*Ben was on/)
      }
      await expect.poll(() => readReplicaValues(page), pollOptions).toEqual(['one'])
      await saveScreenshot(page, 'lab-healed')
    })
  })

  test('shows both versions of a conflicting line and resolves the conflict with one click', async () => {
    await withLabPage(1280, async (page) => {
      const [ana, ben] = [page.locator('#ana'), page.locator('#ben')]
      await expect.poll(() => ben.inputValue(), pollOptions).toContain('A text that both')
      await page.getByRole('button', { name: 'Partition the network' }).click()
      await expect
        .poll(() => page.locator('#nodes').textContent(), pollOptions)
        .toContain('partitioned from')
      const log = page.locator('#log')
      for (const [area, who] of [
        [ana, 'Ana'],
        [ben, 'Ben'],
      ] as const) {
        const text = await area.inputValue()
        await area.fill(text.replace(/^A text that both.*$/m, `${who} wrote the first line.`))
        await page.locator('form', { has: area }).getByRole('button').click()
        await expect
          .poll(() => log.textContent(), pollOptions)
          .toMatch(new RegExp(`${who} through dev\\d: saved`))
      }
      await page.getByRole('button', { name: 'Heal the network' }).click()
      const conflict = page.locator('.clash')
      await expect.poll(() => conflict.count(), pollOptions).toBe(1)
      const texts = await conflict.locator('blockquote').allTextContents()
      expect(texts.toSorted()).toEqual(['Ana wrote the first line.', 'Ben wrote the first line.'])
      expect(await axeViolations(page)).toEqual([])
      await saveScreenshot(page, 'lab-clash')
      await conflict.getByRole('button', { name: 'Keep both' }).click()
      for (const area of [ana, ben]) {
        await expect
          .poll(() => area.inputValue(), pollOptions)
          .toContain('Ana wrote the first line.')
        await expect
          .poll(() => area.inputValue(), pollOptions)
          .toContain('Ben wrote the first line.')
      }
      await expect.poll(() => conflict.count(), pollOptions).toBe(0)
    })
  })

  test('merges live edits typed during a partition', async () => {
    await withNewPage(browser, { width: 1280 }, async (page) => {
      await page.goto(`${laboratory.url}/together`)
      const [ana, ben] = [page.locator('#ana'), page.locator('#ben')]
      for (const area of [ana, ben])
        await expect.poll(() => area.isEditable(), pollOptions).toBe(true)
      const type = async (area: typeof ana, words: string): Promise<void> => {
        await area.press('Control+End')
        await page.keyboard.insertText(words)
      }
      await type(ana, 'Tea. ')
      await expect.poll(() => readBody(page, 'ben'), pollOptions).toContain('Tea. ')
      await page.getByRole('button', { name: 'Partition the network' }).click()
      await page.getByText('The network is partitioned').waitFor()
      await type(ana, 'Bread. ')
      await type(ben, 'Apples. ')
      await page.getByRole('button', { name: 'Heal the network' }).click()
      const all = /\nTea\. (Bread\. Apples|Apples\. Bread)\. $/
      for (const id of ['ana', 'ben'])
        await expect.poll(() => readBody(page, id), pollOptions).toMatch(all)
      expect(await readBody(page, 'ana')).toBe(await readBody(page, 'ben'))
      expect(await axeViolations(page)).toEqual([])
    })
  })

  test('has no axe violations or overflow at phone width', async () => {
    await withLabPage(320, async (page) => {
      expect(await axeViolations(page)).toEqual([])
      expect(await measureOverflow(page)).toBe(0)
      expect(await measureZoomedOverflow(page)).toBe(0)
      await saveScreenshot(page, 'lab-narrow')
    })
  })
})
