/** An object, such as a `SiteStore` or `RiakKv`, that forwards to a host's current process, and advances virtual time while a call is pending. */

import type { RiakKv } from '../riak/riak-kv.ts'
import type { ClientHost } from './simulator/world/client-host.ts'
import type { CallDriver } from './time-driver.ts'

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null
const isId = (value: unknown): value is string =>
  typeof value === 'string' && /^[\dA-Z]{26}$/.test(value)

/** Names a call, with its post id or Riak location if it has one. */
function describeCall(name: string, target: unknown): string {
  if (isId(target)) return `${name}(${target})`
  if (isObject(target) && 'id' in target && isId(target.id)) return `${name}(${target.id})`
  if (!isObject(target) || !('type' in target && 'bucket' in target && 'key' in target)) return name
  return `${name}(${[target.type, target.bucket, target.key].map(String).join('/')})`
}

export function createRiakProxy(host: ClientHost, time: CallDriver): RiakKv {
  return createProxy(host, time, 'riak', () => host.process.riak)
}

export function createProxy<Root extends object>(
  server: ClientHost,
  time: CallDriver,
  rootName: string,
  getRoot: () => Root,
): Root {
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
        const value = read()
        const name = `${path}.${String(key)}`
        if (isObject(value)) return wrap(name, read as () => object)
        if (typeof value !== 'function' || key in Object.prototype) return value
        return (...args: unknown[]) =>
          invoke(describeCall(name, args[0]), () =>
            Reflect.apply(read() as typeof value, current(), args),
          )
      },
    })
  }

  return wrap(`${server.name}.${rootName}`, getRoot)
}
