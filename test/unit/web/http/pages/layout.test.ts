import { AsyncLocalStorage } from 'node:async_hooks'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { fillSampleBlog } from '../../../../support/sample-blog.ts'
import { addAccount, openTestApp, startSession } from '../../../../support/test-app.ts'

describe('rendering', () => {
  afterEach(() => {
    vi.restoreAllMocks()
  })

  test('never uses AsyncLocalStorage, which would hide the page’s locale', async () => {
    const run = vi.spyOn(AsyncLocalStorage.prototype, 'run')
    const app = openTestApp()
    await fillSampleBlog(app.blog)
    for (const path of ['/', '/posts/everything', '/tags', '/archive', '/about', '/nowhere']) {
      await app.get(path)
    }
    const reply = /\?reply=([^#"]+)/.exec(await (await app.get('/posts/everything')).text())?.[1]
    expect((await app.get(`/posts/everything?reply=${reply}`)).status).toBe(200)
    expect(run).not.toHaveBeenCalled()
  })

  // `../i18n/admin-language.test.ts` checks the other admin pages.
  test('never uses AsyncLocalStorage in an editor with web fonts', async () => {
    const run = vi.spyOn(AsyncLocalStorage.prototype, 'run')
    const app = openTestApp()
    await addAccount(app.blog, 'ann', 'admin')
    await app.blog.changeSettings({ look: { fonts: 'book' } }, 'ann')
    const { post } = await app.blog.posts.create({ title: 'Fonts' }, { by: 'ann' })
    const editor = await app.get(`/admin/posts/${post.id}`, await startSession(app.blog, 'ann'))
    expect(await editor.text()).toContain('href="/admin/appearance/style?fonts"')
    expect(run).not.toHaveBeenCalled()
  })
})
