/** Checks the search index: OpenSearch if it is configured, otherwise the snapshot in this data folder. */

import { open } from 'node:fs/promises'

import type { Environment } from '../../../assembly/startup/environment.ts'
import type { Machine } from '../../../assembly/startup/machine.ts'
import { findSearchCluster, openSiteIndexes } from '../../../assembly/startup/search-cluster.ts'
import { pluralise } from '../../../common/encoding/text.ts'
import { readFullLimit, snapshotHeaderBytes } from '../../../search/index/snapshot.ts'
import { isMissingIndex, OpenSearchError } from '../../../search/opensearch/connection.ts'
import type { OpenSearchAddress } from '../../../search/opensearch/settings.ts'
import {
  lagMsMax,
  type IndexStatus,
  type SiteIndexes,
} from '../../../search/opensearch/site-indexes.ts'
import { fullIndexAdvice, fullIndexProblem } from '../../../search/search-indexer.ts'
import { searchSnapshotPath } from '../../../assembly/startup/snapshot-files.ts'
import { formatAge, note, ok, wrong, type Finding, type Findings } from './finding.ts'

const permissionsAdvice = 'give the user the permissions listed in docs/opensearch.md'

interface SearchIndexFacts {
  readonly alias: string
  /** The index that searches use. */
  readonly live: IndexStatus | undefined
  /** The number of posts in an index that will replace it. */
  readonly rebuiltPosts: number | undefined
  /** Why OpenSearch would reject a new index. */
  readonly rejection?: OpenSearchError | undefined
}

export async function checkSearch(
  environment: Environment,
  { clock }: Pick<Machine, 'clock'>,
): Promise<Findings> {
  const cluster = findSearchCluster(environment, clock)
  if (cluster === undefined) return checkSnapshot(searchSnapshotPath(environment))
  const findings = assessSearchAddress(cluster.connection.settings)
  try {
    return [
      ...findings,
      ...assessSearchIndex(await readIndexFacts(openSiteIndexes(cluster)), clock.nowMs()),
    ]
  } catch (error) {
    if (!(error instanceof OpenSearchError)) throw error
    return [...findings, assessSearchError(error)]
  }
}

/** A missing or unreadable snapshot is no problem, because a server rebuilds it. */
async function checkSnapshot(path: string): Promise<Findings> {
  const file = await open(path).catch(() => undefined)
  if (file === undefined) return []
  const header = new Uint8Array(snapshotHeaderBytes)
  await file.read(header).catch(() => undefined)
  await file.close()
  return readFullLimit(header) === undefined ? [] : [wrong(fullIndexProblem, fullIndexAdvice)]
}

async function readIndexFacts(indexes: SiteIndexes): Promise<SearchIndexFacts> {
  const all = await indexes.list()
  const live = all.findLast(({ isLive }) => isLive)
  const newest = all.at(-1)
  if (live !== undefined) await indexes.assertWritable(live)
  // Another service may also respond with an empty list, but not with this error.
  else
    await indexes.status().catch((error: unknown) => {
      if (!isMissingIndex(error)) throw error
    })
  return {
    alias: indexes.alias,
    live: live && (await indexes.status(live.name)),
    rebuiltPosts:
      newest === undefined || newest === live
        ? undefined
        : (await indexes.status(newest.name)).posts,
    // An index that is being built has been accepted, and may have taken the last shard that the cluster allows.
    rejection: newest === live ? await indexes.findRejection() : undefined,
  }
}

export function assessSearchAddress({ nodes, login }: OpenSearchAddress): Findings {
  const isExposed =
    login !== undefined && nodes.some((url) => /^http:\/\/(?!localhost\b|127\.|\[::1\])/.test(url))
  return isExposed
    ? [note('the OpenSearch password is sent unencrypted', 'use https in RINGPOST_SEARCH_URL')]
    : []
}

export function assessSearchError({ message, status, type }: OpenSearchError): Finding {
  const advise = (advice: string): Finding => wrong(`search is unavailable: ${message}`, advice)
  if (type === 'cluster_block_exception')
    return wrong(
      `the search index is read-only: ${message}`,
      'free disk space on the OpenSearch nodes, or remove the block from the index',
    )
  if (status === 401) return advise('check the username and password in RINGPOST_SEARCH_URL')
  if (status === 403) return advise(permissionsAdvice)
  if (/certificate/i.test(message))
    return advise(
      'the host in RINGPOST_SEARCH_URL must match the certificate; for a private CA, set NODE_EXTRA_CA_CERTS to its file',
    )
  if (type !== undefined)
    return advise(
      'check the health of OpenSearch; if it has lost the index: ringpost index rebuild',
    )
  return advise(
    'check that OpenSearch is running, and the scheme, host and port in RINGPOST_SEARCH_URL',
  )
}

/** @param assess - `wrong` if search has no index, and `note` if only a rebuild would fail. */
function assessRejection({ message, type }: OpenSearchError, assess: typeof wrong): Finding {
  return assess(
    `OpenSearch rejects a new search index: ${message}`,
    type === 'security_exception'
      ? permissionsAdvice
      : 'change the OpenSearch setting or remove the block that causes this: see docs/opensearch.md',
  )
}

export function assessSearchIndex(
  { alias, live, rebuiltPosts, rejection }: SearchIndexFacts,
  nowMs: number,
): Findings {
  if (live === undefined && rejection !== undefined) return [assessRejection(rejection, wrong)]
  if (live === undefined)
    return [
      note(
        `OpenSearch has no index ${alias} yet`,
        'a running server builds it; or: ringpost index rebuild',
      ),
    ]
  const posts = pluralise(live.posts, 'post')
  const rebuild: Finding[] = []
  if (rebuiltPosts !== undefined)
    rebuild.push(
      note(`a new search index is being built (${pluralise(rebuiltPosts, 'post')} so far)`),
    )
  if (rejection !== undefined) rebuild.push(assessRejection(rejection, note))
  if (live.syncedAtMs === undefined)
    return [note(`the search index ${alias} is being built (${posts} so far)`), ...rebuild]
  const lagMs = Math.max(0, nowMs - live.syncedAtMs)
  const what = `the search index ${alias} on OpenSearch has ${posts}, and was last up to date ${formatAge(lagMs)}`
  const advice =
    'start a server with this RINGPOST_SEARCH_URL, or search its log for "search indexing failed"'
  return [lagMs > lagMsMax ? wrong(what, advice) : ok(what), ...rebuild]
}
