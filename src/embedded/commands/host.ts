/**
 * Interfaces between the node commands and the CLI that hosts them: Ringpost's, or the standalone embedded package's.
 *
 *     CLI ──addRiak(…, host)──▶ commands ──tenant──▶ nodes that hold the application's data
 */

import type { SystemPorts } from '../../common/adapters/system-ports.ts'
import type { NetworkAddress } from '../../common/ports.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'
import type { LabTexts } from '../laboratory/lab-app.ts'
import type { RegisteredModules } from '../mapreduce/flow.ts'
import type { BucketPropsMap } from '../ring/bucket-props.ts'

/** The environment variables that the commands read. */
export interface NodeEnvironment {
  /** An absolute path. */
  readonly dataFolder: string
  readonly pbPort: number
  readonly riakHttpPort: number
  /** External nodes that the application uses instead of embedded ones. */
  readonly riakNodes?: readonly string[] | undefined
  /** The command that runs `riak-admin` on the external nodes. */
  readonly riakAdmin?: string | undefined
}

export interface HostRuntime {
  readonly environment: NodeEnvironment
  readonly machine: SystemPorts
}

export interface Host {
  /** @throws CommandError (2) for invalid variables. */
  readEnvironment(): NodeEnvironment
  /** @param overrides - take precedence over environment variables. */
  open(
    overrides?: Readonly<Record<string, string | undefined>>,
    kind?: 'server' | 'command',
  ): Promise<HostRuntime>
  /** Loaded when a node starts. Without a tenant, nodes have only Riak's defaults. */
  readonly tenant?: () => Promise<Tenant>
  /** Opens the document that users edit on the Lab page. If omitted, the page is disabled. */
  readonly openLabTexts?: (dataFolder: string) => Promise<LabTexts>
}

/** The application that stores its data on the nodes, such as the blog. */
export interface Tenant {
  /** Bucket type properties, keyed by type name. */
  readonly bucketTypes: ReadonlyMap<string, BucketPropsMap>
  /** MapReduce functions that replace the Erlang modules of a real cluster. */
  modules(node: { readonly name: string; readonly sync: boolean }): RegisteredModules
  /** Called before the first node of a data folder creates its store. */
  onNewStore(dataFolder: string): Promise<void>
  /** Called when a standalone node starts from a checkpoint, and at each later start until it succeeds. */
  onRestore?(
    node: NetworkAddress & { readonly secret: string | undefined },
    machine: SystemPorts,
  ): Promise<void>
  /** The tenant's files in the data folder that a checkpoint must include. */
  readonly files: readonly string[]
  /** Returns the shell command that starts the tenant on this data folder or these nodes (`host:port`). */
  startCommand(dataFolder: string, nodes?: readonly string[]): string
}

/** The context passed to every node command. */
export interface NodeCommandContext extends HostRuntime {
  readonly terminal: Terminal
  readonly tenant?: Tenant | undefined
}
