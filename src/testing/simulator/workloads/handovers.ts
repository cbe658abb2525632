/** The part of `accounts` in which drafts are handed over and taken back, while their recipients save them. */

import type { Actor } from '../clients/actor.ts'
import { conflictsSchema, createPost, postSchema, signInRequest } from '../clients/api.ts'
import type { Client, HeaderMap, HttpRequest } from '../clients/client.ts'
import { EditorPage } from '../clients/editor-page.ts'
import type { Observer } from '../clients/observer.ts'
import { sentForm } from '../clients/sent-form.ts'
import { History, Write } from '../model/history.ts'
import { TextModel } from '../model/text.ts'
import type { CausalClock } from '../world/causality.ts'
import { administrator, initialPassword, type Fixture, type WorkloadRun } from './workload.ts'

const recipients = ['author-a', 'author-b'] as const
type Recipient = (typeof recipients)[number]
type Aspect = `post is handed to ${Recipient}`

const toAspect = (name: Recipient): Aspect => `post is handed to ${name}`

interface HandoverForm {
  readonly seen: string
  readonly clock: CausalClock
}

interface Draft {
  readonly id: string
  readonly name: string
  /** The recipient before the first step. */
  readonly initial: Recipient | ''
  readonly history: History<Aspect>
  readonly text: TextModel
  readonly forms: HandoverForm[]
}

export async function setUpHandovers({
  client,
  token,
  session,
  world,
}: Fixture): Promise<WorkloadRun<'handOver' | 'takeBack' | 'saveAsRecipient'>> {
  async function loadForm(through: Client, { id, history, forms }: Draft): Promise<string> {
    const { text, clock } = (
      await through.get(`/admin/posts/${id}/handover`, session)
    ).assertSuccess()
    const seen = sentForm(text, '/handover"').get('seen') ?? ''
    forms.push({ seen, clock: history.withBases(clock) })
    return seen
  }
  const handoverRequest = ({ id }: Draft, to: string, seen: string): HttpRequest => ({
    to: `POST /admin/posts/${id}/handover`,
    headers: session,
    form: { to, seen },
  })

  const sessions = new Map<Recipient, HeaderMap>()
  for (const name of recipients) {
    const account = { name, role: 'author', password: initialPassword } as const
    await client.store(({ authors }) => authors.add(account, administrator))
    const { cookies } = (await client.request(signInRequest(name, initialPassword))).assertSuccess()
    sessions.set(name, cookies)
    // A server that is cut off accepts only the sessions that it has seen.
    for (const server of world.servers)
      await client.request({ to: 'GET /admin/login', headers: cookies }, server)
  }

  const drafts: Draft[] = []
  /** Each is submitted once, because a second submission of a form replaces the first. */
  const editors: { draft: Draft; name: Recipient; page: EditorPage }[] = []
  for (const initial of [...recipients, '', ...recipients] as const) {
    const name = `handover-${drafts.length}`
    const { id } = await createPost(client, token, name, { status: 'draft' })
    const draft: Draft = {
      id,
      name,
      initial,
      history: new History(),
      text: new TextModel(),
      forms: [],
    }
    drafts.push(draft)
    if (initial !== '') {
      await client.store(({ posts }) => posts.handOver(id, initial, []))
      const headers = sessions.get(initial)
      const response = (await client.get(`/admin/posts/${id}`, headers)).assertSuccess()
      // The editor's cookie proves the access while the post is unreachable.
      const cookie = [headers?.['cookie'], response.cookies['cookie']].join('; ')
      editors.push({ draft, name: initial, page: new EditorPage({ cookie }, id, response.text) })
    }
    await loadForm(client, draft)
  }
  /** The others stay with their recipients, whose saves must therefore be accepted. */
  const contested = drafts.slice(0, recipients.length + 1)

  /** Half of the forms are stale, and may come from another server. */
  const handOver = (among: readonly Draft['initial'][]) => async (actor: Actor) => {
    const draft = actor.choose.one(contested)
    const to = actor.choose.one(among)
    actor.trace(`${draft.name} to ${to || 'nobody'}`)
    const isFresh = actor.choose.oneIn(2)
    if (isFresh) await loadForm(actor, draft)
    const { seen, clock } = actor.choose.recent(draft.forms.slice(isFresh ? -1 : 0))
    const write = draft.history.add(actor.label, {
      base: clock,
      retracts: recipients.filter((name) => name !== to).map(toAspect),
      restores: to === '' ? [] : [toAspect(to)],
    })
    await actor.send(write, handoverRequest(draft, to, seen))
  }

  const canOpen = async (observer: Observer, { id }: Draft, name: Recipient): Promise<boolean> =>
    (await observer.find(`/admin/posts/${id}`, sessions.get(name))) !== undefined

  async function checkRecipient(observer: Observer, draft: Draft, name: Recipient): Promise<void> {
    const aspect = toAspect(name)
    const isOwner = await canOpen(observer, draft, name)
    observer.requireSameEverywhere('handover', `${draft.name} to ${name}`, String(isOwner))
    const grants = draft.history.writes.filter(({ effect }) => effect.restores?.includes(aspect))
    const isInitial = draft.initial === name
    // A grant can miss an initial recipient, and then loses like any that disagrees with another.
    const isGranted = draft.initial === '' && grants.some((write) => write.isAcknowledged)
    if (isOwner || isInitial || isGranted) observer.report.requireAspect(draft, aspect, isOwner)
    observer.report.require(
      !isOwner || isInitial || grants.length > 0,
      'retraction',
      'only a handover gives an author the post of somebody else',
      `${name} can open ${draft.name}, which nobody handed over to them.`,
    )
  }

  return {
    operations: {
      handOver: handOver(recipients),
      takeBack: handOver(['']),
      async saveAsRecipient(actor) {
        const [editor] = editors.splice(actor.choose.below(editors.length || 1), 1)
        if (editor === undefined) return
        const { draft, name, page } = editor
        const { body = '', ...fields } = page.fields
        const form = { ...fields, body: `${body}\r\n\r\n${actor.word}`, do: 'draft' }
        const write = new Write(actor.label)
        draft.text.edit(write, body, form.body)
        const mayReject = (): boolean => draft.history.mayBeRetracted(toAspect(name))
        await page.submit(
          (request) => actor.send(write, request, { what: 'a save by a recipient', mayReject }),
          form,
        )
      },
    },
    async check(observer) {
      for (const draft of drafts) {
        for (const name of recipients) await checkRecipient(observer, draft, name)
        const path = `/api/posts/${draft.id}`
        const { body } = (await observer.get(path, token)).parse(postSchema)
        const conflicts = (await observer.get(`${path}/conflicts`, token)).parse(conflictsSchema)
        draft.text.check(observer.report, draft.name, body, conflicts.text)
      }
    },
    async finish(observer) {
      const [name] = recipients
      for (const draft of contested) {
        await observer.request(handoverRequest(draft, name, await loadForm(observer, draft)))
        observer.report.require(
          await canOpen(observer, draft, name),
          'retraction',
          'an editor can hand a post over again',
          `An editor could not hand ${draft.name} over to ${name}.`,
        )
      }
    },
  }
}
