/**
 * Keeps the process alive while a call of the low-level API is pending. An idle client does not, because existing
 * programs stop their node and exit without stopping the client.
 */

import { keepAlive } from '../../common/keep-alive.ts'

type Method = (...args: unknown[]) => unknown

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null
const isMethod = (value: unknown): value is Method => typeof value === 'function'

export function keepAliveUntil<T>(call: Promise<T>): Promise<T> {
  return call.finally(keepAlive())
}

/** @returns a proxy, which shares the method's name, length and other properties. */
function wrapMethod(method: Method, target: object): Method {
  return new Proxy(method, {
    apply(_method, _receiver, args) {
      const result: unknown = Reflect.apply(method, target, args)
      if (result instanceof Promise) return keepAliveUntil(result)
      return isObject(result) && Symbol.asyncIterator in result ? keepAliveInCalls(result) : result
    },
  })
}

function findInherited(object: object, name: PropertyKey): PropertyDescriptor | undefined {
  const parent = Reflect.getPrototypeOf(object)
  if (parent === null) return undefined
  return Reflect.getOwnPropertyDescriptor(parent, name) ?? findInherited(parent, name)
}

/**
 * A function that the caller assigns, such as a mock, is not wrapped, so it keeps its identity.
 *
 * @returns a proxy, so that the calls that background work makes on `target` itself are unaffected.
 */
export function keepAliveInCalls<T extends object>(target: T): T {
  const exposed = new WeakMap<Method, Method>()
  const originals = new WeakMap<Method, Method>()

  function expose(name: PropertyKey, member: unknown): unknown {
    if (!isMethod(member) || name in Object.prototype) return member
    if (!exposed.has(member)) {
      const wrapper = wrapMethod(member, target)
      exposed.set(member, wrapper)
      originals.set(wrapper, member)
    }
    return exposed.get(member)
  }

  /** Class methods appear as own properties. A spy would otherwise call them on the proxy, which has no private fields. */
  function describe(name: PropertyKey): PropertyDescriptor | undefined {
    const own = Reflect.getOwnPropertyDescriptor(target, name)
    const found = own ?? (Object.isExtensible(target) ? findInherited(target, name) : undefined)
    const value = expose(name, found?.value)
    return value === found?.value ? own : { ...found, value }
  }

  return new Proxy(target, {
    get: (_, name) => expose(name, Reflect.get(target, name)),
    getOwnPropertyDescriptor: (_, name) => describe(name),
    defineProperty(_, name, changes) {
      const isAccessor = 'get' in changes || 'set' in changes
      const current = describe(name)
      const next = isAccessor || !isMethod(current?.value) ? changes : { ...current, ...changes }
      const value: unknown = next.value
      if (!isMethod(value)) return Reflect.defineProperty(target, name, next)
      if (!exposed.has(value)) exposed.set(value, value)
      // Restoring a mock assigns the wrapper. A proxy must report the stored value of a frozen property.
      const isFrozen = next.configurable !== true && next.writable !== true
      const stored = isFrozen ? value : (originals.get(value) ?? value)
      return Reflect.defineProperty(target, name, { ...next, value: stored })
    },
  })
}

/** Wraps the methods and parts of `owner` in place, which preserves its identity. */
export function keepAliveInParts<T extends object>(owner: T): T {
  for (const [name, member] of Object.entries(owner) as [string, unknown][]) {
    if (isMethod(member)) Reflect.set(owner, name, wrapMethod(member, owner))
    else if (isObject(member)) Reflect.set(owner, name, keepAliveInCalls(member))
  }
  return owner
}
