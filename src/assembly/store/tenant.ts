/** The blog on embedded nodes: its bucket types, its MapReduce functions, and its files in their data folder. */

import { bucketTypes } from '../../../buckets/bucket-types.ts'
import { ringpostModule, ringpostModuleName } from '../../../mapreduce/ringpost-mapreduce.ts'
import type { MapInput, Tenant } from '../../embedded/index.ts'
import { quoteShellArgument, shortPath, formatCliCommand } from '../../common/terminal/terminal.ts'
import { markNewStore } from '../startup/first-account.ts'
import { join } from 'node:path'

export const blogTenant: Tenant = {
  bucketTypes: new Map(
    bucketTypes.map(({ type, props }) => [type, new Map(Object.entries(props))]),
  ),
  modules: ({ name, sync }) => {
    const map = {
      ...ringpostModule.map,
      map_synced: ({ keyData = null }: MapInput) => [
        ['synced', keyData, sync ? 'all' : 'backend', name],
      ],
      // Every embedded node serves index queries.
      map_unqueried: () => [],
    }
    return new Map([[ringpostModuleName, { ...ringpostModule, map }]])
  },
  onNewStore: markNewStore,
  onRestore: async (node, machine) => (await import('./reset-sites.ts')).resetSites(node, machine),
  files: ['session-secret', 'no-account-yet'],
  startCommand: (dataFolder, nodes) =>
    nodes === undefined
      ? `RINGPOST_DATA=${quoteShellArgument(dataFolder)} ringpost serve`
      : blogCommand(nodes, dataFolder),
}

/**
 * The shell command that starts a blog on these Riak nodes (`host:port`). It uses its own port and data subfolder, so
 * it can run next to another blog.
 */
function blogCommand(nodes: readonly string[], dataFolder: string): string {
  const variables = `PORT=3001 RINGPOST_DATA=${quoteShellArgument(shortPath(join(dataFolder, 'blog')))}`
  const secret = 'SESSION_SECRET=$(openssl rand -hex 32)'
  return `${variables} RIAK_NODES=${nodes.join(',')} ${secret} ${formatCliCommand('serve')}`
}
