/**
 * Whether the storage backend has secondary indexes, and every member answers queries of them. bitcask has none: it accepts
 * such a put, and no query.
 */

import { StoreError } from '../../kernel/errors.ts'
import type { Random } from '../../kernel/ports.ts'
import type { RiakKv } from '../../riak/riak-kv.ts'
import { enablingSetting } from '../../riak/to-store-error.ts'
import { mapConcurrent } from '../../kernel/async.ts'
import { withProbe, type Subject, askByJob, probeAt, probeContent } from './check.ts'
import { list, ok, wrong, type Findings } from './finding.ts'

export interface IndexFacts {
  readonly asked: number
  /** Types whose buckets cannot be queried. */
  readonly refused: readonly string[]
  /** The line of riak.conf that is missing where queries are switched off. */
  readonly setting?: string | undefined
  /** Whether a query found a new entry; undefined if that was not tried. */
  readonly isFound: boolean | undefined
  /** Members that answer no queries; undefined if the cluster cannot tell. */
  readonly unqueried?: readonly string[] | undefined
}

/** The types that the program queries. Each may have another backend. */
const queried = [
  'posts',
  'comments',
  'indexes',
  'threads',
  'revisions',
  'authors',
  'tokens',
] as const
const typesAtOnce = 5

export async function checkIndexes({ riak, site, random, isThorough }: Subject): Promise<Findings> {
  const answers = await mapConcurrent(queried, typesAtOnce, (type) => query(riak, type, site))
  const off = answers.find((answer) => typeof answer === 'object')
  if (off !== undefined) {
    return judgeIndexes({ asked: answers.length, refused: [], isFound: undefined, ...off })
  }
  const refused = queried.filter((_, at) => answers[at] === 'refused')
  const mayPut = refused.length === 0 && answers[0] === 'answered'
  return judgeIndexes({
    asked: answers.filter((answer) => answer !== 'no type').length,
    refused,
    isFound: mayPut && isThorough ? await isEntryFound(riak, random) : undefined,
    unqueried: mayPut ? await findUnqueried(riak, random) : undefined,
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

async function findUnqueried(riak: RiakKv, random: Random): Promise<readonly string[] | undefined> {
  return (await askByJob(riak, 'unqueried', [probeAt('posts', 'unqueried', random)]))?.map(
    ([member = '']) => member,
  )
}

function isEntryFound(riak: RiakKv, random: Random): Promise<boolean> {
  const at = probeAt('posts', 'index', random)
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

export function judgeIndexes(facts: IndexFacts): Findings {
  const { asked, refused, isFound, setting, unqueried = [] } = facts
  if (asked === 0) return []
  if (setting !== undefined) {
    return [
      wrong(
        'queries of secondary indexes are switched off: listings cannot be verified, rebuilt or swept',
        `${setting} in riak.conf of every node, then restart one after the other`,
      ),
    ]
  }
  if (refused.length > 0) {
    return [
      wrong(
        refused.length === asked
          ? 'the storage backend has no secondary indexes (bitcask or memory?): listings cannot be verified, rebuilt or swept'
          : `the storage backend of ${list(refused)} has no secondary indexes: multi_backend?`,
        'storage_backend = leveled (3.x) or leveldb in riak.conf of every node. A backend does not take over what another\n' +
          'one stored: on an empty cluster stop, change and start each node; else replace one node after the other\n' +
          '(cluster/README.md, replacing a node)',
      ),
    ]
  }
  if (isFound === false) {
    return [
      wrong(
        'an index entry that was just put is not found by a query',
        'if a node is away or has just returned, ask again in five minutes; else look into the log of the nodes (error.log)',
      ),
    ]
  }
  if (unqueried.length > 0) {
    const [answer, wait] =
      unqueried.length === 1 ? ['answers', 'it waits'] : ['answer', 'they wait']
    return [
      wrong(
        `${list(unqueried)} ${answer} no index queries: ${wait} to be filled, or that was interrupted. Backups fail, and so do queries when another node is away`,
        unqueried.map((member) => `cluster/refill-node.sh --apply ${member}`).join('\n'),
      ),
    ]
  }
  return [ok('secondary indexes answer')]
}
