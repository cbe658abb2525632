/** Exactly one of several concurrent posts gets a slug, in whichever order its replicas receive the requests. */

import { expect, test } from 'vitest'

import { seededRandom } from '../../../src/testing/simulator/world/seeded-random.ts'
import type { Blog, PostView } from '../../../src/store/blog/blog.ts'
import { interceptRiak, lost } from '../../support/intercept-riak.ts'
import { interleaveReplicas, type Choose } from '../../support/interleaved-replicas.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { rounds } from '../../support/rounds.ts'
import { createPost, savePost } from '../../support/save-post.ts'

type Servers = readonly [Blog, Blog, Blog]
type Race = (servers: Servers, title: string) => Promise<readonly PostView[]>

const createDeleted = async (blog: Blog, title: string): Promise<PostView> =>
  savePost(blog, await createPost(blog, { title }), { status: 'deleted' })

const races: Record<string, Race> = {
  'two new posts': ([a, b], title) => Promise.all([a, b].map((on) => createPost(on, { title }))),
  'four new drafts on three servers': (servers, title) =>
    Promise.all([...servers, servers[0]].map((on) => createPost(on, { title, status: 'draft' }))),
  'a new draft and a new post that follow a deleted post': async ([a, b], title) => {
    await createDeleted(a, title)
    return Promise.all([createPost(a, { title, status: 'draft' }), createPost(b, { title })])
  },
  'duplicate requests to publish one draft': async ([a, b], title) => {
    await createDeleted(a, title)
    const draft = await createPost(a, { title, status: 'draft' })
    await Promise.all([a, b].map((on) => savePost(on, draft, { status: 'published' })))
    return [(await a.posts.read(draft.id))!]
  },
  'two drafts that are published after a deletion': async ([a, b], title) => {
    await createDeleted(a, title)
    const createDraft = () => createPost(a, { title, status: 'draft' })
    const drafts = [await createDraft(), await createDraft()]
    return Promise.all([a, b].map((on, n) => savePost(on, drafts[n]!, { status: 'published' })))
  },
}

/** Seed 0 keeps the servers in lockstep, so that every put returns all the competing claims. */
function chooseOrder(seed: number): Choose {
  const random = seededRandom(seed)
  return (count) => (seed === 0 ? 0 : random.uint32() % count)
}

test.each(Object.entries(races))(
  'one post gets the plain slug among %s',
  async (_name, race) => {
    for (let seed = 0; seed < rounds(3, 150); seed++) {
      const replicas = await interleaveReplicas(memoryRiak(), 'slugs')
      const open = (n: number) => blogOn(replicas.connect(n), { clock: replicas.clock })
      const servers = await replicas.run(Promise.all([open(0), open(1), open(2)]))
      const posts = await replicas.run(race(servers, 'Tide'), chooseOrder(seed))
      expect(
        posts.map(({ slug }) => slug),
        `seed ${seed}`,
      ).toContain('tide')
      const [{ posts: reader, sweeper }] = servers
      await replicas.run(sweeper.sweepOnce(0))
      for (const { id, slug } of posts) {
        expect(await replicas.run(reader.findOwnerId({ slug })), `seed ${seed}`).toBe(id)
        expect(await reader.read(id), `seed ${seed}`).toMatchObject({ slug, conflicts: [] })
      }
    }
  },
  300_000,
)

test.each([1, 2, 3, 4])(
  'a sweep assigns the plain slug if colliding servers crash after %i slug puts',
  async (putsMax) => {
    const replicas = await interleaveReplicas(memoryRiak(), 'slugs')
    const open = (n: number, putsLeft: number): Promise<Blog> => {
      const beforePut = ({ type }: { readonly type: string }): void => {
        if (type === 'slugs' && putsLeft-- <= 0) throw lost()
      }
      return blogOn(interceptRiak(replicas.connect(n), { beforePut }), { clock: replicas.clock })
    }
    const [a, b, survivor] = await Promise.all([
      open(0, putsMax),
      open(1, putsMax),
      open(2, Infinity),
    ])
    const created = await replicas.run(Promise.all([createPost(a), createPost(b)]))
    await replicas.run(survivor.sweeper.sweepOnce(0).then(() => survivor.settle()))
    const owners = ['post', 'post-2'].map((slug) => survivor.posts.findOwnerId({ slug }))
    expect(new Set(await replicas.run(Promise.all(owners)))).toEqual(
      new Set(created.map(({ id }) => id)),
    )
  },
)

test('index verify finds nothing after a slug collision in which the post is read from a stale replica', async () => {
  const [riak, stale, newer] = [memoryRiak(), memoryRiak(), memoryRiak()]
  const draft = await createPost(await blogOn(riak), { title: 'Ebb', status: 'draft' })
  stale.copyFrom(riak)
  await savePost(await blogOn(stale), draft, { slug: 'tide', summary: 'Earlier' })
  const rival = memoryRiak()
  await createPost(await blogOn(rival), { title: 'Tide' })
  await rival.replicateTo(stale)
  let hasFailedOver = false
  const beforePut = async ({ key }: { readonly key: string }): Promise<void> => {
    if (key !== 'tide' || hasFailedOver) return
    hasFailedOver = true
    await riak.replicateTo(newer)
    riak.copyFrom(stale)
  }
  const blog = await blogOn(interceptRiak(riak, { beforePut }))
  await savePost(blog, draft, { slug: 'tide' })
  await newer.replicateTo(riak)
  await blog.jobs.rebuild()
  expect(await blog.jobs.verify()).toEqual([])
  expect(await blog.posts.read(draft.id)).toMatchObject({ slug: 'tide-2', summary: 'Earlier' })
})
