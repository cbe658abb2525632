import type { Invariant, Violation } from './simulator/model/report.ts'

/** Only a simulation has the invariant `scenario`, so the public type omits it. */
interface BuiltInViolation extends Violation {
  readonly invariant: Exclude<Invariant, 'scenario'>
}

/** Thrown by `assertInvariants`. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError'
  readonly violations: readonly BuiltInViolation[]

  constructor(violations: readonly Violation[]) {
    const lines = violations.flatMap(({ invariant, rule, cases }) => [
      `  ${invariant}: ${rule}`,
      ...cases.map((detail) => detail.replace(/^/gm, '    ')),
    ])
    super(['the cluster violates these invariants:', ...lines].join('\n'))
    this.violations = violations.filter(
      (each): each is BuiltInViolation => each.invariant !== 'scenario',
    )
  }
}
