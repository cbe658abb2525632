import { expect, test } from 'vitest'

import {
  addAccount,
  adminToken,
  openTestApp,
  startSession,
  writeToken,
  type TestApp,
} from '../../../../support/test-app.ts'
import { findHtmlErrors } from '../../../../support/validate-html.ts'

/** Advances the virtual clock until the request is handled. */
async function complete(app: TestApp, request: Promise<Response>): Promise<Response> {
  const ticker = setInterval(() => app.clock.advance(50), 1)
  return request.finally(() => clearInterval(ticker))
}

test('POST /api/index/verify starts one job, whose result is at the Location URL', async () => {
  const app = openTestApp()
  await app.blog.posts.create({ title: 'Boats', status: 'published' }, { by: 'ann' })
  const send = (method: string, name: string, token = adminToken) =>
    complete(app, app.send(method, `/api/index/${name}`, undefined, { token }))
  expect((await send('POST', 'rebuild', writeToken)).status).toBe(403)
  expect((await send('GET', 'job')).status).toBe(404)
  const [started, rejected] = await Promise.all([send('POST', 'verify'), send('POST', 'rebuild')])
  expect([started.status, rejected.status]).toEqual([202, 409])
  expect(started.headers.get('location')).toBe('https://blog.example/api/index/job')
  const readJob = async (): Promise<unknown> => {
    app.clock.advance(100)
    return (await send('GET', 'job')).json()
  }
  await expect
    .poll(readJob, { timeout: 20_000 })
    .toMatchObject({ type: 'verify', state: 'completed', differences: 0 })
})

test('the cluster page starts a rebuild and shows its result', async () => {
  const app = openTestApp()
  await addAccount(app.blog, 'ann', 'admin')
  const headers = { ...(await startSession(app.blog, 'ann')), 'sec-fetch-site': 'same-origin' }
  expect((await app.form('/admin/cluster', { do: 'other' }, headers)).status).toBe(400)
  expect((await complete(app, app.form('/admin/cluster', { do: 'rebuild' }, headers))).status).toBe(
    303,
  )
  const readPage = async (): Promise<string> => {
    app.clock.advance(100)
    return (await app.get('/admin/cluster', headers)).text()
  }
  await expect.poll(readPage, { timeout: 20_000 }).toContain('Rebuild completed')
  // Only the backup has never run.
  expect((await readPage()).match(/>never</g)).toHaveLength(1)
  expect(await findHtmlErrors(await readPage())).toEqual([])
})
