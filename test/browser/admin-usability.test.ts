/** Usability details of the admin UI: sticky controls, history navigation and resizing. */

import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { hasBrowser, openBrowser } from './chromium.ts'
import { startBlogFixture, type BlogFixture } from './blog-fixture.ts'
import { readBody } from './editor-body.ts'

const image = {
  name: 'pier.png',
  mimeType: 'image/png',
  buffer: Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
    'base64',
  ),
}

describe.skipIf(!hasBrowser)('admin UI usability', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
    await fixture.blog.authors.add(
      { name: 'eva', role: 'admin', password: 'a good long password', displayName: 'Eva' },
      'tests',
    )
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  test('keeps the bulk action buttons visible after a comment is selected', async () => {
    const { id } = await fixture.post({ title: 'Asked', body: 'x', status: 'published' })
    for (let number = 1; number <= 12; number++) {
      const comment = { author: `Reader ${number}`, body: 'Did it rain?' }
      await fixture.blog.comments.add(id, comment, { verdict: 'pending' })
    }
    const page = await fixture.openTab(browser, 'ann', { width: 390, hasTouch: true })
    await page.goto(`${fixture.url}/admin/comments`)
    const spam = page.getByRole('button', { name: 'Spam: selected comments' }).first()
    const isInViewport = async (): Promise<boolean> => {
      const { y } = (await spam.boundingBox()) ?? { y: -1 }
      return y >= 0 && y < 900
    }
    const checkbox = page.getByRole('checkbox', { name: /Reader 3$/ })
    await checkbox.scrollIntoViewIfNeeded()
    expect(await isInViewport()).toBe(false)
    await checkbox.tap()
    expect(await isInViewport()).toBe(true)
    await spam.tap()
    await page.getByText('1 comment marked as spam').waitFor()
  })

  test('navigating back to a one-time link page does not resubmit the form', async () => {
    const page = await fixture.openTab(browser, 'eva')
    await page.goto(`${fixture.url}/admin/people`)
    await page.locator('main').getByLabel('Name').fill('Dee')
    await page.getByRole('button', { name: 'Invite' }).click()
    await page.getByRole('button', { name: 'Copy' }).waitFor()
    await page.goto(`${fixture.url}/admin/posts`)
    await page.goBack()
    await page.getByRole('heading', { name: 'Dee' }).waitFor()
    expect(await page.locator('.copied').count()).toBe(0)
  })

  test('saving the settings after Back does not undo later changes, without JavaScript', async () => {
    await fixture.blog.changeSettings({ comments: 'closed' }, 'ben')
    const page = await fixture.openTab(browser, 'eva', { javaScriptEnabled: false })
    const save = () => Promise.all([page.waitForEvent('load'), page.press('[name=title]', 'Enter')])
    await page.goto(`${fixture.url}/admin/settings`)
    await page.fill('[name=about]', 'I live at 1 Main Street.')
    await page.press('[name=comments]', 'ArrowUp')
    await save()
    expect((await fixture.blog.settings()).comments).toBe('open')
    await fixture.blog.changeSettings({ about: '', comments: 'closed' }, 'ben')
    await page.goBack()
    await page.fill('[name=title]', 'Renamed')
    await save()
    const { title, about, comments } = await fixture.blog.settings()
    expect([title, about, comments]).toEqual(['Renamed', '', 'closed'])
  })

  test("warns before discarding a typed version of a conflict's text", async () => {
    const post = await fixture.post({ title: 'Both', body: 'One.' })
    for (const body of ['Two.', 'Three.']) await fixture.change(post, { body }, 'ben')
    const page = await fixture.openTab(browser, 'ann')
    await page.goto(`${fixture.url}/admin/posts/${post.id}/conflicts`)
    await page.getByText('Write a new version').click()
    await page.locator('.own textarea').pressSequentially('Four.')
    const prompt = page.waitForEvent('dialog', { timeout: 10_000 })
    await page.close({ runBeforeUnload: true })
    expect((await prompt).type()).toBe('beforeunload')
    await Promise.all([page.waitForEvent('close'), (await prompt).accept()])
  })

  test('restores the preview when the window widens, and appends a chosen image to the body', async () => {
    const { id } = await fixture.post({ title: 'Harbour', body: 'The boat came back.\n' })
    const page = await fixture.openTab(browser, 'ann')
    await page.goto(`${fixture.url}/admin/posts/${id}`)
    const preview = page.getByText('Live preview')
    await page.click('#preview')
    await preview.waitFor()
    await page.setViewportSize({ width: 700, height: 900 })
    await preview.waitFor({ state: 'detached' })
    await page.setViewportSize({ width: 1280, height: 900 })
    await page.locator('#settings').waitFor()
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      page.getByRole('button', { name: 'Image', exact: true }).click(),
    ])
    await chooser.setFiles(image)
    await page.getByRole('button', { name: 'Add alt text' }).click()
    await page.keyboard.type('A pier\n')
    expect(await readBody(page)).toMatch(
      /^The boat came back\.\n\n!\[A pier\]\(\/media\/pier-\w+\.png\)\n\n$/,
    )
  })
})
