/** The types of the Lab's JSON API, shared by the embedded node and the browser. */

export interface LabNode {
  readonly name: string
  readonly state: 'up' | 'paused' | 'down' | 'silent'
  /** The nodes that it is partitioned from. */
  readonly cut: readonly string[]
  /** The nodes to which a one-way partition blocks its messages. */
  readonly blocked: readonly string[]
  /** Its injected faults other than `cut`, such as "has 50 ms of lag". */
  readonly faults: readonly string[]
  /** Whether it drops the responses to writes of the document. */
  readonly dropsResponses: boolean
  /** The number of partitions held as a fallback for other nodes. */
  readonly hints: number
  readonly handoffs: readonly { readonly kind: string; readonly to: string }[]
}

/** One vnode's replica of the document. */
export interface LabReplica {
  readonly node: string
  readonly partition: number
  readonly isPrimary: boolean
  /** The vector clock, summed per node (`dev1`). */
  readonly clock: Readonly<Record<string, number>>
  /** `stale`: another replica is newer. `diverged`: another is concurrent. */
  readonly state: 'current' | 'stale' | 'diverged'
  readonly siblings: number
  /** The revisions in each sibling. */
  readonly values: readonly (readonly LabSide[])[]
}

export interface LabView {
  readonly nodes: readonly LabNode[]
  /** Partition → node. */
  readonly owners: readonly string[]
  readonly isReady: boolean
  readonly replicas: readonly LabReplica[]
}

export interface LabText {
  readonly body: string
  readonly revision: string
  /** How the last save was merged: none, clean, conflict, pending. */
  readonly merge: string
  readonly clashes: readonly LabConflict[]
}

/** An edit conflict. Both versions are stored until a user resolves it. */
export interface LabConflict {
  readonly id: string
  /** The version displayed while the conflict is unresolved. */
  readonly shown: LabSide
  readonly hidden: LabSide
  readonly choices: readonly LabChoice[]
}

export interface LabSide {
  readonly by: string
  readonly text: string
}

export const labChoices = ['shown', 'hidden', 'both'] as const
export type LabChoice = (typeof labChoices)[number]

export const labOperations = ['kill', 'start', 'pause', 'resume', 'wipe', 'cut', 'heal'] as const
export type LabOperation = (typeof labOperations)[number]
