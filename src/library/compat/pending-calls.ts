/**
 * Keeps the process alive while a call of the low-level API is pending. An idle client does not, because existing
 * programs stop their node and exit without stopping the client.
 */

import { keepAlive } from '../../common/keep-alive.ts'

type Method = (...args: unknown[]) => unknown

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

export function keepAliveUntil<T>(call: Promise<T>): Promise<T> {
  return call.finally(keepAlive())
}

function wrapMethod(method: Method, target: object): Method {
  return (...args) => {
    const result = method.apply(target, args)
    if (result instanceof Promise) return keepAliveUntil(result)
    return isObject(result) && Symbol.asyncIterator in result ? keepAliveInCalls(result) : result
  }
}

/** @returns a proxy, so that the calls that background work makes on `target` itself are unaffected. */
export function keepAliveInCalls<T extends object>(target: T): T {
  const wrappers = new WeakMap<object, Method>()
  return new Proxy(target, {
    get(_, name) {
      const member: unknown = Reflect.get(target, name)
      if (typeof member !== 'function' || name === 'constructor') return member
      const wrapper = wrappers.get(member) ?? wrapMethod(member as Method, target)
      // A deprecated alias is assigned the wrapper, which must not be wrapped again.
      wrappers.set(member, wrapper).set(wrapper, wrapper)
      return wrapper
    },
  })
}

/** Wraps the methods and parts of `owner` in place, which preserves its identity. */
export function keepAliveInParts<T extends object>(owner: T): T {
  for (const [name, member] of Object.entries(owner) as [string, unknown][]) {
    if (typeof member === 'function') Reflect.set(owner, name, wrapMethod(member as Method, owner))
    else if (isObject(member)) Reflect.set(owner, name, keepAliveInCalls(member))
  }
  return owner
}
