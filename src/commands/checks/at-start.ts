/**
 * Runs the quick checks in the background when the cluster first responds, and again after each outage. Findings are
 * logged, and problems are also printed on the terminal.
 */

import { ignoreStoreError, logStoreError } from '../../kernel/errors.ts'
import type { Log, Timer } from '../../kernel/ports.ts'
import { assertWritable } from '../../runtime/open-level.ts'
import { withProbe, type StoreToExamine, probeAt, probeContent } from './check.ts'
import { examineStore } from './examine-store.ts'
import { showFinding, type NamedFinding } from './finding.ts'

/** How often to poll for the end of an outage. */
const checkLookMs = 1_000

/** @returns an idempotent stop function, which does not wait for running checks. */
export function startChecks(
  store: StoreToExamine,
  log: Log,
  tell: (text: string) => void,
): () => void {
  const ending = new AbortController()
  /** Findings that were reported since the start, so that each is reported once. */
  const told = new Set<string>()
  let timer: Timer | undefined
  let isRunning = false
  /** Whether the checks have run since the last outage. */
  let isChecked = false

  const report = (finding: NamedFinding): void => {
    const { check, state, what, advice } = finding
    // Ignore numbers such as timings, which differ on every run.
    const gist = what.replace(/\d+(?:\.\d+)?/g, '#')
    if (state === 'ok' || told.has(gist)) return
    told.add(gist)
    const isWrong = state === 'wrong'
    log.write(isWrong ? 'warn' : 'info', 'cluster check finding', { check, state, what, advice })
    if (isWrong) tell(showFinding(finding))
  }
  const check = async (): Promise<void> => {
    const findings: NamedFinding[] = []
    await examineStore(store, 'quick', (finding) => findings.push(finding), ending.signal)
    if (ending.signal.aborted) return
    for (const finding of findings) report(finding)
    if (findings.some(({ state }) => state === 'wrong')) return
    log.write('info', 'cluster check found no problems')
  }
  const look = (): void => {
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
    timer = store.clock.after(checkLookMs, look)
  }

  const { up, of } = store.riak.health()
  if (up === 0) {
    const nodes = of === 1 ? 'its node is down' : `all ${of} nodes are down`
    tell(`the store is not reachable yet (${nodes}): pages show an error until it is`)
  }
  look()
  return () => {
    ending.abort()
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
    const at = probeAt('default', 'disk', random)
    await withProbe(riak, at, () => riak.put(at, probeContent)).catch(ignoreStoreError)
  }
}
