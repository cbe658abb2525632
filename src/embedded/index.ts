/**
 * The blog's only entry point to the embedded Riak node. Once the node has started, the blog connects to it like any
 * Riak client.
 *
 *     const node = await startNode({ machine, dataFolder, pbPort: 0, sync: true, … })
 *     // any Riak client on node.pb
 *     await node.stop()
 *
 * Every CLI command imports this file, so the node implementation is loaded lazily.
 */

import type { EmbeddedNodeOptions, RunningNode } from './commands/embedded-node.ts'

export async function startNode(options: EmbeddedNodeOptions): Promise<RunningNode> {
  const { startEmbeddedNode } = await import('./commands/embedded-node.ts')
  return startEmbeddedNode(options)
}
export type { RunningNode }
export { whenFolderIsFree } from './commands/data-folder.ts'
export { readNodeFile, readNodeFiles, shortName, type NodeFile } from './commands/node-file.ts'
export {
  addRiak,
  addRiakAdmin,
  runAdminCommand,
  javascriptOption,
  nodeSettings,
  syncOption,
  type NodeOptions,
  type SyncOption,
} from './commands/program.ts'
export type { Host, Tenant } from './commands/host.ts'
export type { MapInput } from './mapreduce/flow.ts'
export type {
  LabConflict,
  LabQuorums,
  LabText,
  LabTexts,
  LabCollaboration,
} from './laboratory/lab-app.ts'
