/** Connects with the built version of the Riak client facade. */

import { importBuilt } from './built.ts'
import type * as riakModule from '../../src/riak/client/connect-riak.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import type * as randomModule from '../../src/common/adapters/crypto-random.ts'
import type * as clockModule from '../../src/common/adapters/system-clock.ts'

/** On a busy machine, the store's short read timeouts would fail a benchmark's setup. */
const minTimeoutMs = 30_000

/** @param address - `host:port`, Protocol Buffers. */
export async function connectBuilt(address: string): Promise<RiakKv> {
  const { connectRiak } = await importBuilt<typeof riakModule>('src/riak/client/connect-riak')
  const { systemClock } = await importBuilt<typeof clockModule>('src/common/adapters/system-clock')
  const { cryptoRandom } = await importBuilt<typeof randomModule>(
    'src/common/adapters/crypto-random',
  )
  const log = { write: () => undefined }
  return connectRiak({
    nodes: [address],
    clock: systemClock(),
    random: cryptoRandom(),
    log,
    minTimeoutMs,
  })
}
