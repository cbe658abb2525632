import { beforeEach, describe, expect, test } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import { defaultColophon } from '../../../../../src/store/blog/blog.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { sentForm } from '../../../../support/sent-form.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

const sameOrigin = { 'sec-fetch-site': 'same-origin' }

/** The values that a browser would submit for the unmodified form. */
const readFormFields = (html: string): Record<string, string> =>
  Object.fromEntries(sentForm(html, 'action="/admin/settings"'))

describe('the settings page', () => {
  let app: TestApp
  let headers: Record<string, string>
  beforeEach(async () => {
    app = openTestApp()
    await addAccount(app.blog, 'ana', 'admin')
    await addAccount(app.blog, 'eve', 'editor')
    headers = { ...sameOrigin, ...(await startSession(app.blog, 'ana')) }
  })
  const open = async (): Promise<Record<string, string>> => {
    const html = await (await app.get('/admin/settings', headers)).text()
    expect(await findHtmlErrors(html)).toEqual([])
    return readFormFields(html)
  }

  test('lists current time zone names and the stored one', async () => {
    for (const stored of ['Asia/Calcutta', 'Europe/Kyiv', 'UTC']) {
      await app.blog.changeSettings({ timeZone: stored }, 'ana')
      const html = await (await app.get('/admin/settings', headers)).text()
      const [list = ''] = /<select id="timeZone".*?<\/select>/s.exec(html) ?? []
      expect(list).toContain(`<option value="${stored}" selected="">`)
      for (const zone of ['Asia/Kolkata', 'Europe/Kyiv', 'America/New_York', 'UTC']) {
        expect(list.split(`value="${zone}"`), zone).toHaveLength(2)
      }
    }
    const response = await app.form(
      '/admin/settings',
      { ...(await open()), timeZone: 'America/New_York' },
      headers,
    )
    expect(response.status).toBe(303)
    expect((await app.blog.settings()).timeZone).toBe('America/New_York')
  })

  test('shows default texts in the blog’s language without saving the translation', async () => {
    await app.blog.changeSettings({ language: 'de', colophon: defaultColophon }, 'ana')
    const fields = await open()
    expect(fields['colophon']).toBe('Gemacht mit Ringpost, auf Riak.')
    await app.form('/admin/settings', { ...fields, language: 'fr' }, headers)
    expect((await app.blog.settings()).colophon).toBe(defaultColophon)
    expect((await open())['colophon']).toBe('Fait avec Ringpost, sur Riak.')
  })

  test('saves changes, which appear on public pages immediately', async () => {
    expect(await (await app.get('/about')).text()).toContain('Ring of Keys')
    const fields = await open()
    expect(fields['stuff']).toBe('vim https://www.vim.org/\r\nRiak https://riak.com/')
    const response = await app.form(
      '/admin/settings',
      {
        ...fields,
        title: 'Other & new',
        stuff: 'tmux https://tmux.org/',
        spamSince: '2004',
        language: 'pt-br',
      },
      headers,
    )
    expect([response.status, response.headers.get('location')]).toEqual([
      303,
      '/admin/settings?done=saved',
    ])
    const page = await (await app.get('/about')).text()
    expect(page).toContain('<html lang="pt-BR">')
    expect(page).toContain('<a href="/">Other &amp; new</a>')
    expect(page).toContain('<a href="https://tmux.org/">tmux</a>')
    expect(await (await app.get('/admin/settings?done=saved', headers)).text()).toContain(
      'Settings saved.',
    )
  })

  test('merges concurrent changes to different fields', async () => {
    const [one, two] = [await open(), await open()]
    await app.form('/admin/settings', { ...one, title: 'One' }, headers)
    await app.form('/admin/settings', { ...two, tagline: 'Two' }, headers)
    expect(await app.blog.settings()).toMatchObject({ title: 'One', tagline: 'Two' })
  })

  test('preserves invalid input and shows each error beside its field', async () => {
    const response = await app.form(
      '/admin/settings',
      { ...(await open()), stuff: 'evil javascript:alert(1)', about: '</textarea><b>', title: '' },
      headers,
    )
    expect(response.status).toBe(422)
    const page = await response.text()
    expect(await findHtmlErrors(page)).toEqual([])
    expect(page).toContain('id="stuff-error"')
    expect(page).toContain('id="title-error"')
    expect(page).toContain('evil javascript:alert(1)</textarea>')
    expect(page).toContain('&lt;/textarea&gt;&lt;b&gt;</textarea>')
    expect((await app.blog.settings()).title).toBe('Ring of Keys')
    // The corrected form still tracks which fields were changed.
    const again = await app.form(
      '/admin/settings',
      { ...readFormFields(page), title: 'X', stuff: '' },
      headers,
    )
    expect(again.status).toBe(303)
    expect(await app.blog.settings()).toMatchObject({
      title: 'X',
      stuff: [],
      about: '</textarea><b>',
    })
  })

  test('localises validation errors', async () => {
    const wrong = {
      aboutPicture: 'my picture',
      timeZone: 'Mars',
      menu: 'Impressum',
      spamSince: '1',
    }
    const page = await app.form(
      '/admin/settings',
      { ...(await open()), ...wrong },
      { ...headers, 'accept-language': 'es' },
    )
    const errors = [...(await page.text()).matchAll(/ id="\w+-error"[^>]*>([^<]*)</g)].map(
      ([, said]) => said,
    )
    expect(errors).toHaveLength(Object.keys(wrong).length)
    for (const error of errors) expect(error).toMatch(/^(?:Una dirección|El nombre|Línea 1|Un año)/)
  })

  test('rejects non-administrators and cross-site requests', async () => {
    const fields = await open()
    const editor = { ...sameOrigin, ...(await startSession(app.blog, 'eve')) }
    expect((await app.get('/admin/settings', editor)).status).toBe(403)
    expect((await app.form('/admin/settings', { ...fields, title: 'E' }, editor)).status).toBe(403)
    const foreign = { ...headers, 'sec-fetch-site': 'cross-site' }
    expect((await app.form('/admin/settings', { ...fields, title: 'F' }, foreign)).status).toBe(403)
    expect((await app.blog.settings()).title).toBe('Ring of Keys')
  })

  test('preserves the input when the store is unavailable', async () => {
    const fields = await open()
    app.blog.riak.faults.fail(
      { call: 'put', type: 'sites' },
      new OperationError('BLOG_UNAVAILABLE', 'gone'),
    )
    const response = await app.form(
      '/admin/settings',
      { ...fields, title: 'Kept <words>' },
      headers,
    )
    expect(response.status).toBe(503)
    expect(await response.text()).toContain('value="Kept &lt;words&gt;"')
  })
})
