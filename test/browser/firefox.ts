/**
 * Launches the system's Firefox with Puppeteer, because Playwright supports only its own patched build.
 *
 * `FIREFOX` sets the executable. The default is Debian's.
 */

import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import puppeteer, { type Browser } from 'puppeteer-core'

import type { BlogFixture } from './blog-fixture.ts'

const executablePath = process.env['FIREFOX'] ?? '/usr/bin/firefox-esr'

/** The Firefox tests are skipped when this is false. */
export const hasFirefox: boolean = existsSync(executablePath)
if (!hasFirefox) console.log(`skipped: no Firefox at ${executablePath} (set FIREFOX)`)

/** Without these, Firefox starts spare processes, and one for each site. */
const fewProcessesPrefs = { 'dom.ipc.processPrelaunch.enabled': false, 'fission.autostart': false }

/** External requests go to a proxy that drops every connection. */
export async function openFirefox(): Promise<Browser> {
  const proxy = createServer((socket) => socket.destroy()).unref()
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const { port } = proxy.address() as AddressInfo
  const browser = await puppeteer.launch({
    browser: 'firefox',
    executablePath,
    extraPrefsFirefox: {
      ...fewProcessesPrefs,
      'network.proxy.type': 1,
      'network.proxy.http': '127.0.0.1',
      'network.proxy.http_port': port,
      'network.proxy.ssl': '127.0.0.1',
      'network.proxy.ssl_port': port,
      'network.proxy.no_proxies_on': '127.0.0.1',
      // Let pages write to the clipboard, which is private to this browser instance.
      'dom.events.testing.asyncClipboard': true,
    },
  })
  browser.once('disconnected', () => proxy.close())
  return browser
}

/** @param name - the account to sign in as; omit it for an anonymous reader. */
export async function switchUser(
  browser: Browser,
  fixture: BlogFixture,
  name?: string,
): Promise<void> {
  await browser.deleteCookie(...(await browser.cookies()))
  const account = name === undefined ? undefined : await fixture.blog.authors.read(name)
  if (account === undefined) return
  const { token } = await fixture.blog.sessions.start(account, { agent: 'a browser of tests' })
  await browser.setCookie({ name: 'ringpost_session', value: token, domain: '127.0.0.1' })
}
