/**
 * Checks that the backend supports secondary indexes and that every member serves queries. Bitcask accepts indexed puts
 * but rejects queries.
 */

import { StoreError } from '../../../common/errors.ts'
import type { Random } from '../../../common/ports.ts'
import type { RiakKv } from '../../../riak/riak-kv.ts'
import { enablingSetting } from '../../../riak/to-store-error.ts'
import { mapConcurrent } from '../../../common/concurrency/async.ts'
import { formatSettleTime } from '../../../common/cluster/unsettled.ts'
import {
  withProbe,
  type CheckContext,
  queryByJob,
  createProbeLocation,
  probeContent,
} from './check.ts'
import { formatNames, note, ok, withOutageRole, wrong, type Findings } from './finding.ts'
import { isRiak2 } from './nodes.ts'

interface IndexFacts {
  readonly queriedCount: number
  /** Types whose buckets cannot be queried. */
  readonly failedTypes: readonly string[]
  /** The riak.conf setting to add if queries are disabled. */
  readonly setting?: string | undefined
  /** Whether a query found a new entry; undefined if that was not tried. */
  readonly isFound: boolean | undefined
  /** Members excluded from coverage queries; undefined if that was not checked. */
  readonly unqueried?: readonly string[] | 'no job' | undefined
  readonly testSettleMs?: number | undefined
}

/** The bucket types that Ringpost queries. Each may use a different backend. */
const queriedTypes = [
  'posts',
  'comments',
  'indexes',
  'threads',
  'revisions',
  'authors',
  'tokens',
] as const
const typeConcurrency = 5

export async function checkIndexes({
  riak,
  site,
  random,
  isThorough,
  reachable,
}: CheckContext): Promise<Findings> {
  const results = await mapConcurrent(queriedTypes, typeConcurrency, (type) =>
    query(riak, type, site),
  )
  const disabled = results.find((result) => typeof result === 'object')
  if (disabled !== undefined) {
    return assessIndexes({
      queriedCount: results.length,
      failedTypes: [],
      isFound: undefined,
      ...disabled,
    })
  }
  const failedTypes = queriedTypes.filter((_, at) => results[at] === 'refused')
  const mayPut = failedTypes.length === 0 && results[0] === 'answered'
  return assessIndexes({
    queriedCount: results.filter((result) => result !== 'no type').length,
    failedTypes,
    isFound: mayPut && isThorough ? await isEntryFound(riak, random) : undefined,
    // Only refill-node.sh excludes members, and it needs Riak 3.
    unqueried: mayPut && !isRiak2(reachable[0]) ? await findUnqueried(riak, random) : undefined,
    testSettleMs: riak.testSettleMs,
  })
}

async function query(
  riak: RiakKv,
  type: string,
  bucket: string,
): Promise<'answered' | 'refused' | 'no type' | { readonly setting: string }> {
  try {
    await riak.queryIndex({ type, bucket, field: '$bucket', equals: bucket, maxResults: 1 })
    return 'answered'
  } catch (error) {
    if (!(error instanceof StoreError)) throw error
    const setting = enablingSetting(error.message)
    if (setting !== undefined) return { setting }
    if (error.code === 'BLOG_NO_INDEXES') return 'refused'
    if (error.code === 'BLOG_NO_BUCKET_TYPE') return 'no type'
    throw error
  }
}

async function findUnqueried(riak: RiakKv, random: Random): Promise<readonly string[] | 'no job'> {
  const inputs = [createProbeLocation('posts', 'unqueried', random)]
  const rows = await queryByJob(riak, 'unqueried', inputs)
  return rows?.map(([member = '']) => member) ?? 'no job'
}

function isEntryFound(riak: RiakKv, random: Random): Promise<boolean> {
  const at = createProbeLocation('posts', 'index', random)
  const value = String(random.uint32())
  return withProbe(riak, at, async () => {
    const indexes = [{ field: 'changed_int', value }]

    // `all`, because a query reads only one replica of each key.
    await riak.put(at, { ...probeContent, indexes }, { w: 'all' })
    const { key, ...bucket } = at
    const page = await riak.queryIndex({ ...bucket, field: 'changed_int', equals: value })
    return page.entries.some((entry) => entry.key === key)
  })
}

export function assessIndexes(facts: IndexFacts): Findings {
  const { queriedCount, failedTypes, isFound, setting, unqueried = [] } = facts
  if (queriedCount === 0) return []
  if (setting !== undefined) {
    return [
      wrong(
        'secondary index queries are disabled: listings cannot be verified, rebuilt or swept',
        `set ${setting} in riak.conf on every node, then restart them one at a time`,
      ),
    ]
  }
  if (failedTypes.length > 0) {
    return [
      wrong(
        failedTypes.length === queriedCount
          ? 'the storage backend has no secondary indexes (bitcask or memory?): listings cannot be verified, rebuilt or swept'
          : `the storage backend of ${formatNames(failedTypes)} has no secondary indexes: multi_backend?`,
        'set storage_backend = leveled (3.x) or leveldb in riak.conf on every node. Existing data is not converted:\n' +
          'on an empty cluster, stop, reconfigure and start each node; otherwise replace the nodes one at a time\n' +
          '("Replace a node" in cluster/README.md)',
      ),
    ]
  }
  if (isFound === false) {
    return [
      withOutageRole(
        'unchecked',
        wrong(
          'a query did not find a newly written index entry',
          `if a node is down, recovering or rebalancing, try again in ${formatSettleTime(facts.testSettleMs)}; otherwise check error.log on the nodes`,
        ),
      ),
    ]
  }
  if (unqueried === 'no job') {
    const message =
      'cannot determine whether a node is excluded from index queries without MapReduce'
    return [note(message, 'check with: cluster/health.sh')]
  }
  if (unqueried.length > 0) {
    const [serve, wait] =
      unqueried.length === 1 ? ['serves', 'it is waiting'] : ['serve', 'they are waiting']
    return [
      wrong(
        `${formatNames(unqueried)} ${serve} no index queries: ${wait} for a refill, or one was interrupted. Backups fail, and so do queries if another node goes down`,
        unqueried.map((member) => `cluster/refill-node.sh --apply ${member}`).join('\n'),
      ),
    ]
  }
  return [ok('secondary index queries work')]
}
