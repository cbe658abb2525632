/** The violations that one round of checks finds. */

import type { History } from './history.ts'

export type Invariant =
  | 'availability'
  | 'durability'
  | 'retraction'
  | 'convergence'
  | 'not-found'
  | 'side-effects'
  | 'no-crash'

export interface Violation {
  readonly invariant: Invariant
  /** The same for every instance of a failure, so that shrinking can recognise it. */
  readonly rule: string
  readonly detail: string
}

export class Report {
  readonly violations: Violation[] = []

  /** Records a violation unless the rule holds. Only the first violation of each rule is recorded. */
  require(holds: boolean, invariant: Invariant, rule: string, detail: string): void {
    if (holds || this.violations.some((known) => known.rule === rule)) return
    this.violations.push({ invariant, rule, detail })
  }

  /** An aspect must not hold while a retraction is binding, and must hold if nobody tried to retract it. */
  requireAspect<Aspect extends string>(
    entity: { readonly name: string; readonly history: History<Aspect> },
    aspect: NoInfer<Aspect>,
    holds: boolean,
  ): void {
    const { name, history } = entity
    const retraction = history.bindingRetraction(aspect)
    if (retraction !== undefined) {
      const detail = `${name}, retracted by ${retraction.label}`
      this.require(!holds, 'retraction', `"${aspect}" stays retracted`, detail)
    } else if (!history.mayBeRetracted(aspect)) {
      this.require(holds, 'durability', `"${aspect}" holds until it is retracted`, name)
    }
  }
}
