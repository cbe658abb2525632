import { beforeEach, expect, test } from 'vitest'

import { adminToken, openTestApp, type TestApp } from '../../../../support/test-app.ts'

let app: TestApp
beforeEach(() => {
  app = openTestApp({ sendsMail: true })
})

interface Result {
  readonly status: number
  readonly state: string
  readonly subscribers: readonly { readonly id: string; readonly email: string }[]
  readonly next: string | null
}

async function call(method: string, path: string, body?: object): Promise<Result> {
  const response = await app.send(method, `/api/subscribers${path}`, body, { token: adminToken })
  return { ...(JSON.parse((await response.text()) || '{}') as Result), status: response.status }
}

const email = 'reader+blog@example.org'

test('a new subscriber must confirm, which requires the newsletter to be on', async () => {
  expect((await call('POST', '', { email })).status).toBe(422)
  await app.blog.newsletter.setEnabled(true, 'ann')
  expect(await call('POST', '', { email: ` ${email}\n` })).toMatchObject({
    email,
    state: 'unconfirmed',
  })
  expect((await call('POST', '', { email, confirmed: true, frequency: 'weekly' })).state).toBe(
    'weekly',
  )
})

test('a confirmed subscriber gets each post by default, and can be added while the newsletter is off', async () => {
  expect(await call('POST', '', { email, confirmed: true })).toMatchObject({
    status: 200,
    email,
    state: 'each',
  })
})

test('adding a confirmed subscriber never reverses an unsubscribe, in either order', async () => {
  await call('POST', '', { email, confirmed: true })
  for (const address of [email, 'unknown@example.org']) {
    expect((await call('DELETE', `/${encodeURIComponent(address.toUpperCase())}`)).status).toBe(204)
    await call('POST', '', { email: address, confirmed: true })
  }
  expect((await call('GET', `/${email}`)).state).toBe('left')
  expect((await call('GET', '?state=each')).subscribers).toEqual([])
})

test('paging skips nobody with the same date while others unsubscribe', async () => {
  const emails = ['a', 'b', 'c', 'd', 'e'].map((name) => `${name}@example.org`)
  for (const address of emails)
    await app.blog.subscribers.importOne({ email: address, state: 'each', createdMs: 1_000 })
  const seen: string[] = []
  for (let query: string | null = ''; query !== null;) {
    const { subscribers, next } = await call('GET', `?state=each&limit=2${query}`)
    seen.push(...subscribers.map((subscriber) => subscriber.email))
    await call('DELETE', `/${subscribers[0]!.id}`)
    query = next && `&cursor=${next}`
  }
  expect(seen.sort()).toEqual(emails)
  expect((await call('GET', '')).subscribers).toHaveLength(5)
  expect((await call('GET', '?cursor=nonsense')).status).toBe(400)
})

test.each(['', 'reader', 'a@example.org, b@example.org', 'a@example.org\r\nBcc: b@example.org'])(
  'the API and the library reject the email address %j',
  async (invalid) => {
    const { subscribers } = app.blog
    expect((await call('POST', '', { email: invalid, confirmed: true })).status).toBe(422)
    const row = { email: invalid, state: 'each', createdMs: undefined } as const
    await expect(subscribers.importOne(row)).rejects.toThrow('must be one email address')
    await expect(subscribers.requestConfirmation(invalid, 'each')).rejects.toThrow(
      'must be one email address',
    )
    expect((await call('GET', '')).subscribers).toEqual([])
  },
)
