/** The slug returned by a save always resolves to that post, even under contention. */

import { describe, expect, test } from 'vitest'

import type { Blog, PostView } from '../../../src/store/blog/blog.ts'
import { interceptRiak, lost } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'

const publish = async (blog: Blog, title = 'Low tide'): Promise<PostView> =>
  (await blog.posts.create({ title, status: 'published' }, { by: 'ann' })).post

/** Resolves a slug to a post id, following redirects. */
async function resolveSlug(blog: Blog, slug: string): Promise<string | undefined> {
  const result = await blog.posts.bySlug(slug)
  if (result.kind === 'moved') return resolveSlug(blog, result.slug)
  return result.kind === 'post' ? result.post.id : undefined
}

async function expectSlugsResolve(blog: Blog, created: readonly PostView[]): Promise<void> {
  await blog.settle()
  await blog.sweeper.sweepOnce(0)
  await blog.settle()
  for (const { id, slug } of created) expect(await resolveSlug(blog, slug), slug).toBe(id)
}

describe('the slug returned by a save', () => {
  test('is unique when many posts with one title are created in the same millisecond', async () => {
    const clock = { ...realClock(), nowMs: () => Date.parse('2026-02-03T04:05:06Z') }
    const riak = memoryRiak(clock)
    const [one, two] = await Promise.all([blogOn(riak, { clock }), blogOn(riak, { clock })])
    const created = await Promise.all(
      Array.from({ length: 20 }, (_, n) => publish(n % 2 ? one : two)),
    )
    expect(new Set(created.map(({ slug }) => slug)).size).toBe(20)
    await expectSlugsResolve(one, created)
  })

  test('is not lost to an older post whose claim arrives later', async () => {
    const riak = memoryRiak()
    let isHeld = true
    let release = (): void => undefined
    const held = new Promise<void>((resolve) => {
      release = resolve
    })
    const slow = await blogOn(
      interceptRiak(riak, {
        beforePut: async ({ type }) => {
          if (type === 'slugs' && isHeld) await held
        },
      }),
    )
    const quick = await blogOn(riak)
    const first = publish(slow)
    await expect
      .poll(async () => (await riak.listKeys({ type: 'posts', bucket: 'blog' })).length)
      .toBe(1)
    const second = await publish(quick)
    isHeld = false
    release()
    const created = [await first, second]
    expect(second.slug).toBe('low-tide')
    await expectSlugsResolve(quick, created)
  })

  test('is the final one even if slug writes are slow', async () => {
    const riak = memoryRiak()
    const blog = await blogOn(riak)
    const first = await publish(blog)
    riak.faults.inject({ call: 'put', type: 'slugs', times: 3 }, { kind: 'delay', delayMs: 400 })
    const second = await publish(blog)
    expect(second.slug).toBe('low-tide-2')
    await expectSlugsResolve(blog, [first, second])
  })

  test('falls back to the post id while slug writes fail', async () => {
    const riak = memoryRiak()
    const isUnreachable = { slugs: false }
    const fail = ({ type }: { readonly type: string }): void => {
      if (type === 'slugs' && isUnreachable.slugs) throw lost()
    }
    const blog = await blogOn(interceptRiak(riak, { beforePut: fail, beforeGet: fail }))
    const first = await publish(blog)
    isUnreachable.slugs = true
    const second = await publish(blog)
    isUnreachable.slugs = false
    await expectSlugsResolve(blog, [first, second])
    // Echoing the fallback slug does not rename the post.
    const { title, body, slug } = second
    const options = { by: 'ann', ifMatch: '*', mode: 'change' } as const
    const saved = await blog.posts.save(second.id, { title, body, slug }, options)
    expect(saved?.post.slug).toBe('low-tide-2')
  })
})
