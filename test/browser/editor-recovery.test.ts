/** The editor must keep unsaved changes through session, network, server and browser failures. */

import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'

import { OperationError } from '../../src/common/errors.ts'
import type { PostView } from '../../src/store/blog/blog.ts'
import { basePath } from '../support/base-path.ts'
import { until } from '../support/program.ts'
import { isFullRun, variants } from '../support/rounds.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import {
  closeOffline,
  startBlogFixture,
  signIn,
  waitForSaveStatus,
  waitForErrorBanner,
  type BlogFixture,
} from './blog-fixture.ts'
import { evaluateInEditor, placeCaretAfter, readBody } from './editor-body.ts'

const text = 'One line.\n\nAnother line.\n'

describe.skipIf(!hasBrowser)('editor failure recovery', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture
  let ann: BrowserContext
  let post: PostView
  let page: Page

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })
  beforeEach(async () => {
    post = await fixture.post({ title: 'Precious', body: text })
    page = await fixture.openTab(browser, 'ann')
    ann = page.context()
    await page.goto(`${fixture.url}/admin/posts/${post.id}`)
    await placeCaretAfter(page, 'Another')
  })
  afterEach(() => {
    fixture.riak.beforeGet = undefined
    fixture.riak.beforePut = undefined
  })

  const editedBody = text.replace('Another', 'Another good')
  const waitUntilSaved = (): Promise<unknown> =>
    until(
      'the body is saved',
      60_000,
      async () => (await fixture.readPost(post.id)).body === editedBody,
    )
  const throwUnavailable = (): never => {
    throw new OperationError('BLOG_UNAVAILABLE', 'no node can be reached')
  }

  test('retries the save after the user signs in again in another tab', async () => {
    await fixture.blog.sessions.revokeAll('ann', 'ann')
    await page.keyboard.type(' good')
    await page.keyboard.press('Control+s')
    await waitForErrorBanner(page, 'You are no longer signed in.')
    const [loginPage] = await Promise.all([
      ann.waitForEvent('page'),
      page.getByRole('link', { name: 'Sign in (opens a new tab)' }).click(),
    ])
    await signIn(loginPage, fixture.url, 'ann')
    await page.bringToFront()
    await waitUntilSaved()
    await waitForSaveStatus(page, 'Saved')
    await waitForErrorBanner(page, '')
  })

  test('autosaves text typed before the editor script has loaded', async () => {
    let releaseScript: () => void = () => undefined
    const scriptReleased = new Promise<void>((resolve) => (releaseScript = resolve))
    await ann.route(/assets\/editor/, async (route) => {
      await scriptReleased
      await route.continue()
    })
    await page.goto(page.url(), { waitUntil: 'commit' })
    await page.locator('#body').fill(editedBody)
    releaseScript()
    await waitForSaveStatus(page, 'Saved')
    expect(await fixture.readUnsavedBody(post.id)).toBe(editedBody)
  })

  test('asks for confirmation before saving as a different user', async () => {
    await ann.clearCookies()
    await signIn(await ann.newPage(), fixture.url, 'ben')
    await page.bringToFront()
    await page.keyboard.type(' good')
    await page.keyboard.press('Control+s')
    await waitForErrorBanner(
      page,
      'You are now signed in as ben, but you made these changes as ann.',
    )
    expect((await fixture.readPost(post.id)).body).toBe(text)
    await page.getByRole('button', { name: 'Save as current user' }).click()
    await waitUntilSaved()
  })

  test('shows an error while Riak is unavailable and retries the save', async () => {
    fixture.riak.beforePut = throwUnavailable
    await page.keyboard.type(' good')
    await page.keyboard.press('Control+s')
    await waitForErrorBanner(page, 'The database is temporarily unavailable.')
    fixture.riak.beforePut = undefined
    await waitUntilSaved()
    await waitForErrorBanner(page, '')
  })

  test('completes a pending save after a server restart', async () => {
    await fixture.stop()
    await page.keyboard.type(' good')
    await page.keyboard.press('Control+s')
    await waitForErrorBanner(page, 'Connection lost.')
    await fixture.start()
    await waitUntilSaved()
    await waitForSaveStatus(page, 'Saved')
  })

  test('retries a save whose response was lost without creating a duplicate revision', async () => {
    let isLost = false
    await page.route(`${fixture.url}/admin/posts/${post.id}`, async (route) => {
      if (isLost || route.request().method() !== 'POST') return route.continue()
      isLost = true
      await route.fetch()
      return route.abort('connectionreset')
    })
    await page.keyboard.type(' good')
    await page.keyboard.press('Control+s')
    await waitForErrorBanner(page, 'Connection lost.')
    await page.keyboard.type(' and more')
    await waitForSaveStatus(page, 'Saved')
    await page.keyboard.press('Control+s')
    await waitForSaveStatus(page, 'Saved')
    const { body, conflicts } = await fixture.readPost(post.id)
    expect([body, conflicts]).toEqual([text.replace('Another', 'Another good and more'), []])
    const history = await fixture.blog.posts.revisions(post.id, { limit: 10 })
    expect(history?.revisions.filter(({ by }) => by === 'ann')).toHaveLength(3)
  })

  test('turns a backup from the previous editor into a private draft', async () => {
    const typed = { title: 'Precious', body: editedBody, kind: 'post' }
    const backup = JSON.stringify({ typed, was: post.revision, held: '' })
    await page.evaluate(
      `localStorage.setItem('ringpost text ann${basePath} ${post.id} 0123456789abcdef', ${JSON.stringify(backup)})`,
    )
    await page.reload()
    await page.locator('#unsaved [name=take]').waitFor()
    expect((await fixture.blog.drafts.read(post.id, 'ann'))?.versions[0]?.fields.body).toBe(
      editedBody,
    )
    expect(await readBody(page)).toBe(text)
  })

  test('shows a validation error next to its field and keeps the body', async () => {
    await page.keyboard.type(' good')
    await page.locator('#title').fill('')
    await page.keyboard.press('Control+Enter')
    await waitForErrorBanner(page, 'Correct the errors below.')
    expect(await page.locator('#title-error').textContent()).toContain('Must not be empty')
    expect(await page.locator('#title').getAttribute('aria-describedby')).toContain('title-error')
    expect(await page.evaluate('document.activeElement.id')).toBe('title')
    await page.locator('#title').fill('Precious again')
    await page.keyboard.press('Control+s')
    await waitForSaveStatus(page, 'Saved')
    await waitUntilSaved()
    expect(await page.locator('#title-error').count()).toBe(0)
  })

  // In CI, “merges offline edits from a closed tab” in `collaboration.test.ts` covers a closed tab.
  test.each(variants(1, ['crashed', 'closed']))(
    'restores changes from a tab that %s while offline',
    async (outcome) => {
      await ann.setOffline(true)
      await page.keyboard.type(' good')
      await waitForSaveStatus(page, 'Backed up in this browser')
      if (outcome === 'crashed') await page.goto('chrome://crash').catch(() => undefined)
      await (outcome === 'crashed' ? page.close() : closeOffline(page))
      await ann.setOffline(false)
      const next = await ann.newPage()
      await next.goto(`${fixture.url}/admin/posts/${post.id}`)
      await until('the body is restored', 30_000, async () => {
        return (await readBody(next)) === editedBody
      })

      await next.keyboard.press('Control+s')
      await waitUntilSaved()
      await waitForSaveStatus(next, 'Saved')
      expect(await next.evaluate('Object.keys(localStorage)')).toEqual([])
    },
  )

  test.each([1280, 320])('shows conflicts and field errors in view at %i px', async (width) => {
    const waitUntilInView = (selector: string): Promise<unknown> =>
      until(`${selector} is in view and not covered`, 20_000, () =>
        page.evaluate<boolean>(`[...document.querySelectorAll('${selector}')].some((element) => {
          const { x, width, top, bottom } = element.getBoundingClientRect()
          return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(x + width / 2, y)))
        })`),
      )
    const readCaretTop = (): Promise<number> => evaluateInEditor(page, 'view.measureCaretTop()')
    await page.setViewportSize({ width, height: 700 })
    await page.reload()
    await placeCaretAfter(page, 'Another')
    await page.keyboard.insertText('\nParagraph'.repeat(40))
    await waitForSaveStatus(page, 'Saved')
    await ann.setOffline(true)
    const other = await fixture.openTab(browser, 'ben')
    await other.goto(page.url())
    await other.locator('#summary').fill('By Ben')
    // A saved value wins, and only the author of the other one gets a notice.
    await other.keyboard.press('Control+s')
    await until('the summary is saved', 20_000, async () => {
      return (await fixture.readPost(post.id)).summary === 'By Ben'
    })
    await other.goto('about:blank')
    await page.locator('#summary').fill('By Ann')
    await placeCaretAfter(page, 'Paragraph line.')
    await page.keyboard.type(' More')
    await waitForSaveStatus(page, 'Backed up in this browser')
    await evaluateInEditor(page, `scrollBy(0, ${await readCaretTop()} - 500)`)
    const caretTop = await readCaretTop()
    await ann.setOffline(false)
    await waitUntilInView('#unsaved .notice')
    expect(Math.abs((await readCaretTop()) - caretTop)).toBeLessThan(2)
    await page.keyboard.type(' text')
    expect(await readBody(page)).toContain(' More text')
    await page.locator('[name=dismiss]').click()
    await page.locator('[name=dismiss]').waitFor({ state: 'detached' })

    await page.locator('#tags[role=combobox]').fill('long '.repeat(1_000))
    await page.keyboard.press('Enter')
    await page.locator('#do-publish').click()
    await waitUntilInView('#tags-error')
    expect(await page.locator('#trouble').textContent()).toBe(
      'Not saved. Correct the errors below. Tags',
    )
    await page.locator('.chip-field:has(#tags) button').click()
    await waitForErrorBanner(page, '')
    expect(await page.locator('#tags-error').count()).toBe(0)

    await page.locator('#title').fill('long '.repeat(1_000))
    await page.locator('#do-publish').click()
    await waitForErrorBanner(page, 'Correct the errors below.')
    await waitUntilInView('#title-error')
    expect(await page.locator('#title').inputValue()).toHaveLength(5_000)
    await page.locator('#title').fill('Short')

    // In CI, the narrower window covers an oversized body.
    if (width > 320 && !isFullRun) return
    const longText = `('long text '.repeat(100) + '\\n\\n').repeat(1100)`
    await evaluateInEditor(
      page,
      `view.focus(), body.edit([{ ...body.selectedRange, insert: ${longText} }]), view.scrollToCaret()`,
    )
    await page.locator('#do-publish').click()
    await page.locator('#body-error').waitFor()
    await waitForSaveStatus(page, 'Not saved')
    await waitUntilInView('#body-error')
  })

  test('shares the working copy between two tabs of one author', async () => {
    const other = await ann.newPage()
    await other.goto(page.url())
    await placeCaretAfter(other, 'One')
    await other.keyboard.type(' fine')
    await waitForSaveStatus(other, 'Saved')
    await page.bringToFront()
    await page.keyboard.type(' good')
    await waitForSaveStatus(page, 'Saved')
    expect(await fixture.readUnsavedBody(post.id)).toBe(editedBody.replace('One', 'One fine'))
    await page.keyboard.press('Control+s')
    await waitForSaveStatus(page, 'Saved')
    await other.bringToFront()
    await other.keyboard.press('Control+s')
    await waitForSaveStatus(other, 'Saved')
    expect(await fixture.readPost(post.id)).toMatchObject({
      body: editedBody.replace('One', 'One fine'),
      conflicts: [],
    })
    expect(await fixture.readUnsavedBody(post.id)).toBeUndefined()
  })
})
