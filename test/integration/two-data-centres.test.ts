/** Two data centres, each with a cluster and a server, accept writes during a partition and converge after it heals. */

import { expect, onTestFinished, test } from 'vitest'
import type { Blog, PostInput } from '../../src/store/blog/blog.ts'
import { namedRiak, blogOn } from '../support/open-blog.ts'
import { converge } from '../support/partitioned-blogs.ts'

const by = { by: 'ann' }
const approved = { verdict: 'approved' } as const

async function openBoth() {
  const [northRiak, southRiak] = [namedRiak('north@127.0.0.1'), namedRiak('south@127.0.0.1')]
  const north = await blogOn(northRiak, { centre: 'north', isSingleNode: false })
  const south = await blogOn(southRiak, { centre: 'south', isSingleNode: false })
  for (const blog of [north, south]) {
    await blog.ring.start()
    onTestFinished(() => blog.stop())
  }
  const settle = async (): Promise<void> => {
    await north.settle()
    await south.settle()
  }
  const heal = () => converge(northRiak, southRiak, [north, south])
  const replicate = northRiak.exchangeWith.bind(northRiak, southRiak)
  return { north, south, replicate, settle, heal }
}

function change(blog: Blog, id: string, input: PostInput): Promise<unknown> {
  return blog.posts.save(id, input, { ...by, ifMatch: '*', mode: 'change' })
}

function write(blog: Blog, title: string, tags: readonly string[] = []) {
  return blog.posts.create({ title, body: 'One.\n\nTwo.\n\nThree.', status: 'published', tags }, by)
}

async function readPublicState(blog: Blog) {
  const { entries } = await blog.listings.page({ kind: 'all' }, { limit: 100 })
  const posts = entries.map(async ({ id, slug }) => {
    const { comments } = await blog.comments.ofPost(id, { limit: 100 })
    return {
      post: await blog.posts.read(id),
      address: await blog.posts.bySlug(slug),
      comments: comments.map(({ body }) => body),
    }
  })
  return {
    entries,
    posts: await Promise.all(posts),
    tags: await blog.listings.tags(),
    settings: await blog.settings(),
  }
}

test('edits, comments, slugs, deletions and settings converge after a partition between data centres', async () => {
  const { north, south, heal } = await openBoth()
  const { post: shared } = await write(north, 'Shared', ['a'])
  const { post: doomed } = await write(south, 'Doomed')
  await heal()

  await change(north, shared.id, { title: 'Renamed', body: 'One, north.\n\nTwo.\n\nThree.' })
  await change(south, shared.id, { tags: ['a', 'b'], body: 'One.\n\nTwo.\n\nThree, south.' })
  await change(north, doomed.id, { status: 'deleted' })
  await change(south, doomed.id, { body: 'Still needed.' })
  await north.comments.add(shared.id, { author: 'nina', body: 'from the north' }, approved)
  await south.comments.add(shared.id, { author: 'sam', body: 'from the south' }, approved)
  const { post: first } = await write(north, 'Hello', ['b'])
  const { post: second } = await write(south, 'Hello', ['b'])
  expect([first.slug, second.slug]).toEqual(['hello', 'hello'])
  await north.changeSettings({ title: 'One blog' }, 'ann')
  await south.changeSettings({ tagline: 'of two centres' }, 'ann')
  const { file } = await south.media.put({
    bytes: Buffer.from('a picture'),
    name: 'picture.txt',
    contentType: 'text/plain',
    by: 'ann',
  })
  await heal()

  const [inNorth, inSouth] = [await readPublicState(north), await readPublicState(south)]
  expect(inSouth).toEqual(inNorth)
  expect(inNorth.posts).toMatchObject([
    { post: { id: second.id, slug: 'hello-2' }, address: { kind: 'post' } },
    { post: { id: first.id, slug: 'hello' }, address: { kind: 'post' } },
    {
      post: { title: 'Renamed', body: 'One, north.\n\nTwo.\n\nThree, south.', tags: ['a', 'b'] },
      comments: ['from the north', 'from the south'],
    },
  ])
  for (const blog of [north, south]) {
    expect(await blog.posts.read(doomed.id)).toMatchObject({
      body: 'Still needed.',
      status: 'draft',
    })
  }
  expect(inNorth.settings).toMatchObject({ title: 'One blog', tagline: 'of two centres' })
  expect((await north.media.open(file.hash))?.name).toBe('picture.txt')
  for (const blog of [north, south]) expect(await blog.jobs.verify()).toEqual([])
})

test('a rebuild keeps listing entries that replicate before their posts and comments', async () => {
  const { north, south, replicate, settle } = await openBoth()
  const { post } = await write(north, 'First', ['a'])
  await north.comments.add(post.id, { author: 'nina', body: 'hello' }, approved)
  await settle()
  const isDerived = ({ type }: { readonly type: string }): boolean =>
    type !== 'posts' && type !== 'comments'
  await replicate(isDerived)
  await south.jobs.rebuild()
  // South has an older revision of this post than its listings refer to.
  const { post: later } = await write(north, 'Later', ['a'])
  await replicate()
  await change(north, later.id, { tags: ['b'] })
  await settle()
  await replicate(isDerived)
  await south.jobs.rebuild()
  await replicate()
  for (const blog of [north, south]) {
    expect((await blog.listings.page({ kind: 'all' }, { limit: 9 })).entries).toHaveLength(2)
    expect((await blog.comments.ofPost(post.id, { limit: 9 })).total).toBe(1)
    expect(await blog.jobs.verify()).toEqual([])
  }
})
