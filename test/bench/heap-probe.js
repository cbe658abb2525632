// Preloaded with `--expose-gc --import`. Prints the peak of the live heap, including array buffers, on exit.

let peakBytes = 0
const timer = setTimeout(() => {
  globalThis.gc()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  peakBytes = Math.max(peakBytes, heapUsed + arrayBuffers)
  timer.refresh()
}, 250).unref()
process.on('exit', () => process.stderr.write(`\npeak heap ${peakBytes}\n`))
