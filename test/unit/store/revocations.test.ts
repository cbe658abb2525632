import { beforeEach, describe, expect, test, vi } from 'vitest'

import { resolveSiblings } from '../../../buckets/bucket.ts'
import { catalogs } from '../../../buckets/indexes/bucket.ts'
import { encodeWatermarks } from '../../../buckets/indexes/coordination.ts'
import { ignoreStoreError, OperationError } from '../../../src/common/errors.ts'
import { tokenCacheMs } from '../../../src/store/accounts/credentials.ts'
import type { AuthorView, Blog } from '../../../src/store/blog/blog.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock, type FakeClock } from '../../support/fake-clock.ts'

const password = 'a few good words'
const failure = { kind: 'fail', error: new OperationError('BLOG_UNAVAILABLE', 'down') } as const

let clock: FakeClock
let riak: MemoryRiakKv
/** `first` revokes credentials, and `second` checks them. */
let first: Blog, second: Blog
let ana: AuthorView

beforeEach(async () => {
  clock = fakeClock()
  riak = memoryRiak(clock)
  first = await blogOn(riak, { clock })
  second = await blogOn(riak, { clock })
  ana = await first.authors.add({ name: 'ana', password, role: 'editor' }, 'operator')
})

async function poll(blog: Blog): Promise<void> {
  clock.advance(tokenCacheMs)
  await blog.changes.poll()
}

const failReads = () => riak.faults.inject({ call: 'get', times: Infinity }, failure)

/** @returns a function after which all reads return what is stored now. */
async function prepareStaleReplica(): Promise<() => void> {
  await second.settle()
  const stale = memoryRiak(clock)
  stale.copyFrom(riak)
  return () => void (riak.hooks.get = (_next, ...args) => stale.get(...args))
}

const issue = {
  async 'an API token'() {
    const { id, token } = await first.tokens.create({ name: 'ana', scope: 'admin' })
    return { id, check: () => second.tokens.authenticate(token) }
  },
  async 'a session'() {
    const { id, token } = await first.sessions.start(ana, { agent: '' })
    return { id, check: () => second.sessions.authenticate(token) }
  },
  async 'an app token'() {
    const { id, token } = (await first.apps.grant(ana, { client: 'app', grants: ['create'] }))!
    return { id, check: () => second.apps.holder(token) }
  },
  'a password': () =>
    Promise.resolve({ id: '', check: () => second.authors.verify('ana', password) }),
  async 'a passkey'() {
    const passkey = { id: 'key', publicKey: 'AA', counter: 0, agent: '' }
    await first.passkeys.addOwn(ana, passkey)
    return { id: 'key', check: async () => (await second.passkeys.list('ana'))[0] }
  },
}

const revoke = {
  revocation: (id: string) => first.tokens.revoke(id),
  'signing out': (id: string) => first.sessions.revoke('ana', id),
  'signing out everywhere': () => first.sessions.revokeAll('ana', 'ana'),
  'a password change': () => first.authors.setPassword('ana', 'other good words', 'ana'),
  'a demotion': () => first.authors.setRole('ana', 'author', 'operator'),
  'closing the account': () => first.authors.close('ana', 'operator'),
  removal: (id: string) => first.passkeys.remove('ana', id),
}

describe.each([
  ['an API token', 'revocation'],
  ['a session', 'signing out'],
  ['a session', 'signing out everywhere'],
  ['a session', 'a password change'],
  ['a session', 'a demotion'],
  ['a session', 'closing the account'],
  ['an app token', 'revocation'],
  ['an app token', 'a demotion'],
  ['a password', 'a password change'],
  ['a password', 'closing the account'],
  ['a passkey', 'removal'],
] as const)('%s, after %s on another server,', (credential, action) => {
  test.each(['in a later outage', 'from a stale replica'])('is not accepted %s', async (fault) => {
    const { id, check } = await issue[credential]()
    expect(await check()).toBeDefined()
    const beginFault = fault === 'in a later outage' ? failReads : await prepareStaleReplica()
    await revoke[action](id)
    await poll(second)
    beginFault()
    await poll(second)
    expect(await check().catch(ignoreStoreError)).toBeUndefined()
  })
})

test('valid credentials work in an outage after others were revoked and the profile changed', async () => {
  const valid = [
    await issue['an API token'](),
    await issue['a session'](),
    await issue['an app token'](),
  ]
  for (const { check } of valid) await check()
  await revoke.revocation((await issue['an API token']()).id)
  await revoke['signing out']((await issue['a session']()).id)
  await first.authors.changeOwn(ana, { displayName: 'Ana' })
  await poll(second)
  failReads()
  for (const { check } of valid) expect(await check()).toBeDefined()
})

test('an app can use a token that the API has verified in an outage, until it expires', async () => {
  const expiresAt = new Date(clock.nowMs() + 60_000).toISOString()
  const { token } = await first.tokens.create({ name: 'ana', scope: 'write', expiresAt })
  await second.tokens.authenticate(token)
  failReads()
  expect(await second.apps.holder(token)).toMatchObject({ name: 'ana', mayMissAccesses: true })
  clock.advance(60_000)
  expect(await second.apps.holder(token)).toBeUndefined()
  expect(await second.tokens.authenticate(token)).toBeUndefined()
})

test('a revocation that could not be added to the shared list is added by the next poll', async () => {
  const { id, check } = await issue['an API token']()
  await check()
  riak.faults.inject({ call: 'put', type: 'indexes', times: 3 }, failure)
  expect(await revoke.revocation(id)).toBe(true)
  await poll(first)
  await poll(second)
  failReads()
  expect(await check().catch(ignoreStoreError)).toBeUndefined()
})

test('the password from a backup works again after a restore and a cache reset', async () => {
  const backup = memoryRiak(clock)
  backup.copyFrom(riak)
  await second.localState.sync()
  await revoke['a password change']()
  await poll(second)
  riak.hooks.get = (_next, ...args) => backup.get(...args)
  riak.hooks.put = (_next, ...args) => backup.put(...args)
  await expect(second.authors.verify('ana', password)).rejects.toThrow('ringpost cache reset')
  await first.localState.reset()
  await second.localState.sync()
  expect(await second.authors.verify('ana', password)).toBeDefined()
})

test('a session check reads every replica of the session and account on a healthy cluster', async () => {
  const { token } = await first.sessions.start(ana, { agent: '' })
  const server = await blogOn(riak, { clock, isSingleNode: false })
  const get = vi.spyOn(riak, 'get')
  await server.sessions.authenticate(token)
  expect(get.mock.calls.map(([, options]) => options?.r)).toEqual(['all', 'all'])
})

test('the shared list keeps the latest 250 revocations, also from a server whose clock is behind', async () => {
  const { id, check } = await issue['an API token']()
  await check()
  const at = { type: 'indexes', bucket: first.site, key: 'credentials/revoked' }
  const later = Array.from({ length: 250 }, (_, n) => [`id${n}`, clock.nowMs() + 60_000] as const)
  const value = catalogs.encode(encodeWatermarks(new Map(later)))
  await riak.put(at, { value, contentType: 'application/json' })
  await revoke.revocation(id)
  await revoke.revocation((await issue['an API token']()).id)
  expect(resolveSiblings(catalogs, (await riak.get(at))!.siblings).value?.entries).toHaveLength(250)
  await poll(second)
  failReads()
  expect(await check()).toBeUndefined()
})
