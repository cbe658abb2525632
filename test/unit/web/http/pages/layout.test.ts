import { AsyncLocalStorage } from 'node:async_hooks'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { renderAdminSections } from '../../../../support/admin-section-states.ts'
import { renderAdminStates } from '../../../../support/admin-states.ts'
import { fillSampleBlog } from '../../../../support/sample-blog.ts'
import { openTestApp } from '../../../../support/test-app.ts'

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

  test('never uses AsyncLocalStorage in the admin', async () => {
    const run = vi.spyOn(AsyncLocalStorage.prototype, 'run')
    await renderAdminStates('en')
    await renderAdminSections('en')
    const app = openTestApp()
    app.blog.addAccount('ann', 'admin')
    await app.blog.changeSettings({ look: { fonts: 'book' } }, 'ann')
    const { post } = await app.blog.posts.create({ title: 'Fonts' }, { by: 'ann' })
    const editor = await app.get(`/admin/posts/${post.id}`, await app.blog.signIn('ann'))
    expect(await editor.text()).toContain('href="/admin/appearance/style?fonts"')
    expect(run).not.toHaveBeenCalled()
  })
})
