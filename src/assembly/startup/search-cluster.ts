/** Finds a site's place on OpenSearch, if RINGPOST_SEARCH_URL is set. */

import type { Clock } from '../../common/ports.ts'
import {
  connectOpenSearch,
  OpenSearchError,
  type OpenSearchConnection,
} from '../../search/opensearch/connection.ts'
import type { OpenSearchSettings } from '../../search/opensearch/settings.ts'
import { aliasOf, SiteIndexes } from '../../search/opensearch/site-indexes.ts'
import type { EraseFromSearch } from '../../store/blog/erasure-operations.ts'
import type { Environment } from './environment.ts'
import type { Machine } from './machine.ts'

interface SearchCluster {
  readonly connection: OpenSearchConnection
  readonly alias: string
}

export type SearchEnvironment = Pick<Environment, 'site' | 'openSearch'> &
  Partial<Pick<Environment, 'riakNodes' | 'centre'>>

/** All sites of a process share one client. */
const connections = new WeakMap<OpenSearchSettings, OpenSearchConnection>()
const commandTimeoutMs = 10_000

export function findSearchCluster(
  environment: SearchEnvironment,
  clock: Clock,
): SearchCluster | undefined {
  const { openSearch: settings, site, riakNodes } = environment
  if (settings === undefined) return undefined
  const connection = connections.get(settings) ?? connectOpenSearch(settings, clock)
  connections.set(settings, connection)
  // The embedded node does not replicate.
  const centre = riakNodes === undefined ? undefined : environment.centre
  return { connection, alias: aliasOf({ prefix: settings.prefix, site, centre }) }
}

export function openSiteIndexes({ connection, alias }: SearchCluster): SiteIndexes {
  return new SiteIndexes(alias, connection.sender({ timeoutMs: commandTimeoutMs }))
}

export function createSearchEraser(
  environment: SearchEnvironment,
  { clock, log }: Pick<Machine, 'clock' | 'log'>,
): EraseFromSearch | undefined {
  const cluster = findSearchCluster(environment, clock)
  if (cluster === undefined) return undefined
  return async (postIds) => {
    try {
      await openSiteIndexes(cluster).erase(postIds)
      return true
    } catch (error) {
      if (!(error instanceof OpenSearchError)) throw error
      log.write('warn', 'an erasure is waiting for OpenSearch', {
        site: environment.site,
        why: error.message,
      })
      return false
    }
  }
}
