import { describe, expect, test } from 'vitest'

import { OperationError } from '../../../../../src/common/errors.ts'
import type { Blog } from '../../../../../src/store/blog/blog.ts'
import { cheapPasswords } from '../../../../../src/testing/simulator/world/cheap-passwords.ts'
import { seal } from '../../../../../src/web/http/admin/common/sealed.ts'
import { invitationMs } from '../../../../../src/web/http/admin/users/invitation.ts'
import { createApp } from '../../../../../src/web/http/app.tsx'
import { changeProfile } from '../../../../support/change-account.ts'
import { fakeClock, type FakeClock } from '../../../../support/fake-clock.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../../support/open-blog.ts'
import { partitionedBlogs } from '../../../../support/partitioned-blogs.ts'
import { createBlogServer, writerAt } from '../../../../support/writers.ts'

const password = 'a password set with a link'
const resetForm = { do: 'link', name: 'ana' }

async function issueLink(form: Record<string, string>, skewMs = 0) {
  const sides = await partitionedBlogs(skewMs)
  const server = createBlogServer(sides.a)
  const ana = await sides.a.authors.add(
    { name: 'ana', role: 'admin', password: 'the first password' },
    'set-up',
  )
  const bob = await writerAt(server, sides.a, 'bob', 'admin')
  const page = await (await bob.post('/admin/people', form)).text()
  const issued = /\/admin\/join\?key=([\w.-]+)/.exec(page)?.[1] ?? ''
  expect((await server.request(`/admin/join?key=${issued}`)).status).toBe(200)
  const redeem = async (key = issued): Promise<number> => {
    const body = new URLSearchParams({ key, password, again: password })
    const headers = { 'sec-fetch-site': 'same-origin' }
    return (await server.request('/admin/join', { method: 'POST', body, headers })).status
  }
  return { ...sides, ana, redeem }
}

describe.each([
  ['a reset link', resetForm],
  ['an invitation', { do: 'invite', name: 'cho', role: 'admin' }],
])('%s', (_, form) => {
  test.each<[string, (blog: Blog) => Promise<unknown>]>([
    ['deactivated', ({ authors }) => authors.close('bob', 'ana')],
    ['demoted', ({ authors }) => authors.setRole('bob', 'editor', 'ana')],
    ['erased', ({ erasures }) => erasures.erase({ kind: 'person', id: 'bob' }, 'ana')],
    ['recovered', ({ authors }) => authors.setPassword('bob', 'another password of his', 'ana')],
  ])('is revoked permanently when its issuer is %s', async (change, revoke) => {
    const { a, redeem } = await issueLink(form)
    await revoke(a)
    expect(await redeem()).toBe(410)
    if (change === 'demoted') await a.authors.setRole('bob', 'admin', 'ana')
    if (change === 'deactivated')
      await a.authors.add({ name: 'bob', role: 'admin' }, 'ana', { reactivate: true })
    expect(await redeem()).toBe(410)
    expect(await a.authors.verify(form.name, password)).toBeUndefined()
  })

  test('survives changes that leave its issuer an administrator', async () => {
    const { a, heal, redeem } = await issueLink(form)
    await changeProfile(a, 'bob', { password: 'another password of his' })
    await a.authors.setRole('bob', 'admin', 'ana')
    await a.sessions.revokeAll('bob', 'bob')
    await heal()
    expect(await redeem()).toBe(303)
  })
})

test.each<[string, (blog: Blog, clock: FakeClock) => unknown]>([
  [
    'it expires',
    (_, clock) => {
      clock.advance(invitationMs + 1_000)
    },
  ],
  ['its user is signed out everywhere', ({ sessions }) => sessions.revokeAll('cho', 'ana')],
  ['its role changes', ({ authors }) => authors.setRole('cho', 'editor', 'ana')],
  ['its issuer is deactivated', ({ authors }) => authors.close('bob', 'ana')],
  ['its issuer is recovered', ({ authors }) => authors.setPassword('bob', password, 'ana')],
  [
    'its issuer is demoted and promoted again',
    async ({ authors }) => {
      await authors.setRole('bob', 'editor', 'ana')
      await authors.setRole('bob', 'admin', 'ana')
    },
  ],
])('an invitation is no longer listed as pending after %s', async (_, revoke) => {
  const clock = fakeClock()
  const blog = await blogOn(memoryRiak(clock), { clock, passwords: cheapPasswords() })
  const config = { publicUrl: 'https://blog.example', trustProxy: 0, secret: 'a secret of tests' }
  const server = createApp({ blog, clock, log: recordingLog(), config })
  const ana = await writerAt(server, blog, 'ana', 'admin')
  const bob = await writerAt(server, blog, 'bob', 'admin')
  await bob.post('/admin/people', { do: 'invite', name: 'cho', role: 'author' })
  const readEntry = async () =>
    /<strong>cho<.*?<\/p>/.exec(await (await ana.get('/admin/people')).text())?.[0]
  expect(await readEntry()).toContain('Invitation pending')
  clock.advance(1_000)
  await revoke(blog, clock)
  expect(await readEntry()).toContain('No password set')
})

test.each([60_000, -60_000])(
  'a demotion that was reversed across a partition revokes the issuer’s links (skew %i ms)',
  async (skewMs) => {
    const { a, b, heal, redeem } = await issueLink(resetForm, skewMs)
    await heal()
    await b.authors.setRole('bob', 'author', 'ana')
    await b.authors.setRole('bob', 'admin', 'ana')
    await a.authors.setRole('bob', 'admin', 'ana')
    await heal()
    expect(await redeem()).toBe(410)
  },
)

test('a link returns 503 while its issuer’s account is unreachable', async () => {
  const { a, redeem } = await issueLink(resetForm)
  const error = new OperationError('BLOG_UNSETTLED', 'unreachable')
  const recover = a.store.faults.inject(
    { type: 'authors', key: 'bob', times: Infinity },
    { kind: 'fail', error },
  )
  expect(await redeem()).toBe(503)
  recover()
  expect(await redeem()).toBe(303)
})

test('a link from an earlier release works without an issuer', async () => {
  const { a, ana, redeem } = await issueLink(resetForm)
  await a.authors.close('bob', 'ana')
  const link = { name: 'ana', generation: ana.generation, untilMs: Date.now() + 60_000 }
  expect(await redeem(seal('invitation 1', link, 'a secret of tests'))).toBe(303)
})
