/** What the Riak client needs to follow the ring: DNS, and the file of the members that a server last knew. */

import { lookup } from 'node:dns/promises'
import { join } from 'node:path'

import { atomicFile } from '../../common/adapters/atomic-file.ts'
import type { FollowOptions } from '../../riak/client/connect-riak.ts'
import type { Environment } from '../startup/environment.ts'

/** @returns undefined if the client is pinned, or uses the embedded node. */
export function getFollowOptions(
  { riakNodes, followsRing, dataFolder }: Environment,
  { isServer }: Pick<FollowOptions, 'isServer'>,
): FollowOptions | undefined {
  if (riakNodes === undefined || !followsRing) return undefined
  const resolve = (host: string): Promise<readonly string[]> =>
    lookup(host, { all: true }).then(
      (found) => found.map(({ address }) => address),
      () => [],
    )
  return { resolve, file: atomicFile(join(dataFolder, 'riak-members.json')), isServer }
}
