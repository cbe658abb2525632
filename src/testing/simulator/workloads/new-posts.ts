/** Drafts and published posts are created with competing slugs, and some are renamed or retracted while their creation is retried. */

import type { Actor } from '../clients/actor.ts'
import { createPostRequest, postSchema, savePostRequest, type PostFields } from '../clients/api.ts'
import { Write } from '../model/history.ts'
import { PostModel, signature } from './post-model.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = {
  createDraft: 2,
  createPublished: 2,
  toggleStatus: 1,
  rename: 2,
  replaceDeleted: 1,
}
const titles = ['alder', 'birch', 'cedar', 'elm', 'fir', 'hazel', 'larch', 'oak']

interface NewPost {
  readonly model: PostModel
  readonly title: string
  /** Its slug, if it was created as a published post. */
  readonly publicSlug: string | undefined
}

export const newPosts: Workload = defineWorkload(weights, ({ token }) => {
  const created: NewPost[] = []
  /** The title of each post that anybody tried to publish. */
  const publishedTitles: string[] = []
  const draftTitles: string[] = []
  /** Drafts that requested the slug of a deleted post, with the numbered slug that they got. */
  const replacements: {
    readonly model: PostModel
    readonly title: string
    readonly slug: string
  }[] = []

  async function create(
    actor: Actor,
    status: PostFields['status'],
    title = actor.choose.one(titles),
    word = actor.word,
  ): Promise<PostModel | undefined> {
    const { choose } = actor
    const isDraft = status === 'draft'
    if (isDraft) draftTitles.push(title)
    else publishedTitles.push(title)
    const fields = { title, status, body: signature(word), tags: [`t${choose.below(3)}`] }
    const write = new Write<'post is public'>(actor.label, {
      retracts: isDraft ? ['post is public'] : [],
    })
    const response = await actor.send(write, createPostRequest(token, word, fields), {
      what: 'a new post',
    })
    if (response === undefined) return undefined
    const { id, slug } = response.parse(postSchema)
    const model = new PostModel(id, word)
    model.history.writes.push(write)
    model.observe(actor.server, response)
    created.push({ model, title, publicSlug: isDraft ? undefined : slug })
    actor.trace(`${word} (${id}) has the slug ${slug}`)
    return model
  }

  /** @returns the post's slug, if the save was acknowledged. */
  async function patch(
    actor: Actor,
    model: PostModel,
    change: Partial<PostFields>,
  ): Promise<string | undefined> {
    const base = model.chooseBase(actor)
    const response = await actor.send(
      model.recordSave(actor.label, base, change),
      savePostRequest('PATCH', token, base.post, change),
      { what: 'a save by PATCH' },
    )
    return response && model.observe(actor.server, response).post.slug
  }

  return {
    operations: {
      async createDraft(actor) {
        await create(actor, 'draft')
      },
      async createPublished(actor) {
        await create(actor, 'published')
      },
      /** A new draft then requests the former slug. */
      async rename(actor) {
        if (created.length === 0) return
        const { model, title } = actor.choose.recent(created)
        const change = { slug: `renamed-${actor.word}` }
        actor.trace(`${model.name} moves to ${change.slug}`)
        await patch(actor, model, change)
        await create(actor, 'draft', title)
      },
      /** The draft gets a numbered slug, and publishing moves it to the plain one. */
      async replaceDeleted(actor) {
        const title = `pine ${publishedTitles.length} again`
        const original = await create(
          actor,
          'published',
          title,
          `replaced-${publishedTitles.length}`,
        )
        if (original === undefined) return
        await patch(actor, original, { status: 'deleted' })
        const model = await create(actor, 'draft', title)
        if (model === undefined) return
        publishedTitles.push(title)
        const slug = await patch(actor, model, { status: 'published' })
        actor.trace(`${model.name} is published at ${slug ?? 'an unknown slug'}`)
        const numbered = model.versions[0]?.post.slug
        if (numbered?.endsWith('-2') === true) replacements.push({ model, title, slug: numbered })
      },
      async toggleStatus(actor) {
        if (created.length === 0) return
        const { model, title } = actor.choose.recent(created)
        const base = model.chooseBase(actor)
        const status = base.post.status === 'published' ? 'draft' : 'published'
        if (status === 'published') publishedTitles.push(title)
        actor.trace(`${model.name} becomes ${status}`)
        const response = await actor.send(
          model.recordSave(actor.label, base, { status }),
          savePostRequest('PUT', token, base.post, { ...base.post, status }),
          { what: 'a save by PUT' },
        )
        if (response !== undefined) model.observe(actor.server, response)
      },
    },
    async check(observer) {
      for (const { model, title, slug } of replacements) {
        const isContested =
          draftTitles.filter((each) => each === title).length > 1 ||
          publishedTitles.filter((each) => each === title).length > 2
        const isPublic = (await observer.find(`/api/posts/${model.id}`)) !== undefined
        if (isContested || !isPublic) continue
        const isThere =
          (await observer.find(`/posts/${slug}`))?.text.includes(model.signature) === true
        observer.report.require(
          isThere,
          'durability',
          'the numbered URL of a draft leads to it after publication',
          `${model.name} is not at /posts/${slug}, the URL of its draft.`,
        )
      }
      for (const { model, title, publicSlug } of created) {
        await model.check(observer, token)
        const isContested = publishedTitles.filter((each) => each === title).length > 1
        if (
          publicSlug === undefined ||
          isContested ||
          model.history.mayBeRetracted('post is public')
        )
          continue
        const isThere =
          (await observer.find(`/posts/${publicSlug}`))?.text.includes(model.signature) === true
        observer.report.require(
          isThere,
          'durability',
          'a draft never takes the current or former URL of a published post',
          `${model.name} is no longer at /posts/${publicSlug}.`,
        )
      }
    },
  }
})
