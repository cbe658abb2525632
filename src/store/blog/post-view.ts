/** A post as it is read, and as it is written: a part of `Blog` (`blog.ts`). */

import type { PostRow } from '../../../buckets/indexes/bucket.ts'
import type { PostFields, Publication } from '../../../buckets/post-fields.ts'
import type { OpenConflict } from '../../../buckets/posts/schema.ts'
import type { Kind } from '../../../buckets/sites/content-types.ts'
import type { Relation } from '../../../buckets/relations.ts'

export interface Home {
  /** Address of the post there. */
  readonly url: string
  /** Address of that site, without a slash at its end. */
  readonly site: string
  /** Id and revision of the post there. */
  readonly id: string
  readonly revision: string
  /** How its fields are shown where this site has no such kind. */
  readonly kind?: Kind
}

/** A post as pages and the API show it: its latest revisions, merged. */
export interface PostView extends PostFields, Publication {
  readonly id: string
  /** The slug at which the post is found: another than was asked for, where that was taken. */
  readonly slug: string
  /** The account that saved it first, and owns it. Absent: not known. */
  readonly startedBy?: string
  /** When its readers last saw it change; those of an imported post, at its old place. */
  readonly updatedAt: string
  /** When it was last saved here. */
  readonly savedAt: string
  /** The latest addresses that it had before; absent: none. */
  readonly formerSlugs?: readonly string[]
  /** Where the post is at home in another site; only the view for readers has it. */
  readonly home?: Home
  /** Ids of the latest revisions whose text this is, sorted, joined by `.`; a pending post has one. */
  readonly revision: string
  readonly conflicts: readonly OpenConflict[]
  /** Two saves could not be merged yet, because an older revision cannot be read: only the later one is shown. */
  readonly isPending: boolean
  /** The reader's own last save has not reached all replicas yet: others may still see an older text. */
  readonly isSpreading?: true
}

/** A post in a listing, without its body. */
export interface PostEntry extends Omit<PostRow, 'relations'> {
  readonly id: string
  readonly revision: string
}

/** Absent fields get their defaults at creation, are reset by PUT, and are kept by PATCH. */
export type PostInput = Partial<PostFields>

/* Posts that are related to something. */

/** A public post, with what it says of the target that was asked about. */
export interface RelatedEntry extends PostEntry {
  readonly relations: readonly Relation[]
}

export interface RelatedPosts {
  readonly translations: readonly RelatedEntry[]
  /** The parts of a series, in their order; the first 100. */
  readonly parts: readonly RelatedEntry[]
  /** Posts that mention, cite or answer it, and so on, the newest first. */
  readonly others: readonly RelatedEntry[]
  /** How many others there are. */
  readonly total: number
}

/**
 * The direction that is derived: who says something of a target. Targets are written as in a relation, `post:hello`; several
 * are names of the same. The number of reads does not depend on the number of posts.
 */
export interface Relations {
  /** Targets under which a post is named: its address, that of its id, and former ones that still lead to it. */
  namesOf(post: Pick<PostView, 'id' | 'slug'> & Partial<PostView>): Promise<readonly string[]>
  /** @param limit - how many `others` are returned. */
  to(targets: readonly string[], limit: number): Promise<RelatedPosts>
  /** The parts of a series before and after one. @param targets - the series. */
  beside(
    targets: readonly string[],
    part: Pick<PostView, 'id' | 'publishedAt'> & { readonly relations: readonly Relation[] },
  ): Promise<{ readonly before?: RelatedEntry; readonly after?: RelatedEntry }>
  /** All of them in pages: parts and translations first. */
  page(
    target: string,
    at: { readonly limit: number; readonly cursor?: string | undefined },
  ): Promise<{ readonly entries: readonly RelatedEntry[]; readonly next: string | null }>
}
