/** Reads a password: typed twice without being shown, or one line from a pipe. */

import { CommandError } from './command-error.ts'
import type { Terminal } from './terminal.ts'

/** The part of `process.stdin` that is used. */
export interface PasswordInput extends AsyncIterable<Buffer | string> {
  readonly isTTY?: boolean
  setRawMode?(mode: boolean): unknown
}

/** The input size limit. */
const bytesMax = 4_096

/**
 * @param question - e.g. `Password for ana`.
 * @throws CommandError (2) if the password is empty or the confirmation differs.
 */
export async function readPassword(
  question: string,
  terminal: Pick<Terminal, 'prompt'>,
  input: PasswordInput = process.stdin,
): Promise<string> {
  if (input.isTTY !== true) {
    const line = await readFirstLine(input)
    if (line === '') {
      throw new CommandError('no password on standard input: expected one line', 2)
    }
    return line
  }
  const lines = readTypedLines(input)
  const line = async (): Promise<string> => {
    const { value } = await lines.next()
    if (value === undefined) throw new CommandError('cancelled', 1)
    return value
  }
  input.setRawMode?.(true)
  try {
    terminal.prompt(`${question}: `)
    const password = await line()
    terminal.prompt('\nConfirm password: ')
    const confirmation = await line()
    terminal.prompt('\n')
    if (password === '') throw new CommandError('the password is empty', 2)
    if (password !== confirmation) throw new CommandError('the passwords do not match', 2)
    return password
  } finally {
    input.setRawMode?.(false)
    await lines.return(undefined)
  }
}

async function readFirstLine(input: PasswordInput): Promise<string> {
  const chunks: Buffer[] = []
  let bytes = 0
  for await (const chunk of input) {
    const piece = Buffer.from(chunk)
    chunks.push(piece)
    bytes += piece.length
    if (piece.includes(0x0a) || bytes > bytesMax) break
  }
  const [line = ''] = Buffer.concat(chunks).toString('utf8').split(/\r?\n/, 1)
  if (Buffer.byteLength(line) > bytesMax) {
    throw new CommandError(`a password is at most ${bytesMax} bytes long`, 2)
  }
  return line
}

/** Handles backspace and Ctrl-U, because the terminal is in raw mode. It ends at Ctrl-C and Ctrl-D. */
async function* readTypedLines(input: PasswordInput): AsyncGenerator<string, undefined> {
  const decoder = new TextDecoder()
  const typed: string[] = []
  for await (const piece of input) {
    // A multi-byte character may be split across chunks.
    for (const key of decoder.decode(Buffer.from(piece), { stream: true })) {
      if (key === '\u0003' || key === '\u0004') return undefined
      if (key === '\r' || key === '\n') yield typed.splice(0).join('')
      else if (key === '\u007f' || key === '\b') typed.pop()
      else if (key === '\u0015') typed.length = 0
      else if (key >= ' ' && typed.length < bytesMax) typed.push(key)
    }
  }
  return undefined
}
