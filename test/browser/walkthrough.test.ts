/**
 * A walkthrough of a new installation of the built server with a mock Akismet. The author, readers and spammers use
 * separate browser contexts.
 *
 *     setup link ─▶ import, posts ─▶ read, search ─▶ comment (with and without JavaScript) ─▶ preview, edit
 *       ─▶ queue: approve, spam, not spam, bulk actions, undo ─▶ Akismet reports ─▶ sign out
 */

import { join } from 'node:path'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'

import { openArchive } from '../../src/import-export/export/archive-reader.ts'
import { rightKey, spamAuthor, startAkismet } from '../support/mock-akismet.ts'
import type { MockAkismet } from '../support/mock-akismet.ts'
import { findHtmlErrors } from '../support/validate-html.ts'
import {
  createPost,
  createToken,
  freshFolder,
  serve,
  until,
  type RunningServer,
} from '../support/program.ts'
import { isFullRun, variants } from '../support/rounds.ts'
import {
  withNewPage,
  axeViolations,
  hasBrowser,
  saveScreenshot,
  collectPageProblems,
  openBrowser,
  measureOverflow,
  measureZoomedOverflow,
} from './chromium.ts'

const password = 'seven quiet herons at dawn'
const slug = 'eventual-consistency'
const timeoutMs = 60_000

interface Walkthrough {
  readonly server: RunningServer
  readonly akismet: MockAkismet
  readonly width: number
}

/** Checks the current page for overflow, axe violations and invalid HTML. */
async function auditPage(page: Page, width: number, name: string): Promise<void> {
  await saveScreenshot(page, `walk-${name}-${width}`)
  expect(await measureOverflow(page), `${name} overflows`).toBeLessThanOrEqual(0)
  await page.setViewportSize({ width: 320, height: 900 })
  expect(await measureOverflow(page), `${name} overflows at 320 px`).toBeLessThanOrEqual(0)
  await page.setViewportSize({ width, height: 900 })
  const enlarged = await measureZoomedOverflow(page)
  expect(enlarged, `${name} overflows at 200% font size`).toBeLessThanOrEqual(0)
  expect(await axeViolations(page), name).toEqual([])
  // Validate the raw response, because the browser repairs invalid markup.
  const html = await (await page.request.get(page.url())).text()
  expect(await findHtmlErrors(html), name).toEqual([])
}

async function setUp(page: Page, { server, width }: Walkthrough): Promise<void> {
  const link = /^Set up {2}(\S+)$/m.exec(server.stdout())?.[1]
  expect(link, 'the link is printed').toBeDefined()
  expect(server.stdout(), 'the links come first').toMatch(/^Pages .*\nSet up [^]*^Riak /m)
  await page.goto(link!)
  await auditPage(page, width, '01-set-up')
  const borders = await page.evaluate<string[]>(
    "['title', 'email'].map((name) => getComputedStyle(document.getElementsByName(name)[0]).borderTopWidth)",
  )
  expect(borders).toEqual(['1px', '1px'])
  await page.fill('[name=title]', 'Ring of Keys')
  await page.fill('[name=email]', 'vilem@example.org')
  await page.fill('[name=name]', 'vilem')
  await page.fill('[name=password]', password)
  await page.fill('[name=again]', 'something else')
  await page.click('button.strong')
  // The form keeps its values after a validation error.
  expect(await page.inputValue('[name=name]')).toBe('vilem')
  expect(await page.inputValue('[name=title]')).toBe('Ring of Keys')
  await page.fill('[name=password]', password)
  await page.fill('[name=again]', password)
  await page.click('button.strong')
  await page.locator('.who button').waitFor({ state: 'attached' })
  await auditPage(page, width, '02-signed-in')
  await page.goto(link!)
  await page.getByRole('heading', { name: 'This setup link is not valid' }).waitFor()
}

/** Uploads a Markdown file, which a child process imports, then downloads an export. */
async function importAndExport(page: Page, { server, width }: Walkthrough): Promise<void> {
  await page.goto(`${server.url}/admin/import`)
  const text = '---\ntitle: An older post\ndate: 2019-05-04\n---\nFrom another *blog*.\n'
  const file = { name: 'older.md', mimeType: 'text/markdown', buffer: Buffer.from(text) }
  await page.setInputFiles('#file', file)
  await page.getByRole('button', { name: 'Import', exact: true }).click()
  await page.locator('[data-state=done]').waitFor({ timeout: timeoutMs })
  // The import result persists across reloads.
  await page.reload()
  await page.getByText('older.md has been imported. 1 new post.').waitFor()
  await auditPage(page, width, '02-imported')
  const download = page.waitForEvent('download', { timeout: timeoutMs })
  await page.getByRole('button', { name: 'Download' }).click()
  const archive = await openArchive(await (await download).path())
  expect(await archive.read('posts/2019-05-04-older/index.md')).toBeDefined()
  await archive.close()
}

async function publish(server: RunningServer): Promise<void> {
  const token = await createToken(server.env)
  const posts = [
    {
      title: 'Eventual consistency',
      slug,
      tags: ['riak', 'theory'],
      body: 'Replicas **converge**. They are given time.\n\n```js\nmerge(a, b) // either order\n```',
    },
    { title: 'On siblings', slug: 'on-siblings', tags: ['riak'], body: 'Two values, both kept.' },
  ]
  for (const [n, post] of posts.entries()) {
    const publishedAt = `2024-03-0${n + 1}T08:00:00Z`
    await createPost(server.url, token, { ...post, publishedAt })
  }
}

async function readAndSearch(page: Page, { server }: Walkthrough): Promise<void> {
  await page.goto(server.url)
  await page.getByRole('link', { name: 'Eventual consistency', exact: true }).first().click()
  await page.getByRole('heading', { level: 1, name: 'Eventual consistency' }).waitFor()
  // New posts are indexed in the background.
  await until('a misspelled query finds the post', timeoutMs, async () => {
    await page.goto(`${server.url}/search`)
    await page.fill('input[name=q]', 'convrege')
    await page.keyboard.press('Enter')
    await page.waitForURL(/\/search\?q=/)
    return (await page.locator('main mark').count()) > 0
  })
  await page.getByRole('link', { name: 'Eventual consistency', exact: true }).first().click()
  await page.waitForURL(`${server.url}/posts/${slug}`)
}

/** Types the end of the text slowly enough to pass the anti-spam minimum time check. */
async function type(page: Page, text: string): Promise<void> {
  await page.fill('#body', text.slice(0, -4))
  await page.keyboard.type(text.slice(-4), { delay: 1_000 })
}

async function commentWithScript(page: Page, { server, width }: Walkthrough): Promise<void> {
  const { errors } = collectPageProblems(page, server.url)
  await page.goto(`${server.url}/posts/${slug}`)
  await page.fill('#author', 'Ada')
  await type(page, 'A comment *with* a script, typed by hand.')
  await page.locator('.respond button[type=submit]:not([name])').first().click()
  const ownComment = page.locator('.comment', { hasText: 'typed by hand' })
  await ownComment.waitFor()
  expect(await page.locator('#comments').textContent()).not.toContain('held for moderation')
  await auditPage(page, width, '06-comment-shown')

  await ownComment.getByRole('link', { name: /^Edit/ }).click()
  await auditPage(page, width, '07-comment-edit')
  await type(page, 'A comment *with* a script, and mended.')
  await page.click('button[name=preview]')
  expect(await page.locator('.preview em').textContent()).toBe('with')
  await page.locator('.respond button[type=submit]:not([name])').first().click()
  await page.locator('.comment', { hasText: 'and mended' }).waitFor()
  expect(errors).toEqual([])
}

function fakeIpAddress(name: string): string {
  return `203.0.113.${name.charCodeAt(0)}`
}

async function commentWithoutScript(
  browser: Browser,
  { server, width }: Walkthrough,
  comments: readonly { readonly author: string; readonly body: string }[],
): Promise<void> {
  await withNewPage(browser, { width, javaScriptEnabled: false }, async (page) => {
    for (const { author, body } of comments) {
      // Give each commenter a different IP address. The rate limit allows five comments, then one every 20 s.
      await page.setExtraHTTPHeaders({ 'x-forwarded-for': fakeIpAddress(author) })
      await page.context().clearCookies()
      await page.goto(`${server.url}/posts/${slug}`)
      await page.fill('#author', author)
      await page.fill('#body', body)
      await page.click('button[name=preview]')
      expect(await page.inputValue('#body')).toBe(body)
      expect(await page.locator('.preview').textContent()).toContain(body)
      await page.locator('.respond button[type=submit]:not([name])').first().click()
      const notice = page.locator('#comment-notice')
      // Spammers get the same notice as everyone else.
      expect(await notice.textContent()).toContain('held for moderation')
      expect(await notice.textContent()).toContain(body)
      expect(page.url()).toContain('#comment-notice')
      await saveScreenshot(page, `walk-08-held-${width}`)
    }
  })
}

/** Returns the comments section as an anonymous reader sees it. */
async function fetchComments(server: RunningServer): Promise<string> {
  const html = await (await fetch(`${server.url}/posts/${slug}`)).text()
  return /<section id="comments"[\s\S]*?<\/section>/.exec(html)?.[0] ?? ''
}

async function signIn(page: Page, walkthrough: Walkthrough): Promise<void> {
  const { server, width } = walkthrough
  await page.goto(`${server.url}/admin/comments`)
  expect(page.url()).toContain('/admin/login?next=')
  await page.fill('[name=name]', 'vilem')
  await page.fill('[name=password]', 'not the password')
  await page.click('button.strong')
  await page.getByRole('alert').waitFor()
  expect(await page.inputValue('[name=name]')).toBe('vilem')
  await auditPage(page, width, '09-login-refused')
  await page.fill('[name=password]', password)
  await page.click('button.strong')
  await page.waitForURL(`${server.url}/admin/comments`)
}

const queueUrl = (server: RunningServer, status: string): string =>
  `${server.url}/admin/comments?status=${status}`

async function decide(page: Page, button: string, author: string): Promise<void> {
  await page.getByRole('button', { name: `${button}: comment by ${author}` }).click()
  await page.getByRole('status').first().waitFor()
}

async function moderate(page: Page, browser: Browser, walkthrough: Walkthrough): Promise<void> {
  const { server, akismet, width } = walkthrough
  await page.goto(queueUrl(server, 'pending'))
  await auditPage(page, width, '10-queue')
  await decide(page, 'Approve', 'Grace')
  // In CI, the bulk approval below shows the same notice.
  if (isFullRun) await auditPage(page, width, '11-approved')
  expect(await fetchComments(server)).toContain('without any script')

  await page.goto(queueUrl(server, 'spam'))
  await auditPage(page, width, '12-spam')
  await decide(page, 'Not spam', spamAuthor)
  expect(await fetchComments(server)).toContain('Cheap pills')
  await until('Akismet receives the ham report', timeoutMs, () => {
    return akismet
      .callsOf('submit-ham')
      .some((call) => call.fields['comment_author'] === spamAuthor)
  })

  await page.goto(queueUrl(server, 'approved'))
  await decide(page, 'Spam', 'Grace')
  expect(await fetchComments(server)).not.toContain('without any script')
  await until('Akismet receives the spam report', timeoutMs, () => {
    return akismet.callsOf('submit-spam').some((call) => call.fields['comment_author'] === 'Grace')
  })
  await moderateInBulk(page, browser, walkthrough)
}

async function moderateInBulk(
  page: Page,
  browser: Browser,
  walkthrough: Walkthrough,
): Promise<void> {
  const { server, width } = walkthrough
  const comments = ['Barbara', 'Edsger'].map((author) => ({
    author,
    body: `A remark of ${author}`,
  }))
  await commentWithoutScript(browser, walkthrough, comments)
  await page.goto(queueUrl(server, 'pending'))
  for (const name of ['Barbara', 'Edsger']) {
    await page.getByRole('checkbox', { name: `Select comment by ${name}` }).check()
  }
  await page.getByRole('button', { name: 'Approve: selected comments' }).first().click()
  await page.getByRole('status').first().waitFor()
  await auditPage(page, width, '13-many-approved')
  expect(await fetchComments(server)).toContain('A remark of Barbara')
  expect(await fetchComments(server)).toContain('A remark of Edsger')
  await page.getByRole('button', { name: 'Undo' }).click()
  await page.getByText('Undone').waitFor()
  expect(await fetchComments(server)).not.toContain('A remark of Barbara')
}

/** In CI, `admin-languages`, `media` and `long-words.test.ts` audit the last four, and the import step `import`. */
const adminPages = variants(5, [
  '/conflicts',
  '/people',
  '/tokens',
  '/cluster',
  '/settings',
  '/import',
  '',
  '/posts',
  '/media',
  '/account',
])

async function auditRemainingPages(page: Page, { server, width }: Walkthrough): Promise<void> {
  const adminPaths = adminPages.map((path) => `/admin${path}`)
  for (const path of [...adminPaths, '/api/docs', ...variants(1, [`/posts/${slug}`, '/'])]) {
    await page.goto(server.url + path)
    await auditPage(page, width, `14-signed-in${path.replaceAll('/', '-')}`)
  }
  await page.goto(`${server.url}/admin`)
  if (await page.isVisible('.menu-toggle')) await page.click('.menu-toggle summary')
  await page.getByRole('button', { name: 'Sign out' }).click()
  await page.goto(`${server.url}/admin/comments`)
  expect(page.url()).toContain('/admin/login')
  await auditPage(page, width, '15-login')
}

describe.skipIf(!hasBrowser)('walkthrough of a new blog', () => {
  let browser: Browser
  let folder: ReturnType<typeof freshFolder>
  let akismet: MockAkismet
  let server: RunningServer
  let moderator: BrowserContext | undefined

  beforeAll(async () => {
    browser = await openBrowser()
  })
  afterAll(() => browser.close())

  beforeEach(async () => {
    folder = freshFolder('walk')
    akismet = await startAkismet()
    server = await serve({
      RINGPOST_DATA: join(folder.path, 'data'),
      AKISMET_KEY: rightKey,
      AKISMET_URL: akismet.url,
      TRUST_PROXY: '1',
    })
  })
  afterEach(async () => {
    await moderator?.close()
    await server.kill('SIGTERM')
    await akismet.close()
    folder.remove()
  })

  test.each(variants(1, [1280, 320]))(
    'completes setup, import, search, commenting and moderation at %d px',
    async (width) => {
      const walkthrough: Walkthrough = { server, akismet, width }
      const viewport = { width, height: 900 }
      moderator = await browser.newContext({ viewport })
      const page = await moderator.newPage()
      await setUp(page, walkthrough)
      await importAndExport(page, walkthrough)
      await publish(server)

      await withNewPage(browser, { width }, async (reader) => {
        await readAndSearch(reader, walkthrough)
        await commentWithScript(reader, walkthrough)
      })
      await commentWithoutScript(browser, walkthrough, [
        { author: 'Grace', body: 'I came without any script' },
        { author: spamAuthor, body: 'Cheap pills' },
      ])
      const commentsHtml = await fetchComments(server)
      expect(commentsHtml).toContain('and mended')
      expect(commentsHtml).not.toContain('without any script')
      expect(commentsHtml).not.toContain('Cheap pills')

      await page.context().clearCookies()
      await signIn(page, walkthrough)
      await moderate(page, browser, walkthrough)
      await auditRemainingPages(page, walkthrough)
    },
  )
})
