/** An error that ends a command with a message and an exit code. */

/** 1 for a failure, 2 for invalid usage or configuration. */
export type ExitCode = 1 | 2

export class CommandError extends Error {
  override readonly name = 'CommandError'
  readonly exitCode: ExitCode

  /** @param message - empty if it was printed already. */
  constructor(message: string, exitCode: ExitCode = 1, options?: ErrorOptions) {
    super(message, options)
    this.exitCode = exitCode
  }
}
