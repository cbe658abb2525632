/** Reads the Protocol Buffers exchanges with Riak 3.2.3 in `test/golden/captures`. */

import { readCapture } from './captures.ts'

export interface CapturedExchange {
  readonly name: string
  readonly sent: Buffer
  /** `body` may be truncated. `length` is the declared frame length, including the code. */
  readonly answers: readonly { readonly code: number; readonly length: number; body: Buffer }[]
  readonly isClosed: boolean
  /** Whether the connection stayed open without a response. */
  readonly isCut: boolean
}

/** @param path - e.g. `pb/raw-2`. */
export function readExchanges(path: string): readonly CapturedExchange[] {
  return readCapture(path)
    .split(/^== /m)
    .filter((block) => block !== '')
    .map((block) => {
      const lines = block.split('\n')
      const answers = lines.flatMap((line) => {
        const found = /^ {2}< len=(\d+) code=(\d+) hex=([0-9a-f]*)/.exec(line)
        if (found === null) return []
        const [, length, code, hex] = found
        return [{ code: Number(code), length: Number(length), body: Buffer.from(hex ?? '', 'hex') }]
      })
      const sent = /^ {2}> ([0-9a-f]*)/m.exec(block)?.[1] ?? ''
      return {
        name: lines[0] ?? '',
        sent: Buffer.from(sent, 'hex'),
        answers,
        isClosed: block.includes('closed-by-server=true'),
        isCut: answers.length === 0 && block.includes('closed-by-server=false'),
      }
    })
}
