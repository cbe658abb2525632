/** What Discard, Publish, Ctrl+S and History do to a working copy that several people edit. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { isFullRun } from '../support/rounds.ts'
import { auditPage, discardChanges, finishPublishing, restoreSnapshot, save } from './authors.ts'
import { startBlogFixture, waitForSaveStatus, type BlogFixture } from './blog-fixture.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { placeCaretAfter, readBody, switchMode } from './editor-body.ts'

const text = 'The story begins.\n\nIt has a tpyo.\n\nThe story ends.'
const pollOptions = { timeout: 30_000 }

const expectBody = (page: Page, body: string): Promise<void> =>
  expect.poll(() => readBody(page), pollOptions).toBe(body)

async function append(page: Page, addition: string, status = 'Saved'): Promise<void> {
  await placeCaretAfter(page, await readBody(page))
  await page.keyboard.insertText(addition)
  await waitForSaveStatus(page, status)
}

describe.skipIf(!hasBrowser)('the working copy', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  const createPublished = () =>
    fixture.post({ title: 'A story', body: text, status: 'published' }, 'cho')

  async function edit(name: string, id: string): Promise<Page> {
    const page = await fixture.openTab(browser, name)
    await page.goto(`${fixture.url}/admin/posts/${id}`)
    return page
  }

  test('never restores or publishes discarded text when others open the post later', async () => {
    const { id } = await createPublished()
    const [ann, ben] = await Promise.all([edit('ann', id), edit('ben', id)])
    await append(ann, ' A regrettable sentence.')
    await ben.getByText('Unpublished changes by Ann').waitFor()
    await auditPage(ben, 'unpublished-changes')
    await ben.goto('about:blank')
    await ann.reload()
    await discardChanges(ann)
    await ann.goto('about:blank')
    fixture.advanceClock(12 * 60_000)
    await ben.goBack()
    const cho = await edit('cho', id)
    await append(ben, ' Fin.')
    await expectBody(cho, `${text} Fin.`)
    await save(ben)
    expect((await fixture.readPost(id)).body).toBe(`${text} Fin.`)
  })

  test('offers text that was typed concurrently with a discard to its author', async () => {
    const { id } = await createPublished()
    const [ann, ben] = await Promise.all([edit('ann', id), edit('ben', id)])
    await ben.context().setOffline(true)
    await append(ann, ' Unwanted.')
    await append(ben, ' From the train.', 'Backed up in this browser')
    await discardChanges(ann)
    await ben.context().setOffline(false)
    await expectBody(ben, text)
    await ben.keyboard.press('Control+z')
    expect(await readBody(ben)).toBe(text)
    await ben.getByRole('button', { name: 'Restore my text' }).click()
    await expectBody(ann, `${text} From the train.`)
  })

  test('shows an edit conflict far down a long post, and resolves it without moving the caret', async () => {
    const start = Array.from({ length: 40 }, (_, at) => `Paragraph ${at}.\n\n`).join('')
    const post = await fixture.post({
      title: 'Rye',
      body: `${start}It costs 5\n\nEnd`,
      status: 'published',
    })
    const page = await edit('ann', post.id)
    await page.context().setOffline(true)
    await placeCaretAfter(page, 'It costs 5')
    await page.keyboard.press('Backspace')
    await page.keyboard.insertText('6')
    await page.keyboard.press('Control+End')
    await fixture.change(post, { body: `${start}It costs 7\n\nEnd` }, 'ben')
    const readCaretTop = async () => (await page.locator('#body p').last().boundingBox())!.y
    await waitForSaveStatus(page, 'Backed up in this browser')
    const top = await readCaretTop()
    await page.context().setOffline(false)
    await waitForSaveStatus(page, 'Saved with conflicts')
    expect((await page.locator('#edit-conflicts').boundingBox())!.y).toBeGreaterThan(0)
    expect(await readCaretTop()).toBeCloseTo(top, -1)

    for (const mode of ['.ProseMirror', '.cm-content']) {
      expect(await page.textContent(`${mode} .overlap`)).toMatch(/^It costs (6 7|7 6)$/)
      await switchMode(page)
    }

    await page.keyboard.press('Control+Enter')
    await page.locator('#edit-conflicts > summary:focus').waitFor()
    await page.getByRole('button', { name: 'Use Ann’s version' }).click()
    await page.locator('#kept', { hasText: 'Click “Update”' }).waitFor()
    expect(await readCaretTop()).toBeCloseTo(top, -1)
    expect(await page.locator('.overlap').count()).toBe(0)
    // This must not put the replaced number next to the chosen one.
    await page.keyboard.press('Control+z')
    await page.keyboard.insertText('.')
    await save(page)
    const saved = await fixture.readPost(post.id)
    expect(saved.body).toBe(`${start}It costs 6\n\nEnd.`)

    const filler = 'We bake rye and spelt in the old oven daily. '.repeat(15)
    const write = (price: number) => ({ body: `${filler}It costs ${price} now. ${filler.trim()}` })
    const long = await fixture.post({ title: 'Spelt', status: 'published', ...write(5) })
    await fixture.change(long, write(6), 'ann')
    await fixture.change(long, write(8), 'ben')
    await page.setViewportSize({ width: 390, height: 760 })
    for (const path of ['/conflicts', '']) {
      await page.goto(`${fixture.url}/admin/posts/${long.id}${path}`)
      if (path === '') await waitForSaveStatus(page, 'Saved with conflicts')
      for (const [width, height] of [
        [1280, 800],
        [320, 680],
        [390, 760],
      ] as const) {
        await page.setViewportSize({ width, height })
        // An element that is scrolled out of the panel or covered is not at its own position.
        const inView = await page.evaluate(`
          [...document.querySelectorAll('.version :is(ins, button)')].filter((each) => {
            const { x, width, bottom } = each.getBoundingClientRect()
            return document.elementFromPoint(x + width / 2, bottom - 2) === each
          }).map((each) => each.textContent)`)
        expect(inView, `${path} at ${width} px`).toEqual([
          '6',
          expect.stringContaining('Ann’s version'),
          '8',
          expect.stringContaining('Ben’s version'),
        ])
      }
    }
    const panel = (await page.locator('#unsaved').boundingBox())!
    expect(panel.height).toBeLessThan(760 / 2)
    const both = (await page.getByRole('button', { name: 'Keep both' }).boundingBox())!
    expect(both.y + both.height).toBeLessThanOrEqual(panel.y + panel.height)
    await page.getByText('Show full text').click()
    await page
      .locator('.results .passage', { hasText: write(8).body })
      .first()
      .waitFor()
    await auditPage(page, 'edit-conflict')
    await page.locator('#title').focus()
    expect(await page.locator('#edit-conflicts[open]').count()).toBe(0)
  })

  test('never shows the button of one version without the number of versions', async () => {
    const write = (price: number, end = '') => ({
      title: `Rye for ${price}`,
      body: `It costs ${price} now. We bake daily.${end}\n\nCome by.\n\n| Loaf | Price |\n|-|-|\n| Rye | ${price} |`,
    })
    const post = await fixture.post({ status: 'published', ...write(5, ' Call 555 0142.') })
    await fixture.change(post, write(6), 'ann')
    await fixture.change(post, write(8, ' Call 555 0142.'), 'ben')
    const page = await edit('ann', post.id)
    await waitForSaveStatus(page, 'Saved with conflicts')
    for (const width of [1280, 390]) {
      await page.setViewportSize({ width, height: 800 })
      const signs = await page.evaluate(`{
        const panel = document.querySelector('#unsaved')
        const summary = panel.querySelector('summary')
        const isInView = (element) => {
          const { x, y, width, height } = element.getBoundingClientRect()
          return document.elementFromPoint(x + width / 2, y + 0.7 * height) === element
        }
        const signs = new Set()
        for (let top = 0; top < panel.scrollHeight; top += 4) {
          panel.scrollTop = top
          for (const row of panel.querySelectorAll('.version')) {
            const sign = row.querySelector('.position')
            const isScrolledPast = row.getBoundingClientRect().top < summary.getBoundingClientRect().bottom
            if (isInView(row.querySelector('button')) && !isScrolledPast)
              signs.add(isInView(sign) && sign.textContent)
          }
        }
        Array.from(signs)
      }`)
      expect(signs, `at ${width} px`).toEqual(['1 of 2', '2 of 2'])
    }
  })

  test('sends every Update that is pressed before the first response', async () => {
    const { id } = await createPublished()
    const page = await edit('ann', id)
    await append(page, ' Regretted.')
    const sent: (string | null)[] = []
    let release = (): void => undefined
    const released = new Promise<void>((resolve) => (release = resolve))
    await page.route(`**/posts/${id}`, async (route) => {
      sent.push(new URLSearchParams(route.request().postData()!).get('body'))
      await released
      await route.continue()
    })
    for (const key of ['Enter', 'z', 'Enter']) await page.keyboard.press(`Control+${key}`)
    release()
    await waitForSaveStatus(page, 'Your changes are live')
    expect(sent).toEqual([`${text} Regretted.`, text])
    expect((await fixture.readPost(id)).body).toBe(text)
  })

  // In CI, “is listed, previewed, duplicated and bulk-published” in `unit/web/http/admin/editor` covers this.
  test.runIf(isFullRun)('is published when its draft is bulk-published', async () => {
    const { id } = await fixture.post({ title: 'Outline', body: 'Three points.' })
    const page = await edit('ann', id)
    await page.fill('#title', 'Essay')
    await append(page, ' Now in full.')
    await page.goto(`${fixture.url}/admin/posts`)
    await page.getByLabel('Select: Essay').check()
    await page.getByRole('button', { name: 'Publish', exact: true }).click()
    await page.locator('#confirm').click()
    await expect
      .poll(() => fixture.readPost(id), pollOptions)
      .toMatchObject({ status: 'published', title: 'Essay', body: 'Three points. Now in full.' })
  })

  test.each(['an API edit', 'a restored revision'])(
    'includes %s after select-all, delete and undo',
    async (source) => {
      const corrected = text.replace('tpyo', 'typo')
      const first = await fixture.post({ title: 'Undone', body: corrected, status: 'published' })
      await fixture.change(first, { body: text }, 'ann')
      const [ann, ben] = await Promise.all([edit('ann', first.id), edit('ben', first.id)])
      await ann.locator('#body').press('Control+a')
      await ann.keyboard.press('Delete')
      await expectBody(ben, '')
      await ann.keyboard.press('Control+z')
      await expectBody(ben, text)
      if (source === 'an API edit') {
        await fixture.change(await fixture.readPost(first.id), { body: corrected }, 'a program')
      } else {
        await ben.getByRole('link', { name: 'History' }).click()
        await ben.getByText('Restore…').last().click()
        await ben.getByRole('button', { name: 'Restore this revision' }).click()
      }
      await expectBody(ann, corrected)
      await save(ann)
      expect(await fixture.readPost(first.id)).toMatchObject({ body: corrected, conflicts: [] })
    },
  )

  test('can be restored from History after a co-author replaces all of it', async () => {
    const { id } = await createPublished()
    const [ann, ben] = await Promise.all([edit('ann', id), edit('ben', id)])
    await append(ann, ' An hour of work.')
    await expectBody(ben, `${text} An hour of work.`)
    await ben.locator('#body').press('Control+a')
    await ben.keyboard.insertText('Wrong window')
    await expectBody(ann, 'Wrong window')
    await restoreSnapshot(ann, 'Before a large deletion')
    for (const page of [ann, ben]) await expectBody(page, `${text} An hour of work.`)
  })

  test("gains no line break when a slow browser types over lines with a co-author's caret", async () => {
    const { id } = await createPublished()
    const [ann, ben] = await Promise.all([edit('ann', id), edit('ben', id)])
    await append(ann, ' Fin.')
    await expectBody(ben, `${text} Fin.`)
    await ben.locator('#body p:last-child .remote-caret').waitFor({ state: 'attached' })
    await ben.evaluate(`addEventListener('beforeinput', () => {
      for (const endMs = Date.now() + 100; Date.now() < endMs; );
    })`)
    await ben.locator('#body').press('Control+a')
    await ben.keyboard.insertText('Anew')
    expect(await readBody(ben)).toBe('Anew')
  })

  test.each(['published', 'draft'] as const)(
    'is not published by Ctrl+S in a tab that was opened while the status was %s',
    async (status) => {
      const post = await fixture.post({ title: 'Half', body: text, status })
      const [ann, ben] = await Promise.all([edit('ann', post.id), edit('ben', post.id)])
      await append(ben, ' Half a sent')
      await expectBody(ann, `${text} Half a sent`)
      await ann.context().setOffline(true)
      await ann.keyboard.press('Control+s')
      await fixture.change(post, { status: 'published' }, 'a program')
      await ann.context().setOffline(false)
      await waitForSaveStatus(ann, 'Saved')
      expect(await fixture.readPost(post.id)).toMatchObject({ body: text, status: 'published' })
    },
  )

  test('does not publish text typed during the confirmation step', async () => {
    const { id } = await createPublished()
    const [ann, ben] = await Promise.all([edit('ann', id), edit('ben', id)])
    await append(ben, ' Seen.')
    await expectBody(ann, `${text} Seen.`)
    await ann.click('#do-keep')
    await ann.locator('#confirm').waitFor()
    await append(ben, ' Unseen.')
    await finishPublishing(ann)
    expect((await fixture.readPost(id)).body).toBe(`${text} Seen.`)
    await expectBody(ann, `${text} Seen. Unseen.`)
    await ann.getByText('Unpublished changes by Ben').waitFor()
  })
})
