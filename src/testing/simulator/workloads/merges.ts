/** Two authors make the edits of the merge oracle: they reword, move, split and repeat text that has no unique words. */

import type { Actor } from '../clients/actor.ts'
import {
  conflictsSchema,
  createPost,
  postSchema,
  savePostRequest,
  type Post,
} from '../clients/api.ts'
import { Write } from '../model/history.ts'
import { generatePair, type EditPair } from '../model/merge-oracle/edits.ts'
import { classify, isAmbiguous } from '../model/merge-oracle/oracle.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { edit: 4 }

interface Document {
  readonly post: Post
  readonly pair: EditPair
  readonly writes: Write[]
}

export const merges: Workload = defineWorkload(weights, ({ token }) => {
  const documents: Document[] = []

  async function create(actor: Actor): Promise<Document> {
    const seed = actor.choose.below(1_000_000)
    const pair = generatePair(seed)
    if (isAmbiguous(pair)) return create(actor)
    actor.trace(`${actor.word} is pair ${seed} of the merge oracle`)
    const post = await createPost(actor, token, actor.word, {
      body: pair.texts[0],
      status: 'draft',
    })
    const document = { post, pair, writes: [] }
    documents.push(document)
    return document
  }

  return {
    operations: {
      async edit(actor) {
        const { post, pair, writes } =
          documents.find((each) => each.writes.length === 1) ?? (await create(actor))
        const write = new Write(actor.label)
        const body = pair.texts[writes.push(write)]
        await actor.send(write, savePostRequest('PATCH', token, post, { body }), {
          what: 'a save by PATCH',
        })
      },
    },
    async check(observer) {
      for (const { post, pair, writes } of documents) {
        if (writes.filter(({ isAcknowledged }) => isAcknowledged).length < 2) continue
        const path = `/api/posts/${post.id}`
        const { body } = (await observer.get(path, token)).parse(postSchema)
        observer.requireSameEverywhere('post', post.title, body)
        if (classify(pair, body) === 'correct') continue
        const { ids } = (await observer.get(`${path}/conflicts`, token)).parse(conflictsSchema)
        observer.report.require(
          ids.length > 0,
          'durability',
          'a clean merge applies each edit once, to its own line',
          `Two edits of ${post.title} were merged incorrectly, and no conflict was reported.`,
        )
      }
    },
  }
})
