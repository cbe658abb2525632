/** Tests the passkey script with Chromium's virtual authenticator. WebAuthn works on `localhost` without TLS. */

import { once } from 'node:events'

import { serve } from '@hono/node-server'
import { expect, onTestFinished, test } from 'vitest'

import { basePath } from '../support/base-path.ts'
import { freePort } from '../support/program.ts'
import { addAccount, openTestApp, testPassword } from '../support/test-app.ts'
import { withNewPage, hasBrowser, openBrowser } from './chromium.ts'

test.skipIf(!hasBrowser)(
  'a registered passkey signs the user in without a username or password',
  async () => {
    const port = await freePort()
    const url = `http://localhost:${port}${basePath}`
    const app = openTestApp({ publicUrl: url })
    await addAccount(app.blog, 'ana', 'author')
    const server = serve({ fetch: app.fetch, port, hostname: '127.0.0.1' })
    await once(server, 'listening')
    const browser = await openBrowser()
    onTestFinished(async () => {
      await browser.close()
      server.close()
    })

    await withNewPage(browser, { width: 390 }, async (page) => {
      const devtools = await page.context().newCDPSession(page)
      await devtools.send('WebAuthn.enable')
      const verifies = { hasResidentKey: true, hasUserVerification: true, isUserVerified: true }
      await devtools.send('WebAuthn.addVirtualAuthenticator', {
        options: { protocol: 'ctap2', transport: 'internal', ...verifies },
      })
      await page.goto(`${url}/admin/account`)
      await page.fill('#name', 'ana')
      await page.fill('#password', testPassword)
      await page.keyboard.press('Enter')
      await page.fill('#confirm', testPassword)
      await page.keyboard.press('Enter')
      await page.waitForURL(`${url}/admin/account?done=added`)

      await page.context().clearCookies()
      await page.goto(`${url}/admin/posts`)
      await page.getByRole('button', { name: 'Sign in with a passkey' }).press('Enter')
      await page.waitForURL(`${url}/admin/posts`)
      expect(await page.innerText('.who a')).toBe('Ana')
    })
  },
)
