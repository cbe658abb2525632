import assert from 'node:assert/strict'

/** @type {import('ringpost/testing').Scenario<{ id: string, saved: string[] }>} */
export default {
  async setUp({ server }) {
    const { id } = await server.createPost({ title: 'Shopping', body: 'Milk', tags: ['lists'] })
    return { id, saved: [] }
  },
  operations: {
    async addItem({ server, word }, { id, saved }) {
      const post = await server.readPost(id)
      await server.editPost(post, { body: `${post.body}\n${word}` })
      saved.push(word)
    },
    async readPage({ server }) {
      assert.notEqual((await server.fetch('/posts/shopping')).status, 404)
    },
  },
  async check({ server }, { id, saved }) {
    const { body } = await server.readPost(id)
    const text = body + JSON.stringify(await server.blog.posts.conflicts(id))
    for (const word of saved) assert.ok(text.includes(word), `${word} is lost`)
  },
}
