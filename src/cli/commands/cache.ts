/** `ringpost cache reset`. */

import type { BlogCommand } from '../../assembly/store/open-store.ts'

export async function resetCaches({ blog, terminal }: BlogCommand): Promise<void> {
  const sites = await blog.localState.reset()
  terminal.print(`Caches reset for: ${sites.join(', ')}`)
  terminal.print(
    'Running servers reload pages and settings and begin to rebuild search within 15 s; stopped ones when they start.',
  )
}
