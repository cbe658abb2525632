/** Timers of `Clock` do not keep the process alive, so without this it would exit while a caller awaits one. */

/** Keeps the process alive until the returned function is called. */
export function keepAlive(): () => void {
  // oxlint-disable-next-line no-restricted-globals -- It does nothing, so the simulator need not replay it.
  const timer = setInterval(() => undefined, 2 ** 30)
  return () => clearInterval(timer)
}
