/**
 * What the commands for embedded nodes get from the program that has them: the blog, or the package of this folder.
 *
 *     program ──addRiak(…, host)──▶ commands ──tenant──▶ nodes that hold what the program stores
 */

import type { SystemPorts } from '../../runtime/system-ports.ts'
import type { Terminal } from '../../terminal/terminal.ts'
import type { LabTexts } from '../laboratory/lab-app.ts'
import type { RegisteredModules } from '../mapreduce/flow.ts'
import type { BucketPropsMap } from '../ring/bucket-props.ts'

/** The variables that the commands read. */
export interface NodeEnvironment {
  /** Absolute. */
  readonly dataFolder: string
  readonly pbPort: number
  readonly riakHttpPort: number
  /** The program stores on these nodes instead of embedded ones. */
  readonly riakNodes?: readonly string[] | undefined
  /** How the `riak-admin` of those nodes is called. */
  readonly riakAdmin?: string | undefined
}

export interface Opened {
  readonly environment: NodeEnvironment
  readonly machine: SystemPorts
}

export interface Host {
  /** @throws CommandError (2) for invalid variables. */
  readEnvironment(): NodeEnvironment
  /** @param over - replaces variables of the environment. */
  open(
    over?: Readonly<Record<string, string | undefined>>,
    kind?: 'server' | 'command',
  ): Promise<Opened>
  /** Loaded when a node starts. Absent: nodes have what Riak has. */
  readonly tenant?: () => Promise<Tenant>
  /** What people write on the page of the Lab. Absent: there is no such page. */
  readonly openLabTexts?: (dataFolder: string) => Promise<LabTexts>
}

/** What stores its data on the nodes: the blog. */
export interface Tenant {
  /** Their properties by name. */
  readonly bucketTypes: ReadonlyMap<string, BucketPropsMap>
  /** Functions of MapReduce jobs, where a real cluster has Erlang modules. */
  modules(node: { readonly name: string; readonly sync: boolean }): RegisteredModules
  /** Called before the first node of a data folder makes its store. */
  onNewStore(dataFolder: string): Promise<void>
  /** Its files in the data folder that belong to a copy of it. */
  readonly files: readonly string[]
  /** For a shell: starts it on this data folder, or beside these nodes (`host:port`). */
  startCommand(dataFolder: string, nodes?: readonly string[]): string
}

/** What every command about nodes is given. */
export interface Laboratory extends Opened {
  readonly terminal: Terminal
  readonly tenant?: Tenant | undefined
}
