/** Part of `replacements`: one author removes a word from a paragraph, while the other moves that paragraph. */

import type { Actor } from '../clients/actor.ts'
import { savePostRequest, type Post } from '../clients/api.ts'
import type { HeaderMap } from '../clients/client.ts'
import type { EditorPage } from '../clients/editor-page.ts'
import { asEdit, type EditorTab } from '../clients/editor-tab.ts'
import type { Observer } from '../clients/observer.ts'
import { findPassage } from './replacement-model.ts'

/** Replaces the first occurrence of `from`, or appends if it is empty. */
type Edit = readonly [from: string, to: string]

const locate = (text: string, from: string): number =>
  from === '' ? text.length : text.indexOf(from)

function applyEdit(text: string, [from, to]: Edit): string {
  const at = locate(text, from)
  return text.slice(0, at) + to + text.slice(at + from.length)
}

const splitAtSpaces = (text: string): readonly string[] => text.match(/\S+/g) ?? []

export class MoveRace {
  readonly tabs: EditorTab[] = []
  readonly #base: Post
  readonly #token: HeaderMap
  /** The pages of the authors who have yet to edit. Both were loaded before either edit. */
  readonly #pages: EditorPage[]
  readonly #word: string
  #replacement = ''
  #isMoveNext: boolean | undefined
  /** How far the removal is known to have come. */
  #removal: 'unacknowledged' | 'typed' | 'saved' = 'unacknowledged'

  constructor(base: Post, pages: readonly EditorPage[], token: HeaderMap) {
    this.#base = base
    this.#token = token
    this.#pages = [...pages]
    this.#word = splitAtSpaces(findPassage(base.body))[1] ?? ''
  }

  get needsAuthor(): boolean {
    return this.#pages.length > 0
  }

  /** Makes the next author's edit. Nobody confirms the publish step, which could restore the word deliberately. */
  async edit(actor: Actor, tabNumber: number): Promise<void> {
    const { choose } = actor
    const base = this.#base
    const page = this.#pages.shift()
    if (page === undefined) return
    const isMove = this.#isMoveNext ?? choose.oneIn(2)
    this.#isMoveNext = !isMove
    // Repairing a replacement inserts text, which two servers must not both do.
    if (!isMove && choose.oneIn(2)) this.#replacement = ` ${actor.word}`
    const passage = findPassage(base.body)
    const edits: readonly Edit[] = isMove
      ? [
          [`${passage}\n\n`, ''],
          ['', `\n\n${passage}`],
        ]
      : [[` ${this.#word}`, this.#replacement]]
    const body = edits.reduce(applyEdit, base.body)
    const send = asEdit(actor)
    const client = choose.one(['editor', 'editor', 'editor', 'form', 'API'])
    const updates = client !== 'API' && choose.oneIn(3)
    actor.trace(
      `writes ${JSON.stringify(body)} in ${base.id} (${client}${updates ? ', Update' : ''})`,
    )
    if (client === 'API') {
      const response = await send(savePostRequest('PATCH', this.#token, base, { body }))
      if (response !== undefined && !isMove) this.#removal = 'saved'
    } else if (client === 'form') {
      const button = updates ? { do: 'keep' } : { store: 'yes' }
      const response = await page.submit(send, { ...page.fields, body, ...button })
      if (response?.status === 303 && !isMove) this.#removal = 'typed'
    } else {
      const tab = page.openTab(tabNumber)
      this.tabs.push(tab)
      for (const [from, to] of edits) {
        const at = locate(tab.client.body.toJSON(), from)
        tab.client.body.delete(at, from.length)
        tab.client.body.insert(at, to)
      }
      if (!isMove) this.#removal = 'typed'
      await (updates ? page.update(send, tab) : tab.sync(send))
    }
  }

  async check(observer: Observer): Promise<void> {
    const { id } = this.#base
    const post = await observer.store((blog) => blog.posts.read(id, { seen: [] }))
    const copy = await observer.store((blog) => blog.workingCopies.read(id, 'UTC'))
    const { overlaps = [], snapshots = [] } = copy ?? {}
    const text = copy?.values.body ?? post?.body ?? ''
    observer.requireSameEverywhere('moved text', id, JSON.stringify([text, overlaps.length]))
    if (post !== undefined && post.conflicts.length > 0) return
    this.#checkText(observer, 'The published text', post?.body ?? '', this.#removal === 'saved')
    // Typing in an epoch that has ended is offered to its author instead.
    const isOffered = snapshots.some(({ reason }) => reason === 'superseded')
    const isRemoved = this.#removal === 'saved' || (this.#removal === 'typed' && !isOffered)
    if (overlaps.length === 0) this.#checkText(observer, 'The working copy', text, isRemoved)
  }

  #checkText({ report }: Observer, subject: string, text: string, isRemoved: boolean): void {
    const words = splitAtSpaces(text)
    const found = `${subject} of ${this.#base.id} is ${JSON.stringify(text)}, without a conflict.`
    report.require(
      !isRemoved || !words.includes(this.#word),
      'retraction',
      'a move does not restore a removed word unless a conflict is reported',
      `"${this.#word}" was removed. ${found}`,
    )
    report.require(
      new Set(words).size === words.length,
      'uniqueness',
      'a move and a concurrent edit duplicate no text',
      found,
    )
    const expected = splitAtSpaces(this.#base.body + (isRemoved ? this.#replacement : ''))
    report.require(
      expected.every((word) => word === this.#word || words.includes(word)),
      'durability',
      'a move and a concurrent edit lose no text',
      found,
    )
  }
}
