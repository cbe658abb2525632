/** Side effects: each published post reaches every subscriber and the site it links to, and each signup gets its email. */

import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { createPost, createPostRequest, postSchema } from '../clients/api.ts'
import { Write } from '../model/history.ts'
import type { World } from '../world/world.ts'
import { administrator, defineWorkload, type Workload } from './workload.ts'

const weights = { publish: 2, subscribe: 1, throttle: 1, resend: 1 }
const throttleMs = 120_000
/** More posts would be combined into a digest. */
const postsMax = 3
const subscribers = ['a', 'b', 'c'].map((letter) => `subscriber-${letter}@example.org`)
const missingMailbox = 'missing@example.org'
const linkTarget = (word: string): string => `https://linked.example.com/${word}`

export const deliveries: Workload<World> = defineWorkload(
  weights,
  async ({ client, token, world }) => {
    world.services.missingMailboxes.add(missingMailbox)
    await client.store(async (blog) => {
      for (const email of [...subscribers, missingMailbox])
        await blog.subscribers.importOne({ email, state: 'each', createdMs: undefined })
      await blog.newsletter.setEnabled(true, administrator)
      await blog.changeSettings({ webmentions: 'on' }, administrator)
    })
    const posts = new Map<string, Write>()
    const postIds = new Map<string, string>()
    const signups = new Map<string, Write>()

    return {
      operations: {
        async publish(actor) {
          if (posts.size >= postsMax) return
          const { word } = actor
          const response = await actor.send(
            actor.track(posts),
            createPostRequest(token, word, { body: `[A link](${linkTarget(word)})` }),
          )
          if (response !== undefined) postIds.set(word, response.parse(postSchema).id)
        },
        throttle() {
          world.services.throttledUntilMs = world.scheduler.nowMs + throttleMs
        },
        resend: (actor) =>
          actor.execute(new Write(actor.label), async (blog) => {
            await blog.subscribers.restore(hashEmail(missingMailbox))
            for (const post of (await blog.newsletter.read()).posts) {
              await blog.newsletter.renew(post.id)
              await blog.subscribers.resend(post)
            }
          }),
        async subscribe(actor) {
          const email = `${actor.word}@example.org`
          await actor.send(actor.track(signups, email), { to: 'POST /subscribe', form: { email } })
        },
      },
      async check(observer) {
        const { report, isSettled } = observer
        const { emails, webmentions } = world.services
        const require = (holds: boolean, rule: string, detail: string): void =>
          report.require(holds, 'side-effects', rule, detail)
        for (const [word, write] of posts) {
          const isDue = isSettled && write.isAcknowledged
          require(!isDue ||
            webmentions.includes(
              linkTarget(word),
            ), 'a linked site gets a webmention', `No webmention was sent for the post "${word}".`)
          for (const subscriber of subscribers) {
            const received = world.services.findEmails(subscriber, word)
            const repeated = `${subscriber} got the post "${word}" more than once`
            require(!isDue ||
              received.length >
                0, 'every subscriber gets every post', `${subscriber} did not get the post "${word}".`)
            require(new Set(received.map(({ id }) => id)).size <=
              1, 'a repeated email has the same id', `${repeated}, with different ids.`)
            const sentWhileHealthy = received.filter(({ atMs }) => atMs > world.disruptedAtMs)
            require(sentWhileHealthy.length <=
              1, 'only a fault causes a repeated email', `${repeated} after the faults.`)
          }
        }
        for (const [word, id] of isSettled ? postIds : []) {
          const { sent } = await observer.store((blog) => blog.deliveries.read(id))
          const accepted = emails.filter(({ text }) => text.includes(word)).length
          require(sent <=
            accepted, 'a delivery record counts only accepted emails', `The post "${word}" counts ${sent} sent emails, but only ${accepted} were accepted.`)
        }
        for (const [email, write] of signups) {
          const isDue = isSettled && write.isAcknowledged
          require(!isDue ||
            emails.some(
              ({ to }) => to === email,
            ), 'a signup gets its confirmation email', `${email} got no confirmation email.`)
        }
      },
      // Two servers add to one record only if both hold the lease, which steps rarely achieve.
      async finish(observer) {
        const { id } = await createPost(observer, token, 'counted', { status: 'draft' })
        const additions = world.servers.map((server, index) =>
          observer
            .through(server)
            .store((blog) => blog.deliveries.add(id, { attempted: index + 1, sent: index + 1 })),
        )
        await Promise.all(additions)
        const { sent } = await observer.store((blog) => blog.deliveries.read(id))
        observer.report.require(
          sent >= world.servers.length,
          'durability',
          'a delivery record keeps the largest of simultaneous counts',
          `The delivery record counts ${sent} sent emails instead of ${world.servers.length}.`,
        )
      },
    }
  },
)
