import { afterEach, beforeEach, expect, test } from 'vitest'

import { openMentions } from '../../../../src/assembly/server/site-workers.ts'
import { createRenderedPosts } from '../../../../src/web/http/rendering/rendered-posts.ts'
import { systemActors } from '../../../../src/common/blog/reserved-names.ts'
import type { Clock, FetchFailure, PublicWeb } from '../../../../src/common/ports.ts'
import type { Blog, PostInput } from '../../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak, recordingLog } from '../../../support/open-blog.ts'
import { patientClock } from '../../../support/patient-clock.ts'
import { seededRandom } from '../../../../src/testing/simulator/world/seeded-random.ts'

const home = 'https://blog.example.org'
const [one, two] = ['https://one.example/a?b=1&c=2', 'https://two.example/']
const hourMs = 3_600_000

let aheadMs = 0
const real = patientClock()
const clock: Clock = { ...real, nowMs: () => real.nowMs() + aheadMs }
let blogs: Blog[]
let blog: Blog
let sent: string[]
let failures: Map<string, FetchFailure>

/** Every page advertises a Webmention endpoint. */
const downloads: PublicWeb = {
  get: () => Promise.resolve(Buffer.from('<link rel="webmention" href="/told">')),
  post(_, form) {
    sent.push(`${form.get('source')?.slice(home.length)} ${form.get('target')}`)
    return Promise.resolve(failures.get(form.get('target') ?? ''))
  },
}
const machine = { clock, random: seededRandom(1), log: recordingLog(), downloads }
const sender = (target: Blog, url = home) =>
  openMentions(machine, {
    blog: target,
    url,
    rendered: createRenderedPosts({ ...machine, blog: target }),
  })

beforeEach(async () => {
  aheadMs = 0
  sent = []
  failures = new Map()
  const riak = memoryRiak(clock)
  blogs = await Promise.all([1, 2].map(() => blogOn(riak, { clock, isSingleNode: true })))
  blog = blogs[0]!
  await blog.changeSettings({ webmentions: 'on' }, 'ann')
  await runRounds(0)
})
afterEach(() => Promise.all(blogs.map((each) => each.stop())))

/** Advances the clock and runs one round on each server. @returns the mentions sent. */
async function runRounds(laterMs = 1_000): Promise<readonly string[]> {
  aheadMs += laterMs
  for (const each of blogs) await sender(each)!.once()
  return sent.splice(0).sort()
}

async function create(fields: PostInput = {}, by = 'ann'): Promise<string> {
  const post = {
    title: 'Boats',
    body: `See [one](${one}).`,
    status: 'published' as const,
    ...fields,
  }
  return (await blog.posts.create(post, { by })).post.id
}

async function change(id: string, fields: PostInput): Promise<void> {
  await blog.posts.save(id, fields, { ifMatch: '*', mode: 'change', by: 'ann' })
}

test('sends webmentions once when a post is published, edited or deleted', async () => {
  const own = `[own](${home}/about) [path](/tags) \`https://code.example/\` ![](https://picture.example/a.png)`
  const id = await create({ body: `[one](${one}) [again](${one}) ${own}` })
  expect(await runRounds()).toEqual([`/posts/boats ${one}`])
  await change(id, { tags: ['sea'] })
  expect(await runRounds()).toEqual([])
  await change(id, { body: `Now ${two} instead.`, slug: 'ships' })
  expect(await runRounds()).toEqual([`/posts/boats ${one}`, `/posts/boats ${two}`])
  await change(id, { status: 'deleted' })
  expect(await runRounds()).toEqual([`/posts/boats ${two}`])
  expect(await runRounds(24 * hourMs)).toEqual([])
})

test('sends no webmentions for draft, unlisted, imported or older posts, or when disabled', async () => {
  const old = await create({ publishedAt: '2020-01-01T00:00:00Z' })
  const imported = await create({}, systemActors.importer)
  await create({ status: 'draft' })
  await create({ unlisted: true })
  expect(await runRounds()).toEqual([])
  for (const id of [old, imported]) await change(id, { body: two })
  expect(await runRounds()).toEqual([])
  await blog.changeSettings({ webmentions: 'off' }, 'ann')
  await create()
  expect(await runRounds()).toEqual([])
})

test('sends webmentions for a post that arrives late, dated before the last poll', async () => {
  await runRounds(hourMs)
  await create()
  await runRounds(hourMs / 4)
  aheadMs -= hourMs / 2
  await create({ title: 'Late' })
  expect(await runRounds(hourMs / 2)).toEqual([`/posts/late ${one}`])
})

test('sends no webmentions after an upgrade for posts that the earlier release had passed', async () => {
  await create()
  aheadMs += hourMs / 2
  await blog.mentions.work.done()
  await create({ title: 'New' })
  expect(await runRounds()).toEqual([`/posts/new ${one}`])
})

test('sends webmentions for a restored post only after an edit, and still for a new post', async () => {
  const original = await blogOn(memoryRiak(clock), { clock, isSingleNode: true })
  const restore = async (fields: PostInput): Promise<string> => {
    const input = { title: 'Restored', body: one, status: 'published' as const, ...fields }
    const { post } = await original.posts.create(input, { by: 'ann' })
    for await (const step of original.backups.walk({ addresses: false }))
      if (step.kind === 'copy') await blog.backups.restore(step.copy)
    await blog.backups.noteRestored()
    return post.id
  }
  await create()
  const ids = [
    await restore({}),
    await restore({ title: 'Old', publishedAt: '2020-01-01T00:00:00Z' }),
  ]
  await original.stop()
  expect(await runRounds()).toEqual([`/posts/boats ${one}`])
  for (const id of ids) await change(id, { body: two })
  expect(await runRounds()).toEqual([`/posts/restored ${two}`])
})

test('sends webmentions for a scheduled post when it becomes public', async () => {
  await create({ publishedAt: `${new Date(clock.nowMs() + hourMs).toISOString().slice(0, 19)}Z` })
  expect(await runRounds()).toEqual([])
  expect(await runRounds(hourMs / 2)).toEqual([])
  expect(await runRounds(hourMs)).toEqual([`/posts/boats ${one}`])
})

test('tries a webmention four times after a 503, and once after a 400', async () => {
  failures.set(one, { reason: 'its server answers 503', isUnreachable: false, status: 503 })
  failures.set(two, { reason: 'its server answers 400', isUnreachable: false, status: 400 })
  await create({ body: `[one](${one}) [two](${two})` })
  expect(await runRounds()).toHaveLength(2)
  expect(await runRounds()).toEqual([])
  for (let tries = 2; tries <= 4; tries++)
    expect(await runRounds(7 * hourMs)).toEqual([`/posts/boats ${one}`])
  expect(await runRounds(7 * hourMs)).toEqual([])
})

test('only the lease holder sends webmentions, until its lease expires', async () => {
  await create()
  expect(await blog.mentions.work.acquire()).toBe(true)
  await sender(blogs[1]!)!.once()
  expect(sent).toEqual([])
  aheadMs += hourMs
  await sender(blogs[1]!)!.once()
  expect(sent).toHaveLength(1)
})

test('sends at most 100 webmentions per post and deletes their state on erasure', async () => {
  const id = await create({ body: Array.from({ length: 150 }, (_, at) => `${two}${at}`).join(' ') })
  expect(await runRounds()).toHaveLength(100)
  await blog.erasures.erase({ kind: 'post', id }, 'ann')
  expect(await blog.mentions.read(id)).toBeUndefined()
})

test.each([
  'localhost:3000',
  '127.0.0.1',
  '192.168.1.4',
  '[::1]',
  'attic',
  'pi.local',
  'blog.example',
])('sends no webmentions from the private host %s', (host) => {
  expect(sender(blog, `http://${host}`)).toBeUndefined()
})
