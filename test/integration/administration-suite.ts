/**
 * Backend-independent tests of accounts, sessions, settings, Akismet reports and the spam counter, with two servers on
 * one store.
 */

import { describe, expect, test } from 'vitest'

import type { Blog, CommentStatus } from '../../src/store/blog/blog.ts'
import { visitorRetentionMs } from '../../src/store/comments/spam-reports.ts'
import { until } from '../support/program.ts'
import {
  useTwoServers,
  type TwoServers,
  type ClusterConnections,
  synchronisePuts,
} from '../support/two-servers.ts'
import { uncheckedRecord } from '../support/spam-checks.ts'

const password = 'a few good words'
const otherPassword = 'other good words'
/** Allows for the 5 s session cache and a busy cluster. */
const propagationTimeoutMs = 60_000

export function defineAdministrationSuite(
  name: string,
  open: () => Promise<ClusterConnections>,
  sitePrefix = 'moderators',
): void {
  describe(`administration (${name})`, () => {
    const getFixture = useTwoServers(open, sitePrefix)

    defineAccountTests(getFixture)
    defineSessionTests(getFixture)
    defineSettingsTests(getFixture)
    defineReportTests(getFixture)
    defineCounterTests(getFixture)
  })
}

function defineAccountTests(getFixture: () => TwoServers): void {
  test('an account created on one server can sign in on the other with its role', async () => {
    const { one, two } = getFixture()
    const created = await one.authors.add({ name: 'Ana', role: 'editor', password }, 'operator')
    expect(await two.authors.verify('ana', password)).toEqual(created)
    expect(await two.authors.verify('ana', otherPassword)).toBeUndefined()
    expect((await two.authors.list()).map(({ name }) => name)).toEqual(['ana'])
    await two.authors.setRole('ana', 'author', 'operator')
    expect(await one.authors.read('ana')).toMatchObject({ role: 'author' })
  })

  test('concurrent accounts with the same name converge on one, and the other is recorded as conflicting', async () => {
    const { one, two } = getFixture()
    synchronisePuts(getFixture(), 'authors')
    await Promise.allSettled([
      one.authors.add({ name: 'ana', role: 'editor', password }, 'operator'),
      two.authors.add({ name: 'ana', role: 'admin', password: otherPassword }, 'operator'),
    ])
    const [left, right] = [await one.authors.read('ana'), await two.authors.read('ana')]
    expect(left).toBeDefined()
    expect(right).toEqual(left)
    expect(left?.setAside).toHaveLength(1)
    const right1 = await one.authors.verify('ana', password)
    const right2 = await two.authors.verify('ana', otherPassword)
    expect([right1, right2].filter((account) => account !== undefined)).toHaveLength(1)
  })
}

function defineSessionTests(getFixture: () => TwoServers): void {
  test('a session is valid on both servers, and revoking it applies to both', async () => {
    const { one, two } = getFixture()
    const ana = await one.authors.add({ name: 'ana', role: 'editor', password }, 'operator')
    const active = await one.sessions.start(ana, { agent: 'w3m' })
    const revoked = await one.sessions.start(ana, { agent: 'Firefox' })
    expect((await two.sessions.authenticate(active.token))?.account.name).toBe('ana')
    expect((await two.sessions.list(ana)).map(({ agent }) => agent).sort()).toEqual([
      'Firefox',
      'w3m',
    ])
    expect(await two.sessions.revoke('ana', revoked.id)).toBe(true)
    expect(await two.sessions.authenticate(revoked.token)).toBeUndefined()
    await until('the first server rejects the session', propagationTimeoutMs, async () => {
      return (await one.sessions.authenticate(revoked.token)) === undefined
    })
    expect((await one.sessions.authenticate(active.token))?.id).toBe(active.id)
  })

  test('a password change revokes sessions on the other server', async () => {
    const { one, two } = getFixture()
    const ana = await one.authors.add({ name: 'ana', role: 'editor', password }, 'operator')
    const { token } = await two.sessions.start(ana, { agent: 'w3m' })
    expect(await two.sessions.authenticate(token)).toBeDefined()
    await one.authors.setPassword('ana', otherPassword, 'operator')
    await until('the second server rejects the session', propagationTimeoutMs, async () => {
      return (await two.sessions.authenticate(token)) === undefined
    })
    expect(await two.authors.verify('ana', password)).toBeUndefined()
    expect(await two.authors.verify('ana', otherPassword)).toBeDefined()
  })
}

function defineSettingsTests(getFixture: () => TwoServers): void {
  test('concurrent changes to different settings are both kept', async () => {
    const { one, two } = getFixture()
    synchronisePuts(getFixture(), 'sites')
    await Promise.all([
      one.changeSettings({ title: 'Ring of Keys' }, 'ann'),
      two.changeSettings({ tagline: 'Ünder way' }, 'bob'),
    ])
    for (const blog of [one, two]) {
      await until('both settings are visible', propagationTimeoutMs, async () => {
        const { title, tagline } = await blog.settings()
        return title === 'Ring of Keys' && tagline === 'Ünder way'
      })
    }
  })
}

async function addChecked(
  blog: Blog,
  postId: string,
  body: string,
  atMs = Date.now(),
): Promise<string> {
  const input = { author: 'guest', body }
  const held = { verdict: 'pending', check: uncheckedRecord(atMs), postIsKnown: true } as const
  return (await blog.comments.add(postId, input, held))!.comment.id
}

function defineReportTests(getFixture: () => TwoServers): void {
  test('an Akismet report can be claimed by only one server and is removed once accepted', async () => {
    const { one, two } = getFixture()
    const { post } = await one.posts.create({ title: 'Talk', status: 'published' }, { by: 'ann' })
    const id = await addChecked(one, post.id, 'buy pills')
    expect((await two.reports.waiting()).count).toBe(0)
    await one.comments.moderate(id, 'spam', 'ann')
    const { due } = await two.reports.waiting()
    expect(due).toEqual([`${post.id}/${id}`])
    const claimed = await two.reports.claim(due[0]!)
    expect(claimed).toMatchObject({ want: 'spam', visitor: { address: '203.0.113.7' } })
    expect(await one.reports.claim(due[0]!)).toBeUndefined()
    expect(await one.reports.waiting()).toMatchObject({ due: [], count: 1 })
    await two.reports.accepted(claimed!)
    expect(await one.reports.waiting()).toMatchObject({ due: [], count: 0 })
  })

  test("a commenter's IP address is deleted only after the retention period", async () => {
    const { one, two } = getFixture()
    const { post } = await one.posts.create({ title: 'Talk', status: 'published' }, { by: 'ann' })
    const old = await addChecked(one, post.id, 'old', Date.now() - visitorRetentionMs - 1_000)
    const young = await addChecked(one, post.id, 'young')
    expect(await two.reports.forget()).toBe(1)
    expect(await two.reports.forget()).toBe(0)
    const { comments } = await one.comments.queue({ status: 'pending', limit: 10 })
    const addresses = comments.map(({ id, check }) => [id, check?.visitor?.address])
    expect(new Map(addresses as [string, string | undefined][])).toEqual(
      new Map([
        [old, undefined],
        [young, '203.0.113.7'],
      ]),
    )
  })
}

function defineCounterTests(getFixture: () => TwoServers): void {
  test('the spam counter counts each comment once across servers and excludes reversed decisions', async () => {
    const { one, two } = getFixture()
    const { post } = await one.posts.create({ title: 'Talk', status: 'published' }, { by: 'ann' })
    const blogs = [one, two]
    const ids: string[] = []
    for (let n = 0; n < 20; n++) ids.push(await addChecked(blogs[n % 2]!, post.id, `buy ${n}`))
    const decide = (every: readonly string[], status: CommentStatus): Promise<unknown> =>
      Promise.all(every.map((id, n) => blogs[n % 2]!.comments.moderate(id, status, 'ann')))
    await decide(ids, 'spam')
    await decide(ids, 'spam')
    await decide(ids.slice(0, 5), 'approved')
    await decide(ids.slice(5, 10), 'deleted')
    one.comments.discard()
    for (const blog of blogs) await blog.settle()
    for (const blog of blogs) {
      await until(
        'the spam count is 16',
        propagationTimeoutMs,
        async () => (await blog.spamReport())?.killed === 16,
      )
    }
  })
}
