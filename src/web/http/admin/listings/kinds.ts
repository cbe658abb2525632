/** What differs between the pages for tags and those for authors. */

import { splitByline, tagKey, toAuthorKey } from '../../../../../buckets/names.ts'
import { ignoreStoreError } from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import { Issues } from '../../../../common/validation/input-issues.ts'
import { renameAuthor } from '../../../../store/blog/actions/rename-author.ts'
import type { TagCount } from '../../../../store/blog/blog.ts'
import { checkAuthors } from '../../../../store/blog/input/post-input.ts'
import type { AdminContext, AdminFormContext } from '../common/admin-page.tsx'
import { authorsPath, tagsPath } from '../common/paths.ts'
import { renameFromForm, sealRename, verifyOutcome } from '../editor/bulk-actions.tsx'

export interface ListingKind {
  /** The parameter that holds a key, and the prefix of a profile's name. */
  readonly name: 'tag' | 'author'
  /** Names the menu entry and the messages. */
  readonly plural: 'tags' | 'authors'
  readonly path: string
  readonly toKey: (name: string) => string
  readonly list: (context: AdminContext) => Promise<readonly TagCount[]>
  /** @throws InvalidInputError for the field `rename`. */
  readonly checkName: (text: string) => string
  readonly rename: typeof renameFromForm
}

export const tags: ListingKind = {
  name: 'tag',
  plural: 'tags',
  path: tagsPath,
  toKey: tagKey,
  list: ({ web }) => web.blog.listings.tags(),
  checkName(text) {
    const issues = new Issues()
    const name = issues.line('rename', text, { charsMax: limits.tagCharsMax, isRequired: true })
    issues.throwIfAny()
    return name
  },
  rename: renameFromForm,
}

/** The authors of public posts, followed by those who appear only in the latest other posts. */
async function listAuthors({ web, signedIn }: AdminContext): Promise<readonly TagCount[]> {
  const query = { limit: limits.adminPagePosts, viewer: signedIn.name }
  const [{ authors }, ...pages] = await Promise.all([
    web.blog.listings.authors(),
    ...(['draft', 'scheduled', 'unlisted'] as const).map((statusFilter) =>
      web.blog.adminPosts.page({ ...query, statusFilter }).catch(ignoreStoreError),
    ),
  ])
  const rows = new Map(authors.map(({ slug, ...row }) => [slug, { tag: slug, ...row }]))
  for (const { author } of pages.flatMap((page) => page?.posts ?? []))
    for (const { slug, name } of splitByline(author))
      if (!rows.has(slug)) rows.set(slug, { tag: slug, name, count: 0 })
  return [...rows.values()]
}

export const authors: ListingKind = {
  name: 'author',
  plural: 'authors',
  path: authorsPath,
  toKey: toAuthorKey,
  list: listAuthors,
  checkName: (text) => splitByline(checkAuthors([text], 'rename'))[0]?.name ?? '',
  async rename(context: AdminFormContext, author, name) {
    const { web, signedIn, field } = context
    const begun = field('merge') === name ? verifyOutcome(context, field('begun')) : undefined
    const request = { author, by: signedIn.name, cursor: begun?.cursor }
    const { changed, failed, cursor } = await renameAuthor(web, request, name)
    // After a failure it starts over, so that no post is passed.
    const position = { isMore: cursor !== undefined, cursor: failed > 0 ? undefined : cursor }
    return sealRename(context, { changed, failed, undo: [], ...position })
  },
}

export const findName = (rows: readonly TagCount[], key: string): string | undefined =>
  rows.find(({ tag }) => tag === key)?.name

/** A form has its key in a field, because the page that resubmits it after an outage drops the query. */
export const readKey = (kind: ListingKind, context: AdminContext | AdminFormContext): string =>
  kind.toKey(
    ('form' in context && context.field(kind.name)) || (context.c.req.query(kind.name) ?? ''),
  )
