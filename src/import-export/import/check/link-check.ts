/** Collects the local links of imported posts, and resolves them once all posts are known. */

import { parseMediaId } from '../../../../buckets/media/urls.ts'
import { ignoreStoreError } from '../../../common/errors.ts'
import { toLocalPath } from '../../../content/syntax/render-result.ts'
import { decodeUri, unique } from '../../../common/encoding/text.ts'
import type { PostLocator } from '../../../store/blog/blog.ts'
import { missingFiles, type SourcePost } from '../source/import-source.ts'
import { findings, type Note } from '../text/notes.ts'
import { postPath } from '../text/slugs.ts'
import type { CheckedPost } from './content-check.ts'

/**
 * Whether the blog serves a decoded path.
 * @param isImported - finds the posts of this run.
 * @throws StoreError
 */
export type IsServed = (
  path: string,
  isImported: (locator: PostLocator) => boolean,
) => Promise<boolean>

const toKey = (locator: PostLocator): string =>
  'slug' in locator ? locator.slug : `/${locator.alias}`

export class LinkCheck {
  readonly #imported = new Set<string>()
  readonly #drafts = new Set<string>()
  /** What to report if a path is not served. */
  readonly #pending = new Map<string, [origin: string, note: Note][]>()

  /** @param alias - the path of an old feed that redirects. */
  addFeed(alias: string): void {
    this.#imported.add(toKey({ alias }))
  }

  /** @param post - includes the notes from its conversion, which may have reported a link already. */
  add(post: SourcePost, { links, media }: CheckedPost['content']): void {
    const { origin, slug, aliases, notes } = post
    // `structuredClone` copies a substring, which would otherwise keep its whole post in memory.
    const keys = post.status === 'published' ? this.#imported : this.#drafts
    for (const key of [toKey({ slug }), ...aliases.map((alias) => toKey({ alias }))])
      keys.add(structuredClone(key))
    const reported = new Set(
      notes.map(({ text }) => decodeUri(text.replace(/ (?:is|matches) .*|: .*/, ''))),
    )
    const files = new Set(media)
    for (const href of unique([...media, ...links])) {
      const path = toLocalPath(href, postPath(post.kind, slug))
      if (path === undefined || parseMediaId(path) !== undefined) continue
      const url = decodeUri(href)
      if (reported.has(url)) continue
      const note = files.has(href)
        ? { kind: missingFiles.absent, text: `${url.slice(0, 200)} was not found in the import` }
        : { kind: findings.links, text: url.slice(0, 200) }
      const uses = this.#pending.get(path) ?? []
      if (uses.push(structuredClone([origin, note])) === 1)
        this.#pending.set(structuredClone(path), uses)
    }
  }

  /** Reports the broken links. One that cannot be resolved because the store fails is not reported. */
  async resolve(isServed: IsServed, report: (origin: string, note: Note) => void): Promise<void> {
    const isImported = (locator: PostLocator): boolean => this.#imported.has(toKey(locator))
    const isDraft = (locator: PostLocator): boolean => this.#drafts.has(toKey(locator))
    for (const [path, uses] of this.#pending) {
      if ((await isServed(path, isImported).catch(ignoreStoreError)) !== false) continue
      const cause = (await isServed(path, isDraft).catch(ignoreStoreError)) ? ' is a draft' : ''
      for (const [origin, note] of uses) report(origin, { ...note, text: note.text + cause })
    }
  }
}
