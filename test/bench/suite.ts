/** A suite is a group of benchmarks that share setup and cleanup. */

import type { TableResult } from './report.ts'

export interface Context {
  /** The length and number of the rounds that repeat one operation. */
  readonly seconds: number
  readonly timedRounds: number
  /** How often a whole job, such as an import, is run. */
  readonly rounds: number
  /** The duration of the load tests. */
  readonly loadSeconds: number
  /** The number of posts to import. The default takes a few seconds. */
  readonly posts: number | undefined
  /** The blog sizes that `size` compares, ascending. Empty selects the defaults. */
  readonly sizes: readonly number[]
  /** A folder in which `size` saves its stores for reuse. Without it, they are deleted. */
  readonly keep: string | undefined
  /** Call before each round. When comparing builds, it waits for the other build's round. */
  readonly turn: () => Promise<void>
  /** Whether the benchmark is selected. */
  readonly wants: (name: string) => boolean
  /** The folder for CPU profiles of the measured processes. */
  readonly profileFolder: string | undefined
  /** Prints a progress message. */
  readonly logProgress: (text: string) => void
  readonly addResult: (result: TableResult) => void
  /** Registers a cleanup step. Steps run in reverse order, even after a failure. */
  readonly cleanUp: (step: () => Promise<void> | void) => void
}

export interface Suite {
  readonly names: readonly string[]
  /** Runs only when selected with `--only`. */
  readonly isExtra?: true
  readonly run: (context: Context) => Promise<void>
}
