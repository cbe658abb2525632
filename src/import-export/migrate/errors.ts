/** The reasons why a migration stops, other than store failures. */

export type MigrationProblem =
  | 'empty-source'
  | 'unsettled-source'
  | 'same-store'
  | 'different-blog'
  | 'locked'

export class MigrationError extends Error {
  override readonly name = 'MigrationError'
  readonly problem: MigrationProblem

  constructor(problem: MigrationProblem, message: string) {
    super(message)
    this.problem = problem
  }
}
