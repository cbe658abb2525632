/**
 * Launches the system's Firefox with Puppeteer, because Playwright supports only its own patched build.
 *
 * `FIREFOX` sets the executable. The default is Debian's.
 */

import { existsSync } from 'node:fs'
import puppeteer, { type Browser, type Page } from 'puppeteer-core'

import type { BlogFixture } from './blog-fixture.ts'

const executablePath = process.env['FIREFOX'] ?? '/usr/bin/firefox-esr'

/** The Firefox tests are skipped when this is false. */
export const hasFirefox: boolean = existsSync(executablePath)
if (!hasFirefox) console.log(`skipped: no Firefox at ${executablePath} (set FIREFOX)`)

/** Blocks external requests by sending them to a proxy that does not exist. */
const offlinePrefs = {
  'network.proxy.type': 1,
  'network.proxy.http': '127.0.0.1',
  'network.proxy.http_port': 9,
  'network.proxy.ssl': '127.0.0.1',
  'network.proxy.ssl_port': 9,
  'network.proxy.no_proxies_on': '127.0.0.1',
}

export function openFirefox(): Promise<Browser> {
  return puppeteer.launch({
    browser: 'firefox',
    executablePath,
    // Let pages write to the clipboard, which is private to this browser instance.
    extraPrefsFirefox: { ...offlinePrefs, 'dom.events.testing.asyncClipboard': true },
  })
}

/** Opens a page in a new browser context. @param name - the account to sign in as; omit it for an anonymous reader. */
export async function openWindow(
  browser: Browser,
  fixture: BlogFixture,
  name?: string,
): Promise<Page> {
  const context = await browser.createBrowserContext()
  const account = name === undefined ? undefined : await fixture.blog.authors.read(name)
  if (account !== undefined) {
    const { token } = await fixture.blog.sessions.start(account, { agent: 'a browser of tests' })
    await context.setCookie({ name: 'ringpost_session', value: token, domain: '127.0.0.1' })
  }
  const page = await context.newPage()
  await page.setViewport({ width: 1280, height: 900 })
  return page
}
