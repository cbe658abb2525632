/** Connects to Riak nodes with a machine's ports. */

import { dirname } from 'node:path'

import { ignoreStoreError } from '../../common/errors.ts'
import { readNodeFiles, type NodeFile } from '../../embedded/index.ts'
import {
  connectRiak,
  type ConnectOptions,
  type Endpoint,
  type FindEndpoint,
} from '../../riak/client/connect-riak.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import type { Machine } from '../startup/machine.ts'

export function connect(
  { clock, random, log }: Machine,
  nodes: readonly string[],
  options: Pick<
    ConnectOptions,
    | 'mayStartDown'
    | 'home'
    | 'follow'
    | 'login'
    | 'isInProcess'
    | 'minTimeoutMs'
    | 'findEndpoint'
    | 'testSettleMs'
  > = {},
): Promise<RiakKv> {
  return connectRiak({ nodes, clock, random, log, ...options })
}

export const formatNodeAddress = ({ pb }: Pick<NodeFile, 'pb'>): string => `${pb.host}:${pb.port}`

export function toEndpoint({
  pb,
  control,
  requiresSecret,
}: Pick<NodeFile, 'pb' | 'control' | 'requiresSecret'>): Endpoint {
  return { ...pb, secret: requiresSecret === true ? control.secret : undefined }
}

/**
 * Adds the secret to the address of a node that runs on this data folder, or on its parent, as in the command that
 * `riak start` prints. The connection then goes to the node's own address, because `localhost` may also mean `::1`,
 * where another user could listen and relay the handshake.
 */
export function findLocalSecret(dataFolder: string): FindEndpoint {
  return async (address) => {
    if (!/^(?:localhost|127\.0\.0\.1)$/i.test(address.host)) return address
    const files = await Promise.all([dataFolder, dirname(dataFolder)].map(readNodeFiles))
    const file = files.flat().find(({ pb }) => pb.port === address.port)
    return file?.requiresSecret === true ? toEndpoint(file) : address
  }
}

/** @returns undefined if the node has stopped, or another node now uses its port. */
export async function connectTo(file: NodeFile, machine: Machine): Promise<RiakKv | undefined> {
  const findEndpoint = () => Promise.resolve(toEndpoint(file))
  const riak = await connect(machine, [formatNodeAddress(file)], { findEndpoint }).catch(
    ignoreStoreError,
  )
  if (riak === undefined) return undefined
  const info = await riak.serverInfo().catch(() => undefined)
  if (info?.node === file.name) return riak
  await riak.stop()
  return undefined
}
