import { setTimeout as rest } from 'node:timers/promises'

const indexTimeoutMs = 120_000

/** The search index is built in the background after startup. */
export async function waitForIndex(url: string): Promise<void> {
  const endMs = performance.now() + indexTimeoutMs
  while (performance.now() < endMs) {
    const response = await fetch(url)
    const { isWhole } = (await response.json()) as { isWhole?: boolean }
    if (isWhole === true) return
    await rest(200)
  }
  throw new Error(`the search index was not ready after ${indexTimeoutMs / 1_000} s`)
}
