/** Keeps a command off a data folder or site that has no blog, as after a typo. Opening it would create an empty one. */

import { existsSync } from 'node:fs'

import type { Clock } from '../../common/ports.ts'
import { CommandError } from '../../common/terminal/command-error.ts'
import { levelFolder } from '../../embedded/index.ts'
import { findUserData, listStoredSites } from '../../import-export/migrate/source.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import type { Environment } from '../startup/environment.ts'

/**
 * A command without a purpose needs an existing blog.
 *
 * - `create` may create the primary site.
 * - `import` may create any site.
 * - `preview` accepts any site, and gets a temporary store if the data folder has none.
 * - `export` also needs the site to have data on a cluster.
 */
export type Purpose = 'create' | 'import' | 'preview' | 'export'

export interface BlogRequest {
  readonly environment: Environment
  /** The primary site (RINGPOST_SITE). Set when `--site` is given. */
  readonly firstSite?: string | undefined
  readonly purpose?: Purpose | undefined
}

export const isFolderEmpty = ({ riakNodes, dataFolder }: Environment): boolean =>
  riakNodes === undefined && !existsSync(levelFolder(dataFolder))

const isPrimary = ({ environment: { site }, firstSite = site }: BlogRequest): boolean =>
  site === firstSite

function mayCreate(request: BlogRequest): boolean {
  const { purpose } = request
  return purpose === 'create' ? isPrimary(request) : purpose === 'import' || purpose === 'preview'
}

/** @throws CommandError (2) if the data folder has no blog, and the command may not create one. */
export function assertBlogExists(request: BlogRequest): void {
  if (mayCreate(request) || !isFolderEmpty(request.environment)) return
  throw new CommandError(
    `there is no blog in ${request.environment.dataFolder}. Check that its disk is mounted, and set RINGPOST_DATA ` +
      'or RIAK_NODES as for the server. To create a blog, run `ringpost serve`',
    2,
  )
}

interface Store {
  readonly riak: RiakKv
  readonly clock: Clock
  readonly where: string
  /** The primary site's additional sites, if the command is for another site. */
  readonly served: readonly string[]
}

/**
 * A site without data is accepted if it is served, or is the primary site of a cluster or of a folder without any data.
 * Only reads. Call it before opening the site, whose ring monitor writes to its buckets.
 *
 * @throws CommandError (2), or StoreError
 */
export async function assertSiteExists(
  request: BlogRequest,
  { riak, clock, where, served }: Store,
): Promise<void> {
  const { environment, purpose, firstSite = environment.site } = request
  const { site } = environment
  const isCluster = environment.riakNodes !== undefined
  const needsData = isCluster && purpose === 'export'
  const isServed = served.includes(site) || (isCluster && isPrimary(request))
  if (mayCreate(request) || (isServed && !needsData)) return
  // The default quorums also work while a node is down.
  const hasData = async (name: string): Promise<boolean> =>
    (await findUserData(riak, name, clock, {})) !== undefined
  if (await hasData(site)) return
  const sites = new Set(isPrimary(request) ? [] : [firstSite, ...served])
  // A cluster may hold unrelated blogs, and would scan every key to list them.
  for (const name of isCluster ? [] : await listStoredSites(riak))
    if (!sites.has(name) && (await hasData(name))) sites.add(name)
  sites.delete(site)
  if (sites.size === 0 && !needsData) return
  const advice = isPrimary(request)
    ? 'Set RINGPOST_SITE as for the server'
    : isServed
      ? 'There is nothing to export'
      : `Check --site, or add the site: ringpost site add ${site} --url URL`
  const available = sites.size === 0 ? '' : `; available sites: ${[...sites].join(', ')}`
  throw new CommandError(`the site "${site}" has no data in ${where}${available}. ${advice}`, 2)
}
