/** Counts the Riak requests that the servers of a simulated world send. */

import type { World } from '../../src/simulator/world/world.ts'

export interface RequestCounts {
  /** Secondary index queries, MapReduce jobs and key listings. */
  coverage: number
  gets: number
  puts: number
}

const pbPort = 8087
/** By Protocol Buffers message code, which follows the four bytes of the length. */
const counters: Readonly<Record<number, keyof RequestCounts>> = {
  9: 'gets',
  11: 'puts',
  17: 'coverage',
  23: 'coverage',
  25: 'coverage',
}

/** Call it before the world starts. @returns a function that counts the requests made during `work`. */
export function countRequests({
  network,
}: World): (work: () => Promise<unknown>) => Promise<RequestCounts> {
  let counts: RequestCounts = { coverage: 0, gets: 0, puts: 0 }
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
          if (counter !== undefined) counts[counter]++
          return write(bytes)
        }
        return socket
      },
    }
  }
  return async (work) => {
    counts = { coverage: 0, gets: 0, puts: 0 }
    await work()
    return { ...counts }
  }
}
