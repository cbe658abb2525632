/** The suite's own Riak connections, separate from those of the servers it starts. */

import { connectRiak } from '../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { cryptoRandom } from '../../src/common/adapters/crypto-random.ts'
import { systemClock } from '../../src/common/adapters/system-clock.ts'
import { interceptRiak } from '../support/intercept-riak.ts'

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
  return interceptRiak(riak, {
    put: (_next, at, content, options) => riak.put(at, content, tune(options)),
    delete: (_next, at, options) => riak.delete(at, { rw: 'all', ...options }),
  })
}
