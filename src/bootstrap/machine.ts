/** Creates the real implementations of all ports, for every command. */

import type {
  CheckPasswordStrength,
  LogLevel,
  Passwords,
  ImageScaler,
  PublicWeb,
} from '../kernel/ports.ts'
import { publicDownloads } from '../runtime/public-downloads.ts'
import { scryptPasswords } from '../runtime/scrypt-passwords.ts'
import { sharpImageScaler } from '../runtime/sharp-images.ts'
import { systemPorts, type SystemPorts } from '../runtime/system-ports.ts'
import { extname } from 'node:path'
import { limitConcurrency } from '../kernel/async.ts'

export interface Machine extends SystemPorts {
  readonly downloads: PublicWeb
  readonly passwords: Passwords
  readonly pictures: ImageScaler
  readonly judgePassword: CheckPasswordStrength
}

export function systemMachine(logLevel: LogLevel): Machine {
  const ports = systemPorts(logLevel)
  return {
    ...ports,
    downloads: publicDownloads(),
    passwords: scryptPasswords(ports.random),
    pictures: sharpImageScaler(ports.log),
    judgePassword: judgePasswords(ports),
  }
}

/** The heap limit of the password strength worker. */
const passwordJudgeHeapMiB = 256
const passwordJudgeMs = 30_000

const program = new URL(`./password-worker${extname(import.meta.url)}`, import.meta.url)

/** Checks each password in a new thread, so that the 100 MB of dictionaries are freed when it exits. */
export function judgePasswords({
  threads,
  clock,
  log,
}: Pick<SystemPorts, 'threads' | 'clock' | 'log'>): CheckPasswordStrength {
  /** Checks run one at a time to limit memory use. */
  const inTurn = limitConcurrency(1)

  const ask: CheckPasswordStrength = (password, known) =>
    new Promise((answer) => {
      const thread = threads.start(program, {
        stackMiB: 4,
        heapMiB: passwordJudgeHeapMiB,
        data: { password, known },
      })
      let isOver = false
      const end = (weakness: string | undefined): void => {
        isOver = true
        timer.cancel()
        answer(weakness)
        void thread.terminate()
      }
      // If the check itself fails, any password that is long enough is accepted.
      const giveUp = (reason: string): void => {
        if (isOver) return
        log.write('warn', 'password strength check failed; only the length was checked', { reason })
        end(undefined)
      }
      const timer = clock.after(passwordJudgeMs, () => giveUp('timed out'))
      thread.onMessage((message) => end((message as { readonly weakness?: string }).weakness))
      thread.onEnd(giveUp)
    })

  return (password, known) => inTurn(() => ask(password, known))
}
