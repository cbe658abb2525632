/** A workload is a family of operations, with the model and the checks that go with them. */

import type { Actor } from '../clients/actor.ts'
import type { Client, HeaderMap } from '../clients/client.ts'
import type { Observer } from '../clients/observer.ts'
import type { History } from '../model/history.ts'
import type { System } from '../world/system.ts'

/** The blog that all workloads of a run share. */
export interface Fixture<W extends System = System> {
  readonly world: W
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
  /** Called once all checks have passed, for checks that write. */
  readonly finish?: (observer: Observer) => Promise<void>
  /** Called last. It returns the store to an earlier state, and its result is checked along with `checkedAfterRestore`. */
  readonly restore?: (trace: (line: string) => void) => Promise<FinalChecks>
}

export type FinalChecks = Pick<WorkloadRun, 'reconnect' | 'check' | 'finish'>

/** A `Workload<World>` needs the simulator. Any other also runs against real processes. */
export interface Workload<W extends System = System> {
  /** The relative frequency of each operation. Those with 0 are scheduled by `vary-plan.ts` and `--faults` only. */
  readonly weights: Readonly<Record<string, number>>
  readonly setUp: (fixture: Fixture<W>) => Promise<WorkloadRun> | WorkloadRun
}

/** Has the compiler check that weights and operations match. */
export function defineWorkload<Operation extends string, W extends System>(
  weights: Readonly<Record<Operation, number>>,
  setUp: (
    fixture: Fixture<W>,
  ) => Promise<WorkloadRun<NoInfer<Operation>>> | WorkloadRun<NoInfer<Operation>>,
): Workload<W> {
  return { weights, setUp }
}

export const siteTitle = 'Simulated Gazette'
export const administrator = 'owner'
export const initialPassword = 'the initial password'
