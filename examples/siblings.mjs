// Edits one post on both sides of a network partition, and prints what Riak stores for it.
import { startCluster } from 'ringpost/testing'

const cluster = await startCluster({ nodes: 3, servers: 2 })
const [a, b] = cluster.servers
await cluster.partition([a], ['n1', 'n2']) // n0 coordinates the writes of `a`.
const post = await a.store.posts.create({ title: 'Boats', body: 'Red boats sail at dawn.' })

/** Prints a node's vector clock, and the text of each of its siblings. */
async function printReplica(step, name) {
  const { clock, siblings } = (await cluster.replicas(post.id)).find(({ node }) => node === name)
  const bodies = siblings.map(({ heads }) => heads[0].fields.body)
  console.log(step, name, JSON.stringify(clock), JSON.stringify(bodies))
}

await cluster.partition([a, 'n0'], [b, 'n1', 'n2'])
await a.store.posts.update(post, { body: 'Blue boats sail at dawn.' })
await b.store.posts.update(post, { body: 'Red boats sail at noon.' })
await printReplica('partitioned', 'n0')
await printReplica('partitioned', 'n1')

await cluster.heal()
await printReplica('healed', 'n0')
console.log('read:', (await a.store.posts.get(post.id)).body)
await cluster.stop()
