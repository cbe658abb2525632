/** The violations that one round of checks finds. */

import type { History, Write } from './history.ts'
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

const explanationPrefix = '\n↳ '

/** A case is a statement of what is wrong, optionally followed by its cause or a diff. */
export function addExplanation(statement: string, lines: readonly string[]): string {
  return lines.length === 0 ? statement : statement + explanationPrefix + lines.join('\n  ')
}

/** Only the statement identifies a case: its explanation names other steps, and can differ between servers. */
export const getStatement = (detail: string): string => detail.split(explanationPrefix)[0] ?? ''

export const getExplanation = (detail: string): readonly string[] =>
  detail.split(explanationPrefix)[1]?.split('\n  ') ?? []

export function mapCases(
  { cases: [first, ...rest], ...violation }: Violation,
  change: (detail: string) => string,
): Violation {
  return { ...violation, cases: [change(first), ...rest.map(change)] }
}

export class Report {
  readonly violations: Violation[] = []
  readonly names: Names = new Names()

  /**
   * Records a violation unless the rule holds.
   * @param detail - a sentence that names the affected write first.
   */
  require(holds: boolean, invariant: Invariant, rule: string, detail: string): void {
    if (holds) return
    const known = this.violations.find((violation) => violation.rule === rule)
    if (known === undefined) this.violations.push({ invariant, rule, cases: [detail] })
    else if (!known.cases.map(getStatement).includes(getStatement(detail))) known.cases.push(detail)
  }

  withNames(violation: Violation): Violation {
    return mapCases(violation, (text) => this.names.replaceIds(text))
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
    explain: (undone: Write) => readonly string[] = () => [],
  ): void {
    const { name, history } = entity
    const retraction = history.bindingRetraction(aspect)
    if (retraction !== undefined) {
      if (!holds) return
      const statement = `The change by ${retraction.label} to ${name} was undone: the ${aspect} again.`
      const detail = addExplanation(statement, explain(retraction))
      this.require(false, 'retraction', `"${aspect}" stays retracted`, detail)
    } else if (!history.mayBeRetracted(aspect)) {
      const detail = `For ${name}, it is no longer true that the ${aspect}, although no write changed that.`
      this.require(holds, 'durability', `"${aspect}" holds until it is retracted`, detail)
    }
  }
}
