/** `server.store`: forwards to the server's current process, including the results that outlive their call. */

import type { ContentStore } from '../library/content-store.ts'
import { createProxy } from './process-proxy.ts'
import type { BlogServer } from './simulator/world/blog-server.ts'
import { ServerDown } from './simulator/world/system.ts'
import type { CallDriver } from './time-driver.ts'

export function createStoreProxy(server: BlogServer, time: CallDriver): ContentStore {
  const proxy = createProxy(server, time, 'store', () => bufferMedia(server.process.store))

  const watch: ContentStore['changes']['watch'] = async function* (query) {
    const { store } = server.process
    const pages = store.changes.watch(query)
    const readPage = () =>
      server.run(async (current) => {
        if (current.store !== store) throw new ServerDown(`${server.name} was restarted`)
        return pages.next()
      })
    try {
      for (;;) {
        const page = await time.watch(readPage)
        if (page.done === true) return
        yield page.value
      }
    } catch (error) {
      // Stopping the cluster ends the iteration, as closing the store does.
      if (!time.isStopped) throw error
    } finally {
      // In a crashed process, this never settles.
      void pages.return?.()
    }
  }

  return { ...proxy, changes: { ...proxy.changes, watch } }
}

/** Reads a file's body during the call, while time still advances. */
function bufferMedia(store: ContentStore): ContentStore {
  async function fetch(request: Request): Promise<Response> {
    const response = await store.media.fetch(request)
    const { status, headers, body } = response
    return new Response(body && (await response.arrayBuffer()), { status, headers })
  }
  return { ...store, media: { ...store.media, fetch } }
}
