/** The rows for handing a post over. */

import { defineSubject, type Operation } from '../harness/subject.ts'
import { addSentence } from './posts.ts'
import * as post from './post-fixture.ts'

const handTo = (to: string): Operation => ({
  name: `hand it to ${to || 'nobody'}`,
  prepare: (user) => user.fill(`${post.editorPath}/handover`, 'name="to"', { set: { to } }),
  isAcknowledged: ({ status }) => status === 303,
  effect: { to },
  // Each takes the post from its former recipient.
  isRetraction: true,
})

export const handover = defineSubject({
  name: 'a post that was handed over',
  async setUp({ server }) {
    for (const name of ['ana', 'ben', 'eve'])
      await server.blog.authors.add({ name, role: 'author' }, 'first')
    await post.createPost(server, { status: 'draft', author: 'Guest' })
    await server.blog.posts.handOver(post.postId, 'ana', [])
  },
  read: async (user, fixture, store) => ({
    ...(await post.readPostFacts(user, fixture, store)),
    to: (await user.server.blog.posts.read(post.postId))?.handover?.to ?? 'never handed over',
  }),
  // If concurrent handovers disagree, the post is handed to nobody.
  whenConcurrent: ({ effect: one }, { effect: other }) =>
    'to' in one && 'to' in other && one['to'] !== other['to'] ? { to: [''] } : undefined,
  operations: [
    handTo(''),
    handTo('ben'),
    {
      name: 'hand over all posts with its byline',
      async prepare(user) {
        const path = '/admin/handover?byline=Guest&to=eve'
        // A post that was handed over before is not selected.
        const tick = /name="post\[\]" value="([^"]*)"/.exec((await user.load(path)).text)?.slice(1)
        return user.fill(path, 'name="post[]"', { tick: tick ?? [] })
      },
      isAcknowledged: ({ status, text }) => status === 200 && !text.includes('role="alert"'),
      effect: { to: 'eve' },
      isRetraction: true,
    },
    addSentence,
  ],
})
