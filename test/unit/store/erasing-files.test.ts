/** Finding the files that only an erased post uses takes a scan of all posts, which comes after the record. */

import { beforeEach, describe, expect, test, vi } from 'vitest'

import type { Blog } from '../../../src/store/blog/blog.ts'
import { by, fillErasable, type FilledBlog } from '../../support/erasable-blog.ts'
import { interceptRiak, lost, type Hooks } from '../../support/intercept-riak.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'

let riak: MemoryRiakKv
let filled: FilledBlog
let hooks: Hooks
let blog: Blog

beforeEach(async () => {
  riak = memoryRiak()
  filled = await fillErasable(riak, 'import')
  hooks = {}
  const real = realClock()
  // Shortens the time for which `begin` waits.
  const after: typeof real.after = (ms, task) => real.after(ms === 3_000 ? 1 : ms, task)
  blog = await blogOn(interceptRiak(riak, hooks), { clock: { ...real, after } })
})

/** Runs `action` when the scan reads the post that is not erased. */
function duringScan(action: () => Promise<void> | void): void {
  hooks.beforeGet = ({ type, key }) =>
    type === 'posts' && key === filled.other ? action() : undefined
}

const hasFile = async (): Promise<boolean> => {
  const found = await riak.get({ type: 'media', bucket: 'blog', key: filled.file })
  return found?.siblings.some(({ isTombstone }) => !isTombstone) === true
}

describe('erasing a post with a file', () => {
  test('responds and hides the post before the scan ends, and is pending until then', async () => {
    const blocked: (() => void)[] = []
    duringScan(() => new Promise((resolve) => blocked.push(resolve)))
    const begun = await blog.erasures.begin({ kind: 'post', id: filled.id }, by)
    expect(begun).toMatchObject({ isDone: false, record: { isPending: true } })
    await vi.waitFor(() => expect(blocked).toHaveLength(1))
    expect(await blog.posts.read(filled.id)).toBeUndefined()
    expect(await blog.erasures.list()).toMatchObject([{ isPending: true }])
    expect(await hasFile()).toBe(true)

    blocked[0]?.()
    await vi.waitFor(() => expect(blog.erasures.running()).toEqual([]))
    const [record] = await blog.erasures.list()
    expect([record?.isPending, record?.counts.files]).toEqual([undefined, 1])
    expect(await hasFile()).toBe(false)
  })

  test('scans once, and returns the counts of its preview', async () => {
    const target = { kind: 'post', id: filled.id } as const
    const preview = await blog.erasures.preview(target)
    const scan = vi.fn<() => void>()
    duringScan(scan)
    expect((await blog.erasures.erase(target, by))?.counts).toEqual(preview?.counts)
    expect(preview?.counts.files).toBe(1)
    expect(scan).toHaveBeenCalledTimes(1)
  })

  test('counts the file while a node is down, but does not delete it yet', async () => {
    await blog.changeSettings({ title: 'Fish' }, by)
    riak.setHealth(2, 3)
    const record = await blog.erasures.erase({ kind: 'post', id: filled.id }, by)
    expect(record).toMatchObject({ isPending: true, counts: { files: 1 } })
    expect(await hasFile()).toBe(true)
  })

  test('is finished by another server after a crash during the scan', async () => {
    duringScan(() => Promise.reject(lost()))
    await expect(blog.erasures.erase({ kind: 'post', id: filled.id }, by)).rejects.toThrow('died')
    expect(await filled.blog.erasures.list()).toMatchObject([{ isPending: true }])
    await filled.blog.erasures.reapply()
    expect(await filled.blog.erasures.list()).toMatchObject([{ counts: { files: 1 } }])
    expect(await hasFile()).toBe(false)
  })
})

test('an erasure stays pending if a brief outage made it skip its files', async () => {
  const name = 'quokka'
  await blog.authors.add({ name, role: 'author', password: 'twelve green bottles' }, by)
  await blog.posts.handOver(filled.id, name, [])
  await blog.settle()
  hooks.afterPut = ({ key }) => {
    if (key.startsWith('erasures/')) duringScan(() => riak.setHealth(2, 3))
  }
  // The person's tokens are erased after the files.
  hooks.queryIndex = (next, { type }) => {
    if (type !== 'tokens') return next()
    hooks.afterPut = hooks.beforeGet = undefined
    riak.setHealth(3, 3)
    return next()
  }
  const record = await blog.erasures.erase({ kind: 'person', id: name, withPosts: true }, by)
  expect([record?.isPending, await hasFile()]).toEqual([true, true])
  await filled.blog.erasures.reapply()
  expect(await hasFile()).toBe(false)
})
