/** Notes on items that an import leaves different from their source, with the way to restore each. */

import type { Difference } from '../../../store/blog/actions/differences.ts'
import { doubtfulPosts, type Note } from '../text/notes.ts'

const notes: Readonly<Record<Difference['kind'], readonly [kind: string, advice: string]>> = {
  'deleted post': [
    'posts that stay deleted',
    'to restore it, open it under “Deleted” at /admin/posts and choose “Restore as draft”',
  ],
  'unpublished post': ['posts that stay unpublished', 'publish it from “Drafts” at /admin/posts'],
  'published post': [
    'posts that stay published, unlike in the source',
    'unpublish it at /admin/posts',
  ],
  'edited post': [
    'posts that keep edits made in this blog',
    'restore the imported revision under “History” in the editor',
  ],
  'discarded changes': [
    'unsaved changes that stay discarded',
    'look for their snapshot under “History” in the editor',
  ],
  'deleted comment': [
    'comments that stay deleted',
    'restore it under “Deleted” at /admin/comments',
  ],
  'unpublished comment': ['comments that stay unapproved', 'approve it at /admin/comments'],
  'published comment': [
    'comments that stay approved, unlike in the source',
    'moderate it at /admin/comments',
  ],
  'edited comment': ['comments that differ from the source', 'the version in this blog was kept'],
  'deleted file': ['files that stay deleted', 'to restore it, upload it at /admin/media'],
  'active account': [
    'accounts that stay active, unlike in the source',
    'it owns the posts of that username; if it is another person’s, deactivate it at /admin/people',
  ],
  'changed setting': ['settings that keep this blog’s value', 'change it in the admin'],
  'cancelled subscription': ['subscriptions that stay cancelled', 'the reader can subscribe again'],
  'changed subscription': [
    'subscriptions that differ from the source',
    'the later choice was kept',
  ],
  'erased item': ['items that stay erased', 'an erasure cannot be undone'],
}

/** Kinds of notes about what readers can see, which the report lists first. */
export const visibilityKinds = {
  stillPublic: 'skipped files that an earlier import published',
  unchecked: 'skipped files that an earlier import may have published',
  unpublished: 'published posts that become drafts',
  doubtfulUpdated: 'posts that are still public, and show changes from a doubtful source',
  doubtfulPublic: 'posts that are still public and unchanged, although their source is doubtful',
  doubtfulDraft: doubtfulPosts as string,
} as const

export const movedKind = 'moved files'

export const conflictKind = 'edit conflicts to review'

export const shiftedDayKind = 'posts whose day differs from the source’s'

export const differenceKinds: readonly string[] = [
  ...Object.values(notes).map(([kind]) => kind),
  shiftedDayKind,
]

export function describeDifference(origin: string, difference: Difference): Note {
  const [kind, advice] = notes[difference.kind]
  const { name } = difference
  return { kind, text: origin.startsWith(`${name} `) ? advice : `${name}: ${advice}` }
}
