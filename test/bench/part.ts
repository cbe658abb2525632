/** What a part of the bench is: some names, measured on one stage that it sets up and clears away. */

import type { Shown } from './report.ts'

export interface Context {
  /** Length of one round, s. Every figure is the median of `rounds` of them. */
  readonly seconds: number
  readonly rounds: number
  /** How long the whole blog is under load, s. */
  readonly loadSeconds: number
  /** The size of the blog that `import.wordpress` brings; undefined: as many as take seconds. */
  readonly posts: number | undefined
  /** The sizes of the blogs that `size` compares, the smallest first; none: its own choice. */
  readonly sizes: readonly number[]
  /** Where the stores of `size` are kept and found again; undefined: they are removed. */
  readonly keep: string | undefined
  /** Before each round: where two builds are compared, the other one may have its round first. */
  readonly turn: () => Promise<void>
  /** Whether this name is asked for. */
  readonly wants: (name: string) => boolean
  /** Programs that are measured write their CPU profiles here. */
  readonly profileFolder: string | undefined
  /** Progress, for people. */
  readonly tell: (text: string) => void
  readonly done: (result: Shown) => void
  /** Runs when the part ends, last first, however it ends. */
  readonly cleanUp: (step: () => Promise<void> | void) => void
}

export interface Part {
  readonly names: readonly string[]
  /** Runs only where `--only` names it. */
  readonly isExtra?: true
  readonly run: (context: Context) => Promise<void>
}
