/** Changes to single custom fields, and field queries over the items of a content type. Every author has seen only an item's first version, so every retraction must hold. */

import { z } from 'zod'

import { toFailedDelivery, type Actor } from '../clients/actor.ts'
import { createPost, eraseRequest, postSchema, savePostRequest, type Post } from '../clients/api.ts'
import { Client, type HeaderMap } from '../clients/client.ts'
import type { Observer } from '../clients/observer.ts'
import { Write } from '../model/history.ts'
import type { World } from '../world/world.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { reprice: 4, annotate: 3, removeOffer: 1, retract: 1, race: 2, erase: 1, query: 3 }
const itemCount = 8
const erasableCount = 2
const noteNames = ['colour', 'size']
const text = { type: 'string' }
const properties = { price: { type: 'number' }, code: text, offer: text, colour: text, size: text }
const schema = { type: 'object', title: 'Item', properties }
const cheapest = '/api/posts?type=item&data.price[lt]=50&order=data.price&total=true'
const retractions = [{ status: 'draft' }, { status: 'deleted' }, { unlisted: true }]

const pageSchema = z.object({ posts: z.array(postSchema), total: z.number().optional() })

const getPrice = ({ data }: Post): number => Number(data['price'])
const describe = (posts: readonly Post[]): string =>
  posts.map((post) => `${post.title}: ${getPrice(post)}`).join('\n')

const selectCheapest = (posts: readonly Post[]): readonly Post[] =>
  posts
    .filter((post) => !post.unlisted && getPrice(post) < 50)
    .sort((a, b) => getPrice(a) - getPrice(b) || (a.id < b.id ? -1 : 1))

/** @returns the items that readers can open, or undefined if one is unavailable. */
async function readItems(client: Client, posts: readonly Post[]) {
  const responses = await Promise.all(posts.map(({ id }) => client.get(`/api/posts/${id}`)))
  const found = responses.filter(({ status }) => status !== 404 && status !== 410)
  return found.every(({ isSuccess }) => isSuccess)
    ? found.map((response) => response.parse(postSchema))
    : undefined
}

/** A short page takes its total from the rows, so it also counts a stale row that no page shows. */
async function readPage(client: Client, path: string, token: HeaderMap) {
  const all = await client.get(path, token)
  const short = await client.get(`${path}&limit=1`, token)
  if (!all.isSuccess || !short.isSuccess) return undefined
  return { posts: all.parse(pageSchema).posts, total: short.parse(pageSchema).total }
}

/** Cached rows may differ from the posts only if those change meanwhile, or if a full load differs too. */
async function checkRows(actor: Actor, reader: Client, token: HeaderMap, posts: readonly Post[]) {
  const { world } = actor
  const startMs = world.scheduler.nowMs
  const before = await readItems(reader, posts)
  const cached = await readPage(reader, cheapest, token)
  if (before === undefined || cached === undefined) return
  const expected = selectCheapest(before)
  const matches = ({ posts: shown, total = expected.length }: typeof cached): boolean =>
    describe(shown) === describe(expected) && total === expected.length
  if (matches(cached)) return
  const loaded = await readPage(reader, `${cheapest}&r=quorum`, token)
  const isExcused =
    loaded?.total === undefined ||
    !matches(loaded) ||
    JSON.stringify(await readItems(reader, posts)) !== JSON.stringify(before) ||
    startMs - world.disruptedAtMs < world.failureDetectionMs
  actor.report.require(
    isExcused,
    'convergence',
    'a field query with a token reflects every earlier save',
    `After ${actor.label}, ${reader.server.name} counts ${cached.total} items and lists\n${describe(cached.posts)}\ninstead of\n${describe(expected)}`,
  )
}

export const items: Workload<World> = defineWorkload(weights, async ({ client, token, world }) => {
  const json = { kinds: [{ name: 'item', schema }] }
  ;(await client.request({ to: 'PATCH /api/settings', headers: token, json })).assertSuccess()
  const create = (name: string, price: number): Promise<Post> =>
    createPost(client, token, name, { type: 'item', data: { price, code: name, offer: 'yes' } })
  const withdrawn = await create('item-withdrawn', 0)
  ;(await client.request(savePostRequest('DELETE', token, withdrawn))).assertSuccess()
  const posts = [withdrawn]
  while (posts.length < itemCount) posts.push(await create(`item-${posts.length}`, posts.length))
  const retracted = new Map<Write, Post>()
  const erasures = new Map<Write, Post>()
  const patches: { write: Write; post: Post; name: string; value: string | null }[] = []

  async function patchField(actor: Actor, name: string, value: string | null): Promise<void> {
    const [write, post] = [new Write(actor.label), actor.choose.one(posts)]
    patches.push({ write, post, name, value })
    await actor.send(write, savePostRequest('PATCH', token, post, { data: { [name]: value } }))
  }

  /** Has any server cache the rows before a write, and checks them after it. */
  const withRowCheck = (write: (actor: Actor) => Promise<unknown>) => async (actor: Actor) => {
    const reader = new Client(actor.choose.one(world.servers), actor.report)
    await reader.get(cheapest, token).catch(toFailedDelivery)
    await write(actor)
    await checkRows(actor, reader, token, posts)
  }

  const repriceRequest = ({ choose }: Actor, post: Post) =>
    savePostRequest('PATCH', token, post, { data: { price: choose.below(70) } })

  async function checkFields(observer: Observer, { id, title }: Post): Promise<void> {
    if ([...erasures.values()].some((post) => post.id === id)) return
    const { data = {} } = (await observer.store((blog) => blog.posts.read(id))) ?? {}
    const conflicts = (await observer.store((blog) => blog.posts.conflicts(id))) ?? []
    observer.report.require(
      data['code'] === title,
      'durability',
      'a PATCH keeps the custom fields that it omits',
      `${title} has lost its code.`,
    )
    for (const { write, post, name, value } of patches) {
      if (post.id !== id || !write.isAcknowledged) continue
      const hidden = conflicts.filter(({ part }) => part === `data.${name}`)
      observer.report.require(
        [data[name] ?? '', ...hidden.map((each) => each.hidden.text)].includes(value ?? ''),
        'durability',
        'a change of a custom field is in the post or a conflict',
        `${title} lacks the change of ${name} by ${write.label}.`,
      )
    }
  }

  return {
    operations: {
      reprice: withRowCheck((actor) =>
        actor.sendUntracked(repriceRequest(actor, actor.choose.one(posts))),
      ),
      /** Simultaneous saves leave several heads, and the last to arrive may not change the post's timestamp. */
      race: withRowCheck((actor) => {
        const post = actor.choose.one(posts)
        return Promise.all(
          world.servers.map(async (server) => {
            await actor.request(repriceRequest(actor, post), server).catch(toFailedDelivery)
            await actor.get(cheapest, token)
          }),
        )
      }),
      erase: withRowCheck((actor) => {
        const [write, post] = [
          new Write(actor.label),
          actor.choose.one(posts.slice(-erasableCount)),
        ]
        erasures.set(write, post)
        return actor.send(write, eraseRequest(token, 'post', post.id))
      }),
      annotate: (actor) => patchField(actor, actor.choose.one(noteNames), actor.word),
      removeOffer: (actor) => patchField(actor, 'offer', null),
      retract: withRowCheck(async (actor) => {
        const [write, post] = [new Write(actor.label), actor.choose.one(posts)]
        retracted.set(write, post)
        await actor.send(
          write,
          savePostRequest('PATCH', token, post, actor.choose.one(retractions)),
        )
      }),
      async query(actor) {
        const { isSuccess, text } = await actor.get(cheapest)
        actor.report.require(
          !isSuccess || !text.includes(withdrawn.id) || world.cluster.hasWipedDisk,
          'retraction',
          'a field query never shows a deleted item',
          `${actor.label} was shown ${withdrawn.title}.`,
        )
      },
    },
    async check(observer) {
      for (const post of posts) await checkFields(observer, post)
      const found: Post[] = []
      for (const { id } of posts) {
        const post = (await observer.find(`/api/posts/${id}`))?.parse(postSchema)
        if (post) found.push(post)
      }
      const expected = selectCheapest(found)
      const page = (await observer.find(cheapest))?.parse(pageSchema)
      const { posts: shown = [], total = expected.length } = page ?? {}
      const rule = 'a field query matches the posts'
      observer.requireEqual(rule, cheapest, describe(shown), describe(expected))
      observer.requireEqual(rule, 'its total', String(total), String(expected.length))
      for (const [{ isAcknowledged, label }, { id, title }] of [...retracted, ...erasures]) {
        observer.report.require(
          !isAcknowledged || shown.every((post) => post.id !== id),
          'retraction',
          'a field query omits a retracted item',
          `${title} is shown although ${label} retracted it.`,
        )
      }
    },
  }
})
