/** One author unpublishes a post in bulk, another deletes it, and the first presses Undo without having seen that. */

import type { Actor } from '../clients/actor.ts'
import { createPost, postSchema, savePostRequest, type Post } from '../clients/api.ts'
import { readPublishStep } from '../clients/editor-page.ts'
import { History } from '../model/history.ts'
import { defineWorkload, type Workload } from './workload.ts'

const postCount = 6

interface Target {
  readonly name: string
  readonly post: Post
  readonly history: History<'post is public'>
  /** The value of the Undo button, once the bulk action has succeeded. */
  undo?: string | undefined
}

export const undo: Workload = defineWorkload(
  { unpublishOrUndo: 3, delete: 1 },
  async ({ client, token, session }) => {
    const targets: Target[] = []
    for (let index = 0; index < postCount; index++) {
      const post = await createPost(client, token, `undo-${index}`)
      targets.push({ name: post.title, post, history: new History() })
    }

    /** Neither action can reverse a deletion, and the unpublish is not binding. */
    const submit = (actor: Actor, { history }: Target, form: Record<string, string>) =>
      actor.send(history.add(actor.label), { to: 'POST /admin/posts', headers: session, form })

    return {
      operations: {
        async unpublishOrUndo(actor) {
          const target = actor.choose.one(targets)
          actor.trace(target.name)
          if (target.undo === undefined) {
            const response = await submit(actor, target, { every: target.post.id, do: 'draft' })
            target.undo ??=
              new URLSearchParams(response?.headers.get('location')?.split(/[?#]/)[1]).get(
                'done',
              ) ?? undefined
            return
          }
          const step = readPublishStep(await submit(actor, target, { undo: target.undo }))
          if (step) await submit(actor, target, step)
        },
        async delete(actor) {
          const target = actor.choose.one(targets)
          if (target.undo === undefined) return
          const write = target.history.retract(actor.label, 'post is public')
          await actor.send(write, savePostRequest('DELETE', token, target.post))
        },
      },
      async check(observer) {
        for (const target of targets) {
          const { status } = (await observer.get(`/api/posts/${target.post.id}`, token)).parse(
            postSchema,
          )
          if (status === 'published') observer.report.requireAspect(target, 'post is public', true)
        }
      },
    }
  },
)
