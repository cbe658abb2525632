/** What clients have seen of one post and written to it, and the resulting constraints on its final state. */

import type { Actor } from '../clients/actor.ts'
import { conflictsSchema, postSchema, type Post, type PostFields } from '../clients/api.ts'
import type { HeaderMap, HttpResponse } from '../clients/client.ts'
import { describePresence, type Observer } from '../clients/observer.ts'
import { History, type Write } from '../model/history.ts'
import type { Report } from '../model/report.ts'
import { findMarkers, TextModel } from '../model/text.ts'
import type { Server } from '../world/system.ts'
import type { CausalClock } from '../world/causality.ts'

type FieldAspect = 'post is public' | 'post is listed' | 'post accepts comments'
export type Aspect = FieldAspect | 'post exists'

export type Visibility = Pick<PostFields, 'status' | 'unlisted' | 'commentsClosed'>

export const aspects: readonly (readonly [FieldAspect, (post: Visibility) => boolean])[] = [
  ['post is public', ({ status }) => status === 'published'],
  ['post is listed', ({ unlisted }) => !unlisted],
  ['post accepts comments', ({ commentsClosed }) => !commentsClosed],
]

/** The post as one response showed it. */
export interface Version {
  readonly post: Post
  readonly clock: CausalClock
  readonly server: Server
}

const fullText = ({ title, body, data, relations }: PostFields): string =>
  `${title}\n${body}\n${JSON.stringify([data, relations])}`

export class PostModel {
  readonly id: string
  readonly name: string
  readonly history: History<Aspect> = new History()
  readonly text: TextModel = new TextModel()
  readonly versions: Version[] = []
  /** By base and content: the product cannot tell two identical saves from a retry. */
  readonly #saves = new Map<string, Write<Aspect>>()
  /** For saves of a hidden post: the retractions that may be hiding it. */
  readonly #hiddenBy = new Map<Write, readonly Write<Aspect>[]>()

  constructor(id: string, name: string) {
    this.id = id
    this.name = name
  }

  observe(server: Server, response: HttpResponse): Version {
    const clock = this.history.withBases(response.clock)
    const version = { post: response.parse(postSchema), clock, server }
    this.versions.push(version)
    return version
  }

  /** Usually the latest version, from the actor's server or from any; otherwise a stale one. */
  chooseBase({ choose, server }: Actor): Version {
    const local = this.versions.filter((version) => version.server === server)
    const candidates = choose.oneIn(2) && local.length > 0 ? local : this.versions
    return choose.one(candidates.slice(-choose.one([1, 1, 1, 1, 3, 3, 10])))
  }

  recordSave(label: string, base: Version, change: Partial<PostFields>): Write<Aspect> {
    const before = base.post
    const after = { ...base.post, ...change }
    const key = JSON.stringify(after)
    const known = this.#saves.get(key)
    if (known !== undefined) return known
    const lost = (from: PostFields, to: PostFields): Aspect[] =>
      aspects.filter(([, holds]) => holds(from) && !holds(to)).map(([aspect]) => aspect)
    const retracts = lost(before, after)
    if (before.status === 'draft' && after.status === 'deleted') retracts.push('post is public')
    const write = this.history.add(label, {
      base: base.clock,
      retracts,
      restores: lost(after, before),
    })
    this.#saves.set(key, write)
    this.text.edit(write, fullText(before), fullText(after))
    if (after.status !== 'published') {
      const knownRetractions = this.history
        .retractions('post is public')
        .filter((each) => write.mayHaveSeen(each))
      this.#hiddenBy.set(write, retracts.includes('post is public') ? [write] : knownRetractions)
    }
    return write
  }

  /** A PUT states every field. If its base is unreadable, a retracted value counts as a new retraction. */
  recordPut(label: string, fields: PostFields): void {
    const retracts = aspects.filter(([, holds]) => !holds(fields)).map(([aspect]) => aspect)
    this.history.add(label, { retracts })
  }

  /**
   * Holds at all times, also during faults.
   * @param content - of a response to an anonymous reader.
   */
  checkPrivacy(report: Report, content: string): void {
    for (const word of findMarkers(content)) {
      const origin = this.text.origin(word)
      const retractions = (origin && this.#hiddenBy.get(origin)) ?? []
      const mayBePublic =
        retractions.length === 0 ||
        retractions.some((each) => this.history.mayBeReversed(each, 'post is public'))
      report.require(
        mayBePublic,
        'retraction',
        'text saved after an unpublish stays private',
        `Readers can see the text "${word}", which was saved while ${this.name} was unpublished.`,
      )
    }
  }

  async check(observer: Observer, token: HeaderMap): Promise<void> {
    const { report } = observer
    const path = `/api/posts/${this.id}`
    const found = await observer.find(path, token)
    report.requireAspect(this, 'post exists', found !== undefined)
    observer.requireSameEverywhere('post', this.name, found?.text ?? 'absent')
    if (found === undefined) return
    const post = found.parse(postSchema)
    for (const [aspect, holds] of aspects) report.requireAspect(this, aspect, holds(post))
    const conflicts = (await observer.get(`${path}/conflicts`, token)).parse(conflictsSchema)
    this.text.check(report, this.name, fullText(post), conflicts.text)

    const page = (await observer.find(`/posts/${post.slug}`))?.text ?? ''
    const isShown = page.includes(this.signature)
    const isPublic = post.status === 'published'
    observer.requireEqual(
      'a post is at its URL exactly if it is public',
      this.name,
      describePresence(isShown),
      describePresence(isPublic),
    )
    if (!isShown) return
    this.checkPrivacy(report, page)
    const missing = findMarkers(post.body).filter((word) => !page.includes(word))
    report.require(
      missing.length === 0,
      'convergence',
      'a page shows the current text',
      `The page of ${this.name} on ${observer.server.name} lacks the text "${missing.join(' ')}".`,
    )
  }

  /** The last paragraph of the body, which no step edits. It identifies the post on a page. */
  get signature(): string {
    return signature(this.name)
  }
}

export const signature = (name: string): string => `End of ${name}.`
