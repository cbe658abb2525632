import assert from 'node:assert/strict'

const cart = { type: 'carts', bucket: 'shop', key: 'ana' }

async function readCart(riak) {
  const { context, siblings = [] } = (await riak.get(cart)) ?? {}
  // Merge concurrent carts: keep every item of every sibling.
  const items = new Set(siblings.flatMap(({ value }) => JSON.parse(Buffer.from(value).toString())))
  return { context, items }
}

/** @type {import('ringpost/testing').RiakScenario<string[]>} */
export default {
  servers: 0,
  bucketTypes: { carts: { allow_mult: true } },
  setUp: () => [],
  operations: {
    async addItem({ riak, word }, added) {
      const { context, items } = await readCart(riak)
      const value = Buffer.from(JSON.stringify([...items, word]))
      await riak.put(cart, { value, contentType: 'application/json' }, { context })
      added.push(word)
    },
  },
  async check({ riak }, added) {
    const { items } = await readCart(riak)
    for (const item of added) assert.ok(items.has(item), `${item} is lost`)
  },
}
