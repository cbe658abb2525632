import { beforeEach, describe, expect, test } from 'vitest'

import { findHtmlErrors } from '../../../../support/validate-html.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

let app: TestApp
let session: { readonly cookie: string }

beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ann', 'admin')
  session = await startSession(app.blog, 'ann')
})

const send = (fields: Record<string, string>): Promise<Response> =>
  app.form('/admin/sites', fields, { ...session, 'sec-fetch-site': 'same-origin' })

describe('the sites page', () => {
  test('adds a site from a URL without a scheme, and removes it', async () => {
    const added = await send({ do: 'add', name: 'garden', url: 'garden.example' })
    const html = await added.text()
    expect(added.status).toBe(200)
    expect(html).toContain('garden will be available at https://garden.example')
    expect(await findHtmlErrors(html)).toEqual([])
    expect(await app.blog.otherSites.list()).toEqual([
      { name: 'garden', url: 'https://garden.example' },
    ])

    const removed = await send({ do: 'remove', name: 'garden' })
    expect([removed.status, removed.headers.get('location')]).toEqual([
      303,
      '/admin/sites?done=remove',
    ])
    const after = await (await app.get('/admin/sites?done=remove', session)).text()
    expect(after).toContain('Its content has not been deleted')
    expect(after).toContain('No additional sites yet')
    expect((await send({ do: 'remove', name: 'garden' })).status).toBe(422)
  })

  test('defaults to the primary site’s scheme', async () => {
    app = openTestApp({ publicUrl: 'http://blog.localhost:3000' })
    await addAccount(app.blog, 'ann', 'admin')
    session = await startSession(app.blog, 'ann')
    const added = await send({ do: 'add', name: 'garden', url: 'garden.localhost:3000' })
    expect(await added.text()).toContain('garden will be available at http://garden.localhost:3000')
  })

  test('shows field errors and preserves the input', async () => {
    const rejected = await send({ do: 'add', name: 'garden', url: 'https://blog.example' })
    const html = await rejected.text()
    expect(rejected.status).toBe(422)
    expect(html).toContain('The primary site already uses blog.example')
    expect(html).toContain('value="garden"')
    expect(await findHtmlErrors(html)).toEqual([])
  })
})
