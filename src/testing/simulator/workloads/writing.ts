/** Text that is not saved yet: collaborative editing, and private autosaves. */

import { z } from 'zod'

import { assert } from '../../../common/errors.ts'
import { sha256 } from '../../../common/ids.ts'
import { conflictsSchema, createPost, postSchema } from '../clients/api.ts'
import { SharedWindow } from '../clients/shared-window.ts'
import { History, Write } from '../model/history.ts'
import { paragraphCount, TextModel } from '../model/text.ts'
import { defineWorkload, type Workload } from './workload.ts'

const weights = { type: 6, save: 2, autosave: 4, discard: 1 }
const reconnectRounds = 3

const draftSchema = z.object({ versions: z.array(z.object({ id: z.string() })) })

interface Autosave {
  readonly name: string
  readonly id: string
  readonly history: History<'autosave exists'>
  readonly creation: Write
}

export const writing: Workload = defineWorkload(weights, async ({ client, token, world }) => {
  const { id: postId } = await createPost(client, token, 'co-written')
  const path = `/api/posts/${postId}`
  const post = await client.store(({ posts }) => posts.read(postId))
  assert(post !== undefined, 'the post was created')
  const editors = ['editor-a', 'editor-b'].map((account, index) => {
    const editor = new SharedWindow(account, post)
    // Yjs picks a random id.
    editor.doc.clientID = 100 + index
    return editor
  })
  const synchronise = async (): Promise<void> => {
    for (const editor of editors) await client.store((blog) => editor.exchange(blog))
  }
  await synchronise()
  await synchronise()
  const text = new TextModel()
  /** Each browser tab replaces only its own autosaves. */
  const tabs: Autosave[][] = [[], []]

  return {
    operations: {
      async type(actor) {
        const editor = actor.choose.one(editors)
        editor.typeBehind(`Paragraph ${actor.choose.below(paragraphCount)}.`, ` ${actor.word}`)
        const write = new Write(actor.label)
        // The editor stays open and resends its text, so the word must arrive even if this request fails.
        write.isAcknowledged = true
        text.edit(write, '', actor.word)
        await actor.call(write, (blog) => editor.exchange(blog))
      },
      async save(actor) {
        const editor = actor.choose.one(editors)
        await actor.call(new Write(actor.label), (blog) => editor.save(blog))
      },
      async autosave(actor) {
        const tab = actor.choose.one(tabs)
        const write = new Write<'autosave exists'>(actor.label, { retracts: ['autosave exists'] })
        for (const { history } of tab) history.writes.push(write)
        const json = {
          id: sha256(actor.word),
          fields: { body: actor.word },
          replaces: tab.map(({ id }) => id),
        }
        tab.push({ name: actor.word, id: json.id, history: new History(), creation: write })
        await actor.send(write, { to: `PUT ${path}/draft`, headers: token, json })
      },
      async discard(actor) {
        const latest = actor.choose.one(tabs).at(-1)
        if (latest === undefined) return
        const write = latest.history.retract(actor.label, 'autosave exists')
        await actor.send(write, {
          to: `DELETE ${path}/draft?versions=${latest.id}`,
          headers: token,
        })
      },
    },
    async reconnect() {
      for (let round = 0; round < reconnectRounds; round++) {
        await synchronise()
        await world.scheduler.sleep(2_000)
      }
      await client.store(async (blog) => editors[0]?.save(blog))
    },
    async check(observer) {
      const { body } = (await observer.get(path, token)).parse(postSchema)
      const conflicts = (await observer.get(`${path}/conflicts`, token)).parse(conflictsSchema)
      text.check(observer.report, post.slug, body, conflicts.text)
      const versions =
        (await observer.find(`${path}/draft`, token))?.parse(draftSchema).versions ?? []
      for (const autosave of tabs.flat()) {
        const exists = versions.some(({ id }) => id === autosave.id)
        if (exists || autosave.creation.isAcknowledged)
          observer.report.requireAspect(autosave, 'autosave exists', exists)
      }
    },
  }
})
