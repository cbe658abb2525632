/**
 * PID 1 in a container ignores signals that have no handler. Exit on them until the application installs its own
 * handlers; before that, there is nothing to clean up.
 */
export function handleEarlySignals() {
  if (process.pid !== 1) return
  for (const [signal, number] of Object.entries({ SIGHUP: 1, SIGINT: 2, SIGTERM: 15 })) {
    process.on(signal, () => {
      if (process.listenerCount(signal) === 1) process.exit(128 + number)
    })
  }
}
