/** Changes to single custom fields, and field queries over the items of a content type. Every author has seen only an item's first version, so every retraction must hold. */

import { z } from 'zod'

import type { Actor } from '../clients/actor.ts'
import { createPost, postSchema, savePostRequest, type Post } from '../clients/api.ts'
import type { Observer } from '../clients/observer.ts'
import { Write } from '../model/history.ts'
import type { World } from '../world/world.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { reprice: 4, annotate: 3, removeOffer: 1, retract: 1, query: 3 }
const itemCount = 8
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
  const patches: { write: Write; post: Post; name: string; value: string | null }[] = []

  async function patchField(actor: Actor, name: string, value: string | null): Promise<void> {
    const [write, post] = [new Write(actor.label), actor.choose.one(posts)]
    patches.push({ write, post, name, value })
    await actor.send(write, savePostRequest('PATCH', token, post, { data: { [name]: value } }))
  }

  async function checkFields(observer: Observer, { id, title }: Post): Promise<void> {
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
        [data[name], ...hidden.map((each) => each.hidden.text)].includes(value ?? undefined),
        'durability',
        'a change of a custom field is in the post or a conflict',
        `${title} lacks the change of ${name} by ${write.label}.`,
      )
    }
  }

  return {
    operations: {
      async reprice(actor) {
        const post = actor.choose.one(posts)
        const change = { data: { price: actor.choose.below(70) } }
        await actor.sendUntracked(savePostRequest('PATCH', token, post, change))
      },
      annotate: (actor) => patchField(actor, actor.choose.one(noteNames), actor.word),
      removeOffer: (actor) => patchField(actor, 'offer', null),
      async retract(actor) {
        const [write, post] = [new Write(actor.label), actor.choose.one(posts)]
        retracted.set(write, post)
        await actor.send(
          write,
          savePostRequest('PATCH', token, post, actor.choose.one(retractions)),
        )
      },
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
      const expected: Post[] = []
      for (const { id } of posts) {
        const post = (await observer.find(`/api/posts/${id}`))?.parse(postSchema)
        if (post?.unlisted === false && getPrice(post) < 50) expected.push(post)
      }
      expected.sort((a, b) => getPrice(a) - getPrice(b) || (a.id < b.id ? -1 : 1))
      const page = (await observer.find(cheapest))?.parse(pageSchema)
      const { posts: shown = [], total = expected.length } = page ?? {}
      const rule = 'a field query matches the posts'
      observer.requireEqual(rule, cheapest, describe(shown), describe(expected))
      observer.requireEqual(rule, 'its total', String(total), String(expected.length))
      for (const [{ isAcknowledged, label }, { id, title }] of retracted) {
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
