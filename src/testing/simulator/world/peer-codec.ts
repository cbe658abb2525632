/**
 * Passes messages between nodes as copies in memory; a frame carries only a serial number. `v8.serialize` is not
 * reproducible, and took an eighth of a simulation's CPU time.
 */

import type { PeerCodec } from '../../../embedded/peers/peers.ts'

/** A structured clone that shares byte arrays, which nodes never modify. */
function clone(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value
  if (Array.isArray(value)) return value.map(clone)
  if (Object.getPrototypeOf(value) !== Object.prototype) return structuredClone(value)
  const copy: Record<string, unknown> = { ...value }
  for (const key in copy) copy[key] = clone(copy[key])
  return copy
}

export function inMemoryCodec(): PeerCodec {
  const inFlight = new Map<number, unknown>()
  let count = 0
  return {
    serialize(message) {
      const serial = Buffer.allocUnsafe(4)
      serial.writeUInt32BE(++count)
      inFlight.set(count, clone(message))
      return serial
    },
    deserialize(body) {
      const serial = body.reduce((sum, byte) => sum * 256 + byte, 0)
      const message = inFlight.get(serial)
      inFlight.delete(serial)
      return message
    },
  }
}
