/**
 * Runs the quick checks in the background of a server when its cluster answers, and again whenever it is back. Findings go
 * to the log, and wrong ones also to the terminal.
 *
 *     away ──a node answers──▶ checked ──none answers──▶ away
 */

import { ignoreStoreError, logStoreError } from '../../kernel/errors.ts'
import type { Log, Timer } from '../../kernel/ports.ts'
import { assertWritable } from '../../runtime/open-level.ts'
import { withProbe, type StoreToExamine, probeAt, probeContent } from './check.ts'
import { examineStore } from './examine-store.ts'
import { showFinding, type NamedFinding } from './finding.ts'

/** How often a server looks whether its cluster is back, to run the checks again. */
const checkLookMs = 1_000

/** @returns ends it, without waiting for checks that are running. Idempotent. */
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
  /** Whether the checks ran since the cluster was last away. */
  let isChecked = false

  const report = (finding: NamedFinding): void => {
    const { check, state, what, advice } = finding
    // Numbers in it, such as milliseconds, differ each time.
    const gist = what.replace(/\d+(?:\.\d+)?/g, '#')
    if (state === 'ok' || told.has(gist)) return
    told.add(gist)
    const isWrong = state === 'wrong'
    log.write(isWrong ? 'warn' : 'info', 'a check of the cluster', { check, state, what, advice })
    if (isWrong) tell(showFinding(finding))
  }
  const check = async (): Promise<void> => {
    const findings: NamedFinding[] = []
    await examineStore(store, 'quick', (finding) => findings.push(finding), ending.signal)
    if (ending.signal.aborted) return
    for (const finding of findings) report(finding)
    if (findings.some(({ state }) => state === 'wrong')) return
    log.write('info', 'the cluster was checked: nothing needs a hand')
  }
  /** Now, and then every `checkLookMs`. */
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
    const nodes = of === 1 ? 'its node is away' : `all ${of} nodes are away`
    tell(`the store does not answer yet (${nodes}): pages say so until it does`)
  }
  look()
  return () => {
    ending.abort()
    timer?.cancel()
  }
}

/** The client hears of a disk that takes no writes by a refused write. Without this one, `/readyz` would say `ready` at first. */
export async function probeDisk(folder: string, { riak, random }: StoreToExamine): Promise<void> {
  try {
    await assertWritable(folder)
  } catch {
    const at = probeAt('default', 'disk', random)
    await withProbe(riak, at, () => riak.put(at, probeContent)).catch(ignoreStoreError)
  }
}
