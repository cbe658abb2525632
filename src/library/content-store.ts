/** What `openStore` returns. Each type extends a released one instead of changing it, so that users' implementations compile. */

import type { ContentTypeSchema } from '../../buckets/sites/content-types.ts'
import type { ConflictResolution, MediaFile, RevisionSummary } from '../store/blog/blog.ts'
import type {
  ChangePage,
  ChangeQuery,
  Comment,
  CommentPage,
  Page,
  Paging,
  Post,
  PostChange,
  PostPage,
  PostQuery,
  Store,
  WriteOptions,
} from './store.ts'

export type { ConflictResolution }

export interface ContentStore extends Store {
  readonly posts: Store['posts'] & {
    /**
     * Resolves conflicts in one save. It is safe to repeat, and never makes the post more public.
     *
     * @param base - the version whose conflicts were shown. Saves since then are merged, not overwritten.
     */
    resolve(
      base: Pick<Post, 'id' | 'revision'>,
      resolutions: readonly ConflictResolution[],
      options?: Pick<WriteOptions, 'by'>,
    ): Promise<Post>
    /** Renders a post, a revision or unsaved text. `html` is sanitised, and `excerpt` is plain text. */
    render(
      post: Pick<Post, 'body'> & Pick<PostChange, 'summary' | 'math'>,
    ): Promise<{ readonly html: string; readonly excerpt: string }>
    /** The history of a post, newest first. */
    revisions(id: string, paging?: Paging): Promise<RevisionPage | undefined>
    /** @param revision - an `id` from `revisions`. */
    revision(id: string, revision: string): Promise<PostRevision | undefined>
  }
  readonly comments: Omit<Store['comments'], 'list'> & {
    /** The approved comments on a post, oldest first. `total` counts those on all pages. */
    list(postId: string, paging?: Paging): Promise<CommentPage & { readonly total: number }>
    /** Renders the Markdown subset for comments as sanitised HTML. */
    render(comment: Pick<Comment, 'body'>): Promise<{ readonly html: string }>
  }
  readonly media: {
    /** Stores an image, video, audio file or PDF. Identical content is stored once. */
    upload(
      file: { readonly name: string; readonly bytes: Uint8Array | ArrayBuffer },
      options?: WriteOptions,
    ): Promise<StoredFile>
    /**
     * Newest first.
     * @param query.find - terms that must occur in the file name.
     */
    list(query?: Paging & { readonly find?: string | undefined }): Promise<MediaPage>
    /** Its URLs then return 404, even if posts use it. */
    delete(hash: string, options?: Pick<WriteOptions, 'by'>): Promise<void>
    /** Responds to a request for `/media/*`, which includes resized images. A failure becomes an error response. */
    fetch(request: Request): Promise<Response>
  }
  readonly changes: Store['changes'] & {
    /** Yields each page of the feed that has changes, until the signal aborts or the store is closed. */
    watch(
      query?: ChangeQuery & { readonly signal?: AbortSignal | undefined },
    ): AsyncIterableIterator<ChangePage>
  }
  /** Searches the posts that `posts.list` shows readers, best match first. */
  search(query: Paging & { readonly q: string }): Promise<SearchPage>
}

export interface SiteStore extends ContentStore {
  readonly posts: Omit<ContentStore['posts'], 'list'> & {
    list(query?: FieldQuery): Promise<PostPage>
  }
  readonly contentTypes: {
    list(): Promise<{ readonly contentTypes: readonly ContentType[] }>
    /** Adds or replaces one content type. A null schema removes it. */
    set(
      type: ContentType | { readonly name: string; readonly schema: null },
      options?: Pick<WriteOptions, 'by'>,
    ): Promise<void>
  }
}

/** The bounds of a number or date field. Dates are in ISO 8601. */
type FieldRange = { readonly [Bound in 'gt' | 'gte' | 'lt' | 'lte']?: string | number | undefined }

/** Ranges and the order by a field require a declared `type`. */
export interface FieldQuery extends Omit<PostQuery, 'data' | 'order'> {
  readonly data?:
    | Readonly<Record<string, string | number | boolean | FieldRange | undefined>>
    | undefined
  /** `data.NAME` sorts by a number or date field, and `-data.NAME` in descending order. */
  readonly order?: PostQuery['order'] | `data.${string}` | `-data.${string}`
}

export interface ContentType {
  readonly name: string
  readonly schema: ContentTypeSchema & {
    /** The `kind` of items that the editor creates. `posts.create` does not apply it. */
    readonly 'x-kind'?: 'post' | 'page'
  }
}

export interface RevisionPage extends Pick<Page, 'next'> {
  readonly revisions: readonly Pick<
    RevisionSummary,
    | 'id'
    | 'parents'
    | 'by'
    | 'savedAt'
    | 'title'
    | 'slug'
    | 'changed'
    | 'hasNewData'
    | 'isRelated'
    | 'opened'
    | 'settled'
    | 'with'
  >[]
}

export interface PostRevision
  extends Pick<Post, keyof PostChange>, Pick<RevisionSummary, 'id' | 'parents' | 'by' | 'savedAt'> {
  readonly postId: string
}

export interface StoredFile extends Pick<
  MediaFile,
  'hash' | 'name' | 'contentType' | 'byteLength' | 'width' | 'height' | 'addedAt' | 'by'
> {
  /** The path that `media.fetch` serves, such as `/media/boat-7v3m9g2qf8t4.jpg`. */
  readonly url: string
}

export interface MediaPage extends Page {
  readonly media: readonly StoredFile[]
}

export interface SearchPage extends PostPage {
  /** `snippet` is an HTML excerpt with the matches in `<mark>`. */
  readonly posts: readonly (Post & { readonly snippet: string })[]
  readonly total: number
  /** No post matches every term, so the results match only some. */
  readonly isLoose: boolean
  /** The corrected query, if a term was unknown. */
  readonly meant: string | null
}
