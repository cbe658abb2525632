/**
 * Hashes of what an imported post does not store: its file's text, names and place on disk, and that its date was
 * guessed. They find the few posts that a new file is compared with, and recognise the file of an erased post.
 *
 * A catalog entry costs much more than its bytes, so one record of the import log holds the facts of many posts:
 *
 *     <post id> <hash> <hash> …,<post id> <hash> …
 */

import { hash } from 'node:crypto'
import { readdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'

import type { PostFields } from '../../../../buckets/posts/fields/post-fields.ts'
import { toBatches } from '../../../common/concurrency/async.ts'
import { derivedId } from '../../../common/encoding/ids.ts'
import type { FileRecord } from '../../../store/blog/blog.ts'
import type { SourcePost } from '../source/import-source.ts'
import type { Candidate } from './post-identity.ts'

/** About 8 kB. */
const postsPerRecord = 50
/** The number of posts that one file is compared with, by its text and again by its names. */
const comparisonsMax = 10

const toHash = (fact: string): string => hash('sha256', fact, 'base64url').slice(0, 11)

type Named = Pick<SourcePost, 'title' | 'slug' | 'statedIds'>

const guessFact = (date: string | null): string => `guessed date ${date ?? ''}`
const dateFact = ({ publishedAt }: Pick<PostFields, 'publishedAt'>): string => `date ${publishedAt}`
const idFact = (id: string): string => `stated id ${id}`
const titleFact = ({ title }: Named): string => `title ${title.toLowerCase()}`
export const textFact = ({ textHash = '' }: SourcePost): string => `text ${textHash}`
export const nameFacts = (post: Named): readonly string[] => [
  titleFact(post),
  `slug ${post.slug}`,
  ...(post.statedIds ?? []).map(idFact),
]

/** The folder and those above it, nearest first. */
export const listFolders = (folder: string): readonly string[] =>
  folder === dirname(folder) ? [folder] : [folder, ...listFolders(dirname(folder))]

const hashFolders = (folder: string): readonly string[] =>
  listFolders(folder).map((each) => toHash(`folder ${each}`))

export class FileFacts {
  /** The absolute path of the imported folder. */
  readonly #root: string | undefined
  /** Each post's hashes, separated by spaces. */
  readonly #hashes = new Map<string, string>()
  /** The ids of records with a single fact, as 0.7.0 wrote them. */
  readonly #single = new Set<string>()
  readonly #folders = new Map<string, Promise<ReadonlyMap<string, string>>>()
  readonly #folderHashes = new Map<string, readonly string[]>()
  readonly unsaved: string[] = []

  constructor(root: string | undefined) {
    this.#root = root
  }

  load(records: Iterable<FileRecord>): void {
    for (const { id, postId, source } of records) {
      if (postId !== '') this.#single.add(id)
      else for (const line of source.split(',')) this.#add(line)
    }
  }

  #add(line: string): void {
    const id = line.slice(0, line.indexOf(' '))
    this.#hashes.set(id, (this.#hashes.get(id) ?? '') + line.slice(id.length))
  }

  toRecords(): readonly Omit<FileRecord, 'atMs'>[] {
    const sources = [...toBatches(this.unsaved, postsPerRecord)].map((lines) => lines.join(','))
    return sources.map((source) => ({ id: derivedId(source), postId: '', source }))
  }

  #note(id: string, facts: readonly string[], hashes: readonly string[] = []): void {
    const fresh = [...facts.map(toHash), ...hashes].filter(
      (each) => !this.#hashes.get(id)?.includes(each),
    )
    if (fresh.length === 0) return
    const line = [id, ...fresh].join(' ')
    this.#add(line)
    this.unsaved.push(line)
  }

  /** @param date - as the post has it. */
  noteFile(id: string, post: SourcePost, date: string | null): void {
    if (post.textHash === undefined) return
    const path = this.#root && post.localKey && join(this.#root, post.localKey)
    const dated = post.dateSource === 'mtime' ? guessFact(date) : dateFact(post)
    const facts = [textFact(post), ...nameFacts(post), dated, ...(path ? [`file ${path}`] : [])]
    const folders = path ? this.#folderHashes.getOrInsertComputed(dirname(path), hashFolders) : []
    this.#note(id, facts, folders)
  }

  /** For a post whose file is unknown, as after a restore. @param fields - undefined unless it was imported. */
  notePost(id: string, fields: PostFields | undefined): void {
    this.#note(id, fields ? [...nameFacts(fields), dateFact(fields)] : ['no file'])
  }

  isKnown(id: string): boolean {
    return this.#hashes.has(id)
  }

  has(id: string, fact: string): boolean {
    return this.#hashes.get(id)?.includes(toHash(fact)) === true
  }

  /** Whether the post was ever imported with the file's title and text. */
  hasContent(id: string, post: SourcePost | undefined): boolean {
    return post !== undefined && this.has(id, titleFact(post)) && this.has(id, textFact(post))
  }

  /** Like `hasContent`, as proof of a move. Images without a text also need the date: many folders have a `cover.jpg`. */
  isExact(id: string, post: SourcePost): boolean {
    const isTelling = post.body.trim() !== '' || (!!post.textHash && this.has(id, dateFact(post)))
    return isTelling && this.hasContent(id, post)
  }

  read(
    id: string,
    { statedIds = [] }: SourcePost,
    date: string | null,
  ): Pick<Candidate, 'isDateGuessed' | 'hasStatedId'> {
    const has = (fact: string): boolean =>
      this.has(id, fact) || this.#single.has(derivedId('import', 'fact', id, fact))
    return { isDateGuessed: has(guessFact(date)), hasStatedId: statedIds.map(idFact).some(has) }
  }

  /** @returns a function that finds a few of these posts: those with a `required` fact that share most with a file. */
  index(
    ids: ReadonlySet<string>,
  ): (post: SourcePost, required: readonly string[]) => readonly string[] {
    const byHash = new Map<string, string[]>()
    for (const [id, hashes] of [...this.#hashes].toReversed())
      if (ids.has(id))
        for (const each of new Set(hashes.split(' '))) byHash.getOrInsert(each, []).push(id)
    return (post, required) => {
      const facts = [textFact(post), ...nameFacts(post), dateFact(post)]
      const found = facts.flatMap((fact) => {
        const sharing = byHash.get(toHash(fact)) ?? []
        const first = sharing.slice(0, comparisonsMax)
        // Equal files start at different posts, so that each finds one.
        sharing.push(...sharing.splice(0, 1))
        return first
      })
      return [...new Set(found)]
        .map((id) => ({ id, shared: facts.filter((fact) => this.has(id, fact)) }))
        .filter(({ shared }) => shared.some((fact) => required.includes(fact)))
        .sort((a, b) => b.shared.length - a.shared.length)
        .slice(0, comparisonsMax)
        .map(({ id }) => id)
    }
  }

  /**
   * Finds a post's file that is still on disk, although this import does not include it. The search starts at the
   * nearest folder that has held both, and enters only folders that have held the post's file.
   */
  async findElsewhere(
    id: string,
    isIncluded: (path: string) => boolean,
  ): Promise<string | undefined> {
    const folders = this.#root === undefined ? [] : listFolders(this.#root)
    const queue = folders.filter((folder) => this.has(id, `folder ${folder}`)).slice(0, 1)
    for (const folder of queue) {
      const paths = await this.#folders.getOrInsertComputed(folder, hashEntries)
      for (const path of this.#hashes
        .get(id)
        ?.split(' ')
        .flatMap((each) => paths.get(each) ?? []) ?? []) {
        if (!this.has(id, `file ${path}`)) queue.push(path)
        else if (!isIncluded(path)) return path
      }
    }
    return undefined
  }
}

/** A folder's entries, by their hashes as a file and as a folder. */
async function hashEntries(folder: string): Promise<ReadonlyMap<string, string>> {
  const paths = (await readdir(folder).catch(() => [])).map((name) => join(folder, name))
  return new Map(
    paths.flatMap((path) => ['file', 'folder'].map((kind) => [toHash(`${kind} ${path}`), path])),
  )
}
