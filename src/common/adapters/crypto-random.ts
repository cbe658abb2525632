/** Random numbers from the system's cryptographic source. */

import { randomBytes, randomInt } from 'node:crypto'
import type { Random } from '../ports.ts'

export function cryptoRandom(): Random {
  return { uint32: () => randomInt(2 ** 32), bytes: (count) => randomBytes(count) }
}
