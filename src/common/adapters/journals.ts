/** The `Journals` port: files of a folder, written synchronously and never synced. */

import * as fs from 'node:fs'
import { join } from 'node:path'

import { systemCode } from '../errors.ts'
import type { Journals, Log } from '../ports.ts'

/** @param folder - created with the first journal. */
export function fileJournals(folder: string, log: Log): Journals {
  let hasWarned = false
  const attempt = <T>(action: () => T): T | undefined => {
    try {
      return action()
    } catch (error) {
      // Another server with this folder may have removed the file.
      if (hasWarned || systemCode(error) === 'ENOENT') return undefined
      hasWarned = true
      log.write('warn', 'a journal cannot be written or read', { folder, error: String(error) })
      return undefined
    }
  }
  return {
    begin(name) {
      const path = join(folder, name)
      let file = attempt(() => {
        fs.mkdirSync(folder, { recursive: true, mode: 0o700 })
        return fs.openSync(path, 'a', 0o600)
      })
      const close = (): void => {
        attempt(() => file !== undefined && fs.closeSync(file))
        file = undefined
      }
      return {
        append: (text) => void attempt(() => file !== undefined && fs.writeSync(file, text)),
        close,
        remove() {
          close()
          attempt(() => fs.rmSync(path))
        },
      }
    },

    left: () =>
      (attempt(() => fs.readdirSync(folder)) ?? []).map((name) => ({
        name,
        text: attempt(() => fs.readFileSync(join(folder, name), 'utf8')) ?? '',
      })),
  }
}
