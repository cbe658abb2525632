/**
 * Makes zlib's callback functions complete synchronously in this process. They normally run on the thread pool, in real
 * time, which a simulation cannot reproduce. Import this module before any module that uses zlib.
 */

import { syncBuiltinESMExports } from 'node:module'
import zlib from 'node:zlib'

type Callback = (error: null, result: Buffer) => void

for (const name of ['gzip', 'gunzip', 'brotliCompress'] as const) {
  const run = zlib[`${name}Sync`]
  const value = (input: Buffer, ...rest: [Callback] | [object, Callback]): void => {
    if (rest.length === 1) rest[0](null, run(input))
    else rest[1](null, run(input, rest[0]))
  }
  Object.defineProperty(zlib, name, { value })
}
syncBuiltinESMExports()
