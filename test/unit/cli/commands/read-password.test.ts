import { describe, expect, test } from 'vitest'

import { readPassword, type PasswordInput } from '../../../../src/common/terminal/read-password.ts'

interface Read {
  readonly password: string | undefined
  /** The error message, if reading failed. */
  readonly refusal: string | undefined
  readonly shown: string
  readonly modes: readonly boolean[]
}

/** @param pieces - the input chunks. */
async function read(pieces: readonly string[], isTTY: boolean): Promise<Read> {
  let shown = ''
  const modes: boolean[] = []
  const input: PasswordInput = {
    isTTY,
    setRawMode: (mode) => modes.push(mode),
    async *[Symbol.asyncIterator]() {
      for (const piece of pieces) {
        await Promise.resolve()
        yield Buffer.from(piece)
      }
    },
  }
  const terminal = { prompt: (text: string) => void (shown += text) }
  try {
    const password = await readPassword('Password for ana', terminal, input)
    return { password, refusal: undefined, shown, modes }
  } catch (error) {
    const refusal = error instanceof Error ? error.message : ''
    return { password: undefined, refusal, shown, modes }
  }
}

describe('readPassword on a terminal', () => {
  test('prompts twice without echo, however the input is chunked', async () => {
    for (const pieces of [
      Array.from('secret\rsecret\r'),
      ['secret\rsecret\r'],
      ['sec', 'ret\r', 'secret\n'],
    ]) {
      const { password, shown, modes } = await read(pieces, true)
      expect(password).toBe('secret')
      expect(shown).toBe('Password for ana: \nConfirm password: \n')
      expect(modes).toEqual([true, false])
    }
  })

  test('supports Backspace and Ctrl-U', async () => {
    expect((await read(['sä\u007fecres\u007ft\rsecret\r'], true)).password).toBe('secret')
    expect((await read(['wrong\u0015secret\rsecret\r'], true)).password).toBe('secret')
  })

  test.each([
    ['differs the second time', 'secret\rsecert\r', 'the passwords do not match'],
    ['is empty', '\r\r', 'the password is empty'],
    ['is cancelled with Ctrl-C', 'sec\u0003', 'cancelled'],
    ['ends before a newline', 'sec', 'cancelled'],
  ])('rejects input that %s and leaves raw mode', async (_what, typed, refusal) => {
    expect(await read([typed], true)).toMatchObject({ refusal, modes: [true, false] })
  })
})

describe('readPassword from a pipe', () => {
  test.each([
    ['input ending in LF', ['a secret \n'], 'a secret '],
    ['input ending in CRLF', ['secret\r\n'], 'secret'],
    ['input without a newline', ['secret'], 'secret'],
    ['multi-byte input', ['sä\n'], 'sä'],
    ['multi-line input', ['secret\nother\n'], 'secret'],
  ])('returns the first line of %s', async (_what, pieces, password) => {
    expect(await read(pieces, false)).toMatchObject({ password, shown: '', modes: [] })
  })

  test.each([
    ['empty input', ''],
    ['an empty line', '\n'],
    ['oversized input', 'x'.repeat(5_000)],
  ])('rejects %s', async (_what, sent) => {
    expect((await read([sent], false)).refusal).toMatch(/standard input|at most/)
  })
})
