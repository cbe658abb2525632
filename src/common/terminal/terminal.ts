/** The output of a command: results on stdout, everything else on stderr, so that a pipe gets only results. */

import { relative } from 'node:path'

export interface Terminal {
  /** Prints a result on stdout. */
  readonly print: (text: string) => void
  readonly printStderr: (text: string) => void
  /** Prints a prompt without a newline. */
  readonly prompt: (text: string) => void
  /** Whether stderr is a terminal that can overwrite a line. */
  readonly isInteractive: boolean
  /** Sends an IPC message to the parent server. Absent unless a server started this command. */
  readonly send?: (message: object) => void
}

/** A server sets it for the commands that it starts with an IPC channel. */
export const forServerVariable = 'RINGPOST_FOR_SERVER'

/**
 * Escapes control characters except newlines and tabs, because untrusted text may contain terminal escape sequences.
 */
function escapeControls(text: string): string {
  return text.replace(/(?![\n\t\u200c\u200d])[\p{Cc}\p{Cf}\u2028\u2029]/gu, (character) => {
    const code = character.codePointAt(0) ?? 0
    return `\\u{${code.toString(16)}}`
  })
}

/** Formats a command as the user would type it in the current folder, e.g. `npx ringpost riak heal`. */
export function formatCliCommand(args: string): string {
  const isNpm = (process.env['npm_command'] ?? '') !== ''
  return `${isNpm ? 'npx ringpost' : quoteShellArgument(shortPath(process.argv[1] ?? ''))} ${args}`
}

/** Returns a relative path such as `./lab` inside the current folder, and the full path otherwise. */
export function shortPath(path: string): string {
  const short = relative(process.cwd(), path)
  return short.startsWith('..') ? path : `./${short}`
}

/** Quotes text as a single shell argument. */
export function quoteShellArgument(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`
}

export function systemTerminal(): Terminal {
  return {
    print: (text) => {
      // defence: terminal-escaping
      process.stdout.write(`${escapeControls(text)}\n`)
    },
    printStderr: (text) => process.stderr.write(`${escapeControls(text)}\n`),
    prompt: (text) => process.stderr.write(escapeControls(text)),
    isInteractive: process.stderr.isTTY,
    // The callback suppresses the error if the server has exited.
    ...(forServerVariable in process.env && {
      send: (message) => process.send?.(message, () => undefined),
    }),
  }
}
