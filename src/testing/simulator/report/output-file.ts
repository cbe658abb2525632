/** The files that a run writes. Their paths are checked first, so that a typo does not waste the run. */

import { access, constants, stat, writeFile } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'

import { CommandError } from '../../../common/terminal/command-error.ts'

export async function assertWritable(option: string, file: string | undefined): Promise<void> {
  if (file === undefined) return
  const existing = await stat(resolve(file)).catch(() => undefined)
  if (existing?.isDirectory() === true || file.endsWith('/'))
    throw new CommandError(`${option}: "${file}" is a folder; give a file name`, 2)
  await access(existing ? file : `${dirname(file)}/`, constants.W_OK).catch(() => {
    throw new CommandError(
      `${option}: cannot write ${file}; check that its folder exists and is writable`,
      2,
    )
  })
}

export async function writeOutput(file: string, content: string): Promise<void> {
  await writeFile(file, content).catch((error: unknown) => {
    throw new CommandError(`cannot write ${file}: ${String(error)}`)
  })
}
