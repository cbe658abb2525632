/** The merge laws for comments, accounts and the site tables with causal histories. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'

import { authors, type AuthorValue } from '../../../buckets/authors/bucket.ts'
import { withEmail, withGeneration, withPassword } from '../../../buckets/authors/credentials.ts'
import type { Bucket } from '../../../buckets/bucket.ts'
import {
  commentClock,
  comments,
  editText,
  moderate,
  newComment,
  textHash,
} from '../../../buckets/comments/bucket.ts'
import type { CommentValue } from '../../../buckets/comments/schema.ts'
import { nextClock } from '../../../buckets/lattice.ts'
import { writeRetractable } from '../../../buckets/retractable.ts'
import { profiles, type ProfileEntry } from '../../../buckets/sites/profiles.ts'
import { redirects, type RedirectEntry } from '../../../buckets/sites/redirects.ts'
import type { Entry, Table } from '../../../buckets/sites/table.ts'
import { rounds } from '../../support/rounds.ts'

type Write<T> = (value: T, nowMs: number, nonce: string) => T

/** Applies random writes and merges to three replicas, then checks the laws on the results. */
async function checkLaws<T>(
  bucket: Bucket<T>,
  initial: fc.Arbitrary<T>,
  writes: readonly Write<T>[],
): Promise<void> {
  const merge = (a: T, b: T): T => bucket.merge(a, b)
  const replica = fc.constantFrom(0, 1, 2)
  const steps = fc.array(
    fc.tuple(replica, fc.oneof(replica, fc.constantFrom(...writes)), fc.nat(9)),
    { maxLength: 16, size: 'max' },
  )
  const property = fc.property(
    fc.tuple(initial, initial, initial),
    steps,
    ([...replicas], history) => {
      for (const [index, [at, step, nowMs]] of history.entries()) {
        replicas[at] =
          typeof step === 'number'
            ? merge(replicas[at], replicas[step])
            : step(replicas[at], nowMs, String(index))
      }
      const [a, b, c] = replicas
      expect(merge(a, a)).toEqual(a)
      expect(merge(a, b)).toEqual(merge(b, a))
      expect(merge(merge(a, b), c)).toEqual(merge(a, merge(b, c)))
      expect(bucket.parse(bucket.encode(merge(a, b)))).toEqual({
        kind: 'value',
        value: merge(a, b),
      })
    },
  )
  await fc.assert(property, { seed: 1, numRuns: rounds(120, 400) })
}

test('comments obey the merge laws after retries, edits and decisions', async () => {
  const statuses = ['approved', 'pending', 'spam', 'deleted'] as const
  const submitted = fc
    .tuple(fc.nat(5), fc.constantFrom(...statuses))
    .map(([createdAtMs, status]) =>
      newComment(
        { id: 'c', postId: 'p', parent: null, createdAtMs },
        { author: 'Ana', email: '', url: '', body: 'a', clock: createdAtMs + 1 },
        { status, by: 'check' },
      ),
    )
  const after = (value: CommentValue, nowMs: number) => nextClock(nowMs, [commentClock(value)])
  const edit =
    (body: string): Write<CommentValue> =>
    (value, nowMs) =>
      editText(value, { ...value.text, body, clock: after(value, nowMs) })
  const decisions = statuses.map(
    (status): Write<CommentValue> =>
      (value, nowMs, nonce) =>
        moderate(
          value,
          { status, by: 'mo', judged: textHash(value.text), clock: after(value, nowMs) },
          nonce,
        ),
  )
  await checkLaws(comments, submitted, [edit('a'), edit('b'), ...decisions])
})

test('accounts obey the merge laws after changes of role and credentials', async () => {
  const empty = { value: '', clock: 1, by: 'mo' }
  const account: AuthorValue = {
    schema: 1,
    name: 'ana',
    createdAtMs: 0,
    role: { ...empty, value: 'editor' },
    password: empty,
    displayName: empty,
    email: empty,
    url: empty,
  }
  const roles: AuthorValue['role']['value'][] = ['admin', 'none']
  await checkLaws(authors, fc.constant(account), [
    (value, clock, id) => withGeneration(value, { value: id, clock, by: 'ana' }),
    (value, clock, id) => withEmail(value, { value: id, clock, by: 'ana' }, id),
    (value, clock, id) => withPassword(value, { value: id, clock, by: 'ana' }, id),
    (value, clock, id) => withPassword(value, { value: id, clock, by: 'operator' }, id),
    ...roles.map((role): Write<AuthorValue> => (value, clock, id) => ({
      ...value,
      role: writeRetractable(value.role, { value: role, clock, by: 'mo' }, id),
    })),
  ])
})

const emptyTable = { schema: 1, isPartial: true, entries: [] } as const

/** Applies each change to either of two entries, as the store does: by merging the changed entry into the table. */
function checkTableLaws<E extends Entry>(
  bucket: Bucket<Table<E>>,
  changes: readonly ((id: string, old: E | undefined, clock: number, nonce: string) => E)[],
): Promise<void> {
  const writes = changes.flatMap((change) =>
    ['a', 'b'].map((id): Write<Table<E>> => (table, clock, nonce) => {
      const old = table.entries.find((entry) => entry.id === id)
      return bucket.merge(table, { ...emptyTable, entries: [change(id, old, clock, nonce)] })
    }),
  )
  return checkLaws(
    bucket,
    fc.constantFrom<Table<E>>(emptyTable, { schema: 1, entries: [] }),
    writes,
  )
}

test('profiles obey the merge laws after edits, clearing, renames and erasures', async () => {
  const write =
    (field: 'description' | 'renamed', value: string | null) =>
    (id: string, old: ProfileEntry | undefined, clock: number, nonce: string): ProfileEntry => ({
      id,
      erasures: old?.erasures ?? 0,
      of: `author/${id}`,
      [field]: writeRetractable(old?.[field], { value, clock, by: 'mo' }, nonce),
    })
  await checkTableLaws(profiles, [
    ...['One', 'Two', null].map((value) => write('description', value)),
    ...['author/c', 'author/d'].map((value) => write('renamed', value)),
    (id, old) => ({ id, erasures: (old?.erasures ?? 0) + 1 }),
  ])
})

test('redirects obey the merge laws after changes and removals', async () => {
  const rules = ['/one', '/two'].map((to) => ({ from: '/old', to, status: 301 }) as const)
  await checkTableLaws<RedirectEntry>(
    redirects,
    [...rules, null].map((value) => (id, old, clock, nonce) => ({
      id,
      target: writeRetractable(old?.target, { value, clock, by: 'mo' }, nonce),
    })),
  )
})
