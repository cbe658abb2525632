/** The publish step, with and without JavaScript. */

import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { auditPage } from './authors.ts'
import { closeContext, password, startBlogFixture, type BlogFixture } from './blog-fixture.ts'
import { collectPageProblems, hasBrowser, openBrowser } from './chromium.ts'

const title = 'A winter on the coast'
const body = `The ferry stopped running in November, and the island became **very quiet**.

## What we learned

> Check the tide table before the weather report.

- Bread keeps for a week
- Nobody locks a door`

describe.skipIf(!hasBrowser)('the publish step', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([
      openBrowser(),
      startBlogFixture({ sendLetter: () => Promise.resolve() }),
    ])
    const { authors, newsletter, subscribers } = fixture.blog
    await authors.add({ name: 'dora', role: 'admin', password, email: 'dora@example.org' }, 'tests')
    await authors.add({ name: 'Ines Lind', role: 'contributor' }, 'tests')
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

  test('previews the email of a bulk action, and is accessible at both widths in light and dark', async () => {
    const id = await createDraft()
    const context = await fixture.signedInContext(browser, 'dora')
    const page = await context.newPage()
    const problems = collectPageProblems(page, fixture.url)
    await page.goto(`${fixture.url}/admin/posts`)
    await page.getByLabel(`Select: ${title}`).check()
    await page.getByRole('button', { name: 'Publish', exact: true }).click()
    await page.waitForSelector('#confirm')
    await page.waitForLoadState()
    expect(problems).toEqual({ errors: [], foreign: [] })
    await page.frameLocator('iframe').getByText('very quiet', { exact: true }).waitFor()
    for (const width of [1280, 390]) {
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.setViewportSize({ width, height: 800 })
        await page.emulateMedia({ colorScheme })
        await auditPage(page, `publish-step-${width}-${colorScheme}`)
      }
    }
    await page.locator('#confirm').click()
    await page.getByText('1 post published.').waitFor()
    await fixture.blog.settle()
    await fixture.blog.newsletter.announce()
    await page.goto(`${fixture.url}/admin/posts/${id}/delivery`)
    await auditPage(page, 'publish-delivery')
    await closeContext(context)
  })

  test.each([false, true])(
    'preserves typed text through going back and a test email (JavaScript: %s)',
    async (javaScriptEnabled) => {
      const id = await createDraft()
      const context = await fixture.signedInContext(browser, 'dora', { javaScriptEnabled })
      const page = await context.newPage()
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
      await closeContext(context)
    },
  )
})
