/** Counts the Riak requests that the servers of a simulated world send. */

import { decodeRequest } from '../../src/embedded/listen/pb/pb-session.ts'
import type { World } from '../../src/testing/simulator/world/world.ts'

export interface RequestCounts {
  /** Secondary index queries, MapReduce jobs and key listings. */
  coverage: number
  gets: number
  puts: number
  /** The size of the puts. */
  bytes: number
  /** Without the membership check that shares a packet with each write. */
  preflists: number
}

type Counter = Exclude<keyof RequestCounts, 'bytes'>

const pbPort = 8087
/** By Protocol Buffers message code, which follows the four bytes of the length. */
const counters: Readonly<Record<number, Counter>> = {
  9: 'gets',
  11: 'puts',
  17: 'coverage',
  23: 'coverage',
  25: 'coverage',
  33: 'preflists',
}
const noRequests: RequestCounts = { coverage: 0, gets: 0, puts: 0, bytes: 0, preflists: 0 }

/**
 * Call it before the world starts.
 *
 * @param isCounted - selects gets and puts by `<bucket type>/<key>`, and other requests by the name of their counter.
 * @returns a function that counts the requests made during `work`.
 */
export function countRequests(
  { network }: World,
  isCounted: (request: string) => boolean = () => true,
): (work: () => Promise<unknown>) => Promise<RequestCounts> {
  let counts = { ...noRequests }
  const attach = network.attach.bind(network)
  network.attach = (owner) => {
    const port = attach(owner)
    return {
      ...port,
      async connect(target) {
        const socket = await port.connect(target)
        if (target.port !== pbPort) return socket
        const write = socket.write.bind(socket)
        socket.write = (bytes) => {
          const counter = counters[bytes[4] ?? 0]
          if (counter && isCounted(describeRequest(counter, bytes))) {
            counts[counter]++
            if (counter === 'puts') counts.bytes += bytes.length
          }
          return write(bytes)
        }
        return socket
      },
    }
  }
  return async (work) => {
    counts = { ...noRequests }
    await work()
    return { ...counts }
  }
}

function describeRequest(counter: Counter, packet: Uint8Array): string {
  if (counter !== 'gets' && counter !== 'puts') return counter
  const body = packet.subarray(5, 4 + Buffer.from(packet).readUInt32BE())
  const { type, key } = decodeRequest(counter === 'gets' ? 'RpbGetReq' : 'RpbPutReq', body)
  return [type, key].map((bytes) => Buffer.from(bytes ?? []).toString()).join('/')
}
