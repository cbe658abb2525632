/** Unsaved changes survive leaving the editor. They appear in the post list, on the new post page and in the editor. */

import type { Browser, BrowserContext, Page, Route } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'

import { until } from '../support/program.ts'
import { isFullRun, variants } from '../support/rounds.ts'
import { discardChanges, restoreSnapshot } from './authors.ts'
import { hasBrowser, saveScreenshot, openBrowser } from './chromium.ts'
import {
  closeOffline,
  startBlogFixture,
  waitForSaveStatus,
  type BlogFixture,
} from './blog-fixture.ts'
import { placeCaretAfter, readBody } from './editor-body.ts'

describe.skipIf(!hasBrowser)('autosave', { timeout: 120_000 }, () => {
  let browser: Browser
  let fixture: BlogFixture
  let cho: BrowserContext
  let page: Page

  beforeAll(async () => {
    ;[browser, fixture] = await Promise.all([openBrowser(), startBlogFixture()])
  })
  afterAll(async () => {
    await browser.close()
    await fixture.stop()
  })
  beforeEach(async () => {
    page = await fixture.openTab(browser, 'cho')
    cho = page.context()
  })

  const parsePostId = (targetPage: Page): string => /[0-9A-Z]{26}/.exec(targetPage.url())![0]
  const startNewPost = async (title: string, targetPage = page): Promise<string> => {
    await targetPage.goto(`${fixture.url}/admin/posts/new`)
    await targetPage.locator('.tools').waitFor()
    await targetPage.locator('#title').fill(title)
    await targetPage.locator('#body').focus()
    return parsePostId(targetPage)
  }
  const edit = async (id: string, targetPage = page): Promise<void> => {
    await targetPage.goto(`${fixture.url}/admin/posts/${id}`)
    await targetPage.locator('.tools').waitFor()
  }
  const readAutosave = async (id: string): Promise<string> =>
    (await fixture.readUnsavedBody(id)) ?? ''
  const waitForAutosave = (id: string, body: string): Promise<unknown> =>
    until(
      `"${body.slice(-40)}" is autosaved`,
      30_000,
      async () => (await readAutosave(id)) === body,
    )
  const waitUntilListed = (words: string): Promise<void> =>
    page.locator('.many .posts li', { hasText: words }).waitFor()

  test('causes a dashboard alert for a published post, but not for a draft', async () => {
    const readAlerts = async (status: 'draft' | 'published'): Promise<string[]> => {
      const { id } = await fixture.post({ title: 'Alert', body: 'One', status }, 'cho')
      await edit(id)
      await placeCaretAfter(page, 'One')
      await page.keyboard.type('!')
      await waitForAutosave(id, 'One!')
      await page.goto(`${fixture.url}/admin`)
      return page.locator('.notice li', { hasText: 'Alert' }).allTextContents()
    }
    expect(await readAlerts('draft')).toEqual([])
    expect(await readAlerts('published')).toEqual(['Unpublished changes: Alert'])
  })

  test('runs every few seconds during continuous typing', async () => {
    const id = await startNewPost('No pause')
    const startedAt = Date.now()
    let typed = ''
    while ((await readAutosave(id)).length === 0 && Date.now() - startedAt < 20_000) {
      await page.keyboard.type('word ', { delay: 100 })
      typed += 'word '
    }
    const autosaved = await readAutosave(id)
    expect(autosaved).not.toBe('')
    expect(typed).toContain(autosaved)
    expect(Date.now() - startedAt).toBeLessThan(10_000)
  })

  // In CI, the next test covers a reload, and “keeps relations in the autosave” in `editor.test.ts` a closed tab.
  test.each(variants(2, ['a link', 'signing out', 'a closed tab', 'a reload']))(
    'stores the last keystrokes before %s and offers them in the post list and on the new post page',
    async (trigger) => {
      const id = await startNewPost(`Left by ${trigger}`)
      await page.keyboard.type('Half a sent')
      if (trigger === 'a link') await page.locator('.standing a').first().click()
      if (trigger === 'a reload') await page.reload()
      if (trigger === 'signing out') {
        await page.getByRole('button', { name: 'Sign out' }).click()
        await page.waitForURL('**/admin/login**')
      }
      if (trigger === 'a closed tab') await page.close({ runBeforeUnload: true })
      await waitForAutosave(id, 'Half a sent')
      // Another context proves that the autosave is on the server, not only in browser storage.
      page = await fixture.openTab(browser, 'cho')
      await page.goto(`${fixture.url}/admin/posts`)
      await waitUntilListed(`Left by ${trigger}`)
      await page.getByRole('link', { name: 'New post' }).click()
      await page.locator('#unsaved a', { hasText: `Left by ${trigger}` }).click()
      await page.waitForURL(`**/${id}`)
      expect(await readBody(page)).toMatch(/^Half a sent\n?$/)
    },
  )

  test('restores the last keystroke after a reload', async () => {
    const id = await startNewPost('Anew')
    await page.keyboard.type('One two')
    await waitForSaveStatus(page, 'Saved')
    await page.keyboard.type(' three')
    await page.reload()

    await until(
      'the body is restored',
      30_000,
      async () => (await readBody(page)).trim() === 'One two three',
    )
    await placeCaretAfter(page, 'three')
    await page.keyboard.type(' four')
    await waitForAutosave(id, 'One two three four')
  })

  test('stores a long multibyte body when the page is left', async () => {
    const id = await startNewPost('長い')
    const long = '書いている文章は決して失われません。'.repeat(900)
    await page.locator('#body').fill(long)
    await page.keyboard.type('終')
    await page.locator('.standing a').first().click()
    await waitForAutosave(id, `${long}終`)
  })

  test('sends the body even if the script is interrupted during unload, as in Firefox', async () => {
    const id = await startNewPost('Stopped')
    await page.keyboard.type('To the end')
    await page.evaluate(`{
      const { stringify } = JSON
      addEventListener('beforeunload', () => {
        JSON.stringify = () => {
          JSON.stringify = stringify
          throw new Error('stopped')
        }
      })
    }`)
    await page.goto('about:blank')
    await waitForAutosave(id, 'To the end')
  })

  test('uploads a body that exceeds the keepalive limit on the next page load', async () => {
    const id = await startNewPost('Longest')
    const long = 'A very long text. '.repeat(8_000)
    await page.locator('#body').fill(long)
    await page.keyboard.type('End')
    await page.close({ runBeforeUnload: true })
    page = await cho.newPage()
    await page.goto(`${fixture.url}/admin/posts`)
    await waitUntilListed('Longest')
    await waitForAutosave(id, `${long}End`)
  })

  test('lists a post written offline once the connection returns', async () => {
    const id = await startNewPost('In a tunnel')
    await cho.setOffline(true)
    await page.keyboard.type('Dark here')
    await waitForSaveStatus(page, 'Backed up in this browser')
    await closeOffline(page)
    await cho.setOffline(false)
    expect(await readAutosave(id)).toBe('')
    page = await cho.newPage()
    await page.goto(`${fixture.url}/admin/posts/new`)
    await page.locator('#unsaved a', { hasText: 'In a tunnel' }).waitFor()
    await page.goto(`${fixture.url}/admin/posts`)
    await waitUntilListed('In a tunnel')
    await waitForAutosave(id, 'Dark here')
  })

  test('accumulates three unsaved sessions, and keeps them in the history after a discard', async () => {
    const published = 'As published.\n'
    const post = await fixture.post(
      { title: 'Visited', body: published, status: 'published' },
      'cho',
    )
    for (const words of [' One.', ' Two.', ' Three.']) {
      await edit(post.id)
      await placeCaretAfter(page, (await readBody(page)).trimEnd())
      await page.keyboard.type(words)
      await page.goto('about:blank')
      await until(`${words} is autosaved`, 30_000, async () =>
        (await readAutosave(post.id)).includes(words),
      )
    }
    await edit(post.id)
    expect(await readBody(page)).toBe('As published. One. Two. Three.\n')
    await page.getByText('Unpublished changes by Cho').waitFor()
    await page.getByRole('link', { name: 'Unpublished changes' }).click()
    await page.waitForURL('**/changes')
    // Only the body differs. The status and the seconds of the date must not appear as changes.
    expect(await page.locator('main dt').count()).toBe(0)
    await saveScreenshot(page, 'unsaved-shown')
    await discardChanges(page)
    expect(await readBody(page)).toBe(published)
    await edit(post.id)
    expect(await readBody(page)).toBe(published)
    expect(await page.locator('#unpublished a').count()).toBe(0)
    await restoreSnapshot(page, 'Discarded changes')
    expect(await readBody(page)).toBe('As published. One. Two. Three.\n')
    expect((await fixture.readPost(post.id)).body).toBe(published)
  })

  test('lists every changed field in the diff', async () => {
    const post = await fixture.post(
      {
        title: 'Same title',
        body: 'Same text.\n',
        slug: 'old-address',
        tags: ['one', 'two'],
        publishedAt: '2026-05-01T10:00:30.500Z',
        status: 'published',
      },
      'cho',
    )
    await edit(post.id)
    await page.locator('#slug').fill('new-address')
    await page.getByRole('button', { name: 'Remove tag: one' }).click()
    await page.locator('#tags').fill('two, three')
    await page.locator('#summary').fill('Short')
    await page.getByLabel('Publish date').fill('2026-06-02T10:00')
    await waitForSaveStatus(page, 'Saved')
    await page.getByRole('link', { name: 'Unpublished changes' }).click()
    await page.waitForURL('**/changes')
    const diff = page.locator('main')
    const names = await diff.locator('dt').allTextContents()
    expect(names).toEqual(['Summary', 'URL slug', 'Date', 'Tags'])
    expect(await diff.locator('del').allTextContents()).toContain('one')
    expect(await diff.locator('ins').allTextContents()).toContain('three')
  })

  test('is cleared when the post is published just before leaving the page', async () => {
    const id = await startNewPost('Saved and gone')
    await page.keyboard.type('All of it')
    await page.locator('#do-publish').click()
    await page.locator('#confirm').waitFor()
    await Promise.all([page.waitForResponse(`**/${id}`), page.locator('#confirm').click()])
    await page.goto('about:blank')
    await until('the post is published', 30_000, async () => {
      return (await fixture.blog.posts.read(id))?.status === 'published'
    })
    await page.goto(`${fixture.url}/admin/posts`)
    await until(
      'the autosave is cleared',
      30_000,
      async () => (await readAutosave(id)).length === 0,
    )
    await edit(id)
    expect(await page.locator('#unpublished a').count()).toBe(0)
  })

  test('asks before leaving the page while Publish is still waiting for the server', async () => {
    const id = await startNewPost('Not yet')
    const held = new Promise<Route>((resolve) => void page.route(`**/${id}`, resolve, { times: 1 }))
    await page.locator('#do-publish').click()
    const request = await held
    const [dialog] = await Promise.all([
      page.waitForEvent('dialog'),
      page.close({ runBeforeUnload: true }),
    ])
    expect(dialog.type()).toBe('beforeunload')
    await dialog.dismiss()
    await request.continue()
    await page.locator('#confirm').waitFor()
  })

  // In CI, “accumulates three unsaved sessions” covers the pages, and `unit/web/http/admin/editor/working-copy` a draft.
  test.runIf(isFullRun)(
    'can be restored from the history after the changes to a saved draft are discarded',
    async () => {
      const id = await startNewPost('Thrown')
      await page.keyboard.press('Control+s')
      await waitForSaveStatus(page, 'Saved')
      await page.keyboard.type('Dear me')
      await waitForSaveStatus(page, 'Saved')
      await page.goto(`${fixture.url}/admin/posts/${id}/changes`)
      await discardChanges(page)
      expect(await readBody(page)).toBe('')
      await restoreSnapshot(page, 'Discarded changes')
      expect((await readBody(page)).trim()).toBe('Dear me')
    },
  )
})
