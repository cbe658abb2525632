import type { Violation } from '../simulator/model/report.ts'

/** Thrown by `assertInvariants`. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError'
  readonly violations: readonly Violation[]

  constructor(violations: readonly Violation[]) {
    const lines = violations.flatMap(({ invariant, rule, cases }) => [
      `  ${invariant}: ${rule}`,
      ...cases.map((detail) => `    ${detail}`),
    ])
    super(['the cluster violates these invariants:', ...lines].join('\n'))
    this.violations = violations
  }
}
