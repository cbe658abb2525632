import { setImmediate } from 'node:timers/promises'

import { expect, test } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import type { Role } from '../../../../../src/store/blog/blog.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import { searchOn } from '../../../../support/open-search.ts'
import { fillSampleBlog } from '../../../../support/sample-blog.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

const timeout = new OperationError('BLOG_TIMEOUT', 'no answer')

async function overview(app: TestApp, role: Role): Promise<string> {
  await addAccount(app.blog, 'ann', role)
  const html = await (await app.get('/admin', await startSession(app.blog, 'ann'))).text()
  expect(await findHtmlErrors(html)).toEqual([])
  return html
}

test('the dashboard warns about an overdue backup and links each count to its list', async () => {
  const app = openTestApp()
  await fillSampleBlog(app.blog)
  expect(await overview(app, 'admin')).not.toContain('No backup')
  app.clock.advance(8 * 86_400_000)
  expect(await overview(app, 'admin')).toContain('No backup in the last week')
  await app.blog.backups.noteExport(app.clock.nowMs())
  const html = await overview(app, 'admin')
  expect(html).not.toContain('No backup')
  expect(html).toMatch(/<dt>Published posts<\/dt><dd><a href="\/admin\/posts\?shelf=published">\d/)
  expect(html).toMatch(/<dt>Comments<\/dt><dd><a href="\/admin\/comments\?status=approved">\d/)
  expect(html).not.toMatch(/sibling|index repairs/i)
})

test('the dashboard tells administrators how to get past a full search index', async () => {
  const app = openTestApp({
    search({ blog, clock }) {
      const search = searchOn(blog, { clock })
      return { ...search, state: () => ({ ...search.state(), isFull: true }) }
    },
  })
  expect(await overview(app, 'admin')).toMatch(/The search index is full.*RINGPOST_SEARCH_URL/)
})

test('the dashboard shows authors their post counts but no site information', async () => {
  const html = await overview(openTestApp(), 'author')
  expect(html).toContain('<dt>Drafts</dt>')
  expect(html).not.toMatch(/backup|<dt>Spam|\/admin\/cluster/)
})

test('the dashboard omits a count that cannot be read', async () => {
  const app = openTestApp()
  app.blog.riak.faults.fail({ call: 'queryIndex', type: 'posts' }, timeout)
  const html = await overview(app, 'admin')
  expect(html).not.toContain('<dt>Drafts</dt>')
  expect(html).toContain('<dt>Comments</dt>')
})

test('the dashboard links to the user’s latest autosave', async () => {
  const app = openTestApp()
  const id = app.blog.posts.freshId()
  const draft = { fields: { title: 'Half a <story>' }, basedOn: [], replaces: [] }
  await app.blog.drafts.save(id, 'ann', draft)
  expect(await overview(app, 'author')).toContain(
    `<a href="/admin/posts/${id}">Unsaved changes: Half a &lt;story&gt;</a>`,
  )
})

test('an admin page renders when a menu count hangs', async () => {
  const app = openTestApp()
  await addAccount(app.blog, 'ann', 'admin')
  const headers = await startSession(app.blog, 'ann')
  let isHanging = false
  app.blog.riak.hooks.queryIndex = (next, { type }) => {
    if (type !== 'comments') return next()
    isHanging = true
    return new Promise(() => undefined)
  }
  let response: Response | undefined
  void Promise.resolve(app.get('/admin/tokens', headers)).then((found) => (response = found))
  for (let waitedMs = 0; response === undefined && waitedMs < 2_000; waitedMs += 10) {
    await setImmediate()
    app.clock.advance(10)
  }
  expect([isHanging, response?.status]).toEqual([true, 200])
})

async function openActiveBlog(): Promise<TestApp> {
  const app = openTestApp()
  const { posts, comments, subscribers } = app.blog
  await posts.create({ title: 'Own draft', status: 'draft' }, { by: 'ann' })
  await posts.create({ title: 'Other draft', status: 'draft' }, { by: 'ben' })
  await posts.create({ title: 'Submitted', status: 'draft', inReview: true }, { by: 'ben' })
  const { post } = await posts.create({ title: 'Live', status: 'published' }, { by: 'ben' })
  await comments.add(post.id, { author: 'Mara', body: 'A <b>question' }, { verdict: 'pending' })
  await subscribers.importOne({ email: 'li@example.org', state: 'weekly', createdMs: 1 })
  return app
}

const activity = ['Own draft', 'Other draft', 'Submitted', 'A &lt;b&gt;question', 'li@example.org']

test.each([
  ['admin', 5],
  ['editor', 4],
  ['author', 1],
  ['contributor', 1],
] as const)(
  'the dashboard lists only the activity that the role %s may see',
  async (role, count) => {
    const html = await overview(await openActiveBlog(), role)
    expect(activity.filter((text) => html.includes(text))).toEqual(activity.slice(0, count))
  },
)

test('the dashboard marks an unreadable list as unavailable and shows the others', async () => {
  const app = await openActiveBlog()
  app.blog.riak.faults.fail({ call: 'queryIndex', type: 'posts' }, timeout)
  const html = await overview(app, 'admin')
  expect(html).toContain('temporarily unavailable')
  expect(html).not.toContain('No drafts')
  expect(activity.filter((text) => html.includes(text))).toEqual(activity.slice(3))
})
