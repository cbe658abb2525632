/** A workload is a family of operations, with the model and the checks that go with them. */

import type { Actor } from '../clients/actor.ts'
import type { Client, HeaderMap } from '../clients/client.ts'
import type { Observer } from '../clients/observer.ts'
import type { History } from '../model/history.ts'
import type { World } from '../world/world.ts'

/** The blog that all workloads of a run share. */
export interface Fixture {
  readonly world: World
  /** For the setup, and for whatever follows the recovery. */
  readonly client: Client
  /** An administrator's API token and session. No step revokes them. */
  readonly token: HeaderMap
  readonly session: HeaderMap
  readonly settings: History<'site accepts comments'>
}

export interface WorkloadRun<Operation extends string = string> {
  readonly operations: Readonly<Record<Operation, (actor: Actor) => Promise<void> | void>>
  /** What clients do once the faults have ended. */
  readonly reconnect?: () => Promise<void>
  /** Called for every server, in every round of checks. It changes nothing. */
  readonly check?: (observer: Observer) => Promise<void> | void
  /** Called last, once all checks have passed, for checks that write. */
  readonly finish?: (observer: Observer) => Promise<void>
}

export interface Workload {
  /** The relative frequency of each operation. */
  readonly weights: Readonly<Record<string, number>>
  readonly setUp: (fixture: Fixture) => Promise<WorkloadRun> | WorkloadRun
}

/** Has the compiler check that weights and operations match. */
export function defineWorkload<Operation extends string>(
  weights: Readonly<Record<Operation, number>>,
  setUp: (
    fixture: Fixture,
  ) => Promise<WorkloadRun<NoInfer<Operation>>> | WorkloadRun<NoInfer<Operation>>,
): Workload {
  return { weights, setUp }
}

export const siteTitle = 'Simulated Gazette'
export const administrator = 'owner'
export const initialPassword = 'the initial password'
