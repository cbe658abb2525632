/** The CLI's handle on one `src/testing/simulation-worker.ts`. */

import { fork } from 'node:child_process'
import { extname } from 'node:path'

import { CommandError } from '../../../common/terminal/command-error.ts'
import type { Plan } from '../model/plan.ts'
import type { RunOptions, SimulationOutcome } from '../simulation.ts'

export interface WorkerResult extends SimulationOutcome {
  readonly cpuMs: number
  /** The worker's peak resident memory so far. */
  readonly peakMemoryMiB: number
}

const workerUrl = new URL(`../../simulation-worker${extname(import.meta.url)}`, import.meta.url)

export class WorkerProcess {
  readonly #child = fork(workerUrl, {
    // A run allocates mostly short-lived objects, and leaves its whole world as garbage.
    execArgv: [...process.execArgv, '--max-semi-space-size=64', '--heap-growing-percent=100'],
    serialization: 'advanced',
    // What a scenario prints goes to stderr, so that `--json` stays valid.
    stdio: ['ignore', 2, 'inherit', 'ipc'],
  })

  /** Runs one plan at a time. */
  run(plan: Plan, options: RunOptions = {}): Promise<WorkerResult> {
    const child = this.#child
    return new Promise((resolve, reject) => {
      const fail = (): void => {
        const cause = String(child.signalCode ?? child.exitCode)
        reject(
          new CommandError(
            `the worker for seed ${plan.seed} exited (${cause}); if memory ran out, use fewer --workers`,
          ),
        )
      }
      child.once('exit', fail).once('message', (result: WorkerResult) => {
        child.off('exit', fail)
        resolve(result)
      })
      child.send([plan, options], (error) => {
        if (error) fail()
      })
    })
  }

  stop(): void {
    this.#child.kill()
  }
}
