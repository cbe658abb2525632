/** A closed account is exported as its username and creation time, so that a restored blog never reuses the name. */

import { z } from 'zod'

import { isAccountName, readRole, type AuthorValue } from '../../../buckets/authors/bucket.ts'
import { withReviewEmails } from '../../../buckets/authors/review-emails.ts'
import { timeMsSchema } from '../../../buckets/bucket.ts'
import { canonicalJson } from '../../../buckets/canonical-json.ts'
import { systemActors } from '../../common/blog/reserved-names.ts'
import { freshId } from '../../common/encoding/ids.ts'
import type { Difference } from '../blog/actions/differences.ts'
import type { ExportRecord, RestoreOutcome } from '../blog/backup-operations.ts'
import type { StoreCore } from '../objects/core.ts'
import { isErasedAccount } from './erased-people.ts'
import { invalidRecord } from './export-records.ts'

/** The part of `AccountSource` that a restore needs. */
export interface StoredAccounts {
  read(name: string): Promise<AuthorValue | undefined>
  create(
    name: string,
    transform: (existing: AuthorValue | undefined, clock: number) => AuthorValue | undefined,
  ): Promise<AuthorValue | undefined>
}

type Options = StoreCore & { readonly accounts: StoredAccounts }
type ClosedAccount = Pick<AuthorValue, 'name' | 'createdAtMs'>

const recordSchema = z.object({ schema: z.literal(1), createdAtMs: timeMsSchema })

export function toClosedAccountRecord({ name, createdAtMs }: ClosedAccount): ExportRecord {
  return { type: 'authors', key: name, json: canonicalJson({ schema: 1, createdAtMs }) }
}

function parseRecord(record: ExportRecord): ClosedAccount {
  const parsed = recordSchema.safeParse(JSON.parse(record.json))
  if (!parsed.success || !isAccountName(record.key))
    throw invalidRecord(record, 'invalid record of a closed account')
  return { name: record.key, createdAtMs: parsed.data.createdAtMs }
}

/**
 * A closed account without a profile or credentials.
 * @param id - a fresh one, so that an existing account that the restore could not see wins the merge.
 */
function toPlaceholder(closed: ClosedAccount, id: string, clock: number): AuthorValue {
  const empty = { value: '', clock, by: systemActors.importer }
  const account: AuthorValue = {
    schema: 1,
    ...closed,
    id,
    role: { ...empty, value: 'none' },
    displayName: empty,
    email: empty,
    url: empty,
    password: empty,
  }
  return withReviewEmails(account, { isOn: true, version: '' }, id)
}

async function isUnusedName(options: Options, name: string): Promise<boolean> {
  return (
    (await options.accounts.read(name)) === undefined && !(await isErasedAccount(options, name))
  )
}

/** Never changes an existing account. */
export const closedAccountRestorer = {
  async restore(options: Options, record: ExportRecord): Promise<RestoreOutcome> {
    const closed = parseRecord(record)
    if (!(await isUnusedName(options, closed.name))) return 'unchanged'
    const id = freshId(options.clock, options.random)
    // defence: restore-reserves-usernames
    const stored = await options.accounts.create(closed.name, (existing, clock) =>
      existing === undefined ? toPlaceholder(closed, id, clock) : undefined,
    )
    return stored?.id === id ? 'created' : 'unchanged'
  },

  async compare(options: Options, record: ExportRecord): Promise<RestoreOutcome> {
    return (await isUnusedName(options, parseRecord(record).name)) ? 'created' : 'unchanged'
  },

  async diff({ accounts }: Options, { key: name }: ExportRecord): Promise<readonly Difference[]> {
    const account = await accounts.read(name)
    return account && readRole(account) !== 'none' ? [{ kind: 'active account', name }] : []
  },
}
