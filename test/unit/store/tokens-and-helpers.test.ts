import { describe, expect, test } from 'vitest'
import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import type { Scope } from '../../../src/store/blog/blog.ts'
import { KeyedQueue, waitAtMost } from '../../../src/common/concurrency/async.ts'
import { derivedId, freshId, isId } from '../../../src/common/encoding/ids.ts'
import { removeIndex } from '../../support/remove-index.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { fakeClock } from '../../support/fake-clock.ts'

describe('tokens', () => {
  test('a token is stored only as a hash and grants its scope until it is revoked', async () => {
    const clock = fakeClock()
    const riak = memoryRiak(clock)
    const blog = await blogOn(riak, { clock })
    const { token, id } = await blog.tokens.create({ name: 'laptop', scope: 'write' })
    expect(await blog.tokens.authenticate(token)).toEqual({ name: 'laptop', scope: 'write' })
    const [key] = await riak.listKeys({ type: 'tokens', bucket: 'blog' })
    const stored = await riak.get({ type: 'tokens', bucket: 'blog', key: key! })
    const text = key! + new TextDecoder().decode(stored!.siblings[0]!.value)
    expect(text).not.toContain(token.slice(-20))
    expect(await blog.tokens.revoke(id)).toBe(true)
    expect(await blog.tokens.authenticate(token)).toBeUndefined()
    expect(await blog.tokens.revoke('0'.repeat(64))).toBe(false)
    expect(await blog.tokens.revoke('no id')).toBe(false)
  })

  test('list returns valid tokens with their last use, including legacy ones but not sessions', async () => {
    const clock = fakeClock()
    const riak = memoryRiak(clock)
    const [one, two] = [await blogOn(riak, { clock }), await blogOn(riak, { clock })]
    const old = await one.tokens.create({ name: 'old', scope: 'read' })
    await removeIndex(riak, { type: 'tokens', bucket: 'blog', key: old.id }, 'kind_bin')
    clock.advance(1_000)
    const day = new Date(clock.nowMs() + 86_400_000).toISOString()
    const brief = await one.tokens.create({ name: 'brief', scope: 'admin', expiresAt: day })
    const ended = await one.tokens.create({ name: 'ended', scope: 'write' })
    await two.tokens.revoke(ended.id)
    const ann = { name: 'ann', password: 'a few good words', role: 'admin' } as const
    await one.sessions.start(await one.authors.add(ann, 'operator'), { agent: 'w3m' })
    await two.tokens.authenticate(brief.token)
    await two.settle()
    const now = new Date(clock.nowMs()).toISOString()
    const listed = await one.tokens.list()
    expect(listed).toMatchObject([
      { id: brief.id, name: 'brief', scope: 'admin', expiresAt: day, usedAt: now },
      { id: old.id, name: 'old', scope: 'read', expiresAt: null, usedAt: null },
    ])
    expect(JSON.stringify(listed)).not.toContain(brief.token)
    clock.advance(86_400_000)
    expect(await two.tokens.authenticate(brief.token)).toBeUndefined()
    expect((await two.tokens.list()).map(({ name }) => name)).toEqual(['old'])
  })

  test('create is idempotent for the same secret until the token is revoked', async () => {
    const blog = await blogOn(memoryRiak())
    const input = { name: 'ci', scope: 'write', secret: 'x'.repeat(43) } as const
    const first = await blog.tokens.create(input)
    expect(await blog.tokens.create(input)).toEqual(first)
    await expect(blog.tokens.create({ ...input, scope: 'admin' })).rejects.toMatchObject({
      code: 'BLOG_KEY_REUSED',
    })
    await blog.tokens.revoke(first.id)
    await expect(blog.tokens.create(input)).rejects.toMatchObject({ code: 'BLOG_KEY_REUSED' })
  })

  test('create rejects a reserved name, an unknown scope and a past expiry', async () => {
    const blog = await blogOn(memoryRiak())
    const wrong = { name: 'Merge', scope: 'all' as Scope, expiresAt: '2001-01-01' }
    await expect(blog.tokens.create(wrong)).rejects.toMatchObject({
      issues: [{ field: 'name' }, { field: 'scope' }, { field: 'expiresAt' }],
    })
  })

  test('a revocation elsewhere is noticed within five seconds', async () => {
    const clock = fakeClock()
    const riak = memoryRiak(clock)
    const [one, two] = [await blogOn(riak, { clock }), await blogOn(riak, { clock })]
    const { token, id } = await one.tokens.create({ name: 'x', scope: 'admin' })
    await two.tokens.authenticate(token)
    await one.tokens.revoke(id)
    clock.advance(5_000)
    expect(await two.tokens.authenticate(token)).toBeUndefined()
  })

  test('a malformed token causes no read, and a wrong token is cached as invalid', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    for (const wrong of ['', 'x', 'ringpost_', `ringpost_${'!'.repeat(43)}`]) {
      expect(await blog.tokens.authenticate(wrong)).toBeUndefined()
    }
    expect(riak.counts()['get']).toBe(0)
    const guess = `ringpost_${'A'.repeat(43)}`
    expect(await blog.tokens.authenticate(guess)).toBeUndefined()
    const gets = riak.counts()['get']
    await blog.tokens.authenticate(guess)
    expect(riak.counts()['get']).toBe(gets)
  })
})

describe('ids', () => {
  test('fresh ids are time-ordered ULIDs, and derived ids are deterministic and unambiguous', () => {
    const clock = fakeClock(Date.parse('2026-11-23T12:00:00Z'))
    const random = seededRandom(1)
    const [one, two] = [freshId(clock, random), freshId(clock, random)]
    expect(isId(one)).toBe(true)
    expect(one).not.toBe(two)
    clock.advance(1)
    expect(freshId(clock, random).slice(0, 10) > one.slice(0, 10)).toBe(true)
    expect(derivedId('a', 'b')).toBe(derivedId('a', 'b'))
    expect(derivedId('a', 'b')).not.toBe(derivedId('ab'))
    expect(isId(derivedId('x'))).toBe(true)
    expect(isId('8ZZZZZZZZZZZZZZZZZZZZZZZZZ')).toBe(false)
  })

  test('derived ids are stable across versions, so repeated imports match', () => {
    expect(derivedId('a', 'b')).toBe('04EFQJVG6K4JNPB79NG30H6KMX')
    const guid = 'https://old.example/?p=1'
    expect(derivedId('import', 'wxr', guid)).toBe('6PJ047J9TN64QV0V36CNW46286')
  })
})

describe('concurrency helpers', () => {
  test('KeyedQueue serialises tasks per key and continues after a failure', async () => {
    const queue = new KeyedQueue()
    const log: string[] = []
    const task =
      (name: string, fails = false) =>
      async (): Promise<void> => {
        log.push(`${name} begins`)
        await Promise.resolve()
        log.push(`${name} ends`)
        if (fails) throw new Error(name)
      }
    const first = queue.run('k', task('a', true))
    const second = queue.run('k', task('b'))
    await expect(first).rejects.toThrow('a')
    await second
    expect(log).toEqual(['a begins', 'a ends', 'b begins', 'b ends'])
    await queue.idle()
  })

  test('KeyedQueue runs tasks with different keys concurrently', async () => {
    const queue = new KeyedQueue()
    const log: string[] = []
    let open = (): void => undefined
    const gate = new Promise<void>((resolve) => (open = resolve))
    const held = queue.run('k', async () => {
      await gate
      log.push('first')
    })
    const next = queue.run('k', async () => {
      log.push('second')
    })
    await queue.run('other', async () => {
      log.push('other')
    })
    open()
    await Promise.all([held, next])
    expect(log).toEqual(['other', 'first', 'second'])
  })

  test('waitAtMost returns the result in time, stops waiting at the deadline and reports errors', async () => {
    const clock = fakeClock()
    const errors: unknown[] = []
    const onError = (error: unknown): void => {
      errors.push(error)
    }
    expect(await waitAtMost(clock, 300, Promise.resolve(1), onError)).toEqual({
      kind: 'done',
      value: 1,
    })
    const never = waitAtMost(clock, 300, new Promise(() => undefined), onError)
    clock.advance(300)
    expect(await never).toEqual({ kind: 'trailing' })
    const failing = Promise.reject(new Error('x'))
    expect(await waitAtMost(clock, 300, failing, onError)).toEqual({ kind: 'trailing' })
    expect(errors).toHaveLength(1)
  })
})
