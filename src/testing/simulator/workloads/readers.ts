/** Readers subscribe, unsubscribe, comment and are erased, while imports and delivery records write to the same objects. */

import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { subscriptionLink } from '../../../web/http/comments/mail-link.ts'
import type { Actor } from '../clients/actor.ts'
import { commentsSchema, createPost, eraseRequest } from '../clients/api.ts'
import type { HttpRequest } from '../clients/client.ts'
import { History, Write, type Effect } from '../model/history.ts'
import { sessionSecret } from '../world/system.ts'
import type { World } from '../world/world.ts'
import { administrator, defineWorkload, type Workload } from './workload.ts'

const weights = {
  requestSubscription: 1,
  confirm: 3,
  unsubscribe: 2,
  importList: 2,
  recordDelivery: 3,
  drop: 2,
  restore: 2,
  enableReplyEmail: 3,
  disableReplyEmail: 2,
  comment: 3,
  erase: 1,
}

/** Time for a healthy cluster to announce a post and send it. */
const deliveryMs = 90_000

type Aspect = 'reader is subscribed' | 'reader gets reply email' | 'email address is stored'

interface Reader {
  /** The email address. */
  readonly name: string
  readonly key: string
  readonly history: History<Aspect>
  /** By body. */
  readonly comments: Map<string, Write>
}

export const readers: Workload<World> = defineWorkload(
  weights,
  async ({ client, token, session, world }) => {
    const post = await createPost(client, token, 'guestbook')
    const commentsPath = `/api/posts/${post.id}/comments`
    const all = ['a', 'b', 'c', 'd', 'e', 'f'].map((letter): Reader => {
      const name = `reader-${letter}@example.org`
      return { name, key: hashEmail(name), history: new History(), comments: new Map() }
    })
    const row = (email: string) => ({ email, state: 'each', createdMs: undefined }) as const
    for (const { name, key } of all) {
      await client.store(({ subscribers }) => subscribers.importOne(row(name)))
      await client.store(({ replyNotifications }) =>
        replyNotifications.choose(key, 'mail', post.id),
      )
    }
    await client.store(({ newsletter }) => newsletter.setEnabled(true, administrator))

    const onReader =
      (
        effect: Effect<Aspect>,
        operate: (actor: Actor, write: Write, reader: Reader) => Promise<unknown>,
      ) =>
      async (actor: Actor): Promise<void> => {
        // An erasure decides every other race, so half of the readers are never erased.
        const isErasure = effect.retracts?.includes('email address is stored')
        const reader = actor.choose.one(isErasure ? all.slice(0, all.length / 2) : all)
        actor.trace(reader.name)
        await operate(actor, reader.history.add(actor.label, effect), reader)
      }

    const followLink = ({ key }: Reader, choice: string): HttpRequest => ({
      to: `POST ${subscriptionLink(key, sessionSecret)}`,
      form: { choice },
    })

    const chooseReplyEmail =
      (choice: 'mail' | 'none') =>
      (actor: Actor, write: Write, { key }: Reader) =>
        actor.execute(write, ({ replyNotifications }) =>
          replyNotifications.choose(key, choice, post.id),
        )

    return {
      operations: {
        requestSubscription: onReader(
          { restores: ['email address is stored'] },
          (actor, write, { name }) =>
            actor.send(write, { to: 'POST /subscribe', form: { email: name } }),
        ),
        confirm: onReader({ restores: ['reader is subscribed'] }, (actor, write, reader) =>
          actor.send(write, followLink(reader, actor.choose.one(['each', 'weekly']))),
        ),
        unsubscribe: onReader({ retracts: ['reader is subscribed'] }, (actor, write, reader) =>
          actor.send(write, followLink(reader, 'left')),
        ),
        importList: onReader({}, (actor, write, { name }) =>
          actor.execute(write, ({ subscribers }) => subscribers.importOne(row(name))),
        ),
        // Simulates the write of a server that was sending a post when the fault began.
        recordDelivery: onReader({}, (actor, write, { key }) =>
          actor.execute(write, ({ subscribers }) =>
            subscribers.recordProgress(key, { delivery: { againMs: null, reply: '' } }),
          ),
        ),
        // Left unacknowledged in the history: a drop explains a missing subscription, but is not binding.
        drop: onReader({ retracts: ['reader is subscribed'] }, (actor, _write, { key }) =>
          actor.execute(new Write(actor.label), ({ subscribers }) =>
            subscribers.recordProgress(key, { isDropped: true }),
          ),
        ),
        // Restoring may reverse a drop, but never an unsubscribe or an erasure.
        restore: onReader({}, async (actor, write, { key }) => {
          const shown = await actor.store(({ subscribers }) => subscribers.read(key))
          await actor.send(write, {
            to: 'POST /admin/subscribers',
            headers: session,
            form: { restore: actor.choose.one([key, 'all']), seen: shown?.version ?? '' },
          })
        }),
        enableReplyEmail: onReader(
          { restores: ['reader gets reply email'] },
          chooseReplyEmail('mail'),
        ),
        disableReplyEmail: onReader(
          { retracts: ['reader gets reply email'] },
          chooseReplyEmail('none'),
        ),
        comment: onReader({}, (actor, write, { name, comments }) => {
          comments.set(actor.word, write)
          const json = { author: 'A reader', email: name, body: actor.word }
          return actor.send(write, { to: `POST ${commentsPath}`, headers: token, json })
        }),
        erase: onReader(
          {
            retracts: [
              'reader is subscribed',
              'reader gets reply email',
              'email address is stored',
            ],
          },
          (actor, write, { name }) => actor.send(write, eraseRequest(token, 'person', name)),
        ),
      },
      async check(observer) {
        const { report } = observer
        const subscribed = (await observer.get('/admin/subscribers/csv', session)).assertSuccess()
          .text
        const stored = (await observer.get('/admin/subscribers/csv?all', session)).assertSuccess()
          .text
        const thread = (await observer.get(`${commentsPath}?limit=1000`, token)).parse(
          commentsSchema,
        )
        observer.requireSameEverywhere('subscribers', 'the CSV export', stored)
        for (const reader of all) {
          report.requireAspect(reader, 'reader is subscribed', subscribed.includes(reader.name))
          report.requireAspect(reader, 'email address is stored', stored.includes(reader.name))
          const choices = await observer.findInStore(({ replyNotifications }) =>
            replyNotifications.readChoices(reader.key),
          )
          report.requireAspect(reader, 'reader gets reply email', choices?.wants === true)
          const erasures = reader.history.retractions('email address is stored')
          for (const [word, write] of reader.comments) {
            const isStored = thread.some(({ body }) => body === word)
            const isErased = erasures.some(
              (each) => each.isAcknowledged && !write.mayHaveSeen(each),
            )
            const isOwed = write.isAcknowledged && erasures.length === 0
            report.require(
              !isErased || !isStored,
              'retraction',
              'erasing a person removes their comments',
              `The comment "${word}" is still stored, although ${reader.name} was erased.`,
            )
            report.require(
              !isOwed || isStored,
              'durability',
              'the comments of other people stay',
              `The comment "${word}" by ${reader.name}, who was not erased, is missing.`,
            )
          }
        }
      },
      async finish(observer) {
        if (!observer.isSettled) return
        const title = 'after the recovery'
        await createPost(observer, token, title)
        await world.scheduler.sleep(deliveryMs)
        for (const reader of all) {
          const isSent = world.services.findEmails(reader.name, title).length > 0
          if (isSent) observer.report.requireAspect(reader, 'reader is subscribed', true)
        }
      },
    }
  },
)
