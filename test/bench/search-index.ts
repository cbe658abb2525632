import { setTimeout as rest } from 'node:timers/promises'

/** The search index is built in the background after startup. */
export async function waitForIndex(url: string, timeoutMs = 120_000): Promise<void> {
  const endMs = performance.now() + timeoutMs
  while (performance.now() < endMs) {
    const response = await fetch(url)
    if (!response.ok && response.status !== 503)
      throw new Error(`search responded with ${response.status}`)
    const { isWhole } = (await response.json()) as { isWhole?: boolean }
    if (isWhole === true) return
    await rest(200)
  }
  throw new Error(`the search index was not ready after ${timeoutMs / 1_000} s`)
}
