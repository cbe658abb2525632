/** `server.store`: forwards to the server's current process, including the results that outlive their call. */

import { OperationError } from '../common/errors.ts'
import type { ContentStore } from '../library/content-store.ts'
import { createProxy } from './process-proxy.ts'
import type { BlogServer } from './simulator/world/blog-server.ts'
import { ServerDown } from './simulator/world/system.ts'
import type { CallDriver } from './time-driver.ts'

export function createStoreProxy(server: BlogServer, driver: CallDriver): ContentStore {
  const time = withStoreErrors(server, driver)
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

  return {
    ...proxy,
    changes: { ...proxy.changes, watch },
    // A test's cleanup may run after the store's process has ended.
    close: () => (time.isStopped || !server.isReady ? Promise.resolve() : proxy.close()),
  }
}

/** A `Store` rejects only with `StoreError`, so a server that is down or paused is reported as unavailable. */
function withStoreErrors(server: BlogServer, time: CallDriver): CallDriver {
  function translate<T>(call: () => Promise<T>): Promise<T> {
    const wasAvailable = !time.isStopped && server.isReady && !server.host.isPaused
    return call().catch((cause: unknown) => {
      const isOutage = cause instanceof ServerDown || !wasAvailable || time.isStopped
      if (!isOutage || !(cause instanceof Error)) throw cause
      throw new OperationError(
        'BLOG_UNAVAILABLE',
        cause.message,
        wasAvailable ? 'indefinite' : 'definite',
        { cause },
      )
    })
  }
  return {
    get isStopped() {
      return time.isStopped
    },
    call: (describe, work) => translate(() => time.call(describe, work)),
    watch: (next) => translate(() => time.watch(next)),
  }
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
