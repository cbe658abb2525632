import { expect, test } from 'vitest'
import { findHtmlErrors } from '../../../../support/validate-html.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../support/test-app.ts'

const path = '/admin/comments'

async function renderQueue(app: TestApp): Promise<string> {
  await addAccount(app.blog, 'eve', 'editor')
  const { cookie } = await startSession(app.blog, 'eve')
  const response = await app.get(path, { cookie })
  expect(response.status).toBe(200)
  const html = await response.text()
  expect(await findHtmlErrors(html)).toEqual([])
  return html
}

test('the moderation queue warns of missing comments instead of claiming to be empty during an outage', async () => {
  const app = openTestApp()
  Object.assign(app.blog.ring, { isSteady: () => false })
  const html = await renderQueue(app)
  expect(html).toContain('may be missing from these lists')
  expect(html).not.toContain('No pending comments')
})

test('the moderation queue reports being empty without a warning when the cluster is healthy', async () => {
  const html = await renderQueue(openTestApp())
  expect(html).not.toContain('may be missing')
  expect(html).toContain('No pending comments')
})
