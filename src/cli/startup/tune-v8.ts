/** V8 flags. Set them after all modules have loaded, because changing a flag invalidates Node's code cache. */

import { setFlagsFromString } from 'node:v8'

import type { MemoryBudget } from '../../common/memory-budget.ts'

export function tuneV8(kind: 'server' | 'command', memory: MemoryBudget): void {
  // How much the heap may grow before the next full collection. V8 chooses 30 to 300. With 70, an import needs a
  // quarter less memory and a busy server pauses a third as often.
  setFlagsFromString(`--heap-growing-percent=${memory.heapGrowthPercent}`)
  // After a burst, V8 assumes that request objects are long-lived and allocates them in the old generation. That
  // triples a busy server's full collections and doubles the time of minor ones (`load.peak`).
  setFlagsFromString('--no-allocation-site-pretenuring')
  // Posts that leave the caches leave gaps in the old generation. By default V8 compacts only nearly empty pages, so
  // the heap grows to twice its live size. With this flag it compacts pages that are a fifth empty.
  if (kind === 'server' && memory.compactsHeap) setFlagsFromString('--optimize-for-size')
  // The optimising compiler takes a quarter of an import's CPU time: with less inlining the import needs 8 % less.
  if (kind === 'command') setFlagsFromString('--max-inlined-bytecode-size-cumulative=200')
}
