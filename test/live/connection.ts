/** The suite's own Riak connections, separate from those of the servers it starts. */

import { connectRiak } from '../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { cryptoRandom } from '../../src/common/adapters/crypto-random.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'

/** @throws OperationError if no node responds. */
export function connectTo(nodes: readonly string[]): Promise<RiakKv> {
  const log = { write: () => undefined }
  return connectRiak({ nodes, clock: systemClock(), random: cryptoRandom(), log })
}

/**
 * Makes writes wait for every replica by default. Index queries, key listings and jobs read one replica, and tests
 * written for a single node run them immediately after writing.
 */
export function defaultToAllReplicas(riak: RiakKv): RiakKv {
  return withWrites(riak, (options) => ({ w: 'all', dw: 'all', ...options }))
}

/** Also overrides explicit write quorums, such as the store's. */
export function forceAllReplicas(riak: RiakKv): RiakKv {
  return withWrites(riak, (options) => ({ ...options, w: 'all', dw: 'all' }))
}

function withWrites(
  riak: RiakKv,
  tune: (options: Parameters<RiakKv['put']>[2]) => Parameters<RiakKv['put']>[2],
): RiakKv {
  const put: RiakKv['put'] = (at, content, options) => riak.put(at, content, tune(options))
  const remove: RiakKv['delete'] = (at, options) => riak.delete(at, { rw: 'all', ...options })
  return new Proxy(riak, {
    get(target, name) {
      if (name === 'put') return put
      if (name === 'delete') return remove
      const member: unknown = Reflect.get(target, name, target)
      return typeof member === 'function' ? (member.bind(target) as unknown) : member
    },
  })
}
