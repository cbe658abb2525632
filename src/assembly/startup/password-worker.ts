/** The worker thread that checks the strength of one password. */

import { parentPort, workerData } from 'node:worker_threads'

import { findPasswordWeakness } from '../../common/adapters/password-strength.ts'

const { password, known } = workerData as {
  readonly password: string
  readonly known: readonly string[]
}
parentPort?.postMessage({ weakness: findPasswordWeakness(password, known) })
