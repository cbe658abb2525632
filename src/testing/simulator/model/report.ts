/** The violations that one round of checks finds. */

import type { History } from './history.ts'
import { Names } from './names.ts'

export type Invariant =
  | 'availability'
  | 'durability'
  | 'uniqueness'
  | 'retraction'
  | 'convergence'
  | 'not-found'
  | 'side-effects'
  | 'no-crash'
  /** An assertion in the module of `--scenario`. */
  | 'scenario'

export interface Violation {
  readonly invariant: Invariant
  /** The same for every instance of a failure, so that shrinking can recognise it. */
  readonly rule: string
  /** What violates the rule, such as each lost edit. */
  readonly cases: [string, ...string[]]
}

export class Report {
  readonly violations: Violation[] = []
  readonly names: Names = new Names()

  /** Records a violation unless the rule holds. */
  require(holds: boolean, invariant: Invariant, rule: string, detail: string): void {
    if (holds) return
    const known = this.violations.find((violation) => violation.rule === rule)
    if (known === undefined) this.violations.push({ invariant, rule, cases: [detail] })
    else if (!known.cases.includes(detail)) known.cases.push(detail)
  }

  withNames({ cases: [first, ...rest], ...violation }: Violation): Violation {
    const rename = (text: string): string => this.names.replaceIds(text)
    return { ...violation, cases: [rename(first), ...rest.map(rename)] }
  }

  addCrash(error: unknown): void {
    const detail = (error instanceof Error && error.stack) || String(error)
    this.require(false, 'no-crash', 'no error goes unhandled', detail)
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
