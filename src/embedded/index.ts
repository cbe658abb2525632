/**
 * The blog's only entry point to the embedded Riak node. Once the node has started, the blog connects to it like any
 * Riak client.
 *
 *     const node = await startNode({ machine, dataFolder, pbPort: 0, sync: true, … })
 *     // a Riak client on node.pb, which proves that it knows node.control.secret
 *     await node.stop()
 *
 * Every CLI command imports this file, so the node implementation is loaded lazily.
 */

import type { Terminal } from '../common/terminal/terminal.ts'
import type { EmbeddedNodeOptions, RunningNode } from './commands/embedded-node.ts'
import type { NodeFile } from './commands/node-file.ts'

export async function startNode(options: EmbeddedNodeOptions): Promise<RunningNode> {
  const { startEmbeddedNode } = await import('./commands/embedded-node.ts')
  return startEmbeddedNode(options)
}

/** Whether the node that wrote this file is running. Unlike its name, port and PID, its control secret is unique. */
export async function respondsToSecret(file: NodeFile): Promise<boolean> {
  const { sendControlRequest } = await import('./commands/riak-admin.ts')
  return (await sendControlRequest(file, [])) !== undefined
}

/** Compacts the disk of each node that runs on the data folder, and prints its size. */
export async function compactNodes(dataFolder: string, terminal: Terminal): Promise<void> {
  const { compactRunningNodes } = await import('./commands/compact.ts')
  return compactRunningNodes(dataFolder, terminal)
}

export type { RunningNode }
export {
  countCompactionRequests,
  readDueCompaction,
  requestCompaction,
} from './commands/compaction-requests.ts'
export { whenFolderIsFree } from './commands/data-folder.ts'
export {
  levelFolder,
  readNodeFile,
  readNodeFiles,
  shortName,
  type NodeFile,
} from './commands/node-file.ts'
export {
  addRiak,
  addRiakAdmin,
  runAdminCommand,
  javascriptOption,
  nodeSettings,
  openOption,
  syncOption,
  type NodeOptions,
  type SyncOption,
} from './commands/program.ts'
export type { Host, Tenant } from './commands/host.ts'
export type { MapInput } from './mapreduce/flow.ts'
export type { LabConflict, LabText } from '../common/cluster/lab-api.ts'
export type { LabQuorums, LabTexts, LabCollaboration } from './laboratory/lab-app.ts'
