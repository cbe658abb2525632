/** Drafts in the editor: the first edit, the slug, unpublished changes, and text pasted from Word. */

import { readFileSync } from 'node:fs'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'

import { exportsFolder, runTestExport } from '../support/round-trip.ts'
import { auditLayouts, confirmPublication, save } from './authors.ts'
import { startBlogFixture, waitForSaveStatus, type BlogFixture } from './blog-fixture.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { placeCaretAfter, readBody } from './editor-body.ts'

describe.skipIf(!hasBrowser)('drafts', { timeout: 120_000 }, () => {
  const folder = exportsFolder()
  let browser: Browser
  let fixture: BlogFixture
  let page: Page

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
    folder.remove()
  })
  beforeEach(async () => {
    page = await fixture.openTab(browser, 'cho')
  })

  /** @returns the post's id. */
  async function edit(id = 'new'): Promise<string> {
    await page.goto(`${fixture.url}/admin/posts/${id}`)
    await page.locator('.tools').waitFor()
    return /[0-9A-Z]{26}/.exec(page.url())![0]
  }

  test('an autosaved post is a draft that has a history and is counted, searched and exported', async () => {
    await edit()
    await page.fill('#title', 'Lighthouses')
    await page.getByRole('link', { name: 'History' }).waitFor()
    await page.fill('#body', 'The keeper had a parrot.')
    await waitForSaveStatus(page, 'Saved')
    expect(await page.textContent('#standing')).toBe('Draft')
    expect(await page.getByRole('button', { name: 'Save draft' }).count()).toBe(0)
    await auditLayouts(page, 'draft')
    await page.getByRole('link', { name: 'History' }).click()
    await page.getByRole('heading', { name: /Lighthouses/, level: 1 }).waitFor()
    await auditLayouts(page, 'draft-history')
    await page.goto(`${fixture.url}/admin/posts?find=parrot`)
    await page.getByRole('link', { name: 'Drafts 1' }).waitFor()
    await page.getByRole('link', { name: 'Lighthouses', exact: true }).waitFor()
    await auditLayouts(page, 'draft-list')
    const path = folder.at('markdown')
    const { manifest } = await runTestExport(fixture.blog, path, { layout: 'markdown' })
    expect(manifest.counts).toMatchObject({ posts: 1, revisions: 0 })
    expect(readFileSync(`${path}/drafts/lighthouses/index.md`, 'utf8')).toContain('a parrot')
  })

  test.for([1280, 320])('the first autosave moves no button at %i px', async (width) => {
    await page.setViewportSize({ width, height: 900 })
    await edit()
    const measure = () =>
      Promise.all(['#preview', '#do-publish'].map((id) => page.locator(id).boundingBox()))
    const before = await measure()
    await page.fill('#title', `At ${width} px`)
    await page.getByRole('link', { name: 'History' }).waitFor()
    expect(await measure()).toEqual(before)
  })

  test('a working title does not become the public URL', async () => {
    const id = await edit()
    await page.fill('#title', 'notes, do not post')
    await page.keyboard.press('Control+s')
    await waitForSaveStatus(page, 'Saved')
    expect((await fixture.readPost(id)).title).toBe('notes, do not post')
    expect(await page.textContent('#said')).toBe('')
    await page.fill('#title', 'A year at sea')
    await page.click('#do-publish')
    await page.getByText('/posts/a-year-at-sea').waitFor()
    await confirmPublication(page)
    expect((await fixture.readPost(id)).slug).toBe('a-year-at-sea')
  })

  test('Ctrl+S reports a draft without a title as saved', async () => {
    const id = await edit()
    await page.fill('#body', 'The title comes last.')
    await page.getByRole('link', { name: 'History' }).waitFor()
    await page.keyboard.press('Control+s')
    await expect.poll(() => page.textContent('#kept'), { timeout: 30_000 }).not.toMatch(/Saving/)
    expect(await page.textContent('#kept')).toBe('Saved')
    expect(await page.locator('#title-error').count()).toBe(0)
    await edit(id)
    expect(await readBody(page)).toBe('The title comes last.')
  })

  test('a scheduled post shows unpublished changes in the sticky bar, and warns on leaving until it is updated', async () => {
    const body = `${'A paragraph.\n\n'.repeat(100)}The end.`
    const input = { title: 'Later', body, publishedAt: '2999-01-01T09:00:00Z' }
    await edit((await fixture.post({ ...input, status: 'published' }, 'cho')).id)
    await placeCaretAfter(page, 'The end.')
    await page.keyboard.type(' Corrected.')
    const notice = page.getByRole('link', { name: 'Unpublished changes by Cho' })
    await notice.waitFor()
    expect(await page.evaluate('scrollY')).toBeGreaterThan(1_000)
    expect((await notice.boundingBox())?.y).toBeGreaterThanOrEqual(0)
    await auditLayouts(page, 'scheduled-changes')
    const dialogs: string[] = []
    page.on('dialog', (dialog) => {
      dialogs.push(dialog.type())
      void dialog.dismiss()
    })
    const leave = page.locator('.standing > a')
    await leave.click()
    await expect.poll(() => dialogs).toEqual(['beforeunload'])
    await save(page)
    await notice.waitFor({ state: 'detached' })
    await Promise.all([page.waitForURL('**/admin/posts'), leave.click()])
    expect(dialogs).toHaveLength(1)
  })

  test('text pasted from Word has no comments or tracked deletions', async () => {
    await edit()
    const clipboard = {
      'text/plain': 'The pier is ugly old.[B1]\n[B1]Check the date',
      'text/html': `<p class=MsoNormal>The pier is <span class=msoDel><del cite="mailto:Bo">ugly </del></span>old.<span
        class=MsoCommentReference><a class=msocomanchor href="#_msocom_1">[B1]</a></span></p>
        <div style='mso-element:comment-list'><p class=MsoCommentText>Check the date</p></div>`,
    }
    await page.evaluate(`{
      const clipboardData = new DataTransfer()
      for (const [type, text] of Object.entries(${JSON.stringify(clipboard)})) clipboardData.setData(type, text)
      document.querySelector('#body').dispatchEvent(new ClipboardEvent('paste', { bubbles: true, cancelable: true, clipboardData }))
    }`)
    await expect.poll(() => readBody(page), { timeout: 30_000 }).toBe('The pier is old.')
  })

  test('resetting the preview link scrolls to the new link and focuses it', async () => {
    await edit()
    await page.fill('#title', 'Tides')
    await page.fill('#body', 'High water.\n\n'.repeat(40))
    await page.getByText('More', { exact: true }).click()
    await page.evaluate('scrollTo(0, 1000)')
    await page.getByRole('button', { name: 'Reset preview link' }).click()
    const link = page.locator('#said a:focus')
    expect((await link.boundingBox())?.y).toBeGreaterThan(0)
    const preview = await fetch(new URL((await link.getAttribute('href'))!, fixture.url))
    expect(await preview.text()).toContain('High water.')
  })
})
