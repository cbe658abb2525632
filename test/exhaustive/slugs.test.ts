import assert from 'node:assert/strict'
import { describe, expect, test } from 'vitest'

import { posts } from '../../buckets/posts/bucket.ts'
import { slugs } from '../../buckets/slugs/bucket.ts'
import type { Blog, PostInput, PostView } from '../../src/store/blog/blog.ts'
import { lost } from '../support/intercept-riak.ts'
import { rounds, variants } from '../support/rounds.ts'
import type { RiakRequest } from './harness/connection.ts'
import { checkInterleavings, type Race } from './harness/interleavings.ts'
import { Store } from './harness/store.ts'
import { World } from './harness/world.ts'

type Write = (
  blog: Blog,
  id: string,
  before: PostView | undefined,
) => Promise<{ readonly post: PostView }>

const by = 'author'
const create =
  (input: PostInput = {}): Write =>
  (blog, id) =>
    blog.posts.create({ title: 'Walk', body: id, status: 'published', ...input }, { by, id })
const change =
  (input: PostInput): Write =>
  async (blog, id, before) =>
    (await blog.posts.save(id, input, { by, mode: 'change', ifMatch: [before!.revision] }))!
const remove = change({ status: 'deleted' })

/** One post: how it is created before the race, and what its author does during the race. */
interface Script {
  readonly before?: Write
  readonly during?: Write
}

interface Scenario {
  readonly name: string
  readonly scripts: readonly Script[]
  /** The first post gives up `walk`, and the documented rules let the second take it. */
  readonly allowsReuse?: true
}

const claim = { during: create() }
const rename = (from: string, to: string): Script => ({
  before: create({ slug: from }),
  during: change({ slug: to }),
})
const publishDraft = {
  before: create({ status: 'draft' }),
  during: change({ status: 'published' }),
}

const scenarios: readonly Scenario[] = [
  { name: 'two new posts claim one slug', scripts: [claim, claim] },
  { name: 'three new posts claim one slug', scripts: [claim, claim, claim] },
  {
    name: 'two new posts claim the slug of a public post',
    scripts: [{ before: create() }, claim, claim],
  },
  { name: 'a draft is published while a new post claims its slug', scripts: [publishDraft, claim] },
  {
    name: 'a post is renamed to the slug that a new post claims',
    scripts: [rename('hike', 'walk'), claim],
  },
  {
    name: 'a post is renamed while a new post claims its old slug',
    scripts: [rename('walk', 'hike'), claim],
  },
  {
    name: 'a post is renamed while a new post explicitly requests its old slug',
    scripts: [rename('walk', 'hike'), { during: create({ slug: 'walk' }) }],
    allowsReuse: true,
  },
  {
    name: 'two posts are renamed to one slug',
    scripts: [rename('hike', 'walk'), rename('stroll', 'walk')],
  },
  {
    name: 'a post is deleted while a new post claims its slug',
    scripts: [{ before: create(), during: remove }, claim],
    allowsReuse: true,
  },
]

const postId = (index: number): string => `01JP000000000000000000000${index + 1}`

/** A claim also reads the posts that compete with it, so their puts count. Revisions and listings do not. */
const isShared = ({ kind, at }: RiakRequest): boolean =>
  at.type === slugs.type || (at.type === posts.type && kind === 'put')

/** @returns the id of the post that a reader gets at the slug, after any redirect. */
async function resolveSlug(blog: Blog, slug: string): Promise<string | undefined> {
  const found = await blog.posts.bySlug(slug)
  if (found.kind === 'moved') return resolveSlug(blog, found.slug)
  return found.kind === 'post' ? found.post.id : undefined
}

interface Start {
  readonly world: World
  readonly views: readonly (PostView | undefined)[]
}

async function createPosts({ scripts }: Scenario): Promise<Start> {
  const world = new World(new Store(), Date.parse('2026-03-10T12:00:00Z'))
  const { blog } = world.startServer()
  const views: (PostView | undefined)[] = []
  for (const [n, { before }] of scripts.entries())
    views.push(before && (await world.step(() => before(blog, postId(n), undefined))).post)
  return { world, views }
}

/** @param skewMs - how far each server's clock is ahead of the previous server's. */
function setUpRace({ scripts, allowsReuse }: Scenario, start: Start, skewMs: number): Race {
  const world = start.world.fork()
  // The reader's clock is behind no author's, so that no post appears to be scheduled.
  const { blog } = world.startServer(Math.max(0, scripts.length * skewMs))
  const views = [...start.views]
  /** The post of each public URL that an author has been given. */
  const owners = new Map<string, string>()
  const record = (post: PostView | undefined): void => {
    if (post?.status !== 'published') return
    assert.equal(owners.get(post.slug) ?? post.id, post.id, `two posts were given "${post.slug}"`)
    owners.set(post.slug, post.id)
  }
  if (!allowsReuse) views.forEach(record)
  const actors = scripts.flatMap(({ during }, n) => {
    if (during === undefined) return []
    const server = world.startServer(n * skewMs)
    const run = async (): Promise<void> => {
      views[n] = (await during(server.blog, postId(n), views[n])).post
      record(views[n])
    }
    return { name: `post ${n + 1}`, server, run }
  })
  async function checkUrl(slug: string, id: string): Promise<void> {
    assert.equal(await resolveSlug(blog, slug), id, `"${slug}" no longer leads to its post`)
  }
  async function checkStep(): Promise<void> {
    for (const [slug, id] of owners) await checkUrl(slug, id)
  }
  async function checkPosts(): Promise<void> {
    for (const [slug, id] of owners) await checkUrl(slug, id)
    for (const [n, view] of views.entries())
      assert.equal((await blog.posts.read(postId(n)))?.slug, view?.slug, `post ${n + 1} has moved`)
    assert.ok(allowsReuse ?? owners.has('walk'), 'no post got the slug')
  }
  async function checkEnd(): Promise<void> {
    await world.step(checkPosts)
    await world.step(() => blog.sweeper.sweepOnce(0))
    await world.step(checkPosts)
  }
  return { world, actors, isShared, checkStep, checkEnd }
}

describe.each(scenarios.map((one) => [one.name, one] as const))('%s', (_name, scenario) => {
  test('each public post gets its own URL and keeps it', async () => {
    const start = await createPosts(scenario)
    const isPair = scenario.scripts.filter(({ during }) => during !== undefined).length === 2
    const bounds = { preemptions: isPair ? rounds(1, 2) : rounds(0, 1) }
    for (const skewMs of variants(1, [-1_000, 1_000])) {
      const title = `slugs: ${scenario.name}, skew ${skewMs} ms`
      expect(
        await checkInterleavings(title, bounds, () => setUpRace(scenario, start, skewMs)),
      ).toBeGreaterThan(1)
    }
  })
})

const createAndEdit: Write = async (blog, id) => {
  const { post } = await create()(blog, id, undefined)
  const edited = await change({ body: 'Edited' })(blog, id, post)
  assert.equal(edited.post.slug, post.slug, 'an edit moved the post')
  return edited
}

describe('a colliding claim with an earlier time', () => {
  const collisions: readonly Scenario[] = [
    { name: 'never takes a new URL', scripts: [claim, claim] },
    {
      name: 'does not move the winner when it is edited',
      scripts: [{ during: createAndEdit }, claim],
    },
  ]
  test.each(collisions)('$name', async (scenario) => {
    const start = await createPosts(scenario)
    const orders = await checkInterleavings(scenario.name, { preemptions: rounds(2, 3) }, () =>
      setUpRace(scenario, start, -1_000),
    )
    expect(orders).toBeGreaterThan(1)
  })

  test('loses in the sweep if its server dies before withdrawing it', async () => {
    const { world } = await createPosts({ name: '', scripts: [] })
    const [{ blog }, loser] = [world.startServer(), world.startServer(-60_000)]
    const before = world.store.clone()
    await world.step(() => create()(blog, postId(0), undefined))
    let isDead = false
    loser.intercept = ({ kind, at, runOn }) => {
      if (isDead) throw lost()
      isDead = kind === 'put' && at.type === slugs.type
      return runOn(kind === 'get' ? before : world.store)
    }
    await world.step(() => create()(loser.blog, postId(1), undefined))
    await world.step(() => blog.sweeper.sweepOnce(0))
    expect(await resolveSlug(blog, 'walk')).toBe(postId(0))
    expect(await resolveSlug(blog, 'walk-2')).toBe(postId(1))
  })
})
