/** Turns data folder errors, such as a full disk, into messages with advice. */

import { userInfo } from 'node:os'
import { diskFull, diskReadOnly, noPermission } from '../errors.ts'
import { CommandError } from './command-error.ts'

const relocateAdvice = 'set RINGPOST_DATA to another folder'
/** LevelDB's corruption messages. */
const damaged = /^Corruption: |^IO error: .*: No such file/

/** Matches both error codes and messages, because LevelDB exposes only the message. */
const knownErrors: readonly (readonly [RegExp, string])[] = [
  [diskReadOnly, `it is read-only; ${relocateAdvice}`],
  [diskFull, `the disk is full; free up space, or ${relocateAdvice}`],
  [/\bENOENT\b/, `the folder cannot be created; ${relocateAdvice}`],
  [
    /\b(?:ENOTDIR|EEXIST|EISDIR)\b|not a directory/i,
    `part of the path is a file, not a folder; ${relocateAdvice}`,
  ],
]

/** @returns the original error if it is not recognised. */
export function explainFolderError(dataFolder: string, error: unknown): unknown {
  const text = findSystemMessage(error) ?? ''
  if (damaged.test(text)) {
    const message =
      `the store in the data folder ${dataFolder} is damaged: files are missing, or were copied while a server ran ` +
      `(${text}). Move the folder away, then restore a copy made by ringpost riak checkpoint or import an export`
    return new CommandError(message, 1, { cause: error })
  }
  const advice = noPermission.test(text)
    ? `${currentUser()} may not write there; as root: mkdir -p ${dataFolder} && ` +
      `chown -R ${process.getuid?.()}:${process.getgid?.()} ${dataFolder} ` +
      `(for a container, use the mounted host folder); or ${relocateAdvice}`
    : knownErrors.find(([pattern]) => pattern.test(text))?.[1]
  if (advice === undefined) return error
  const message = `the data folder ${dataFolder} cannot be written: ${advice}`
  return new CommandError(message, 1, { cause: error })
}

/** The system or LevelDB message, or undefined if this is not a file error. */
function findSystemMessage(error: unknown): string | undefined {
  for (let current = error; current instanceof Error; current = current.cause) {
    if ('path' in current && 'syscall' in current) return current.message
    if (/^(?:IO error|Corruption): /.test(current.message)) return current.message
  }
  return undefined
}

function currentUser(): string {
  try {
    return `the user ${userInfo().username}`
  } catch {
    // In a container, the user may have a UID but no name.
    return `the user ${process.getuid?.() ?? 'of this program'}`
  }
}
