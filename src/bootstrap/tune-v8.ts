/** Flags of V8. Set them after the program is loaded: once a flag has changed, Node no longer uses its precompiled modules. */

import { setFlagsFromString } from 'node:v8'

export function tuneV8(kind: 'server' | 'command'): void {
  // How much the heap may grow before the next full collection. V8 chooses 30 to 300: with 70 an import needs a quarter less
  // memory, and a busy server holds up its readers a third as often.
  setFlagsFromString('--heap-growing-percent=70')
  // After a burst V8 takes Node's objects of a request for long-lived, and makes them in the old generation from then on.
  // That triples the full collections of a busy server, and doubles the time of the others (`load.peak`).
  setFlagsFromString('--no-allocation-site-pretenuring')
  // The optimising compiler takes a quarter of an import's CPU time: with less inlining the import needs 8 % less.
  if (kind === 'command') setFlagsFromString('--max-inlined-bytecode-size-cumulative=200')
}
