/** The rows that create a post. All posts have one title, so they compete for a slug. */

import assert from 'node:assert/strict'

import { defineSubject } from '../harness/subject.ts'
import { NotOffered } from '../harness/user.ts'
import { reportsSave } from './post-fixture.ts'

const title = 'News'
const bodies = ['api', 'editor', 'micropub']

export const newPosts = defineSubject({
  name: 'a new post',
  isAlwaysWritable: true,
  async setUp({ server }) {
    for (const earlier of ['One', 'Two'])
      await server.blog.posts.create({ title: earlier, status: 'published' }, { by: 'first' })
  },
  async read({ server: { blog } }) {
    const { entries } = await blog.listings.page({ kind: 'all' }, { limit: 10 })
    const found: string[] = []
    for (const { id, slug } of entries) {
      const resolved = await blog.posts.bySlug(slug)
      assert(resolved.kind === 'post' && resolved.post.id === id, `${slug} leads to another post`)
      found.push(resolved.post.body.trim())
    }
    const count = (body: string): number => found.filter((each) => each === body).length
    return { earlier: count(''), ...Object.fromEntries(bodies.map((body) => [body, count(body)])) }
  },
  operations: [
    {
      name: 'create with an idempotency key',
      prepare: (user) =>
        user.api(
          'POST',
          '/api/posts',
          { title, body: 'api', status: 'published' },
          { 'idempotency-key': 'a key' },
        ),
      effect: { api: 1 },
    },
    {
      name: 'delete that post',
      follows: 'create with an idempotency key',
      async prepare(user) {
        const { posts } = user.server.blog
        const found = await posts.read((await posts.findOwnerId({ slug: 'news' })) ?? '')
        if (found === undefined) throw new NotOffered('the post is missing')
        return user.api('DELETE', `/api/posts/${found.id}`, undefined, {
          'if-match': found.revision,
        })
      },
      effect: { api: 0 },
    },
    {
      name: 'publish in the editor',
      async prepare(user) {
        const path = (await user.load('/admin/posts/new')).headers.get('location') ?? ''
        const choices = { set: { title, body: 'editor' }, button: ['do', 'publish'] } as const
        return user.fill(await user.fill(path, 'id="writing"', choices), 'id="publish-step"')
      },
      isAcknowledged: reportsSave,
      effect: { editor: 1 },
      mayBeRejected: 'the publish step asks again if its URL has been taken',
    },
    {
      name: 'create with Micropub',
      prepare: (user) =>
        user.api('POST', '/micropub', {
          type: ['h-entry'],
          properties: { name: [title], content: ['micropub'] },
        }),
      effect: { micropub: 1 },
    },
  ],
})
