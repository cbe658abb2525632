/** The publish step, with and without JavaScript. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { isFullRun } from '../support/rounds.ts'
import { auditLayouts, auditPage, confirmPublication } from './authors.ts'
import {
  password,
  startBlogFixture,
  waitForErrorBanner,
  waitForSaveStatus,
  type BlogFixture,
} from './blog-fixture.ts'
import { collectPageProblems, hasBrowser, openBrowser } from './chromium.ts'
import { readBody } from './editor-body.ts'

const title = 'A winter on the coast'
const body = `The ferry stopped running in November, and the island became **very quiet**.

## What we learned

> Check the tide table before the weather report.

- Bread keeps for a week
- Nobody locks a door`

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first()

describe.skipIf(!hasBrowser)('the publish step', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([
      openBrowser(),
      startBlogFixture({ sendEmail: () => Promise.resolve() }),
    ])
    const { authors, newsletter, subscribers } = fixture.blog
    await authors.add({ name: 'dora', role: 'admin', password, email: 'dora@example.org' }, 'tests')
    await authors.add({ name: 'Ines Lind', role: 'contributor', password }, 'tests')
    await newsletter.setEnabled(true, 'dora')
    for (const [at, state] of (['each', 'each', 'weekly'] as const).entries())
      await subscribers.importOne({ email: `r${at}@example.org`, state, createdMs: undefined })
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })

  const createDraft = async () =>
    (await fixture.blog.posts.create({ title, body, author: 'Ines Lind' }, { by: 'ines-lind' }))
      .post.id

  async function edit(account: string, id: string): Promise<Page> {
    const page = await fixture.openTab(browser, account)
    await page.goto(`${fixture.url}/admin/posts/${id}`)
    await page.locator('.body-editor').waitFor()
    return page
  }

  async function append(page: Page, text: string): Promise<void> {
    await page.locator('#body').press('Control+End')
    await page.keyboard.insertText(text)
  }

  async function restoreFirstRevision(page: Page, id: string): Promise<void> {
    await page.goto(`${fixture.url}/admin/posts/${id}/history`)
    await page.getByText('Restore…').last().click()
    await button(page, 'Restore this revision').click()
    await page.getByText('Revision restored.').waitFor()
  }

  // In CI, `stale-forms.test.ts` covers the post, and `working-copy.test.ts` the restored text in the editor.
  test.runIf(isFullRun)(
    'Restore puts an early draft into the editor, and leaves the public post and its closed comments alone',
    async () => {
      const draft = await fixture.post({ title: 'Notes', body: 'Private notes.' })
      const live = { body: 'Final text.', status: 'published', commentsClosed: true } as const
      await fixture.change(draft, { ...live, webOnly: true }, 'ann')
      const page = await fixture.openTab(browser, 'ann')
      await restoreFirstRevision(page, draft.id)
      expect(await readBody(page)).toBe('Private notes.')
      expect(await page.locator('#comments').inputValue()).toBe('closed')
      expect(await fixture.readPost(draft.id)).toMatchObject(live)
    },
  )

  test('Restore brings a deleted, scheduled post back as a draft', async () => {
    const publishedAt = '2990-01-01T00:00:00Z'
    const post = await fixture.post({ title: 'Later', body, status: 'published', publishedAt })
    await fixture.change(post, { status: 'deleted' }, 'ann')
    const page = await fixture.openTab(browser, 'ann')
    await restoreFirstRevision(page, post.id)
    expect(await fixture.readPost(post.id)).toMatchObject({ status: 'draft', body })
  })

  test('asks again, with a diff, if a contributor saves while the publisher is confirming', async () => {
    const id = await createDraft()
    const [editor, contributor] = await Promise.all([edit('ann', id), edit('ines-lind', id)])
    await editor.locator('#title').fill('Reviewed title')
    await button(editor, 'Publish').click()
    await editor.locator('#confirm').waitFor()
    await append(contributor, ' Unreviewed.')
    await contributor.keyboard.press('Control+s')
    await waitForSaveStatus(contributor, 'Saved')
    await editor.locator('#confirm').click()
    await editor.getByText('nothing was published').waitFor()
    expect(await editor.locator('.changes ins').allTextContents()).toEqual([
      expect.stringContaining('Unreviewed.'),
    ])
    expect((await fixture.readPost(id)).status).toBe('draft')
    await auditLayouts(editor, 'publish-outdated')
    await confirmPublication(editor)
    expect(await fixture.readPost(id)).toMatchObject({
      status: 'published',
      title: 'Reviewed title',
      body: `${body} Unreviewed.`,
      conflicts: [],
    })
  })

  test('submitting for review shows a notice, and the button then says Update', async () => {
    const page = await edit('ines-lind', await createDraft())
    await button(page, 'Submit for review').click()
    await button(page, 'Update').waitFor()
    expect(await page.textContent('#said')).toContain('Submitted for review.')
    expect(await button(page, 'Submit for review').count()).toBe(0)
  })

  test('choosing “published” on the conflict page leads to the publish step', async () => {
    const draft = await fixture.readPost(await createDraft())
    await fixture.change(draft, { status: 'published' }, 'ann')
    await fixture.change(draft, { status: 'draft', body: 'Unreviewed.' }, 'ines-lind')
    const page = await fixture.openTab(browser, 'ann')
    await page.goto(`${fixture.url}/admin/posts/${draft.id}/conflicts`)
    await button(page, 'Use Ann’s version').click()
    await page.getByText('Includes changes by Ines Lind.').waitFor()
    await button(page, 'Go back').click()
    await button(page, 'Use Ann’s version').waitFor()
    expect((await fixture.readPost(draft.id)).status).toBe('draft')
  })

  test('Update fails visibly while offline, and is not sent on reconnecting', async () => {
    const post = await fixture.post({ title: 'Live', body: 'Text.', status: 'published' })
    const page = await edit('ann', post.id)
    await page.context().setOffline(true)
    await append(page, ' Regretted.')
    await button(page, 'Update').click()
    await waitForErrorBanner(page, 'Publishing failed')
    await page.locator('#body').fill('Calmer text.')
    await page.context().setOffline(false)
    await waitForSaveStatus(page, 'Saved')
    await waitForErrorBanner(page, 'Publishing failed')
    expect((await fixture.readPost(post.id)).revision).toBe(post.revision)
    await button(page, 'Update').click()
    await waitForSaveStatus(page, 'Your changes are live')
    expect((await fixture.readPost(post.id)).body).toBe('Calmer text.')
  })

  test('Ctrl+Enter asks first although the newsletter is off, and Back works after publishing', async () => {
    await fixture.blog.newsletter.setEnabled(false, 'dora')
    const { id } = await fixture.post({ title: 'Half written', body: 'So far' })
    const page = await edit('ann', id)
    await page.locator('#body').press('Control+Enter')
    await page.getByText('/posts/half-written').waitFor()
    await page.locator('#publish-actions:focus').waitFor()
    for (const key of ['Control+Enter', 'Enter', 'Enter', 'Tab']) await page.keyboard.press(key)
    expect((await fixture.readPost(id)).status).toBe('draft')
    await page.locator('#confirm:focus').press('Enter')
    await page.locator('#said:focus').getByText('Post published.').waitFor()
    await page.goBack()
    await page.locator('.status-badge.published').waitFor()
    await fixture.blog.newsletter.setEnabled(true, 'dora')
  })

  test.each([true, false])(
    'Enter in a field, checkbox or radio button neither publishes nor discards changes (JavaScript: %s)',
    async (javaScriptEnabled) => {
      const { id } = await fixture.post({ title: 'Live', body: 'Public.', status: 'published' })
      const page = await fixture.openTab(browser, 'ann', { javaScriptEnabled })
      await page.goto(`${fixture.url}/admin/posts/${id}`)
      // The first visible button is Preview or Update, and later Discard changes.
      for (const text of ['Half a thought', 'Another half']) {
        if (javaScriptEnabled) await page.locator('.body-editor').waitFor()
        await page.fill('#body', text)
        for (const name of ['slug', 'at', 'pinned', 'kind', 'comments'])
          await page.locator(`[name=${name}]`).first().press('Enter')
        if (javaScriptEnabled) {
          await page.keyboard.press('Control+s')
          await waitForSaveStatus(page, 'Saved')
        } else await button(page, 'Save without publishing').click()
        await page.waitForLoadState()
        await page.reload()
        expect((await fixture.readPost(id)).body).toBe('Public.')
        expect(await page.textContent('#unpublished')).toContain('Unpublished changes')
      }
      expect(page.context().pages()).toHaveLength(1)
    },
  )

  test('remembers “Web only” after Go back, and confirms a changed date before it publishes', async () => {
    const { id } = await fixture.post({ title: 'Dated', body })
    const page = await edit('ann', id)
    await button(page, 'Publish').click()
    await button(page, 'Publish and email 3 subscribers').waitFor()
    await page.getByLabel('Web only').check()
    await button(page, 'Go back').click()
    await page.locator('.body-editor').waitFor()
    await button(page, 'Publish').click()
    await button(page, 'Publish now').waitFor()
    await page.getByLabel('Publish date').fill('2990-01-01T09:30')
    await button(page, 'Publish now').click()
    await button(page, 'Schedule').waitFor()
    expect((await fixture.readPost(id)).status).toBe('draft')
    await confirmPublication(page)
    expect(await fixture.readPost(id)).toMatchObject({
      status: 'published',
      publishedAt: '2990-01-01T09:30:00.000Z',
      webOnly: true,
    })
    expect(await fixture.readUnsavedBody(id)).toBeUndefined()
  })

  test('aligns “Change date” with its field, and gives “Go back” a visible edge', async () => {
    const page = await edit('dora', await createDraft())
    // At this width the step has one column, in which the field and the button fit on one line.
    await page.setViewportSize({ width: 800, height: 800 })
    await button(page, 'Publish').click()
    await page.locator('#confirm').waitFor()
    await page.waitForLoadState()
    const findCentre = async (box: ReturnType<Page['locator']>): Promise<number> => {
      const { y, height } = (await box.boundingBox())!
      return y + height / 2
    }
    const changeDate = button(page, 'Change date')
    expect.soft(await findCentre(changeDate)).toBeCloseTo(await findCentre(page.locator('#at')), 0)
    // Without a border, the padding of a wrapped button looks like an indent.
    const readBorder = (value: string): Promise<string> =>
      page.evaluate(`getComputedStyle(document.querySelector('[value=${value}]')).borderColor`)
    expect(await readBorder('back')).toBe(await readBorder('date'))
  })

  test('warns that a future date takes a live post offline', async () => {
    const post = await fixture.post({ title: 'Online', body, status: 'published' })
    const page = await edit('ann', post.id)
    await page.getByLabel('Publish date').fill('2990-01-01T09:30')
    await button(page, 'Update').click()
    await page.getByText('A future date takes it offline').waitFor()
    await auditLayouts(page, 'publish-future-date')
    expect((await fixture.readPost(post.id)).revision).toBe(post.revision)
  })

  test('previews the email of a bulk action, and is accessible at both widths in light and dark', async () => {
    const id = await createDraft()
    const page = await fixture.openTab(browser, 'dora')
    const problems = collectPageProblems(page, fixture.url)
    await page.goto(`${fixture.url}/admin/posts`)
    await page.locator(`[name='post[]'][value='${id}']`).check()
    await page.getByRole('button', { name: 'Publish', exact: true }).click()
    await page.locator('#confirm').waitFor()
    await page.waitForLoadState()
    expect(problems).toEqual({ errors: [], foreign: [] })
    await page.frameLocator('iframe').getByText('very quiet', { exact: true }).waitFor()
    await auditLayouts(page, 'publish-step')
    await page.locator('#confirm').click()
    await page.getByText('1 post published.').waitFor()
    await fixture.blog.settle()
    await fixture.blog.newsletter.announce()
    await page.goto(`${fixture.url}/admin/posts/${id}/delivery`)
    await auditPage(page, 'publish-delivery')
  })

  test.each([false, true])(
    'preserves typed text through going back and a test email (JavaScript: %s)',
    async (javaScriptEnabled) => {
      const id = await createDraft()
      const page = await fixture.openTab(browser, 'dora', { javaScriptEnabled })
      const press = (name: string) =>
        page.getByRole('button', { name, exact: true }).first().press('Enter')
      await page.goto(`${fixture.url}/admin/posts/${id}`)
      await page.locator('#title').fill('Typed title')
      await press('Publish')
      await press('Go back')
      expect(await page.locator('#title').inputValue()).toBe('Typed title')
      await press('Publish')
      await press('Send test email')
      await page.getByText('Test email sent to dora@example.org.').waitFor()
      await page.getByLabel('Web only').press('Space')
      await press('Publish now')
      await page.getByText('Post published.').waitFor()
      expect(await fixture.readPost(id)).toMatchObject({
        title: 'Typed title',
        body,
        status: 'published',
        webOnly: true,
      })
    },
  )
})
