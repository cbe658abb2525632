/** The Lab page on three nodes: edits on both sides of a partition, and their merge after it heals. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { basePath } from '../support/base-path.ts'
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
import { partition, press, saveEdit, waitForText } from './lab-page.ts'

const pollOptions = { timeout: 120_000 }

const readTexts = (page: Page, selector: string) => page.locator(selector).allTextContents()

async function expectOneScreen(page: Page): Promise<void> {
  const overflows =
    "[...document.querySelectorAll('html, #nodes')].map((each) => each.scrollHeight - each.clientHeight)"
  await expect.poll(() => page.evaluate(overflows), pollOptions).toEqual([0, 0])
}

// The lab is not a blog, and has no base path.
describe.skipIf(!hasBrowser || basePath !== '')('Lab page', { timeout: 600_000 }, () => {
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

  const withLabPage = (
    width: number,
    action: (page: Page) => Promise<void>,
    allowedError?: RegExp,
  ): Promise<void> =>
    withNewPage(
      browser,
      { width, viewport: { width, height: 800 }, colorScheme: width < 400 ? 'dark' : 'light' },
      async (page) => {
        const problems = collectPageProblems(page, laboratory.url)
        await page.goto(laboratory.url)
        await expect.poll(() => page.locator('.value').count(), pollOptions).toBe(3)
        await page.locator('#ben:not([readonly])').waitFor()
        await action(page)
        expect(problems.errors.filter((error) => !allowedError?.test(error))).toEqual([])
        expect(problems.foreign).toEqual([])
      },
    )

  test('shows a partition, diverged replicas, handoff and the merge on one screen, and steps back to the siblings', async () => {
    await withLabPage(1280, async (page) => {
      const [ana, ben] = [page.locator('#ana'), page.locator('#ben')]
      expect(await page.locator('#log').textContent()).not.toContain('siblings')
      // These steps follow docs/merge.md.
      await partition(page)
      expect(await page.locator('.ring:has(.unreachable)').count()).toBe(2)
      expect(await page.locator('.link.broken').count()).toBe(2)
      expect(await saveEdit(page, 'Ana', 'Ana writes here.', '$&\nAna was on this side.')).toBe(
        'Saved through dev1',
      )
      expect(await saveEdit(page, 'Ben', 'Ben writes here.', '$&\nBen was on the other.')).toBe(
        'Saved through dev3',
      )
      await waitForText(page, '#node-dev1', /fallback for dev2.*dev1: \d.*diverged.*Ana was on/)
      await waitForText(page, '#node-dev3', /primary.*diverged.*Ben was on/)
      await expectOneScreen(page)
      await saveScreenshot(page, 'lab-cut')

      await press(page, 'Heal the network')
      await waitForText(page, '#node-dev3', 'handoff from dev1')
      await waitForText(page, '#summary', 'merged into one text')
      const merged = /Ana was on[^]*Ben was on/
      expect(await readTexts(page, '.value figure')).toEqual(
        Array(3).fill(expect.stringMatching(merged)),
      )
      for (const area of [ana, ben])
        await expect.poll(() => area.inputValue(), pollOptions).toMatch(merged)
      await saveScreenshot(page, 'lab-healed')

      await ana.fill('Unsaved')
      await page.getByRole('button', { name: '2 siblings' }).first().click()
      await waitForText(page, '.replica', /2 siblings.*Saved by Ana.*Saved by Ben/)
      expect(await ana.isEditable()).toBe(false)
      expect(await axeViolations(page)).toEqual([])
      await press(page, 'Back')
      expect(await page.locator('#nodes').textContent()).not.toContain('siblings')
      await press(page, 'Live')
      expect(await ana.inputValue()).toBe('Unsaved')
    })
  })

  test('shows both versions of a conflicting line and resolves the conflict with one click', async () => {
    await withLabPage(1280, async (page) => {
      const [ana, ben] = [page.locator('#ana'), page.locator('#ben')]
      await partition(page)
      for (const author of ['Ana', 'Ben'] as const)
        await saveEdit(page, author, /^A text that both.*$/m, `${author} wrote the first line.`)
      await press(page, 'Heal the network')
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

  test('applies a slow fault before the save that follows it, and fails over', async () => {
    await withLabPage(
      1280,
      async (page) => {
        await page.route(
          '**/act',
          async (route) => {
            await waitForText(page, 'output', /^Sav/)
            await route.continue()
          },
          { times: 1 },
        )
        await press(page, 'pause dev1')
        const status = await saveEdit(page, 'Ana', /^/, 'Failover.\n')
        await press(page, 'resume dev1')
        await waitForText(page, '#summary', 'All replicas agree')
        expect(status).toBe('Saved through dev2')
      },
      /status of 503/,
    )
  })

  test("keeps an author's text and accepts a save while no replica is reachable", async () => {
    await withLabPage(
      1280,
      async (page) => {
        await saveEdit(page, 'Ana', /^/, 'Before the wipe.\n')
        await partition(page)
        await press(page, 'wipe dev1')
        await waitForText(page, '.failover', 'Read failed: no reachable node has a replica.')
        expect(await page.inputValue('#ana')).toContain('Before the wipe.')
        expect(await saveEdit(page, 'Ana', /^/, 'After the wipe.\n')).toContain(
          'Saved through dev1',
        )
        await press(page, 'Heal the network')
        await waitForText(page, '#summary', /All replicas agree|merged into one text/)
        await waitForText(page, '#node-dev3', 'After the wipe.Before the wipe.')
      },
      /status of 503/,
    )
  })

  // Last, because it leaves a node down.
  test('rejects a strict write on the minority side, and fails over only within a side', async () => {
    await withLabPage(
      1280,
      async (page) => {
        await partition(page)
        await page.selectOption('[name=pw]', '2')
        expect(await saveEdit(page, 'Ana', /$/, 'Strict.')).toBe(
          'Write with pw=2 failed: quorum not met (1 of 2 replicas)',
        )
        expect(await saveEdit(page, 'Ben', /^/, 'Majority.\n')).toBe('Saved through dev3 with pw=2')
        await page.selectOption('[name=pw]', '')
        await page.selectOption('[name=pr]', '2')
        await waitForText(page, '[data-by=Ana] .failover', 'Read with pr=2 failed')
        await page.selectOption('[name=pr]', '')
        await page.locator('#ana').press('Space')
        await waitForText(page, '[data-by=Ana] output', 'Unsaved changes')

        await press(page, 'kill dev1')
        await waitForText(page, '.failover', 'dev1 is down. No other node on this side is up.')
        expect(await saveEdit(page, 'Ana', '', '')).toBe('Write failed: no node is reachable')
        await press(page, 'Heal the network')
        await waitForText(page, '.failover', 'dev1 is down. Failed over to dev2.')
        expect(await saveEdit(page, 'Ana', '', '')).toContain('Saved through dev2')
        await waitForText(page, '#node-dev3', /Majority.*Strict/)

        await page.goto(`${laboratory.url}/together`)
        await waitForText(page, 'output', 'Saved through dev2. dev1 is down')
      },
      /status of 503/,
    )
  })
})
