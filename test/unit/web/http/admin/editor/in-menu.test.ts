import { expect, test } from 'vitest'

import { limits } from '../../../../../../src/common/limits.ts'
import { sentForm } from '../../../../../support/sent-form.ts'
import { addAccount, openTestApp, startSession } from '../../../../../support/test-app.ts'

test('a page can be added to and removed from the menu, and appears only while published', async () => {
  const app = openTestApp()
  await addAccount(app.blog, 'ann', 'admin')
  await addAccount(app.blog, 'bob', 'editor')
  const by = { by: 'ann' }
  const page = { title: 'Now', body: 'Soup.', kind: 'page', status: 'draft' } as const
  const { id, revision } = (await app.blog.posts.create(page, by)).post
  const path = `/admin/posts/${id}`
  const signedIn = async (name: string): Promise<Record<string, string>> => {
    const { cookie } = await startSession(app.blog, name)
    return { cookie, 'sec-fetch-site': 'same-origin' }
  }
  const ann = await signedIn('ann')
  const press = async (menu: string): Promise<Response> => {
    const html = await (await app.get(path, ann)).text()
    const fields = sentForm(html, 'id="writing"', { button: ['menu', menu] })
    return app.form(`${path}/menu`, fields, ann)
  }
  const menu = async (): Promise<string> => {
    app.clock.advance(limits.pageFreshMs)
    return /<nav aria-label="Site">.*?<\/ul>/s.exec(await (await app.get('/')).text())?.[0] ?? ''
  }
  const state = async (): Promise<string | undefined> =>
    /role="switch" aria-checked="(\w+)"/.exec(await (await app.get(path, ann)).text())?.[1]

  expect(await state()).toBe('false')
  expect((await press('shown')).status).toBe(303)
  expect(await state()).toBe('true')
  expect(await menu()).not.toContain('Now')

  const change = { ifMatch: [revision], mode: 'change', ...by } as const
  await app.blog.posts.save(id, { status: 'published', slug: 'today' }, change)
  expect(await menu()).toContain('<a href="/pages/today">Now</a>')
  expect(await (await app.get('/pages/today')).text()).toContain('aria-current="page">Now</a>')

  const bobs = await app.form(`${path}/menu`, { menu: 'hidden' }, await signedIn('bob'))
  expect(bobs.status).toBe(403)
  await press('hidden')
  expect(await state()).toBe('false')
  expect(await menu()).not.toContain('Now')
})
