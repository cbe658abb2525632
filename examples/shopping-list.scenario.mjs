import assert from 'node:assert/strict'

/** @type {import('ringpost/testing').StoreScenario<{ id: string, saved: string[] }>} */
export default {
  async setUp({ server }) {
    const { id } = await server.store.posts.create({
      title: 'Shopping',
      body: 'Milk',
      tags: ['lists'],
      status: 'published',
    })
    return { id, saved: [] }
  },
  operations: {
    async addItem({ server, word }, { id, saved }) {
      const post = await server.store.posts.get(id)
      await server.store.posts.update(post, { body: `${post.body}\n${word}` })
      saved.push(word)
    },
    async readPage({ server }) {
      assert.notEqual((await server.fetch('/posts/shopping')).status, 404)
    },
  },
  async check({ server }, { id, saved }) {
    const { body } = await server.store.posts.get(id)
    const text = body + JSON.stringify(await server.store.posts.conflicts(id))
    for (const word of saved) assert.ok(text.includes(word), `${word} is lost`)
  },
}
