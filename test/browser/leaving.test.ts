/** Unsaved changes survive leaving the editor. They appear in the post list, on the new post page and in the editor. */

import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'

import { until } from '../support/program.ts'
import { hasBrowser, keepPicture, openBrowser } from './chromium.ts'
import { caretBehind, closeBrowser, openDesk, told, type Desk } from './desk.ts'

describe.skipIf(!hasBrowser)('autosave', { timeout: 120_000 }, () => {
  let browser: Browser
  let desk: Desk
  let cho: BrowserContext
  let page: Page

  beforeAll(async () => {
    ;[browser, desk] = await Promise.all([openBrowser(), openDesk()])
  })
  afterAll(async () => {
    await browser.close()
    await desk.stop()
  })
  beforeEach(async () => {
    cho = await desk.sitDown(browser, 'cho')
    page = await cho.newPage()
  })
  afterEach(async () => {
    await closeBrowser(cho)
    const { drafts } = await desk.blog.drafts.listByAuthor('cho', { limit: 20 })
    for (const { postId, versions } of drafts) {
      const ids = versions.map(({ id }) => id)
      await desk.blog.drafts.settle(postId, 'cho', ids)
    }
  })

  const idOf = (at: Page): string => /[0-9A-Z]{26}/.exec(at.url())![0]
  const begin = async (title: string, at = page): Promise<string> => {
    await at.goto(`${desk.url}/admin/posts/new`)
    await at.locator('.pane-head').first().waitFor()
    await at.locator('#title').pressSequentially(title)
    await at.locator('#body').focus()
    return idOf(at)
  }
  const edit = async (id: string, at = page): Promise<void> => {
    await at.goto(`${desk.url}/admin/posts/${id}`)
    await at.locator('.pane-head').first().waitFor()
  }
  const typedOf = async (id: string): Promise<readonly string[]> =>
    ((await desk.blog.drafts.read(id, 'cho'))?.versions ?? []).map(({ fields }) => fields.body)
  const isKept = (id: string, body: string): Promise<unknown> =>
    until(`"${body.slice(-40)}" is autosaved`, 30_000, async () => {
      const kept = await typedOf(id)
      return kept.length === 1 && kept[0]!.trimEnd() === body
    })
  const listed = (words: string): Promise<void> =>
    page.locator('#unsaved li', { hasText: words }).waitFor()

  test('runs every few seconds during continuous typing', async () => {
    const id = await begin('No pause')
    const began = Date.now()
    let typed = ''
    while ((await typedOf(id)).length === 0 && Date.now() - began < 20_000) {
      await page.keyboard.type('word ')
      typed += 'word '
    }
    expect(await typedOf(id)).toHaveLength(1)
    expect(typed.length).toBeGreaterThan((await typedOf(id))[0]!.trimEnd().length - 1)
    expect(Date.now() - began).toBeLessThan(10_000)
  })

  test.each(['a link', 'a closed tab', 'a reload', 'signing out'])(
    'stores the last keystrokes before %s and offers them in the post list and on the new post page',
    async (how) => {
      const id = await begin(`Left by ${how}`)
      await page.keyboard.type('Half a sent')
      if (how === 'a link') await page.locator('.standing a').first().click()
      if (how === 'a reload') await page.reload()
      if (how === 'signing out') {
        await page.getByRole('button', { name: 'Sign out' }).click()
        await page.waitForURL('**/admin/login**')
      }
      if (how === 'a closed tab') await page.close({ runBeforeUnload: true })
      await isKept(id, 'Half a sent')
      await closeBrowser(cho)
      // A new context proves that the autosave is on the server, not only in browser storage.
      cho = await desk.sitDown(browser, 'cho')
      page = await cho.newPage()
      await page.goto(`${desk.url}/admin/posts`)
      await listed(`Left by ${how}`)
      await page.getByRole('link', { name: 'New post' }).click()
      await page.locator('#unsaved a', { hasText: `Left by ${how}` }).click()
      await page.waitForURL(`**/${id}`)
      expect(await page.locator('#body').inputValue()).toMatch(/^Half a sent\n?$/)
    },
  )

  test('restores the last keystroke after a reload', async () => {
    const id = await begin('Anew')
    await page.keyboard.type('One two')
    await told(page, 'Autosaved')
    await page.keyboard.type(' three')
    await page.reload()
    const body = page.locator('#body')
    await until(
      'the body is restored',
      30_000,
      async () => (await body.inputValue()).trim() === 'One two three',
    )
    await caretBehind(page, 'three')
    await page.keyboard.type(' four')
    await isKept(id, 'One two three four')
  })

  test('stores a long multibyte body when the page is left', async () => {
    const id = await begin('長い')
    const long = '書いている文章は決して失われません。'.repeat(900)
    await page.locator('#body').fill(long)
    await page.keyboard.type('終')
    await page.locator('.standing a').first().click()
    await isKept(id, `${long}終`)
  })

  test('sends the body even if the script is interrupted during unload, as in Firefox', async () => {
    const id = await begin('Stopped')
    await page.keyboard.type('To the end')
    await page.evaluate(`{
      const { fromEntries } = Object
      addEventListener('beforeunload', () => {
        Object.fromEntries = () => {
          Object.fromEntries = fromEntries
          throw new Error('stopped')
        }
      })
    }`)
    await page.goto('about:blank')
    await isKept(id, 'To the end')
  })

  test('uploads a body that exceeds the keepalive limit on the next page load', async () => {
    const id = await begin('Longest')
    const long = 'A very long text. '.repeat(8_000)
    await page.locator('#body').fill(long)
    await page.keyboard.type('End')
    await page.close({ runBeforeUnload: true })
    page = await cho.newPage()
    await page.goto(`${desk.url}/admin/posts`)
    await listed('Longest')
    await isKept(id, `${long}End`)
  })

  test('lists a post written offline once the connection returns', async () => {
    const id = await begin('In a tunnel')
    await cho.setOffline(true)
    await page.keyboard.type('Dark here')
    await told(page, 'Backed up in this browser')
    await page.close()
    await cho.setOffline(false)
    expect(await typedOf(id)).toEqual([])
    page = await cho.newPage()
    await page.goto(`${desk.url}/admin/posts/new`)
    await page.locator('#unsaved a', { hasText: 'In a tunnel' }).waitFor()
    await page.goto(`${desk.url}/admin/posts`)
    await listed('In a tunnel')
    await isKept(id, 'Dark here')
  })

  test('restores the latest of three unsaved sessions, and keeps all three in the history after a discard', async () => {
    const published = 'As published.\n'
    const post = await desk.post({ title: 'Visited', body: published, status: 'published' }, 'cho')
    for (const words of [' One.', ' Two.', ' Three.']) {
      await edit(post.id)
      await caretBehind(page, (await page.locator('#body').inputValue()).trimEnd())
      await page.keyboard.type(words)
      await page.goto('about:blank')
      await until(`${words} is autosaved`, 30_000, async () =>
        ((await typedOf(post.id))[0] ?? '').includes(words),
      )
    }
    await edit(post.id)
    expect(await page.locator('#body').inputValue()).toBe('As published. One. Two. Three.\n')
    expect(await page.locator('.unsaved-texts').count()).toBe(1)
    expect(await page.locator('.unsaved-texts').textContent()).toContain('not published yet')
    await page.locator('.unsaved-texts summary').click()
    // Only the body differs. The status and the seconds of the date must not appear as changes.
    expect(await page.locator('.unsaved-texts dt').count()).toBe(0)
    await keepPicture(page, 'unsaved-shown')
    await page.getByRole('button', { name: 'Discard changes' }).click()
    await page.waitForURL(/draft=saved/)
    expect(await page.locator('#body').inputValue()).toBe(published)
    await edit(post.id)
    expect(await page.locator('#body').inputValue()).toBe(published)
    expect(await page.locator('.unsaved-texts').count()).toBe(0)
    await page.goto(`${desk.url}/admin/posts/${post.id}/history`)
    const older = page.locator('#typed li')
    expect(await older.count()).toBe(3)
    await keepPicture(page, 'unsaved-history')
    await older.first().getByRole('link', { name: 'Continue editing' }).click()
    expect(await page.locator('#body').inputValue()).toBe('As published. One. Two. Three.\n')
    expect((await desk.now(post.id)).body).toBe(published)
  })

  test('lists every changed field in the diff', async () => {
    const post = await desk.post(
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
    await page.locator('#tags').fill('two, three')
    await page.locator('#summary').fill('Short')
    await page.getByLabel('Publish date').fill('2026-06-02T10:00')
    await told(page, 'Autosaved')
    await edit(post.id)
    const different = page.locator('.unsaved-texts details')
    await different.locator('summary').click()
    const names = await different.locator('dt').allTextContents()
    expect(names).toEqual(['Summary', 'URL slug', 'Date', 'Tags'])
    expect(await different.locator('del').allTextContents()).toContain('one')
    expect(await different.locator('ins').allTextContents()).toContain('three')
  })

  test('is cleared when the post is published just before leaving the page', async () => {
    const id = await begin('Saved and gone')
    await page.keyboard.type('All of it')
    await page.locator('#do-publish').click()
    await page.goto('about:blank')
    await until('the post is published', 30_000, async () => {
      return (await desk.blog.posts.read(id))?.status === 'published'
    })
    await page.goto(`${desk.url}/admin/posts`)
    await until('the autosave is cleared', 30_000, async () => (await typedOf(id)).length === 0)
    await edit(id)
    expect(await page.locator('.unsaved-texts').count()).toBe(0)
  })

  test('can be restored with Undo after it is discarded', async () => {
    await begin('Thrown')
    await page.keyboard.type('Dear me')
    await told(page, 'Autosaved')
    await page.reload()
    await page.getByRole('button', { name: 'Discard autosave' }).click()
    await page.getByText('Autosave discarded.').waitFor()
    expect(await page.locator('#unsaved li').count()).toBe(0)
    await page.getByRole('link', { name: 'Undo' }).click()
    await page.locator('#body').waitFor()
    expect((await page.locator('#body').inputValue()).trim()).toBe('Dear me')
  })
})
