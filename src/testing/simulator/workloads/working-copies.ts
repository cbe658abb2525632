/** Browser tabs that share a published post's working copy, while the API edits the post too. */

import { hashId } from '../../../../buckets/canonical-json.ts'
import { assert, ignoreStoreError } from '../../../common/errors.ts'
import type { Blog } from '../../../store/blog/blog.ts'
import { includesVersion } from '../../../store/working-copies/versions.ts'
import type { Actor } from '../clients/actor.ts'
import { conflictsSchema, createPost, postSchema, savePostRequest } from '../clients/api.ts'
import type { HttpRequest, HttpResponse } from '../clients/client.ts'
import { submitAndConfirm } from '../clients/editor-page.ts'
import { asEdit, EditorTab, editorRequest } from '../clients/editor-tab.ts'
import type { Observer } from '../clients/observer.ts'
import { Write } from '../model/history.ts'
import { findMarkers, paragraphCount } from '../model/text.ts'
import { saveFromTab, type Captured } from './resolve-overlaps.ts'
import { administrator, defineWorkload, type Fixture, type Workload } from './workload.ts'

const weights = {
  type: 8,
  typeAndClose: 3,
  publish: 3,
  editByApi: 2,
  reload: 1,
  discard: 2,
  restore: 1,
  setTags: 2,
}
const tabCount = 2
const reconnectRounds = 3
/** Few enough that no snapshot is evicted. */
const discardsMax = 3
/** Incompressible text that makes the document long enough for a server to defer puts. */
const padding = Array.from({ length: 200 }, (_, n) => hashId(n)).join(' ')

const getEpoch = (version = ''): string => version.split('.')[0] ?? ''

/** The position at which a step inserts its word. */
function choosePosition(actor: Actor, body: string): number {
  const paragraph = `Paragraph ${actor.choose.below(paragraphCount)}.`
  return body.includes(paragraph) ? body.indexOf(paragraph) + paragraph.length : body.length
}

class SharedPost {
  readonly id: string
  readonly tabs: EditorTab[] = []
  /** Marker words, by what has happened to them. */
  readonly typed = new Set<string>()
  /** Words included in a save or an API edit, whether or not it was acknowledged. */
  readonly submitted = new Set<string>()
  /** The versions of the working copy in those saves. */
  readonly submittedVersions = new Set<string>()
  readonly savedByApi = new Set<string>()
  readonly discarded = new Set<string>()
  readonly restored = new Set<string>()
  readonly discardedEpochs = new Set<string>()
  /** Each write replaces the tags with its marker word. */
  readonly tagWrites = new Map<string, Write>()
  /** Tags that a write read and replaced. A tab can carry them across a partition, which causal clocks do not show. */
  readonly replacedTags = new Set<string>()
  /** Restores of snapshots that have tags, which replace the current ones. */
  readonly tagRestores: Write[] = []
  readonly #fixture: Fixture
  #opened = 0

  constructor(fixture: Fixture, id: string) {
    this.#fixture = fixture
    this.id = id
  }

  request(form: Readonly<Record<string, string>>): HttpRequest {
    return editorRequest(this.#fixture.session, this.id, form)
  }

  async openTab({ posts, workingCopies }: Blog): Promise<EditorTab | undefined> {
    const post = await posts.read(this.id, { seen: [] }).catch(ignoreStoreError)
    const opened = post && (await workingCopies.open(this.id, post, 'UTC'))
    return opened && new EditorTab(this.#fixture.session, this.id, opened.state, ++this.#opened)
  }

  async read({ workingCopies }: Blog) {
    const copy = await workingCopies.read(this.id, 'UTC')
    const snapshots = (copy?.snapshots ?? []).map(async ({ id, reason }) => {
      const snapshot = await workingCopies.readSnapshot(this.id, id).catch(ignoreStoreError)
      return {
        id,
        reason,
        body: snapshot?.changes['body'] ?? '',
        tags: snapshot?.changes['tags'] ?? '',
      }
    })
    return { copy, snapshots: await Promise.all(snapshots) }
  }

  #checkTags(
    observer: Observer,
    slug: string,
    tags: string,
    snapshots: readonly { tags: string }[],
  ): void {
    observer.requireSameEverywhere('working copy tags', slug, tags)
    const recoverable = [tags, ...snapshots.map((snapshot) => snapshot.tags)].join()
    const writes = [...this.tagWrites.values()]
    for (const [word, write] of this.tagWrites) {
      const mayBeReplaced =
        this.replacedTags.has(word) ||
        writes.some((other) => other !== write && other.mayHaveSeen(write))
      // A restore takes a snapshot only of unsaved changes. A saved tag stays in its revision.
      const mayBeInRevision =
        this.submitted.has(word) && this.tagRestores.some((each) => each.mayHaveSeen(write))
      observer.report.require(
        !write.isAcknowledged || mayBeReplaced || mayBeInRevision || recoverable.includes(word),
        'durability',
        'a tag that nobody replaced is in the working copy or a snapshot',
        `The tag "${word}" is missing from the working copy of ${slug}, which has ${JSON.stringify(tags)}.`,
      )
    }
  }

  async check(observer: Observer): Promise<void> {
    const { report } = observer
    const path = `/api/posts/${this.id}`
    const { token } = this.#fixture
    const post = (await observer.get(path, token)).parse(postSchema)
    const conflicts = (await observer.get(`${path}/conflicts`, token)).parse(conflictsSchema).text
    const { copy, snapshots } = await observer.store((blog) => this.read(blog))
    const body = copy?.values.body ?? ''
    const copyName = `the working copy of ${post.slug}`
    observer.requireSameEverywhere('working copy', post.slug, body)
    this.#checkTags(observer, post.slug, copy?.values.tags ?? '', snapshots)
    observer.requireEqual(
      'a working copy includes every save',
      post.slug,
      copy?.basedOn.join('.') ?? '',
      post.revision,
    )
    // The check by words below misses discarded text that returns and is then published.
    report.require(
      !this.discardedEpochs.has(getEpoch(copy?.version)),
      'retraction',
      'a discarded working copy does not return',
      `The discarded working copy ${getEpoch(copy?.version)} of ${post.slug} is back.`,
    )
    // A repair can move a word out of the joined text and into one version of an overlap.
    const versions = copy?.overlaps.flatMap((each) => each.versions.map(({ text }) => text)) ?? []
    const recoverable = [body, conflicts, ...versions, ...snapshots.map((each) => each.body)].join(
      '\n',
    )
    for (const word of this.typed)
      report.require(
        recoverable.includes(word),
        'durability',
        'typed text is in the working copy, a snapshot or a conflict',
        `The typed text "${word}" is missing from ${copyName}.`,
      )
    for (const word of this.savedByApi)
      report.require(
        (body + conflicts).includes(word),
        'durability',
        'an outside edit is in the working copy or a conflict',
        `The text "${word}", saved outside the editor, is missing from ${copyName}.`,
      )
    for (const word of findMarkers(post.body))
      report.require(
        this.submitted.has(word),
        'retraction',
        'only text that a publisher was shown goes live',
        `The text "${word}" is public in ${post.slug}, although no publisher saw it.`,
      )
    for (const word of findMarkers(body).filter((each) => !this.restored.has(each))) {
      report.require(
        !this.discarded.has(word) || this.submitted.has(word),
        'retraction',
        'discarded text does not return',
        `The discarded text "${word}" is back in ${post.slug}.`,
      )
      // A reported overlap keeps both versions of a line, and each can contain a word that was saved before.
      const overlaps = snapshots.filter(
        (snapshot) => snapshot.reason === 'conflict' && snapshot.body.includes(word),
      )
      const lines = new Set(body.split('\n').filter((line) => line.includes(word)))
      const countMax = this.submitted.has(word) ? Math.min(lines.size, 1 + overlaps.length) : 1
      report.require(
        body.split(word).length - 1 <= countMax,
        'uniqueness',
        'text appears once in a working copy',
        `The text "${word}" is duplicated in ${copyName}.`,
      )
    }
  }
}

/**
 * Whether one of these revisions or of their ancestors has the form's body, or cannot be read. A deferred save has no
 * parents until it is replayed, so the form's base stands in for them.
 */
async function mayHaveSaved(
  { posts }: Blog,
  created: { readonly id: string; readonly revision: string },
  heads: readonly string[],
  { body, was }: Captured,
): Promise<boolean> {
  const revisionIds = new Set(heads)
  for (const revisionId of revisionIds) {
    const revision = await posts.revisionAt(created.id, revisionId).catch(ignoreStoreError)
    if (revision === undefined || revision.fields.body === body) return true
    const isDeferred = revision.parents.length === 0 && revisionId !== created.revision
    for (const parent of isDeferred ? was.split('.') : revision.parents) revisionIds.add(parent)
  }
  return false
}

export const workingCopies: Workload = defineWorkload(weights, async (fixture) => {
  const { client, token, world } = fixture
  const created = await createPost(client, token, 'working-copy')
  const post = new SharedPost(fixture, created.id)
  const synchronise = async (): Promise<void> => {
    for (const tab of post.tabs) await tab.sync((request) => client.request(request))
  }
  while (post.tabs.length < tabCount) {
    const tab = await client.store((blog) => post.openTab(blog))
    assert(tab !== undefined, 'the post was created')
    post.tabs.push(tab)
  }
  const first = post.tabs[0]?.client.body
  first?.insert(first.length, `\n\n${padding}\n`)
  await synchronise()
  let discards = 0

  return {
    operations: {
      async type(actor) {
        const tab = actor.choose.one(post.tabs)
        const { body } = tab.client
        body.insert(choosePosition(actor, body.toJSON()), ` ${actor.word}`)
        // The tab resends its text, so the word must arrive even if this request fails.
        post.typed.add(actor.word)
        await tab.sync(asEdit(actor), { mayDefer: true })
      },
      // Nobody resends this text, so it survives only if the acknowledgement was true.
      async typeAndClose(actor) {
        const tab = await actor.store((blog) => post.openTab(blog))
        if (tab === undefined) return
        if (actor.choose.below(2) === 0) {
          // A put just before the word lets the server defer the next one.
          tab.client.body.insert(tab.client.body.length, '\n')
          await tab.sync(asEdit(actor))
        }
        // After a discard, that sync has replaced the tab's document.
        const { body } = tab.client
        body.insert(choosePosition(actor, body.toJSON()), ` ${actor.word}`)
        await tab.sync(asEdit(actor), { mayDefer: true })
        if (!tab.client.isPending) post.typed.add(actor.word)
      },
      async publish(actor) {
        const tab = actor.choose.one(post.tabs)
        const guarantee = {
          what: 'an edit',
          mayReject: ({ status }: HttpResponse) => status === 409 && discards > 0,
        }
        let heads: readonly string[] = []
        const saved = await saveFromTab(actor, post.id, tab, async (shown) => {
          for (const word of findMarkers([shown.body, shown['tags']].join()))
            post.submitted.add(word)
          post.submittedVersions.add(shown.copy)
          const response = await submitAndConfirm(
            (request) => actor.sendUntracked(request, guarantee),
            post.request({ ...shown, do: 'keep', audience: 'web' }),
          )
          heads =
            /ringpost_seen=\w+\.([\w.]+)/
              .exec(response?.cookies['cookie'] ?? '')?.[1]
              ?.split('.') ?? []
          return response
        })
        if (saved === undefined) return
        // A save stores nothing if its author has already saved a later version.
        const mayBeSuperseded = [...post.submittedVersions].some(
          (each) => each !== saved.copy && includesVersion(each, saved.copy),
        )
        actor.report.require(
          mayBeSuperseded ||
            (await actor.store((blog) => mayHaveSaved(blog, created, heads, saved))),
          'durability',
          'a save stores exactly the text that was shown',
          `The save by ${actor.label} stored different text than its editor showed.`,
        )
        await tab.sync(asEdit(actor))
      },
      async editByApi(actor) {
        const response = await actor.get(`/api/posts/${post.id}`, token)
        if (!response.isSuccess) return
        const base = response.parse(postSchema)
        const at = choosePosition(actor, base.body)
        const body = `${base.body.slice(0, at)} ${actor.word}${base.body.slice(at)}`
        post.submitted.add(actor.word)
        if (await actor.sendUntracked(savePostRequest('PATCH', token, base, { body })))
          post.savedByApi.add(actor.word)
      },
      async setTags(actor) {
        await actor.execute(actor.track(post.tagWrites), (blog) =>
          blog.workingCopies.setField(post.id, administrator, 'tags', (current) => {
            for (const word of findMarkers(current))
              if (word !== actor.word) post.replacedTags.add(word)
            return actor.word
          }),
        )
      },
      async reload(actor) {
        const index = actor.choose.below(tabCount)
        const tab = await actor.store((blog) => post.openTab(blog))
        if (tab === undefined) return
        for (const closed of post.tabs.splice(index, 1, tab))
          tab.client.recover(closed.client.backup())
        await tab.sync(asEdit(actor))
      },
      async discard(actor) {
        if (++discards > discardsMax) return
        const { copy, body } = actor.choose.one(post.tabs).client.capture()
        const request = post.request({ discard: 'yes', copy })
        if (!(await actor.sendUntracked(request))) return
        post.discardedEpochs.add(getEpoch(copy))
        for (const word of findMarkers(body)) post.discarded.add(word)
      },
      async restore(actor) {
        const found = await actor.store((blog) => post.read(blog).catch(ignoreStoreError))
        const snapshots = found?.snapshots.filter(({ body }) => body !== '') ?? []
        if (snapshots.length === 0) return
        const { id, body, tags } = actor.choose.one(snapshots)
        for (const word of findMarkers(body)) post.restored.add(word)
        const write = new Write(actor.label)
        if (tags !== '') post.tagRestores.push(write)
        await actor.send(write, post.request({ restore: id }))
      },
    },
    async reconnect() {
      for (let round = 0; round < reconnectRounds; round++) {
        await synchronise()
        await world.scheduler.sleep(2_000)
      }
    },
    check: (observer) => post.check(observer),
  }
})
