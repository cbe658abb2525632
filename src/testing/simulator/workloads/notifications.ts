/** Emails to moderators and to commenters who get a reply, and switching the newsletter off. */

import { hashEmail } from '../../../../buckets/subscribers/reader.ts'
import { assert } from '../../../common/errors.ts'
import type { Actor } from '../clients/actor.ts'
import { createPost } from '../clients/api.ts'
import { History, type Write } from '../model/history.ts'
import type { World } from '../world/world.ts'
import { administrator, defineWorkload, initialPassword, type Workload } from './workload.ts'

const weights = {
  holdComment: 1,
  reply: 1,
  disableNewsletter: 1,
  enableNewsletter: 1,
  submitPost: 1,
}
const moderator = 'moderator@example.org'
const commenter = 'commenter@example.org'
/** Stays below the hourly limit of reply emails. */
const commentsMax = 6
const submissionsMax = 3

export const notifications: Workload<World> = defineWorkload(
  weights,
  async ({ client, token, world }) => {
    const post = await createPost(client, token, 'watched')
    const parent = await client.store(async (blog) => {
      await blog.authors.add(
        { name: 'moderator', role: 'editor', email: moderator, password: initialPassword },
        administrator,
      )
      await blog.replyNotifications.choose(hashEmail(commenter), 'mail', post.id)
      const question = { author: 'Commenter', email: commenter, body: 'A question.' }
      return blog.comments.add(post.id, question, {
        verdict: 'approved',
        wantsAnswers: true,
        account: administrator,
      })
    })
    assert(parent !== undefined, 'the post accepts comments')
    // Both maps are keyed by body.
    const held = new Map<string, Write>()
    const replies = new Map<string, Write>()
    /** By title. */
    const submissions = new Map<string, Write>()

    const newsletter = { name: 'the site', history: new History<'newsletter is on'>() }
    /** If another workload has enabled the newsletter, it expects emails. */
    const isNewsletterInUse = (await client.store((blog) => blog.newsletter.read())).isOn
    await client.store((blog) => blog.newsletter.setEnabled(true, administrator))

    const switchNewsletter = (isOn: boolean) => async (actor: Actor) => {
      if (isNewsletterInUse) return
      const write = newsletter.history.set(actor.label, 'newsletter is on', isOn)
      await actor.execute(write, (blog) => blog.newsletter.setEnabled(isOn, administrator))
    }

    const comment =
      (writes: Map<string, Write>, verdict: 'pending' | 'approved') => async (actor: Actor) => {
        // Skipping some spreads the comments over the run.
        if (writes.size >= commentsMax || actor.choose.oneIn(2)) return
        const input = { author: 'Visitor', body: actor.word, parent: parent.comment.id }
        await actor.call(actor.track(writes), ({ comments }) =>
          comments.add(post.id, input, { verdict, idempotencyKey: actor.word }),
        )
      }

    const isSent = (recipient: string, word: string): boolean =>
      world.services.findEmails(recipient, word).length > 0
    /** An email to a moderator is not retried after a permanent error (`docs/online.md`). */
    const isRejected = (word: string): boolean =>
      world.services.rejectedEmails.some(({ to, text }) => to === moderator && text.includes(word))

    return {
      operations: {
        holdComment: comment(held, 'pending'),
        reply: comment(replies, 'approved'),
        disableNewsletter: switchNewsletter(false),
        enableNewsletter: switchNewsletter(true),
        async submitPost(actor) {
          if (submissions.size >= submissionsMax || actor.choose.oneIn(2)) return
          const input = { title: actor.word, status: 'draft', inReview: true } as const
          await actor.call(actor.track(submissions), ({ posts }) =>
            posts.create(input, { by: 'contributor', idempotencyKey: actor.word }),
          )
        },
      },
      async check(observer) {
        const { report, isSettled } = observer
        const { isOn } = await observer.store((blog) => blog.newsletter.read())
        report.requireAspect(newsletter, 'newsletter is on', isOn)
        for (const word of held.keys())
          report.require(
            !isSent(commenter, word),
            'retraction',
            'a held reply is not emailed to the commenter',
            `The reply "${word}" was emailed although it is held for moderation.`,
          )
        if (!isSettled) return
        for (const [word, { isAcknowledged }] of held)
          report.require(
            !isAcknowledged || isSent(moderator, word) || isRejected(word),
            'side-effects',
            'a moderator is notified of every held comment',
            `The moderator got no email about the held comment "${word}".`,
          )
        for (const [word, { isAcknowledged }] of submissions)
          report.require(
            !isAcknowledged || isSent(moderator, word) || isRejected(word),
            'side-effects',
            'an editor is notified of every submitted post',
            `The editor got no email about the submitted post "${word}".`,
          )
        const { comments } = await observer.store((blog) =>
          blog.comments.ofPost(post.id, { limit: 100 }),
        )
        for (const { body } of comments.filter(
          (each) => replies.has(each.body) && each.status === 'approved',
        ))
          report.require(
            isSent(commenter, body),
            'side-effects',
            'a commenter is notified of every published reply',
            `The commenter got no email about the reply "${body}".`,
          )
      },
    }
  },
)
