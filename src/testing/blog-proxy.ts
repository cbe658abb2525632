/** A `Blog` that forwards to a server's current process, and advances virtual time while a call is pending. */

import type { BlogServer } from '../simulator/world/blog-server.ts'
import type { Blog } from '../store/blog/blog.ts'
import type { CallDriver } from './time-driver.ts'

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null
const isId = (value: unknown): value is string =>
  typeof value === 'string' && /^[\dA-Z]{26}$/.test(value)

export function createBlogProxy(server: BlogServer, time: CallDriver): Blog {
  function invoke(path: string, call: () => unknown): unknown {
    const drive = (work: () => Promise<unknown>) =>
      time.call(
        () => path,
        () => server.run(work),
      )
    // The driver and the server reject with their own errors if they have stopped.
    if (time.isStopped || !server.isReady || server.host.isPaused) {
      return drive(() => Promise.reject(new Error(`${server.name} is paused: call resume() first`)))
    }
    const result = call()
    if (result instanceof Promise) return drive(() => result)
    if (!isObject(result) || !(Symbol.asyncIterator in result)) return result
    return {
      [Symbol.asyncIterator]() {
        const iterator = (result as AsyncIterable<unknown>)[Symbol.asyncIterator]()
        return wrap(path, () => iterator)
      },
    }
  }

  function wrap<T extends object>(path: string, current: () => T): T {
    return new Proxy(current(), {
      get(_target, key) {
        const read = (): unknown => Reflect.get(current(), key)
        const [value, name] = [read(), `${path}.${String(key)}`]
        if (isObject(value)) return wrap(name, read as () => object)
        if (typeof value !== 'function' || key in Object.prototype) return value
        return (...args: unknown[]) =>
          invoke(isId(args[0]) ? `${name}(${args[0]})` : name, () =>
            Reflect.apply(read() as typeof value, current(), args),
          )
      },
    })
  }

  return wrap(`${server.name}.blog`, () => server.blog)
}
