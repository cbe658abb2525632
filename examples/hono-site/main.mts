import { randomUUID } from 'node:crypto'
import { serve } from '@hono/node-server'
import { openStore } from 'ringpost'

import { seed } from './seed.mts'
import { createSite } from './site.mts'

const store = await openStore({ data: './data' })
await seed(store)

const password = randomUUID()
const { fetch } = createSite(store, password)
const port = Number(process.env['PORT'] ?? 3000)
const server = serve({ fetch, hostname: '127.0.0.1', port }, (address) => {
  console.log(`Open http://127.0.0.1:${address.port} and edit as "editor" with ${password}`)
})
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => server.close(() => void store.close()))
