/**
 * Autosaved texts. Readers never see them; they get into the post when the author saves it.
 *
 *     drafts/<site>/<post id>/<author>   DraftValue
 */

import { z } from 'zod'

import { compareText } from '../../src/kernel/text.ts'
import { draftType } from '../bucket-types.ts'
import {
  clockSchema,
  hashSchema,
  jsonCodec,
  timeMsSchema,
  newestFirst,
  type Bucket,
} from '../bucket.ts'
import { canonicalBytes, hashId } from '../canonical-json.ts'
import {
  joinHeads,
  largerJson,
  newestAncestors,
  textSet,
  withUnknown,
  type Lineage,
} from '../lattice.ts'
import {
  defaultFields,
  normaliseFields,
  postFieldsSchema,
  type PostFields,
} from '../post-fields.ts'
import { slugKey } from '../names.ts'

/** Older drafts of a post that are kept for their author, and the bytes of all drafts together. */
const draftAsideMax = 10
export const draftBytesMax = 786_432

/** One autosaved text. `id` is drawn by the browser window, or a hash of the content. */
export interface DraftVersion {
  readonly id: string
  /** Versions of this draft that it replaces, sorted. */
  readonly parents: readonly string[]
  readonly fields: PostFields
  /** Revisions of the post that the author began with, sorted. */
  readonly basedOn: readonly string[]
  readonly clock: number
  readonly savedAtMs: number
  /** It has no text, and stands for versions that were saved or thrown away. */
  readonly isSettled?: true
  /** An older text, which only its author's list of older texts shows. */
  readonly isAside?: true
  /** The state of a shared text that its body was typed on (`WrittenTogether`). */
  readonly mark?: string
}

export interface DraftValue {
  readonly schema: 1
  readonly postId: string
  readonly author: string
  /** Ascending by (clock, id): several where one author typed in two places. */
  readonly heads: readonly DraftVersion[]
  /** The last 50, newest first. */
  readonly ancestors: readonly Lineage[]
  /** Fingerprint → clock of earlier versions, so that a replica that missed many autosaves cannot bring one back. */
  readonly replaced?: Readonly<Record<string, number>>
}

const draftSchema: z.ZodType<DraftValue> = z.looseObject({
  schema: z.literal(1),
  postId: z.string().min(1),
  author: z.string().min(1),
  heads: z
    .array(
      z.looseObject({
        id: hashSchema,
        parents: z.array(hashSchema),
        fields: postFieldsSchema,
        basedOn: z.array(hashSchema),
        clock: clockSchema,
        savedAtMs: timeMsSchema,
        isSettled: z.literal(true).exactOptional(),
        isAside: z.literal(true).exactOptional(),
        mark: z.string().exactOptional(),
      }),
    )
    .min(1),
  ancestors: z.array(
    z.looseObject({ id: hashSchema, parents: z.array(hashSchema), clock: clockSchema }),
  ),
  replaced: z.record(z.string(), clockSchema).exactOptional(),
})

/** Replaced versions that are stored with their parents, and further ones that are stored as fingerprints. */
const ancestorsMax = 50
const fingerprintsMax = 1_000

/** Hashed, because clients choose the ids. */
const fingerprint = (id: string): string => hashId(id).slice(0, 12)

/** Merges autosaved texts as revisions of posts are merged: versions that were replaced are removed. */
export function mergeDrafts(a: DraftValue, b: DraftValue): DraftValue {
  const replaced = { ...a.replaced }
  for (const [key, clock] of Object.entries(b.replaced ?? {}))
    replaced[key] = Math.max(clock, replaced[key] ?? 0)
  const stale = [...a.heads, ...b.heads]
    .map(({ id }) => id)
    .filter((id) => fingerprint(id) in replaced)
  return withUnknown(a, b, {
    schema: 1,
    postId: a.postId >= b.postId ? a.postId : b.postId,
    author: a.author >= b.author ? a.author : b.author,
    ...joinHeads(a, b, joinVersions, new Set(stale)),
    ...((a.replaced ?? b.replaced) && { replaced }),
  })
}

type DraftOf = Pick<DraftValue, 'postId' | 'author'>

interface Now {
  readonly clock: number
  readonly savedAtMs: number
}

/**
 * Adds an autosaved version in the place of those that the same browser window sent before. One that is
 * known, or was replaced already, is not added.
 *
 * @param save.id - drawn by the browser window; absent: the hash of the content.
 * @param save.keeps - replaced versions that are kept among the older texts.
 */
export function autosave(
  of: DraftOf,
  before: DraftValue | undefined,
  save: Now & {
    readonly id?: string | undefined
    readonly replaces: readonly string[]
    readonly keeps?: readonly string[]
    readonly fields: PostFields
    readonly basedOn: readonly string[]
    readonly mark?: string | undefined
  },
): DraftValue {
  const { slug, relations = [] } = save.fields
  const content = {
    parents: textSet(save.replaces),
    fields: {
      ...normaliseFields(save.fields),
      // Keep an empty slug: the address is made when the post is saved, not from the first letters of a title.
      slug: slugKey(slug),
      // As they were typed, also one that is only begun.
      ...(relations.length === 0 ? {} : { relations }),
    },
    basedOn: textSet(save.basedOn),
    ...(save.mark ? { mark: save.mark } : {}),
  }
  const { clock, savedAtMs } = save
  const version = { ...content, id: save.id ?? hashId(content), clock, savedAtMs }
  return join(of, before, version, asides(before, save.keeps ?? [], clock))
}

/** Moves versions to the older texts. */
export function putAside(
  of: DraftOf,
  before: DraftValue | undefined,
  put: Now & { readonly versions: readonly string[] },
): DraftValue {
  return settleDraft(of, before, put, asides(before, put.versions, put.clock))
}

/** Copies of versions for the older texts. Their ids depend on the original, so moving a text twice makes one copy. */
function asides(
  before: DraftValue | undefined,
  ids: readonly string[],
  clock: number,
): readonly DraftVersion[] {
  return (before?.heads ?? [])
    .filter(({ id, isSettled, isAside }) => ids.includes(id) && !isSettled && !isAside)
    .map((head) => {
      return { ...head, id: hashId({ aside: head.id }), parents: [head.id], clock, isAside: true }
    })
}

/** Replaces versions by a head without text, because they were saved or thrown away. */
export function settleDraft(
  of: DraftOf,
  before: DraftValue | undefined,
  settled: Now & { readonly versions: readonly string[] },
  older: readonly DraftVersion[] = [],
): DraftValue {
  const content = { parents: textSet(settled.versions), fields: defaultFields, basedOn: [] }
  const { clock, savedAtMs } = settled
  const id = hashId({ ...content, isSettled: true })
  return join(of, before, { ...content, id, clock, savedAtMs, isSettled: true }, older)
}

/** Unsaved texts, newest first, without older ones. */
export function unsavedTexts(value: DraftValue): readonly DraftVersion[] {
  return value.heads.filter(({ isSettled, isAside }) => !isSettled && !isAside).toReversed()
}

/** Last typed first. */
export function olderTexts(value: DraftValue): readonly DraftVersion[] {
  return value.heads.filter(({ isAside }) => isAside).sort((a, b) => b.savedAtMs - a.savedAtMs)
}

function join(
  of: DraftOf,
  before: DraftValue | undefined,
  version: DraftVersion,
  others: readonly DraftVersion[] = [],
): DraftValue {
  if (before === undefined) return { schema: 1, ...of, heads: [version], ancestors: [] }
  const known = [...before.heads, ...before.ancestors]
  const isKnown = known.some(({ id }) => id === version.id)
  if (isKnown || before.replaced?.[fingerprint(version.id)] !== undefined) return before
  if (known.some(({ parents }) => parents.includes(version.id))) {
    // It was replaced or discarded before it arrived, but it still replaces its own parents.
    const isProven = (id: string): boolean => known.some(({ parents }) => parents.includes(id))
    if (version.parents.every(isProven)) return before
    return mergeDrafts(before, { schema: 1, ...of, heads: [version, ...others], ancestors: [] })
  }
  // Keep only one head without text; it remembers all removed versions.
  const empty = before.heads.filter(({ isSettled }) => isSettled === true).map(({ id }) => id)
  const joined = (gone: readonly string[]): DraftValue => {
    const parents = textSet([...version.parents, ...empty, ...gone])
    const heads = [{ ...version, parents }, ...others]
    return mergeDrafts(before, { schema: 1, ...of, heads, ancestors: [] })
  }
  const all = joined([])
  const gone = tooMany(all).filter((id) => id !== version.id)
  return gone.length === 0 ? all : joined(gone)
}

/** Ids of the oldest older texts that no longer fit; the last one stays, however long it is. */
function tooMany(value: DraftValue): readonly string[] {
  const sizeOf = (versions: readonly DraftVersion[]): number =>
    new TextEncoder().encode(JSON.stringify(versions)).length
  let left = draftBytesMax - sizeOf(unsavedTexts(value))
  return olderTexts(value).flatMap((version, at) => {
    left -= sizeOf([version])
    return at >= draftAsideMax || (at > 0 && left < 0) ? [version.id] : []
  })
}

/** The draft as it is written. */
export function trimmedDraft(value: DraftValue): DraftValue {
  const ancestors = newestAncestors(value.ancestors, ancestorsMax)
  if (ancestors === value.ancestors) return value
  const dropped = value.ancestors
    .filter((ancestor) => !ancestors.includes(ancestor))
    .flatMap(({ id, parents, clock }) =>
      [id, ...parents].map((each) => [fingerprint(each), clock] as const),
    )
  const newest = Object.entries({ ...value.replaced, ...Object.fromEntries(dropped) })
    .sort(([a, aClock], [b, bClock]) => bClock - aClock || compareText(a, b))
    .slice(0, fingerprintsMax)
  return { ...value, ancestors, replaced: Object.fromEntries(newest) }
}

function joinVersions(a: DraftVersion, b: DraftVersion): DraftVersion {
  return withUnknown<DraftVersion>(a, b, {
    ...largerJson(contentOf(a), contentOf(b)),
    clock: Math.min(a.clock, b.clock),
    savedAtMs: Math.min(a.savedAtMs, b.savedAtMs),
  })
}

function contentOf(version: DraftVersion): Omit<DraftVersion, 'clock' | 'savedAtMs'> {
  const { id, parents, fields, basedOn } = version
  return { id, parents, fields, basedOn }
}

/** Index of an author's unsaved texts, last typed first. */
export const writerField = 'writer_bin'

/** @param author - as in the key. */
export function writerShelf(author: string): string {
  return encodeURIComponent(author)
}

export const drafts: Bucket<DraftValue> = {
  ...draftType,
  ...jsonCodec(
    'draft',
    draftSchema.transform((value) => mergeDrafts(value, value)),
  ),
  encode: (value) => canonicalBytes(trimmedDraft(value)),
  merge: mergeDrafts,
  tombstone: 'deletion',
  indexes: (value) => {
    const [newest] = unsavedTexts(value)
    if (newest === undefined) return []
    const term = newestFirst(writerShelf(value.author), newest.savedAtMs, value.postId)
    return [{ field: writerField, value: term }]
  },
}
