/**
 * Concurrent changes to the fields of a post. Every author has seen only its first version, so no save can reverse
 * another, and the model knows what each field must hold at the end.
 */

import { z } from 'zod'

import type { Actor } from '../clients/actor.ts'
import {
  conflictsSchema,
  createPost,
  createPostRequest,
  postSchema,
  savePostRequest,
  type Post,
} from '../clients/api.ts'
import { Write } from '../model/history.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = {
  setText: 3,
  setOption: 2,
  addTag: 2,
  removeTag: 1,
  renameTag: 1,
  postpone: 2,
  advanceDate: 2,
  setStatus: 2,
  setSearchField: 2,
}
const postCount = 6
const scheduledYear = 2100
const options = Object.entries({
  pinned: true,
  math: true,
  unlisted: true,
  commentsClosed: true,
  language: 'fr',
  kind: 'page',
})

const fieldsSchema = z.record(z.string(), z.unknown())
const renamedSchema = z.object({ changed: z.number() })

interface FinalState {
  readonly fields: Readonly<Record<string, unknown>>
  readonly tags: readonly string[]
  readonly conflictText: string
}

interface Expectation {
  readonly rule: string
  readonly holds: (state: FinalState) => boolean
  /** A conflict in this field also meets it, as after a save whose base is beyond the history limit. */
  readonly field?: string
  readonly isRetraction?: boolean
}

interface PostModel {
  readonly post: Post
  readonly expectations: Map<Write, Expectation>
}

type Save = readonly [change: object, expectation?: Expectation]

const publish: Save = [{ status: 'published' }]
const saveAsDraft: Save = [
  { status: 'draft' },
  {
    rule: 'saving as a draft wins over a concurrent publication',
    holds: (state) => state.fields['status'] === 'draft',
    isRetraction: true,
  },
]

const startOfYear = (year: number): string => `${year}-01-01T00:00:00.000Z`

export const fields: Workload = defineWorkload(weights, async ({ client, token }) => {
  const models: PostModel[] = []
  for (let index = 0; index < postCount; index++) {
    const name = `fields-${index}`
    const post = await createPost(client, token, name, {
      body: 'Text.',
      tags: ['kept', 'removable', name],
      publishedAt: startOfYear(index % 2 === 0 ? scheduledYear : 2021),
    })
    models.push({ post, expectations: new Map() })
  }

  const drafts: PostModel[] = []
  const unsentSaves: (readonly [PostModel, Save])[] = []

  const save = async (
    actor: Actor,
    { post, expectations }: PostModel,
    [change, expectation]: Save,
  ) => {
    const write = new Write(actor.label)
    if (expectation) expectations.set(write, expectation)
    actor.trace(`${post.title}: ${JSON.stringify(change)}`)
    await actor.send(write, savePostRequest('PATCH', token, post, change), {
      what: 'a save by PATCH',
    })
  }
  const saving =
    (decide: (actor: Actor, post: Post) => Save) =>
    (actor: Actor): Promise<void> => {
      const model = actor.choose.one(models)
      return save(actor, model, decide(actor, model.post))
    }
  const createDraft = async (actor: Actor): Promise<void> => {
    const request = createPostRequest(token, actor.word, { status: 'draft', tags: ['kept'] })
    const post = (await actor.sendUntracked(request))?.parse(postSchema)
    if (post === undefined) return
    const model: PostModel = { post, expectations: new Map() }
    drafts.push(model)
    unsentSaves.push([model, publish], [model, saveAsDraft])
  }

  return {
    operations: {
      setText: saving(({ choose, word }) => {
        const name = choose.one(['title', 'summary', 'author', 'slug'])
        const holds: Expectation['holds'] = (state) =>
          state.fields[name] === word || state.conflictText.includes(word)
        return [{ [name]: word }, { rule: `a saved ${name} is in the post or a conflict`, holds }]
      }),
      setSearchField: saving(({ choose, word }) => {
        const name = choose.one(['metaTitle', 'metaDescription', 'socialImage', 'section'])
        const value = name === 'section' ? 'kept' : `/${word}`
        const holds: Expectation['holds'] = (state) =>
          state.fields[name] === value || state.conflictText.includes(value)
        return [{ [name]: value }, { rule: `a saved ${name} is in the post or a conflict`, holds }]
      }),
      setOption: saving(({ choose }) => {
        const [name, value] = choose.one(options)
        return [
          { [name]: value },
          {
            rule: `a change of ${name} is kept`,
            field: name,
            holds: (state) => state.fields[name] === value,
          },
        ]
      }),
      addTag: saving(({ word }, post) => [
        { tags: [...post.tags, word] },
        { rule: 'an added tag is kept', field: 'tags', holds: ({ tags }) => tags.includes(word) },
      ]),
      removeTag: saving((_actor, post) => [
        { tags: post.tags.filter((tag) => tag !== 'removable') },
        {
          rule: 'a removed tag does not return',
          field: 'tags',
          holds: ({ tags }) => !tags.includes('removable'),
        },
      ]),
      async renameTag(actor) {
        const { post, expectations } = actor.choose.one(models)
        const name = `renamed-${post.title}`
        const write = new Write(actor.label)
        const response = await actor.send(write, {
          to: `PATCH /api/tags/${post.title}`,
          headers: token,
          json: { name },
        })
        if (response?.parse(renamedSchema).changed !== 1) return
        expectations.set(write, {
          rule: 'a renamed tag stays renamed',
          field: 'tags',
          holds: ({ tags }) => tags.includes(name) && !tags.includes(post.title),
        })
      },
      postpone: saving(({ choose }) => {
        const publishedAt = startOfYear(scheduledYear + 1 + choose.below(50))
        const holds: Expectation['holds'] = (state) =>
          String(state.fields['publishedAt']) >= publishedAt
        return [
          { publishedAt },
          { rule: 'a postponed post stays postponed', holds, isRetraction: true },
        ]
      }),
      advanceDate: saving(({ choose }) => [{ publishedAt: startOfYear(2000 + choose.below(20)) }]),
      // For each new draft, one step publishes it and another saves it as a draft, in random order.
      async setStatus(actor) {
        if (unsentSaves.length === 0) await createDraft(actor)
        const next = actor.choose.oneIn(2) ? unsentSaves.shift() : unsentSaves.pop()
        if (next) await save(actor, ...next)
      },
    },
    async check(observer) {
      const { report } = observer
      for (const { post, expectations } of [...models, ...drafts]) {
        const path = `/api/posts/${post.id}`
        const response = await observer.get(path, token)
        observer.requireSameEverywhere('post', post.title, response.text)
        const { tags, body } = response.parse(postSchema)
        const conflicts = (await observer.get(`${path}/conflicts`, token)).parse(conflictsSchema)
        const state = { fields: response.parse(fieldsSchema), tags, conflictText: conflicts.text }
        const isIntact = tags.includes('kept') && body === post.body
        report.require(
          isIntact,
          'durability',
          'a value that nobody changed is kept',
          `${post.title} has lost its original body or the tag "kept".`,
        )
        for (const [
          { isAcknowledged, label },
          { rule, holds, field = '', isRetraction },
        ] of expectations) {
          const invariant = isRetraction ? 'retraction' : 'durability'
          report.require(
            !isAcknowledged || holds(state) || conflicts.fields.includes(field),
            invariant,
            rule,
            `The change by ${label} to ${post.title} was undone.`,
          )
        }
      }
    },
  }
})
