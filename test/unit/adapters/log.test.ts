import { expect, test } from 'vitest'

import { openLog } from '../../../src/common/adapters/log.ts'

function opened(): { lines: string[]; log: ReturnType<typeof openLog> } {
  const lines: string[] = []
  return { lines, log: openLog({ level: 'info', to: { write: (line) => lines.push(line) } }) }
}

test('the log escapes untrusted input into one JSON line without terminal control codes', () => {
  const { lines, log } = opened()
  const input = '/x\r\n{"level":"error","event":"forged"}\u001b[2J\u009b2J\u2028\u202e\u0000\u007f'
  log.write('info', input, { path: input, error: new Error(input) })
  expect(lines).toHaveLength(1)
  expect(lines[0]).toMatch(/^[^\u0000-\u001f\u007f-\u009f\u2028-\u202e]+\n$/)
  expect(JSON.parse(lines[0] ?? '')).toMatchObject({ event: input, path: input })
})

test('the log includes the message and cause of an error', () => {
  const { lines, log } = opened()
  log.write('error', 'it broke', { error: new Error('outer', { cause: new Error('inner') }) })
  const { error } = JSON.parse(lines[0] ?? '') as { error: { message: string; cause: object } }
  expect(error).toMatchObject({ message: 'outer', cause: { message: 'inner' } })
})

test('the log drops lines below its level', () => {
  const { lines, log } = opened()
  log.write('debug', 'a detail')
  expect(lines).toEqual([])
})
