/** The files that hold each site's cached pages across a restart. */

import { readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'

import { ignoreMissing } from '../../../common/errors.ts'
import type { Log } from '../../../common/ports.ts'
import type { Blog, OtherSite } from '../../../store/blog/blog.ts'
import { pageCopiesPath } from '../../startup/snapshot-files.ts'

/**
 * Deletes the page snapshots of closed sites, because nothing revalidates them. They stay during an outage. Never
 * throws.
 */
export async function discardPageCopies(
  sites: readonly OtherSite[],
  {
    dataFolder,
    blog,
    log,
  }: { readonly dataFolder: string; readonly blog: Pick<Blog, 'health'>; readonly log: Log },
): Promise<void> {
  try {
    const files = new Set(await readdir(join(dataFolder, 'pages')).catch(ignoreMissing))
    const withCopies = sites.filter(({ name }) => files.has(`${name}.json`))
    if (withCopies.length === 0 || !(await blog.health()).isResponding) return
    for (const { name } of withCopies) await rm(pageCopiesPath(dataFolder, name), { force: true })
  } catch (error) {
    log.write('warn', 'page copies of closed sites could not be deleted', { error: String(error) })
  }
}
