/** Classes of violations that the product still has. Each has a plan of its name in `test/simulator/known-failures`. */

import type { Plan } from './model/plan.ts'
import type { Violation } from './model/report.ts'

interface KnownFailure {
  readonly name: string
  /** Matches an operation of the plan. */
  readonly fault: RegExp
  /** Matches the violated rule. */
  readonly symptom: RegExp
}

export const knownFailures: readonly KnownFailure[] = []

/** Labels a violation that matches a known class. It still fails the run. */
export function labelKnownFailure({ steps }: Plan, violation: Violation): Violation {
  const known = knownFailures.find(
    ({ fault, symptom }) =>
      steps.some(({ operation }) => fault.test(operation)) && symptom.test(violation.rule),
  )
  return known === undefined ? violation : { ...violation, known: known.name }
}
