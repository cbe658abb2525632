/**
 * Counts the clicks or taps that a new blogger needs for common tasks, starting from the dashboard.
 * Focusing a field counts as a click; typing does not.
 */

import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'

import {
  hasBrowser,
  saveScreenshot,
  collectPageProblems,
  openBrowser,
  measureOverflow,
} from './chromium.ts'
import { variants } from '../support/rounds.ts'
import { startBlogFixture, waitForSaveStatus, type BlogFixture } from './blog-fixture.ts'
import { runTasksWithoutScript } from './without-script.ts'

const expectedClicks = new Map([
  ['Publish a post with an image', 4],
  ['Correct a published post', 3],
  ['Schedule a post', 4],
  ['Restore an earlier version', 3],
  ['Change the accent colour', 3],
  ['Add a page to the menu', 2],
  ['Invite a second author', 3],
  ['Approve a comment', 2],
  ['Reply to a comment', 3],
  ['Import a WordPress blog', 3],
])

const picture = {
  name: 'pier.png',
  mimeType: 'image/png',
  buffer: Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
    'base64',
  ),
}

interface TaskContext {
  readonly page: Page
  readonly fixture: BlogFixture
  /** Clicks or taps the target. */
  press(target: Locator | string): Promise<void>
  /** Clicks or taps the target and selects `file` in the file dialog. */
  choose(target: Locator, file: typeof picture): Promise<void>
}

const button = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true })
const link = (page: Page, name: string): Locator => page.getByRole('link', { name, exact: true })

const tasks: Readonly<Record<string, (context: TaskContext) => Promise<void>>> = {
  async 'Publish a post with an image'({ page, press, choose }) {
    await press('New post')
    await page.waitForURL(/posts\/[0-9A-Z]{26}/)
    await page.locator('.tools').waitFor()
    await page.keyboard.type('At the pier')
    await page.keyboard.press('Enter')
    await page.keyboard.type('It rained.')
    await choose(button(page, 'Image'), picture)
    await page.locator('#body img[src]').waitFor()
    await press(button(page, 'Publish').first())
    await press(button(page, 'Publish now'))
    await link(page, 'View post').first().waitFor()
  },
  async 'Correct a published post'({ page, fixture, press }) {
    const { slug } = await fixture.post({ title: 'Wether', body: '    code', status: 'published' })
    await page.goto(`${fixture.url}/posts/${slug}`)
    await press('Edit')
    await press(page.locator('#title'))
    await page.keyboard.press('Control+a')
    await page.keyboard.type('Weather')
    await press(button(page, 'Update').first())
    await waitForSaveStatus(page, 'Your changes are live')
  },
  async 'Schedule a post'({ page, press }) {
    await press('New post')
    await page.locator('.tools').waitFor()
    await page.keyboard.type('Tomorrow')
    const dateField = page.getByLabel('Publish date')
    await press(dateField)
    await dateField.fill(`${new Date(Date.now() + 86_400_000).toISOString().slice(0, 10)}T09:30`)
    await press(button(page, 'Schedule').first())
    await press(page.locator('#confirm'))
    await page.locator('.status-badge.scheduled').waitFor()
  },
  async 'Restore an earlier version'({ page, fixture, press }) {
    const post = await fixture.post({ title: 'Twice', body: 'First words.' })
    await fixture.change(post, { body: 'Worse words.' }, 'ann')
    await page.goto(`${fixture.url}/admin/posts/${post.id}`)
    await press('History')
    await press(page.getByRole('link', { name: /^Restore/ }).last())
    await press(button(page, 'Restore this revision'))
    await page.getByText('Revision restored.').waitFor()
  },
  async 'Change the accent colour'({ page, press }) {
    await press(page.locator('main').getByRole('link', { name: 'Appearance' }))
    const colour = page.locator('#accent')
    await press(colour)
    await colour.fill('#0a6b4f')
    await press(button(page, 'Save'))
    await page.getByText('Appearance saved.').waitFor()
  },
  async 'Add a page to the menu'({ page, fixture, press }) {
    await fixture.post({ title: 'Now', kind: 'page', body: 'x', status: 'published' })
    await page.goto(`${fixture.url}/pages/now`)
    await press('Edit')
    await press(page.getByRole('switch', { name: 'Show in menu' }))
    await page.locator('#in-menu[aria-checked=true]').waitFor()
    await page.goto(fixture.url)
    await page.getByRole('navigation', { name: 'Site' }).getByText('Now').waitFor()
  },
  async 'Invite a second author'({ page, press }) {
    await press(page.locator('main').getByRole('link', { name: 'Users' }))
    await press(page.locator('main').getByLabel('Name'))
    await page.keyboard.type('dee')
    await press(button(page, 'Invite'))
    await page.locator('.copied').waitFor()
  },
  async 'Approve a comment'({ page, fixture, press }) {
    await commentOn(fixture, 'Held')
    const alert = page.getByRole('link', { name: /^Comments awaiting/ })
    // The count is cached for a few seconds.
    await expect.poll(() => page.reload().then(() => alert.count()), { timeout: 30_000 }).toBe(1)
    await press(alert)
    await press(page.getByRole('button', { name: /^Approve: comment by Sanna/ }).first())
    await page.getByText('Undo').waitFor()
  },
  async 'Reply to a comment'({ page, fixture, press }) {
    await commentOn(fixture, 'Asked', 'approved')
    await press(page.locator('.numbers div', { hasText: 'Comments' }).getByRole('link'))
    await press(page.getByRole('link', { name: 'Reply' }).first())
    await page.locator('#body:focus').waitFor()
    await page.keyboard.type('Yes, it did.')
    await press(button(page, 'Post comment'))
    await page.locator('.queued', { hasText: 'Yes, it did.' }).waitFor()
  },
  async 'Import a WordPress blog'({ page, press, choose }) {
    await press(page.locator('main').getByRole('link', { name: 'Import' }))
    const file = { ...picture, name: 'wordpress.xml', mimeType: 'text/xml' }
    await choose(page.locator('#file'), file)
    await press(button(page, 'Import'))
    await page.locator('[data-state]').waitFor()
  },
}

async function commentOn(fixture: BlogFixture, title: string, verdict = 'pending'): Promise<void> {
  const { id } = await fixture.post({ title, body: 'x', status: 'published' })
  const comment = { author: 'Sanna', body: 'Did it rain?' }
  await fixture.blog.comments.add(id, comment, {
    verdict: verdict === 'pending' ? verdict : 'approved',
  })
}

describe.skipIf(!hasBrowser)('a new blogger', () => {
  let browser: Browser
  let fixture: BlogFixture

  beforeAll(async () => {
    browser = await openBrowser()
  })
  beforeEach(async () => {
    let importedFile: string | undefined
    const imports = {
      last: () =>
        importedFile === undefined
          ? undefined
          : { file: importedFile, state: 'done' as const, lines: ['1 new post.'] },
      begin: ({ name }: { readonly name: string }) => {
        importedFile = name
        return Promise.resolve()
      },
    }
    fixture = await startBlogFixture({ imports })
    onTestFinished(fixture.stop)
    const eva = { name: 'eva', role: 'admin', password: 'a good long password', displayName: 'Eva' }
    await fixture.blog.authors.add({ ...eva, role: 'admin' }, 'tests')
  })
  afterAll(() => browser.close())

  const inputModes: readonly (readonly [string, object])[] = [
    ['touch', { width: 390, hasTouch: true, isMobile: true }],
    ['mouse', { width: 1280 }],
  ]
  test.each(variants(1, inputModes))(
    'completes ten common tasks by %s in the expected number of clicks',
    async (inputMode, view) => {
      const page = await fixture.openTab(browser, 'eva', view)
      page.setDefaultTimeout(60_000)
      const { errors } = collectPageProblems(page, fixture.url)
      const counted = new Map<string, number>()
      for (const [name, task] of Object.entries(tasks)) {
        let clicks = 0
        const press = async (target: Locator | string): Promise<void> => {
          clicks += 1
          const locator = typeof target === 'string' ? link(page, target).first() : target
          await (inputMode === 'touch' ? locator.tap() : locator.click())
        }
        const choose = async (target: Locator, file: typeof picture): Promise<void> => {
          const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(target)])
          await chooser.setFiles(file)
        }
        await page.goto(`${fixture.url}/admin`)
        await task({ page, fixture, press, choose })
        expect(await measureOverflow(page), name).toBe(0)
        expect(errors, name).toEqual([])
        await saveScreenshot(page, `task-${name}-${inputMode}`)
        counted.set(name, clicks)
      }
      expect(counted).toEqual(expectedClicks)
    },
  )

  test('can write, moderate and change the appearance without JavaScript', () =>
    runTasksWithoutScript(browser, fixture, { name: 'eva', picture }))
})
