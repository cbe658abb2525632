/**
 * Generates fuzz input for the inter-node port: random bytes and invalid handshakes from unauthenticated clients, and
 * invalid requests from authenticated ones. Decodable requests use the `fuzz` bucket.
 */

import { serialize } from 'node:v8'
import {
  nonceBytes,
  readChallenge,
  writeIntroduction,
  linkCodes,
} from '../../../src/embedded/peers/peer-link.ts'
import { pbConnect } from '../pb-socket.ts'
import type { SendResult } from './attack.ts'
import { framed, mutated, noise, fixFrameLength } from './frames.ts'
import { encodeObject } from '../../../src/embedded/objects/object-codec.ts'
import * as fc from 'fast-check'

const codes = fc.constantFrom(...Object.values(linkCodes), 16, 32)

/** A handshake with the wrong cookie, for a challenge that was never issued. */
const invalidHandshake = fc
  .record({ cookie: noise(40), nonce: fc.uint8Array({ maxLength: 2 * nonceBytes }) })
  .map(({ cookie, nonce }) => {
    const identity = { nonce, name: 'dev2@127.0.0.1' }
    return framed(linkCodes.introduction, writeIntroduction(cookie, 'caller', nonce, identity))
  })

const anyNoise = fc.tuple(codes, noise(300)).map(([code, body]) => framed(code, body))

const at = fc.record({
  type: fc.constantFrom('default', 'fuzz').map((type) => Buffer.from(type)),
  bucket: fc.constant(Buffer.from('fuzz')),
  key: fc.constantFrom('k1', 'k2', 'k3', 'none').map((key) => Buffer.from(key)),
})
const object = fc.record({ value: noise(50), counter: fc.nat(5) }).map(({ value, counter }) =>
  encodeObject({
    vclock: [{ actor: Buffer.from('stranger'), counter, timestamp: 63_962_765_518 }],
    values: [
      {
        value,
        isTombstone: value.length === 0,
        vtag: 'tag',
        dot: undefined,
        lastModified: { seconds: 1_790_000_000, micros: 5 },
      },
    ],
  }),
)
const put = fc.record({ at, object, isRepair: fc.boolean() }).map((some) => ({
  ...some,
  settings: {
    allowMult: true,
    lastWriteWins: false,
    dvvEnabled: true,
    prune: { small: 50, big: 50, young: 20, old: 86_400 },
  },
  startedAt: 63_962_765_518,
}))
/** The ring has 64 partitions; higher numbers belong to no node. */
const partition = fc.nat(70)
const partitions = fc.array(partition, { maxLength: 4 })
const encodeCall =
  (service: string) =>
  (request: unknown): Buffer =>
    framed(linkCodes.call, serialize([9, service, request]))
const vnodeRequest: fc.Arbitrary<Buffer> = fc.oneof(
  fc.record({ at, partitions }).map(encodeCall('vnode.get')),
  fc
    .record({ id: fc.nat(), partitions, isCoordinated: fc.boolean(), put })
    .map(encodeCall('vnode.put')),
  fc.record({ at, partition, tombstone: object }).map(encodeCall('vnode.reap')),
)

const services = [
  ...['begin', 'offer', 'store', 'end', 'report'].map((name) => `handoff.${name}`),
  ...['read', 'event', 'keys', 'terms', 'buckets'].map((name) => `vnode.${name}`),
  ...['ring-join', 'ring-claimant', 'ring-gossip', 'metadata.entries', 'metadata.hashes'],
  ...['peers.serve', 'entropy.tree', 'nosuch'],
]

/** Calls to peer services with invalid arguments. */
const invalidCall = fc
  .tuple(fc.constantFrom(...services), fc.oneof(noise(60), fc.jsonValue({ maxDepth: 2 })))
  .map(([service, request]) => encodeCall(service)(request))

/** Frames from a client that does not know the cookie. */
export const unauthenticatedFrames: fc.Arbitrary<Buffer> = fc.oneof(
  noise(3_000),
  invalidHandshake,
  mutated(invalidHandshake).map(fixFrameLength),
  mutated(invalidHandshake),
  anyNoise,
  fc.tuple(invalidHandshake, vnodeRequest).map((frames) => Buffer.concat(frames)),
)

/** Frames from an authenticated client. */
export const authenticatedFrames: fc.Arbitrary<Buffer> = fc
  .array(
    fc.oneof(
      vnodeRequest,
      mutated(vnodeRequest).map(fixFrameLength),
      mutated(vnodeRequest),
      anyNoise,
      invalidCall,
      mutated(invalidCall).map(fixFrameLength),
    ),
    { minLength: 1, maxLength: 4 },
  )
  .map((frames) => Buffer.concat(frames))

/** @returns the handshake frame for this connection's challenge. */
export function buildHandshake(cookie: Uint8Array, challenge: Uint8Array): Buffer {
  const identity = { nonce: Buffer.alloc(nonceBytes, 1), name: 'stranger@127.0.0.1' }
  const theirs = readChallenge(challenge) ?? Buffer.alloc(nonceBytes)
  return framed(linkCodes.introduction, writeIntroduction(cookie, 'caller', theirs, identity))
}

/** Authenticates as a cluster node, sends `bytes` and closes the connection. */
export function sendAuthenticated(
  cookie: Uint8Array,
): (port: number, bytes: Buffer) => Promise<SendResult> {
  return async (port, bytes) => {
    const socket = await pbConnect(port)
    const [challenge] = await socket.read(1)
    socket.socket.end(
      Buffer.concat([buildHandshake(cookie, challenge?.body ?? Buffer.alloc(0)), bytes]),
    )
    const responses = await socket.closed
    return { answer: Buffer.concat(responses.map(({ body }) => body)), isClosed: true }
  }
}
