/** The editor must keep unsaved changes through session, network, server and browser failures. */

import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'

import { OperationError } from '../../src/kernel/errors.ts'
import type { PostView } from '../../src/store/blog/blog.ts'
import { until } from '../support/program.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { caretBehind, closeBrowser, openDesk, signIn, told, troubled, type Desk } from './desk.ts'

const text = 'One line.\n\nAnother line.\n'

describe.skipIf(!hasBrowser)('editor failure recovery', { timeout: 120_000 }, () => {
  let browser: Browser
  let desk: Desk
  let ann: BrowserContext
  let post: PostView
  let page: Page

  beforeAll(async () => {
    ;[browser, desk] = await Promise.all([openBrowser(), openDesk()])
  })
  afterAll(async () => {
    await browser.close()
    await desk.stop()
  })
  beforeEach(async () => {
    ann = await desk.sitDown(browser, 'ann')
    post = await desk.post({ title: 'Precious', body: text })
    page = await ann.newPage()
    await page.goto(`${desk.url}/admin/posts/${post.id}`)
    await caretBehind(page, 'Another')
  })
  afterEach(async () => {
    desk.riak.beforeGet = undefined
    desk.riak.beforePut = undefined
    await closeBrowser(ann)
  })

  const written = text.replace('Another', 'Another good')
  const isSaved = (): Promise<unknown> =>
    until('the body is saved', 60_000, async () => (await desk.now(post.id)).body === written)
  const away = (): never => {
    throw new OperationError('BLOG_UNAVAILABLE', 'no node can be reached')
  }

  test('retries the save after the user signs in again in another tab', async () => {
    await desk.blog.sessions.revokeAll('ann', 'ann')
    await page.keyboard.type(' good')
    await page.keyboard.press('Control+s')
    await troubled(page, 'You are no longer signed in.')
    const [door] = await Promise.all([
      ann.waitForEvent('page'),
      page.getByRole('link', { name: 'Sign in (opens a new tab)' }).click(),
    ])
    await signIn(door, desk.url, 'ann')
    await page.bringToFront()
    await isSaved()
    await told(page, 'Saved')
    await troubled(page, '')
  })

  test('autosaves text typed before the editor script has loaded', async () => {
    let come: () => void = () => undefined
    const isThere = new Promise<void>((resolve) => (come = resolve))
    await ann.route(/assets\/editor/, async (route) => {
      await isThere
      await route.continue()
    })
    await page.goto(page.url(), { waitUntil: 'commit' })
    await page.locator('#body').fill(written)
    come()
    await told(page, 'Autosaved')
    expect((await desk.blog.drafts.read(post.id, 'ann'))?.versions[0]?.fields.body).toBe(written)
  })

  test('asks for confirmation before saving as a different user', async () => {
    await ann.clearCookies()
    await signIn(await ann.newPage(), desk.url, 'ben')
    await page.bringToFront()
    await page.keyboard.type(' good')
    await page.keyboard.press('Control+s')
    await troubled(page, 'You are now signed in as ben, but you made these changes as ann.')
    expect((await desk.now(post.id)).body).toBe(text)
    await page.getByRole('button', { name: 'Save as current user' }).click()
    await isSaved()
  })

  test('shows an error while Riak is unavailable and retries the save', async () => {
    desk.riak.beforePut = away
    await page.keyboard.type(' good')
    await page.keyboard.press('Control+s')
    await troubled(page, 'The database is temporarily unavailable.')
    desk.riak.beforePut = undefined
    await isSaved()
    await troubled(page, '')
  })

  test('completes a pending save after a server restart', async () => {
    await desk.stop()
    await page.keyboard.type(' good')
    await page.keyboard.press('Control+s')
    await troubled(page, 'Connection lost.')
    await desk.start()
    await isSaved()
    await told(page, 'Saved')
  })

  test('retries a save whose response was lost without creating a duplicate revision', async () => {
    let isLost = false
    await page.route(`${desk.url}/admin/posts/${post.id}`, async (route) => {
      if (isLost || route.request().method() !== 'POST') return route.continue()
      isLost = true
      await route.fetch()
      return route.abort('connectionreset')
    })
    await page.keyboard.type(' good')
    await page.keyboard.press('Control+s')
    await troubled(page, 'Connection lost.')
    await page.keyboard.type(' and more')
    await told(page, 'Autosaved')
    await page.keyboard.press('Control+s')
    await told(page, 'Saved')
    const { body, conflicts } = await desk.now(post.id)
    expect([body, conflicts]).toEqual([text.replace('Another', 'Another good and more'), []])
    const history = await desk.blog.posts.revisions(post.id, { limit: 10 })
    expect(history?.revisions.filter(({ by }) => by === 'ann')).toHaveLength(3)
  })

  test('shows a validation error next to its field and keeps the body', async () => {
    await page.keyboard.type(' good')
    await page.locator('#title').fill('')
    await page.locator('#do-draft').click()
    await troubled(page, 'Correct the errors below.')
    expect(await page.locator('#title-error').textContent()).toContain('Must not be empty')
    expect(await page.locator('#title').getAttribute('aria-describedby')).toContain('title-error')
    expect(await page.evaluate('document.activeElement.id')).toBe('title')
    await page.locator('#title').fill('Precious again')
    await page.locator('#do-draft').click()
    await told(page, 'Saved')
    await isSaved()
    expect(await page.locator('#title-error').count()).toBe(0)
  })

  test.each(['closed', 'crashed'])(
    'restores changes from a tab that %s while offline and offers to discard them',
    async (how) => {
      await ann.setOffline(true)
      await page.keyboard.type(' good')
      await told(page, 'Backed up in this browser')
      if (how === 'crashed') await page.goto('chrome://crash').catch(() => undefined)
      await page.close()
      await ann.setOffline(false)
      const next = await ann.newPage()
      await next.goto(`${desk.url}/admin/posts/${post.id}`)
      await until('the body is restored', 30_000, async () => {
        return (await next.locator('#body').inputValue()) === written
      })
      const unsaved = next.locator('.unsaved-texts')
      await unsaved.locator('summary').click()
      expect((await unsaved.locator('ins').allTextContents()).join('').trim()).toBe('good')
      await unsaved.getByRole('button', { name: 'Discard changes' }).waitFor()
      await next.keyboard.press('Control+s')
      await isSaved()
      await told(next, 'Saved')
      await next.reload()
      expect(await next.locator('.unsaved-texts').count()).toBe(0)
    },
  )

  test('keeps separate autosaves for two tabs of one author and merges their saves', async () => {
    const other = await ann.newPage()
    await other.goto(page.url())
    await caretBehind(other, 'One')
    await other.keyboard.type(' fine')
    await told(other, 'Autosaved')
    await page.bringToFront()
    await page.keyboard.type(' good')
    await told(page, 'Autosaved')
    expect((await desk.blog.drafts.read(post.id, 'ann'))?.versions).toHaveLength(2)
    await page.keyboard.press('Control+s')
    await told(page, 'Saved')
    await other.bringToFront()
    await other.keyboard.press('Control+s')
    await told(other, 'Saved')
    expect(await desk.now(post.id)).toMatchObject({
      body: written.replace('One', 'One fine'),
      conflicts: [],
    })
    expect(await desk.blog.drafts.read(post.id, 'ann')).toBeUndefined()
  })
})
