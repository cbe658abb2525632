/**
 * A blog on a LAN, served over plain HTTP from a host name other than localhost. In this insecure context, browsers
 * omit `Sec-Fetch-Site` and disable `Secure` cookies, the Clipboard API and Web Locks. The tests cover setup,
 * invitations, comments and CSRF protection.
 *
 * A browser resolver rule maps the host names to 127.0.0.1, so no request leaves this machine.
 */

import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { basePath } from '../support/base-path.ts'
import { png } from '../support/files.ts'
import { freshFolder, serve, until, type RunningServer } from '../support/program.ts'
import { hasBrowser, openBrowser } from './chromium.ts'
import { switchMode } from './editor-body.ts'

const password = 'seven quiet herons at dawn'
const names = ['blog.test', 'pictures.test', 'elsewhere.test']

/** Serves an image, and pages that automatically submit a cross-origin form. */
async function startThirdPartyServer(): Promise<{ server: Server; port: number }> {
  const server = createServer((request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'http://neighbour')
    if (pathname === '/red.png') {
      response.writeHead(200, { 'content-type': 'image/png' }).end(png)
      return
    }
    const policy = searchParams.get('policy') ?? ''
    const fields = [...new URLSearchParams(searchParams.get('fields') ?? '')]
      .map(([name, value]) => `<input name="${name}" value="${value}">`)
      .join('')
    const form = `<form method="post" action="${searchParams.get('to') ?? ''}">${fields}</form>`
    const page = `<!doctype html>${form}<script>document.forms[0].submit()</script>`
    const isFramed = searchParams.has('sandboxed')
    const frame = `<iframe sandbox="allow-scripts allow-forms" srcdoc='${page}'></iframe>`
    response
      .writeHead(200, {
        'content-type': 'text/html',
        ...(policy === '' ? {} : { 'referrer-policy': policy }),
      })
      .end(isFramed ? `<!doctype html>${frame}` : page)
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return { server, port: (server.address() as AddressInfo).port }
}

/** Returns the status of the next POST. For a frame, the browser may report it only on the console. */
async function statusOfPost(page: Page): Promise<number> {
  const statusPattern = /responded with a status of (\d+)/
  const response = page.waitForResponse((each) => each.request().method() === 'POST')
  const line = page.waitForEvent('console', (each) => statusPattern.test(each.text()))
  return Promise.race([
    response.then((each) => each.status()),
    line.then((each) => Number(statusPattern.exec(each.text())?.[1])),
  ])
}

describe.skipIf(!hasBrowser)('plain HTTP on a LAN host name', () => {
  const folder = freshFolder('plain-http')
  let browser: Browser
  let server: RunningServer
  let thirdParty: Awaited<ReturnType<typeof startThirdPartyServer>>
  let owner: BrowserContext
  let page: Page
  let blog = ''

  beforeAll(async () => {
    const rules = names.map((name) => `MAP ${name} 127.0.0.1`).join(', ')
    browser = await openBrowser([`--host-resolver-rules=${rules}, MAP * ~NOTFOUND`])
    thirdParty = await startThirdPartyServer()
    server = await serve({ RINGPOST_DATA: join(folder.path, 'data') })
    blog = `http://blog.test:${new URL(server.url).port}${basePath}`
    owner = await browser.newContext()
    page = await owner.newPage()
  }, 120_000)
  afterAll(async () => {
    await browser.close()
    thirdParty.server.close()
    await server.kill('SIGTERM')
    folder.remove()
  })

  /** Rewrites a generated link to use the LAN host name. */
  const toLanUrl = (link: string): string => {
    const { pathname, search } = new URL(link)
    return new URL(pathname + search, blog).href
  }
  const submit = (formPage: Page): Promise<void> =>
    formPage.locator('main button.strong').first().click()

  test('the owner can complete setup, change settings and publish a post with images', async () => {
    await page.goto(toLanUrl(/^Set up {2}(\S+)$/m.exec(server.stdout())?.[1] ?? ''))
    await page.fill('[name=title]', 'Harbour Notes')
    await page.fill('[name=name]', 'runa')
    await page.fill('[name=password]', password)
    await page.fill('[name=again]', password)
    await submit(page)
    await page.getByRole('button', { name: 'Sign out' }).waitFor()

    await page.goto(`${blog}/admin/settings`)
    await page.fill('[name=tagline]', 'Boats and weather')
    await submit(page)
    await page.getByRole('status').first().waitFor()

    await page.goto(`${blog}/admin/media`)
    await page.setInputFiles('#file', {
      name: 'pier.png',
      mimeType: 'image/png',
      buffer: Buffer.from(png),
    })
    const markdown = await page.locator('input.copied').first().inputValue()
    await page.goto(`${blog}/admin/posts/new`)
    await page.fill('#title', 'The pier at low tide')
    const externalUrl = `http://pictures.test:${thirdParty.port}/red.png`
    await switchMode(page)
    await page.fill('#body', `Ropes.\n\n${markdown}\n\nAnd a buoy.\n\n![a buoy](${externalUrl})\n`)
    await page.locator('#do-publish').click()
    await page.locator('#confirm').click()
    await page.getByText('Published').first().waitFor()

    await page.goto(`${blog}/posts/the-pier-at-low-tide`)
    await until('both images are loaded', 10_000, async () => {
      const widths = await page.evaluate('[...document.images].map((each) => each.naturalWidth)')
      return JSON.stringify(widths) === '[2,2]'
    })
  }, 120_000)

  test('an invitation link warns about the host mismatch and lets a second author join', async () => {
    await page.goto(`${blog}/admin/people`)
    await page.fill('#name', 'odd')
    await submit(page)
    await page.getByText(`you are using ${blog}`).waitFor()
    await page.getByRole('button', { name: 'Copy' }).click()
    await page.getByRole('button', { name: 'Copied' }).waitFor()
    const link = await page.locator('#link').inputValue()
    // Forms must also work on the page that displays the one-time link.
    await page.getByText('Manage odd').first().click()
    await page.getByRole('button', { name: /^Sign out everywhere/ }).click()
    await page.getByText('signed out everywhere').waitFor()

    const second = await browser.newContext()
    const otherPage = await second.newPage()
    await otherPage.goto(toLanUrl(link))
    await otherPage.getByRole('heading', { name: 'This link is no longer valid' }).waitFor()
    await page.getByText('Manage odd').first().click()
    await page.getByRole('button', { name: /^New invitation link/ }).click()
    await otherPage.goto(toLanUrl(await page.locator('#link').inputValue()))
    await otherPage.fill('[name=password]', password)
    await otherPage.fill('[name=again]', password)
    await submit(otherPage)
    await otherPage.getByRole('button', { name: 'Sign out' }).waitFor()
    await second.close()
  }, 120_000)

  test('a reader can comment and the owner can approve the comment', async () => {
    const reader = await browser.newContext()
    const otherPage = await reader.newPage()
    await otherPage.goto(`${blog}/posts/the-pier-at-low-tide`)
    await otherPage.fill('#author', 'Sanna')
    await otherPage.fill('#body', 'The buoy has been green since May.')
    await otherPage.locator('.respond button[type=submit]:not([name])').first().click()
    await otherPage.locator('#comment-notice', { hasText: 'held for moderation' }).waitFor()

    await page.goto(`${blog}/admin/comments`)
    await page.getByRole('button', { name: 'Approve: comment by Sanna' }).click()
    await page.getByRole('status').first().waitFor()
    await otherPage.goto(`${blog}/posts/the-pier-at-low-tide`)
    await otherPage.locator('.comment', { hasText: 'green since May' }).waitFor()
    await reader.close()
  }, 120_000)

  describe('rejects a forged form submission from', () => {
    const comment = { author: 'Nobody', body: 'Forged words', slug: 'the-pier-at-low-tide' }
    test.each([
      ['another site', 'elsewhere.test', ''],
      ['another site with no-referrer', 'elsewhere.test', '&policy=no-referrer'],
      ['another port on the same host', 'blog.test', ''],
      ['another port with no-referrer', 'blog.test', '&policy=no-referrer'],
      ['a sandboxed frame', 'blog.test', '&sandboxed'],
    ])(
      '%s',
      async (_from, host, extraQuery) => {
        for (const [path, fields] of [
          ['/admin/settings', { tagline: 'Forged words' }],
          ['/posts/the-pier-at-low-tide/comments', comment],
        ] as const) {
          const forger = await owner.newPage()
          const status = statusOfPost(forger)
          const query = `to=${encodeURIComponent(blog + path)}&fields=${encodeURIComponent(new URLSearchParams(fields).toString())}`
          await forger.goto(`http://${host}:${thirdParty.port}/?${query}${extraQuery}`)
          expect([path, await status]).toEqual([path, 403])
          await forger.close()
        }
        await page.goto(`${blog}/admin/settings`)
        expect(await page.inputValue('[name=tagline]')).toBe('Boats and weather')
      },
      60_000,
    )
  })
})
