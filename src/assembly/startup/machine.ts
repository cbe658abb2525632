/** Creates the real implementations of all ports, for every command. */

import type {
  CheckPasswordStrength,
  LogLevel,
  Passwords,
  ImageScaler,
  PublicWeb,
} from '../../common/ports.ts'
import { publicDownloads } from '../../common/adapters/public-downloads.ts'
import { scryptPasswords } from '../../common/adapters/scrypt-passwords.ts'
import { sharpImageScaler } from '../../common/adapters/sharp-images.ts'
import { systemPorts, type SystemPorts } from '../../common/adapters/system-ports.ts'
import { extname } from 'node:path'
import { limitConcurrency } from '../../common/concurrency/async.ts'

export interface Machine extends SystemPorts {
  readonly downloads: PublicWeb
  readonly passwords: Passwords
  readonly imageScaler: ImageScaler
  readonly checkPasswordStrength: CheckPasswordStrength
}

export function systemMachine(logLevel: LogLevel, memoryMb?: number): Machine {
  const ports = systemPorts(logLevel, memoryMb)
  return {
    ...ports,
    downloads: publicDownloads(),
    passwords: scryptPasswords(ports.random),
    imageScaler: sharpImageScaler(ports.log),
    checkPasswordStrength: createPasswordChecker(ports),
  }
}

const passwordWorkerHeapMiB = 256
const passwordCheckTimeoutMs = 30_000

const workerUrl = new URL(`./password-worker${extname(import.meta.url)}`, import.meta.url)

/** Checks each password in a new thread, so that the 100 MB of dictionaries are freed when it exits. */
export function createPasswordChecker({
  threads,
  clock,
  log,
}: Pick<SystemPorts, 'threads' | 'clock' | 'log'>): CheckPasswordStrength {
  /** Checks run one at a time to limit memory use. */
  const serialise = limitConcurrency(1)

  const runWorker: CheckPasswordStrength = (password, userInputs) =>
    new Promise((resolve) => {
      const thread = threads.start(workerUrl, {
        stackMiB: 4,
        heapMiB: passwordWorkerHeapMiB,
        data: { password, known: userInputs },
      })
      let isFinished = false
      const end = (weakness: string | undefined): void => {
        isFinished = true
        timer.cancel()
        resolve(weakness)
        void thread.terminate()
      }
      // If the check itself fails, any password that is long enough is accepted.
      const giveUp = (reason: string): void => {
        if (isFinished) return
        log.write('warn', 'password strength check failed; only the length was checked', { reason })
        end(undefined)
      }
      const timer = clock.after(passwordCheckTimeoutMs, () => giveUp('timed out'))
      thread.onMessage((message) => end((message as { readonly weakness?: string }).weakness))
      thread.onEnd(giveUp)
    })

  return (password, userInputs) => serialise(() => runWorker(password, userInputs))
}
