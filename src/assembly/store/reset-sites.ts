/** Starts a new epoch for every site on an embedded node, as `ringpost cache reset` does. */

import { limits } from '../../common/limits.ts'
import { listStoredSites } from '../../import-export/migrate/source.ts'
import { formatAddress } from '../../riak/addresses.ts'
import { connectRiak, type Endpoint } from '../../riak/client/connect-riak.ts'
import { scryptPasswords } from '../../common/adapters/scrypt-passwords.ts'
import type { SystemPorts } from '../../common/adapters/system-ports.ts'
import { openBlog } from '../../store/open-blog.ts'

/** @throws StoreError */
export async function resetSites(
  node: Endpoint,
  { clock, random, log }: SystemPorts,
): Promise<void> {
  const ports = { clock, random, log }
  const passwords = scryptPasswords(random)
  const riak = await connectRiak({
    ...ports,
    nodes: [formatAddress(node)],
    findEndpoint: () => Promise.resolve(node),
    minTimeoutMs: limits.embeddedTimeoutMs,
  })
  try {
    for (const site of await listStoredSites(riak)) {
      const blog = await openBlog({ ...ports, riak, site, passwords, isSingleNode: true })
      await blog.localState.reset().finally(() => blog.stop())
    }
  } finally {
    await riak.stop()
  }
}
