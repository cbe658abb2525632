/** Resets, deletions and publications end the preview links of drafts, while others copy them and save old revisions. */

import type { Actor } from '../clients/actor.ts'
import { createPost, postSchema, savePostRequest, type Post } from '../clients/api.ts'
import type { HttpResponse } from '../clients/client.ts'
import { findPreviewLink } from '../clients/editor-page.ts'
import { editorRequest } from '../clients/editor-tab.ts'
import { Write } from '../model/history.ts'
import { Resets, type Issued } from '../model/resets.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { resetLink: 3, copyLink: 1, save: 1, deleteAndRestore: 1, publishAndUnpublish: 1 }
/** Enough that a partition often ends without a later reset, which would hide a wrong merge. */
const draftCount = 4

interface Draft {
  readonly post: Post
  readonly resets: Resets
  readonly links: (Issued & { readonly path: string })[]
}

function recordLink({ links }: Draft, label: string, response: HttpResponse | undefined): void {
  const path = response && findPreviewLink(response)
  if (response && path !== undefined) links.push({ label, path, clock: response.clock })
}

export const previews: Workload = defineWorkload(weights, async ({ client, token, session }) => {
  const editorPath = ({ post }: Draft): string => `/admin/posts/${post.id}`
  const drafts: Draft[] = []
  for (let index = 0; index < draftCount; index++) {
    const post = await createPost(client, token, `preview-${index}`, { status: 'draft' })
    const draft = { post, resets: new Resets(), links: [] }
    recordLink(draft, 'the setup', await client.get(editorPath(draft), session))
    drafts.push(draft)
  }

  /** The post becomes a draft again, because no link shows it until then. */
  const leaveDrafts = (status: 'deleted' | 'published') => async (actor: Actor) => {
    const { post, resets } = actor.choose.one(drafts)
    const write = new Write(actor.label)
    resets.addUnlessRepeated(write)
    const response = await actor.send(write, savePostRequest('PATCH', token, post, { status }), {
      what: 'an edit',
      // A publication can lose against a retraction that it has not seen.
      isSaved: (saved) => status === 'deleted' || saved.parse(postSchema).status === status,
    })
    if (response === undefined) return
    const saved = response.parse(postSchema)
    await actor.sendUntracked(savePostRequest('PATCH', token, saved, { status: 'draft' }))
  }

  return {
    operations: {
      deleteAndRestore: leaveDrafts('deleted'),
      publishAndUnpublish: leaveDrafts('published'),
      async resetLink(actor) {
        const draft = actor.choose.one(drafts)
        const write = new Write(actor.label)
        draft.resets.add(write)
        const request = editorRequest(session, draft.post.id, { store: 'reset-preview-link' })
        recordLink(draft, actor.label, await actor.send(write, request))
      },
      async copyLink(actor) {
        const draft = actor.choose.one(drafts)
        recordLink(draft, actor.label, await actor.get(editorPath(draft), session))
      },
      async save(actor) {
        const { post } = actor.choose.one(drafts)
        const request = savePostRequest('PATCH', token, post, { summary: actor.word })
        await actor.sendUntracked(request)
      },
    },
    async check(observer) {
      const { report } = observer
      for (const draft of drafts) {
        const { id, title } = draft.post
        for (const { label, path, clock } of draft.links) {
          const reset = draft.resets.findBinding({ label, clock })
          if (reset === undefined) continue
          report.require(
            (await observer.find(path)) === undefined,
            'retraction',
            'a reset revokes every preview link that was issued without seeing it',
            `The preview link that ${label} issued for ${title} still works after the reset by ${reset.label}.`,
          )
        }
        const { status } = (await observer.get(`/api/posts/${id}`, token)).parse(postSchema)
        if (status !== 'draft') continue
        const current = findPreviewLink(
          (await observer.get(editorPath(draft), session)).assertSuccess(),
        )
        const works = current !== undefined && (await observer.find(current)) !== undefined
        report.require(
          works,
          'convergence',
          'the preview link in the editor works',
          `The editor's preview link for ${title} does not work.`,
        )
      }
    },
  }
})
