/** Contract: listings, bucket and type properties, preference lists. */

import { describe, expect, test } from 'vitest'
import type { BucketProps, RiakKv } from '../../src/riak/riak-kv.ts'
import { text, values, type Suite } from './suite.ts'

export function describeBuckets(suite: Suite): void {
  describeListings(suite)
  describeProperties(suite)

  describe('preference list', () => {
    test('has n_val distinct partitions and is stable for a key', async () => {
      const kv = suite.kv()
      const at = { type: 'posts', bucket: suite.freshBucket(), key: 'some/key' }
      const list = await kv.preflist(at)
      expect(list).toHaveLength(3)
      expect(new Set(list.map((entry) => entry.partition)).size).toBe(3)
      for (const entry of list) {
        expect(entry.node).toMatch(/.@./)
        expect(entry.partition).toBeGreaterThanOrEqual(0)
        expect(entry.isPrimary).toBe(true)
      }
      expect(await kv.preflist(at)).toEqual(list)
    })
  })
}

function describeListings(suite: Suite): void {
  describe('listings', () => {
    test('listKeys returns each of 250 keys once, including one with siblings', async () => {
      const kv = suite.kv()
      const target = { type: 'posts', bucket: suite.freshBucket() }
      expect(await kv.listKeys(target)).toEqual([])
      const keys = Array.from({ length: 250 }, (_, i) => `k/${i}`)
      await Promise.all(keys.map((key) => kv.put({ ...target, key }, text(key))))
      await kv.put({ ...target, key: 'k/7' }, text('sibling'))
      expect([...(await kv.listKeys(target))].sort()).toEqual([...keys].sort())
    })

    test('listBuckets includes a bucket once it has an object', async () => {
      const kv = suite.kv()
      const bucket = suite.freshBucket()
      expect(await kv.listBuckets('posts')).not.toContain(bucket)
      await kv.put({ type: 'posts', bucket, key: 'a' }, text('a'))
      await kv.put({ type: 'posts', bucket, key: 'b' }, text('b'))
      const listed = await kv.listBuckets('posts')
      expect(listed.filter((name) => name === bucket)).toHaveLength(1)
      expect(await kv.listBuckets('default')).not.toContain(bucket)
    })

    test('an unknown bucket type fails with BLOG_NO_BUCKET_TYPE', async () => {
      const missing = { code: 'BLOG_NO_BUCKET_TYPE' }
      const kv = suite.kv()
      await expect(kv.listKeys({ type: 'nosuch', bucket: 'b' })).rejects.toMatchObject(missing)
      await expect(kv.listBuckets('nosuch')).rejects.toMatchObject(missing)
    })
  })
}

/** Waits for properties to propagate, because each call may reach a different node. */
async function waitForProps(
  kv: RiakKv,
  target: { readonly type: string; readonly bucket: string },
  wanted: BucketProps,
): Promise<void> {
  const targets = Array.from({ length: 6 }, () => target)
  const readProps = () => Promise.all(targets.map((bucket) => kv.bucketProps(bucket)))
  await expect.poll(readProps, { timeout: 15_000 }).toMatchObject(targets.map(() => wanted))
}

function describeProperties(suite: Suite): void {
  describe('properties', () => {
    test('a typed bucket keeps siblings, an untyped one does not', async () => {
      const kv = suite.kv()
      const bucket = suite.freshBucket()
      const typed = await kv.bucketProps({ type: 'posts', bucket })
      expect(typed).toMatchObject({ n_val: 3, allow_mult: true, last_write_wins: false })
      expect(typed).toMatchObject({ r: 'quorum', w: 'quorum', dw: 'quorum', pr: 0, pw: 0 })
      expect(typed).toMatchObject({ notfound_ok: true, basic_quorum: false })
      const untyped = await kv.bucketProps({ type: 'default', bucket })
      expect(untyped.allow_mult).toBe(false)
      expect((await kv.typeProps('posts')).allow_mult).toBe(true)
    })

    test('setBucketProps affects only that bucket, and a reset undoes it', async () => {
      const kv = suite.kv()
      const target = { type: 'posts', bucket: suite.freshBucket() }
      const wanted = { allow_mult: false, r: 'all', w: 1, notfound_ok: false, n_val: 3 } as const
      await kv.setBucketProps(target, { allow_mult: false, r: 'all', w: 1, notfound_ok: false })
      await waitForProps(kv, target, wanted)
      const other = { ...target, bucket: suite.freshBucket() }
      expect((await kv.bucketProps(other)).allow_mult).toBe(true)
      await kv.put({ ...target, key: 'k' }, text('a'))
      await kv.put({ ...target, key: 'k' }, text('b'))
      expect(values(await kv.get({ ...target, key: 'k' }))).toHaveLength(1)
      await kv.resetBucketProps(target)
      await waitForProps(kv, target, { allow_mult: true, r: 'quorum' })
    })

    suite.testIfSupported(
      'settingTypes',
      'buckets inherit the properties of their type',
      async () => {
        const kv = suite.kv()
        const target = { type: 'posts', bucket: suite.freshBucket() }
        await kv.setTypeProps('posts', { rw: 'all' })
        expect((await kv.typeProps('posts')).rw).toBe('all')
        expect((await kv.bucketProps(target)).rw).toBe('all')
        await kv.setTypeProps('posts', { rw: 'quorum' })
        expect((await kv.bucketProps(target)).rw).toBe('quorum')
      },
    )

    test('an unknown bucket type fails with BLOG_NO_BUCKET_TYPE', async () => {
      const kv = suite.kv()
      const missing = { code: 'BLOG_NO_BUCKET_TYPE' }
      const target = { type: 'nosuch', bucket: 'b' }
      await expect(kv.typeProps('nosuch')).rejects.toMatchObject(missing)
      await expect(kv.bucketProps(target)).rejects.toMatchObject(missing)
      await expect(kv.setBucketProps(target, { allow_mult: true })).rejects.toMatchObject(missing)
    })
  })
}
