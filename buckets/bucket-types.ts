/** The bucket types that Ringpost needs on the cluster, with the reason for each property. */

import type { BucketType, BucketTypeProps } from './bucket.ts'

const props: BucketTypeProps = {
  // A value survives one failed disk while another node is down.
  n_val: 3,
  // Riak keeps concurrent writes as siblings until we merge them.
  allow_mult: true,
  // Dotted version vectors prevent stale writes from causing a sibling explosion.
  dvv_enabled: true,
  // A wall clock must never choose which write is lost.
  last_write_wins: false,
  // A missing replica counts towards the quorum. Reads that need certainty override this.
  notfound_ok: true,
  // Wait for a replica that has the value instead of giving up after two "not found" responses.
  basic_quorum: false,
}

/**
 * Source data cannot be rebuilt, so it is synced to disk before Riak acknowledges a write. Otherwise a power failure on
 * all nodes would lose acknowledged writes. Listings, threads and counters are not synced: the sweeper rebuilds the
 * last hour's derived data, and each save writes ten such objects.
 */
const sourceProps: BucketTypeProps = { ...props, sync_on_write: 'all' }

/** A post is a set of heads. Two concurrent saves produce two heads. */
export const postType: BucketType = { type: 'posts', props: sourceProps }
export const revisionType: BucketType = { type: 'revisions', props: sourceProps }
/** An author may edit in two tabs. Both autosaves are kept until one replaces the other. */
export const draftType: BucketType = { type: 'drafts', props: sourceProps }
/** The text and the moderation decision are separate registers, so concurrent changes to them both survive. */
export const commentType: BucketType = { type: 'comments', props: sourceProps }
/** Two posts may claim a slug concurrently. Both claims are kept, and a deterministic rule picks the owner. */
export const slugType: BucketType = { type: 'slugs', props: sourceProps }
/** Servers add comments concurrently. A thread is the union of their entries. */
export const threadType: BucketType = { type: 'threads', props }
/** Servers index posts concurrently. A listing is the union of their entries. */
export const indexType: BucketType = { type: 'indexes', props }
/** Media is content-addressed, so siblings differ only in metadata such as file names. */
export const mediaType: BucketType = { type: 'media', props: sourceProps }
/** The role and the password are separate registers, so concurrent changes to them both survive. */
export const authorType: BucketType = { type: 'authors', props: sourceProps }
/** A revocation must win over a concurrent write, regardless of clocks. */
export const tokenType: BucketType = { type: 'tokens', props: sourceProps }
/** Each setting is a separate register. */
export const siteType: BucketType = { type: 'sites', props: sourceProps }
/** Riak's counter data type, which servers can increment concurrently without reading it first. */
export const counterType: BucketType = {
  type: 'counters',
  props: { n_val: 3, allow_mult: true, datatype: 'counter' },
}
/** Siblings hold the same corrupt bytes. The earliest quarantine time is kept. */
export const quarantineType: BucketType = { type: 'quarantine', props: sourceProps }

export const bucketTypes: readonly BucketType[] = [
  postType,
  revisionType,
  draftType,
  commentType,
  slugType,
  threadType,
  indexType,
  mediaType,
  authorType,
  tokenType,
  siteType,
  counterType,
  quarantineType,
]

/** The JSON argument of `riak-admin bucket-type create TYPE '{"props":{…}}'` for each type. */
export function bucketTypesForRiakAdmin(): readonly {
  readonly type: string
  readonly json: string
}[] {
  return bucketTypes.map(({ type, props }) => ({ type, json: JSON.stringify({ props }) }))
}
