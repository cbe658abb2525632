import { describe, expect, onTestFinished, test } from 'vitest'

import { storedBytes } from '../../../buckets/canonical-json.ts'
import type { Blog, PostView } from '../../../src/store/blog/blog.ts'
import { overrideLimits } from '../../support/limits.ts'
import { blogOn } from '../../support/open-blog.ts'
import { partitionedBlogs } from '../../support/partitioned-blogs.ts'
import { exportsFolder, newBlog, runTestExport, runTestRestore } from '../../support/round-trip.ts'

const id = '01JP0000000000000000000001'
const by = 'ana'

const create = async ({ posts }: Blog): Promise<PostView> =>
  (await posts.create({ title: 'Draft', body: 'One.' }, { id, by })).post
const reset = async ({ posts }: Blog) => (await posts.resetPreviewLinks(id))?.previewVersion
const readVersion = async ({ workingCopies }: Blog) =>
  (await workingCopies.readConfirmed(id, 'UTC')).post.previewVersion
const save = ({ posts }: Blog, base: PostView) =>
  posts.save(id, { body: 'Two.' }, { by, ifMatch: [base.revision], mode: 'change' })

test('each reset gives a new preview version, and changes nothing else', async () => {
  const { blog } = await newBlog()
  const post = await create(blog)
  const events: unknown[] = []
  blog.events.on('post', (event) => events.push(event))
  expect(await readVersion(blog)).toBeUndefined()
  const versions = [await reset(blog), await reset(blog)]
  expect(new Set([undefined, ...versions]).size).toBe(3)
  expect(await readVersion(blog)).toBe(versions[1])
  expect(await blog.posts.read(id)).toEqual(post)
  expect(events).toEqual([])
  expect((await save(blog, post))?.post.previewVersion).toBe(versions[1])
})

test('a save of a deleted post that only reuses an idempotency key keeps its links ended', async () => {
  const { blog } = await newBlog()
  await create(blog)
  const options = { by, ifMatch: '*', mode: 'change', idempotencyKey: 'reused' } as const
  await blog.posts.save(id, { status: 'deleted' }, options)
  const version = await readVersion(blog)
  expect(version).toBeDefined()
  await blog.posts.save(id, { title: 'Draft' }, options)
  expect(await readVersion(blog)).toBe(version)
})

test('a reset of a missing or erased post returns undefined, and of an unreachable one fails', async () => {
  const { blog, riak } = await newBlog()
  expect(await blog.posts.resetPreviewLinks(blog.posts.freshId())).toBeUndefined()
  await create(blog)
  await blog.erasures.erase({ kind: 'post', id }, by)
  expect(await blog.posts.resetPreviewLinks(id)).toBeUndefined()
  const isolated = await blogOn(riak, { isSingleNode: false })
  riak.setHealth(1, 3)
  await expect(isolated.posts.resetPreviewLinks(blog.posts.freshId())).rejects.toMatchObject({
    code: 'BLOG_UNSETTLED',
  })
})

describe.each([-3_600_000, 3_600_000])('with the second clock %i ms ahead', (skewMs) => {
  async function setUp() {
    const sides = await partitionedBlogs(skewMs)
    const post = await create(sides.a)
    await reset(sides.a)
    await sides.heal()
    return { ...sides, post }
  }

  test('a concurrent save neither undoes a reset nor revokes the new links', async () => {
    const { a, b, post, heal } = await setUp()
    const version = await reset(a)
    await save(b, post)
    await heal()
    expect([await readVersion(a), await readVersion(b)]).toEqual([version, version])
    expect(await a.posts.read(id)).toMatchObject({ body: 'Two.', conflicts: [] })
  })

  test('concurrent resets revoke the links of both sides, however many one side has made', async () => {
    overrideLimits({ previewResetsMax: 2 })
    const { a, b, heal } = await setUp()
    const issued = [undefined, await readVersion(a), await reset(a)]
    for (let count = 0; count < 5; count++) issued.push(await reset(b))
    await heal()
    expect(issued).not.toContain(await readVersion(a))
    expect(await readVersion(b)).toBe(await readVersion(a))
  })
})

test('repeated resets do not grow the post beyond a limit', async () => {
  overrideLimits({ previewResetsMax: 2 })
  const { blog } = await newBlog()
  await create(blog)
  const sizes = []
  for (let count = 0; count < 5; count++) {
    await reset(blog)
    sizes.push(storedBytes((await blog.posts.siblings(id))?.siblings.map(({ value }) => value)))
  }
  expect(sizes[4]).toBe(sizes[2])
})

test('an export includes the resets, and restoring it does not undo a later one', async () => {
  const folder = exportsFolder()
  onTestFinished(() => folder.remove())
  const [{ blog }, { blog: empty }] = [await newBlog(), await newBlog()]
  await create(blog)
  const exported = await reset(blog)
  await runTestExport(blog, folder.at('export'))
  const latest = await reset(blog)
  for (const target of [blog, empty]) await runTestRestore(target, folder.at('export'))
  expect([await readVersion(blog), await readVersion(empty)]).toEqual([latest, exported])
})
