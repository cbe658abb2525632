/**
 * Runs the quick checks in the background when the cluster first responds, and again after each outage. Findings are
 * logged, and problems are also printed on the terminal.
 */

import { ignoreStoreError, logStoreError } from '../../../common/errors.ts'
import type { Log, Timer } from '../../../common/ports.ts'
import { assertWritable } from '../../../common/adapters/open-level.ts'
import { withProbe, type StoreToExamine, createProbeLocation, probeContent } from './check.ts'
import { examineStore } from './examine-store.ts'
import { formatFinding, type NamedFinding } from './finding.ts'

/** How often to poll for the end of an outage. */
const pollIntervalMs = 1_000

/** @returns an idempotent stop function, which does not wait for running checks. */
export function startChecks(
  store: StoreToExamine,
  log: Log,
  printMessage: (text: string) => void,
): () => void {
  const controller = new AbortController()
  /** Findings that were reported since the start, so that each is reported once. */
  const reported = new Set<string>()
  let timer: Timer | undefined
  let isRunning = false
  /** Whether the checks have run since the last outage. */
  let isChecked = false

  const report = (finding: NamedFinding): void => {
    const { check, state, what, advice } = finding
    // Ignore numbers such as timings, which differ on every run.
    const fingerprint = what.replace(/\d+(?:\.\d+)?/g, '#')
    if (state === 'ok' || reported.has(fingerprint)) return
    reported.add(fingerprint)
    const isWrong = state === 'wrong'
    log.write(isWrong ? 'warn' : 'info', 'cluster check finding', { check, state, what, advice })
    if (isWrong) printMessage(formatFinding(finding))
  }
  const check = async (): Promise<void> => {
    const findings: NamedFinding[] = []
    await examineStore(store, 'quick', (finding) => findings.push(finding), controller.signal)
    if (controller.signal.aborted) return
    for (const finding of findings) report(finding)
    if (findings.some(({ state }) => state === 'wrong')) return
    log.write('info', 'cluster check found no problems')
  }
  const poll = (): void => {
    const isUp = store.riak.health().up > 0
    if (!isUp) isChecked = false
    if (isUp && !isChecked && !isRunning) {
      isChecked = true
      isRunning = true
      check()
        .catch((error: unknown) => {
          logStoreError(log, 'warn', 'the cluster could not be checked', error)
        })
        .finally(() => {
          isRunning = false
        })
    }
    timer = store.clock.after(pollIntervalMs, poll)
  }

  const { up, of } = store.riak.health()
  if (up === 0) {
    const nodes = of === 1 ? 'its node is down' : `all ${of} nodes are down`
    printMessage(
      `the store is not reachable yet (${nodes}): uncached pages show an error until it is`,
    )
  }
  poll()
  return () => {
    controller.abort()
    timer?.cancel()
  }
}

/**
 * The client detects an unwritable disk only when a write fails. Without this probe, `/readyz` would initially report
 * `ready`.
 */
export async function probeDisk(folder: string, { riak, random }: StoreToExamine): Promise<void> {
  try {
    await assertWritable(folder)
  } catch {
    const location = createProbeLocation('default', 'disk', random)
    await withProbe(riak, location, () => riak.put(location, probeContent)).catch(ignoreStoreError)
  }
}
