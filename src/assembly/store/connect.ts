/** Connects to Riak nodes with a machine's ports. */

import { ignoreStoreError } from '../../common/errors.ts'
import type { NodeFile } from '../../embedded/index.ts'
import { connectRiak, type ConnectOptions } from '../../riak/client/connect-riak.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import type { Machine } from '../startup/machine.ts'

export function connect(
  { clock, random, log }: Machine,
  nodes: readonly string[],
  options: Pick<
    ConnectOptions,
    'mayStartDown' | 'home' | 'login' | 'isInProcess' | 'minTimeoutMs' | 'findPort' | 'testSettleMs'
  > = {},
): Promise<RiakKv> {
  return connectRiak({ nodes, clock, random, log, ...options })
}

export const formatNodeAddress = ({ pb }: Pick<NodeFile, 'pb'>): string => `${pb.host}:${pb.port}`

/** @returns undefined if the node has stopped, or another node now uses its port. */
export async function connectTo(file: NodeFile, machine: Machine): Promise<RiakKv | undefined> {
  const riak = await connect(machine, [formatNodeAddress(file)]).catch(ignoreStoreError)
  if (riak === undefined) return undefined
  const info = await riak.serverInfo().catch(() => undefined)
  if (info?.node === file.name) return riak
  await riak.stop()
  return undefined
}
