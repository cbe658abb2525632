/** Runs `examples/comments-widget` on another origin than the blog. */

import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { serve } from '@hono/node-server'
import { expect, onTestFinished, test } from 'vitest'

import { basePath } from '../support/base-path.ts'
import { openTestApp, type TestApp } from '../support/test-app.ts'
import { hasBrowser, openBrowser } from './chromium.ts'

async function listen(fetch: TestApp['fetch']): Promise<string> {
  const server = serve({ fetch, port: 0, hostname: '127.0.0.1' })
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

function serveWidget(blogUrl: string, postId: string): Promise<string> {
  return listen(({ url }) => {
    const isScript = url.endsWith('.js')
    const text = readFileSync(
      `examples/comments-widget/${isScript ? 'comments.js' : 'index.html'}`,
      'utf8',
    )
    return new Response(text.replace('http://127.0.0.1:3000', blogUrl).replace('POST_ID', postId), {
      headers: { 'content-type': isScript ? 'text/javascript' : 'text/html' },
    })
  })
}

test.skipIf(!hasBrowser)(
  'a page on another origin reads comments, and posts them while it is allowed',
  async () => {
    const app = openTestApp()
    const { blog } = app
    const { post } = await blog.posts.create(
      { title: 'Boats', body: '', status: 'published' },
      { by: 'ann' },
    )
    await blog.comments.add(
      post.id,
      { author: '<i>Ada</i>', body: '*First*' },
      { verdict: 'approved' },
    )
    const blogUrl = (await listen(app.fetch)) + basePath
    // Requests to 127.0.0.1 must stay under the base path.
    const origin = (await serveWidget(blogUrl, post.id)).replace('127.0.0.1', 'localhost')
    const browser = await openBrowser()
    onTestFinished(() => browser.close())
    const page = await browser.newPage()
    const expectText = (selector: string, text: string) =>
      expect.poll(() => page.textContent(selector), { timeout: 30_000 }).toContain(text)
    const submit = async (body: string): Promise<void> => {
      await page.fill('[name=author]', 'Bo')
      await page.fill('[name=body]', body)
      await page.click('button')
    }

    await page.goto(origin)
    await expectText('ol', '<i>Ada</i>First')
    await submit('Too early')
    await expectText('[role=status]', 'does not accept comments')

    await blog.changeSettings({ commentOrigins: [origin] }, 'ann')
    await submit('Second')
    await expectText('[role=status]', 'awaiting moderation')

    await blog.changeSettings({ commentOrigins: [] }, 'ann')
    await submit('Too late')
    await expectText('[role=status]', 'does not accept comments')

    const { comments } = await blog.comments.queue({ status: 'pending', limit: 10 })
    expect(comments).toMatchObject([{ body: 'Second' }])
    await blog.comments.moderate(comments[0]!.id, 'approved', 'ann')
    await page.reload()
    await expectText('ol', 'BoSecond')

    const outcomes = await page.evaluate(async (url) => {
      const attempt = (init: RequestInit) =>
        fetch(url, init).then(
          ({ status }) => status,
          () => 'blocked',
        )
      const etag = (await fetch(url)).headers.get('etag') ?? ''
      return [
        await attempt({ headers: { 'if-none-match': etag } }),
        await attempt({ credentials: 'include' }),
        await attempt({ headers: { authorization: 'Bearer any' } }),
      ]
    }, `${blogUrl}/api/posts`)
    expect(outcomes).toEqual([304, 'blocked', 'blocked'])
  },
)
