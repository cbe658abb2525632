/** The output of a command: results on stdout, everything else on stderr, so that a pipe gets only results. */

import { relative } from 'node:path'

export interface Terminal {
  /** Prints a result. */
  readonly print: (text: string) => void
  /** Prints a message. */
  readonly tell: (text: string) => void
  /** Prints a question without a line end. */
  readonly ask: (text: string) => void
  /** Whether stderr is a terminal that can overwrite a line. */
  readonly isInteractive: boolean
  /** Sends values to the server that has started this command. Absent: no server has. */
  readonly send?: (news: object) => void
}

/** A server sets it for the commands that it starts with an IPC channel. */
export const forServerVariable = 'RINGPOST_FOR_SERVER'

/** Replaces control characters but line ends and tabs: strangers' texts may contain commands for the terminal. */
function readable(text: string): string {
  return text.replace(/(?![\n\t\u200c\u200d])[\p{Cc}\p{Cf}\u2028\u2029]/gu, (sign) => {
    const code = sign.codePointAt(0) ?? 0
    return `\\u{${code.toString(16)}}`
  })
}

/** A command of this program as it is typed in this folder: `npx ringpost riak heal`. */
export function ownCommand(words: string): string {
  const isNpm = (process.env['npm_command'] ?? '') !== ''
  return `${isNpm ? 'npx ringpost' : shellWord(shortPath(process.argv[1] ?? ''))} ${words}`
}

/** As it can be typed in this folder: `./lab`, or the whole path of what is elsewhere. */
export function shortPath(path: string): string {
  const short = relative(process.cwd(), path)
  return short.startsWith('..') ? path : `./${short}`
}

/** One word for a shell, whatever is in it. */
export function shellWord(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`
}

export function systemTerminal(): Terminal {
  return {
    print: (text) => {
      // defence: signs-for-a-terminal
      process.stdout.write(`${readable(text)}\n`)
    },
    tell: (text) => process.stderr.write(`${readable(text)}\n`),
    ask: (text) => process.stderr.write(readable(text)),
    isInteractive: process.stderr.isTTY,
    // With a callback, a server that has ended is no error.
    ...(forServerVariable in process.env && {
      send: (news) => process.send?.(news, () => undefined),
    }),
  }
}
