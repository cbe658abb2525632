import { afterEach, expect, test, vi } from 'vitest'

import { systemTerminal } from '../../../../src/common/terminal/terminal.ts'

afterEach(() => {
  vi.restoreAllMocks()
})

/** Captures the output written to a stream. */
function captureOutput(stream: NodeJS.WriteStream): { text: string } {
  const all = { text: '' }
  vi.spyOn(stream, 'write').mockImplementation((chunk) => {
    all.text += String(chunk)
    return true
  })
  return all
}

const attacks = [
  ['colours', '\u001b[31mred'],
  ['window title sequence', '\u001b]0;owned\u0007'],
  ['8-bit window title sequence', '\u009d0;owned\u009c'],
  ['carriage return', 'failed\rdone  '],
  ['backspace', 'no\b\bok'],
  ['right-to-left override', 'gnp.\u202eexe'],
  ['invisible characters', 'a\u0000\u007f\u2028b'],
] as const

test.each(attacks)('terminal output escapes control characters: %s', (_, input) => {
  const terminal = systemTerminal()
  const [out, error] = [captureOutput(process.stdout), captureOutput(process.stderr)]
  terminal.print(input)
  terminal.printStderr(input)
  terminal.prompt(input)
  const lines = out.text + error.text
  expect(lines).not.toMatch(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028-\u202e]/)
  expect(lines).toMatch(/\\u\{[0-9a-f]+\}/)
})

test('terminal output preserves newlines, tabs, non-Latin scripts and joined emoji', () => {
  const out = captureOutput(process.stdout)
  const text = 'a\tb\nč Привет 日本 می‌خواهم 👩‍🚀'
  systemTerminal().print(text)
  expect(out.text).toBe(`${text}\n`)
})
