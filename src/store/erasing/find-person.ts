/**
 * Finds a person's accounts, comments, autosaves and posts.
 *
 * A person is identified by hashes of their email addresses and account names, because an erasure can be resumed after
 * the originals are gone. Email addresses are not indexed, so every comment is read.
 */

import { accountName, type AuthorValue } from '../../../buckets/authors/bucket.ts'
import { validEmail } from '../../../buckets/authors/credentials.ts'
import { comments as commentBucket } from '../../../buckets/comments/bucket.ts'
import { posts as postBucket, adminListField } from '../../../buckets/posts/bucket.ts'
import { findDeletingAccount } from '../../../buckets/registry/lookup.ts'
import { hashEmail } from '../../../buckets/subscribers/reader.ts'
import { mapPaced, unpaced, type Pace } from '../../common/background-pace.ts'
import { ignoreStoreError } from '../../common/errors.ts'
import { pageKeys, pageEntries } from '../../riak/index-pages.ts'
import type { AccountSource } from '../accounts/account-source.ts'
import type { Lists } from '../listings/lists.ts'
import type { StoreCore } from '../objects/core.ts'
import { reachableCommentKeys, type Lookups } from './lookups.ts'

export interface PersonOptions extends StoreCore, Lists {
  readonly accountSource: AccountSource
}

export type NameFilter = (name: string) => boolean

export const isEmail = (text: string): boolean => text.includes('@')

/** @param entered - an email address or an account name. */
export function hashIdentity(entered: string): string {
  return hashEmail(isEmail(entered) ? entered.trim() : accountName(entered))
}

export function accountIdentities(account: AuthorValue): readonly string[] {
  return [account.name, validEmail(account)].filter((text) => text !== '').map(hashIdentity)
}

/** All accounts. During an outage, those of `fallbackNames` that are reachable. */
export async function findAccounts(
  { accountSource }: PersonOptions,
  lookups: Lookups,
  fallbackNames: readonly string[],
): Promise<readonly AuthorValue[]> {
  const all = await lookups.attempt(async () => {
    const found: AuthorValue[] = []
    for await (const page of accountSource.all()) found.push(...page)
    return found
  })
  const read = (name: string) => accountSource.read(name).catch(ignoreStoreError)
  return (
    all ?? (await Promise.all(fallbackNames.map(read))).filter((account) => account !== undefined)
  )
}

/**
 * @param person.id - the erasure id. Comments written with knowledge of the erasure are excluded. @returns comment
 *   keys.
 */
export async function findComments(
  options: PersonOptions,
  lookups: Lookups,
  { identities, id = '' }: { readonly identities: readonly string[]; readonly id?: string },
  pace: Pace = unpaced,
): Promise<readonly string[]> {
  if (identities.length === 0) return []
  const found = new Set<string>()
  const check = async (key: string): Promise<void> => {
    const value = (await options.objects.readSource(commentBucket, key, 'edit'))?.value
    if (value === undefined || value.seenErasures?.includes(id) === true) return
    if (identities.includes(hashEmail(value.text.email))) found.add(key)
  }
  const bucket = { type: commentBucket.type, bucket: options.site }
  await lookups.attempt(async () => {
    for await (const keys of pageKeys(options.riak, bucket)) await mapPaced(pace, keys, check)
  })
  if (lookups.failure !== undefined) {
    await mapPaced(pace, await reachableCommentKeys(options), (key) =>
      check(key).catch(ignoreStoreError),
    )
  }
  return [...found]
}

/** The keys of one bucket type that are deleted with the person's accounts. */
export async function findAccountKeys(
  { riak, site }: StoreCore,
  type: string,
  belongsToPerson: NameFilter,
): Promise<readonly string[]> {
  const found: string[] = []
  for await (const keys of pageKeys(riak, { type, bucket: site })) {
    for (const key of keys) {
      const account = findDeletingAccount({ type, key })
      if (account !== undefined && belongsToPerson(account)) found.push(key)
    }
  }
  return found
}

/** Ids of the posts that they created, or that have their account name as the author. */
export async function findPosts(
  { riak, site }: StoreCore,
  belongsToPerson: NameFilter,
): Promise<readonly string[]> {
  const found = new Set<string>()
  const query = {
    type: postBucket.type,
    bucket: site,
    field: adminListField,
    from: 'by/',
    to: 'by0',
  }
  for await (const entries of pageEntries(riak, { ...query, returnTerms: true })) {
    // Terms are `by/<writerKey>/…`, and the `writerKey` of an account name is that name.
    for (const { key, term } of entries)
      if (belongsToPerson(term?.split('/')[1] ?? '')) found.add(key)
  }
  return [...found]
}
