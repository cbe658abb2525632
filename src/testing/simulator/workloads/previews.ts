/** Resetting the preview links of drafts, while others copy the links and save the drafts from old revisions. */

import { createPost, savePostRequest, type Post } from '../clients/api.ts'
import type { HttpResponse } from '../clients/client.ts'
import { editorRequest } from '../clients/editor-tab.ts'
import { Write } from '../model/history.ts'
import type { CausalClock } from '../world/causality.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { resetLink: 3, copyLink: 1, save: 1 }
/** Enough that a partition often ends without a later reset, which would hide a wrong merge. */
const draftCount = 4

interface Draft {
  readonly post: Post
  readonly resets: Write[]
  /** `clock` covers the resets that the issuing server can have seen. */
  readonly links: { readonly label: string; readonly path: string; readonly clock: CausalClock }[]
}

const findLink = ({ text }: HttpResponse): string | undefined =>
  /\/preview\/\w+\?key=[\w.-]+/.exec(text)?.[0]

function recordLink({ links }: Draft, label: string, response: HttpResponse | undefined): void {
  const path = response && findLink(response)
  if (response && path !== undefined) links.push({ label, path, clock: response.clock })
}

export const previews: Workload = defineWorkload(weights, async ({ client, token, session }) => {
  const editorPath = ({ post }: Draft): string => `/admin/posts/${post.id}`
  const drafts: Draft[] = []
  for (let index = 0; index < draftCount; index++) {
    const post = await createPost(client, token, `preview-${index}`, { status: 'draft' })
    const draft = { post, resets: [], links: [] }
    recordLink(draft, 'the setup', await client.get(editorPath(draft), session))
    drafts.push(draft)
  }

  return {
    operations: {
      async resetLink(actor) {
        const draft = actor.choose.one(drafts)
        const write = new Write(actor.label)
        draft.resets.push(write)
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
        const { title } = draft.post
        for (const { label, path, clock } of draft.links) {
          const reset = draft.resets.find((each) => each.isAcknowledged && !each.isCoveredBy(clock))
          if (reset === undefined) continue
          report.require(
            (await observer.find(path)) === undefined,
            'retraction',
            'a reset revokes every preview link that was issued without seeing it',
            `The preview link that ${label} issued for ${title} still works after the reset by ${reset.label}.`,
          )
        }
        const current = findLink((await observer.get(editorPath(draft), session)).assertSuccess())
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
