/** Suggestions, warnings and instructions for authors. */

import { beforeEach, expect, test } from 'vitest'

import { InvalidInputError } from '../../../../../../src/common/errors.ts'
import { requireFieldsFit } from '../../../../../../src/store/working-copies/field-limits.ts'
import {
  addAccount,
  openTestApp,
  startSession,
  type TestApp,
} from '../../../../../support/test-app.ts'

let app: TestApp
let session: Record<string, string>
beforeEach(async () => {
  app = openTestApp()
  await addAccount(app.blog, 'ann', 'admin')
  session = { 'sec-fetch-site': 'same-origin', ...(await startSession(app.blog, 'ann')) }
})

const publish = async (body: string, accept = 'text/html'): Promise<string> =>
  (
    await app.form(
      `/admin/posts/${app.blog.posts.freshId()}`,
      { title: 'Rye', body, do: 'publish', was: '', copy: '' },
      { ...session, accept },
    )
  ).text()

test('the link dialog suggests only listed, public posts', async () => {
  for (const fields of [
    {},
    { status: 'draft' },
    { unlisted: true },
    { publishedAt: '2999-01-01T00:00:00Z' },
    { title: 'Wheat' },
  ] as const)
    await app.blog.posts.create({ title: 'Rye', status: 'published', ...fields }, { by: 'ann' })
  const response = await app.form('/admin/link-targets', { find: 'ry' }, session)
  expect(await response.json()).toEqual({ posts: [{ title: 'Rye', path: '/posts/rye' }] })
})

test('the publish step lists the warnings of the preview', async () => {
  const html = await publish('[mill](www.example.org)\n\n```\ncode')
  expect(html).toMatch(/closing fence is missing.*<code>www.example.org<\/code>.*id="confirm"/s)
  expect(await publish('Fine')).not.toContain('class="notice"')
})

test.each(['text/html', 'application/json'])(
  'the size limit is shown in kB as %s',
  async (accept) => {
    expect(await publish('a'.repeat(930_000), accept)).toContain('At most 900 kB.')
  },
)

test('an autosave that exceeds a field limit has a translatable error', () => {
  expect(() => requireFieldsFit([['slug', 'a'.repeat(9_000)]], [])).toThrow(
    expect.toSatisfy(
      (error) => error instanceof InvalidInputError && error.issues[0]?.fault?.code === 'tooLong',
    ),
  )
})

test('the notice about SMTP_URL links to instructions', async () => {
  const html = await (await app.get('/admin/subscribers', session)).text()
  const [, path = ''] = /SMTP_URL\. <a href="([^"]+)"/.exec(html) ?? []
  expect(await (await app.get(path, session)).text()).toContain('SMTP_URL=smtps://')
})
