/**
 * Two authors replace the same word of a published post, each in an editor, a form or the API, while others publish the
 * post and resolve its overlaps. Each post has one such pair, so no later edit excuses a wrong result. In some posts, one
 * author moves the word's paragraph instead (`moves.ts`).
 */

import * as Y from 'yjs'

import { oneLine } from '../../../common/encoding/text.ts'
import type { Overlap } from '../../../store/blog/blog.ts'
import type { Actor } from '../clients/actor.ts'
import {
  createPost,
  postSchema,
  savePostRequest,
  signInRequest,
  type Post,
} from '../clients/api.ts'
import type { Client, HeaderMap } from '../clients/client.ts'
import { EditorPage } from '../clients/editor-page.ts'
import { asEdit, directly, type EditorTab, type Send } from '../clients/editor-tab.ts'
import { Write } from '../model/history.ts'
import { MoveRace } from './moves.ts'
import {
  findPassage,
  formatBody,
  formatPassage,
  readPublished,
  ReplacementModel,
  type Replacement,
} from './replacement-model.ts'
import { resolveOverlaps } from './resolve-overlaps.ts'
import {
  administrator,
  defineWorkload,
  initialPassword,
  type Fixture,
  type Workload,
} from './workload.ts'

const weights = {
  typeOnline: 2,
  typeOffline: 2,
  recoverBackup: 1,
  submitForm: 2,
  editByApi: 2,
  typeTogether: 1,
  publish: 5,
  resolve: 5,
  publishDeletedText: 1,
  moveOrRemove: 5,
}
const words: readonly Omit<Replacement, 'field'>[] = [
  { from: '5', to: ['6', '7'] },
  // The editors change different characters, which Yjs joins to 250.
  { from: '100', to: ['150', '200'] },
  { from: 'wheat', to: ['rye', 'spelt'] },
  { from: '2', to: ['3', '3'] },
]
const fields = ['body', 'body', 'title'] as const
const deletionPostCount = 3
const reconnectRounds = 2

/** One of a post's two authors. Both loaded the post before the first step. */
interface Author {
  readonly model: ReplacementModel
  readonly session: HeaderMap
  readonly base: Post
  readonly page: EditorPage
  readonly passage: string
  /** Present while the author has the editor open with JavaScript. */
  tab?: EditorTab
  hasStarted?: true
}

async function signInCoauthor({ client, world }: Fixture): Promise<HeaderMap> {
  const account = { name: 'coauthor', role: 'editor', password: initialPassword } as const
  await client.store((blog) => blog.authors.add(account, administrator))
  const { cookies } = await client.request(signInRequest(account.name, account.password))
  for (const server of world.servers)
    await client.request({ to: 'GET /admin/login', headers: cookies }, server)
  return cookies
}

function replace({ model, passage }: Author, text = ''): string {
  model.intended.add(passage)
  return text.replace(model.original, passage)
}

/** Does nothing if the tab shows the other author's replacement. */
function type(author: Author, { client }: EditorTab): void {
  const { model, passage } = author
  const text = client.doc.getText(model.field).toJSON()
  if (findPassage(text) !== model.original) return
  client.set(model.field, replace(author, text))
  model.durable.add(passage)
}

/**
 * @param to - the chosen text.
 * @returns the edit to send.
 */
function recordChoice(model: ReplacementModel, overlap: Overlap, to: string) {
  model.intended.add(findPassage(to))
  for (const { text } of overlap.versions) if (text !== to) model.rejected.add(findPassage(text))
  return to === overlap.text ? undefined : { from: overlap.text, to }
}

const readCopy = (client: Client, { id }: ReplacementModel) =>
  client.store((blog) => blog.workingCopies.read(id, 'UTC'))

export const replacements: Workload = defineWorkload(weights, async (fixture) => {
  const { client, token, world } = fixture
  const sessions = [fixture.session, await signInCoauthor(fixture)] as const
  const unused: (readonly [Author, Author])[] = []
  for (const replacement of fields.flatMap((field) => words.map((each) => ({ ...each, field })))) {
    const slug = `retyped-${unused.length}`
    const title = formatPassage(replacement.from)
    const base = await createPost(client, token, slug, { slug, title, body: formatBody(title) })
    const model = new ReplacementModel(base.id, replacement)
    const load = async (side: 0 | 1): Promise<Author> => {
      const session = sessions[side]
      const page = await EditorPage.load(client, session, base.id)
      return { model, session, base, page, passage: formatPassage(replacement.to[side]) }
    }
    unused.push([await load(0), await load(1)])
  }
  const deletionPosts: Post[] = []
  while (deletionPosts.length < deletionPostCount)
    deletionPosts.push(await createPost(client, token, `shortened-${deletionPosts.length}`))
  const authors: Author[] = []
  /** By post id, a word that was deleted before anybody pressed Update. */
  const deletedWords = new Map<string, string>()
  const moves: MoveRace[] = []
  let tabCount = 0

  const listModels = () => [...new Set(authors.map(({ model }) => model))]
  const openTab = (author: Author): EditorTab => (author.tab = author.page.openTab(++tabCount))
  const startPost = ({ choose }: Actor): readonly Author[] => {
    const pair = unused.splice(choose.below(Math.max(1, unused.length)), 1).flat()
    authors.push(...pair)
    return pair
  }
  /** Two consecutive replacements go to the same post. */
  const asNextAuthor =
    (operate: (actor: Actor, author: Author) => Promise<void>) =>
    async (actor: Actor): Promise<void> => {
      const author = authors.find(({ hasStarted }) => !hasStarted) ?? startPost(actor)[0]
      if (author === undefined) return
      author.hasStarted = true
      actor.trace(`writes "${author.passage}" in the ${author.model.field} of ${author.model.id}`)
      await operate(actor, author)
    }
  const publish = async (send: Send, page: EditorPage, tab?: EditorTab) =>
    page.confirmIfAsked(send, await page.update(send, tab))
  const readSaved = async (reader: Client, { id, field }: ReplacementModel) =>
    (await reader.get(`/api/posts/${id}`, token)).parse(postSchema)[field]

  return {
    operations: {
      typeOnline: asNextAuthor(async (actor, author) => {
        const tab = openTab(author)
        await tab.sync(asEdit(actor))
        type(author, tab)
        await world.scheduler.sleep(actor.choose.below(2_000))
        await tab.sync(asEdit(actor), { mayDefer: true })
      }),
      typeOffline: asNextAuthor(async (actor, author) => {
        const tab = openTab(author)
        type(author, tab)
        await world.scheduler.sleep(actor.choose.one([0, 3_000, 15_000]))
        await tab.sync(asEdit(actor))
      }),
      recoverBackup: asNextAuthor(async (actor, author) => {
        const closed = openTab(author)
        type(author, closed)
        const backup = closed.client.backup()
        const page = await EditorPage.load(actor, author.session, author.model.id)
        author.tab = page.openTab(++tabCount)
        author.tab.client.recover(backup)
        await author.tab.sync(asEdit(actor))
      }),
      submitForm: asNextAuthor(async (actor, author) => {
        const { model, page, passage } = author
        const button = actor.choose.oneIn(3) ? { store: 'yes' } : { do: 'keep' }
        const text = replace(author, page.fields[model.field])
        const send = asEdit(actor)
        const response = await page.submit(send, { ...page.fields, [model.field]: text, ...button })
        if ((await page.confirmIfAsked(send, response))?.status === 303) model.durable.add(passage)
      }),
      editByApi: asNextAuthor(async (actor, author) => {
        const { model, base, passage } = author
        const json = { [model.field]: replace(author, base[model.field]) }
        if (await asEdit(actor)(savePostRequest('PATCH', token, base, json)))
          model.durable.add(passage)
      }),
      // Authors who see each other type may be joined without a check.
      async typeTogether(actor) {
        const pair = startPost(actor)
        for (const author of pair) author.hasStarted = true
        const typists = pair.map((author) => ({ author, tab: openTab(author) }))
        for (const { tab } of [...typists, ...typists]) {
          tab.client.body.insert(0, 'Hello. ')
          await tab.sync(directly(actor))
        }
        const joined = new Y.Doc()
        for (const { author, tab } of typists) {
          type(author, tab)
          Y.applyUpdate(joined, Y.encodeStateAsUpdate(tab.client.doc))
        }
        for (const { model } of pair) model.joinLive(joined.getText(model.field).toJSON())
        await Promise.all(typists.map(({ tab }) => tab.sync(asEdit(actor))))
      },
      // The publisher confirms whatever the publish step shows, and ignores overlaps.
      async publish(actor) {
        if (authors.length === 0) return
        const { model, session, page, tab } = actor.choose.recent(authors)
        if (tab !== undefined && actor.choose.oneIn(2)) await publish(asEdit(actor), page, tab)
        else {
          const latest = await EditorPage.load(actor, session, model.id)
          const hasScript = actor.choose.oneIn(2)
          await publish(asEdit(actor), latest, hasScript ? latest.openTab(++tabCount) : undefined)
        }
        model.requirePublishable(actor, await readSaved(actor, model))
      },
      async resolve(actor) {
        if (authors.length === 0) return
        const { model } = actor.choose.oneIn(2)
          ? actor.choose.recent(authors)
          : actor.choose.one(authors)
        const [overlap] = (await readCopy(actor, model))?.overlaps ?? []
        if (overlap === undefined) return
        const choices = [
          ...overlap.versions.map(({ text }) => text),
          overlap.combined,
          overlap.text,
        ]
        const choose = (): Parameters<Actor['store']>[0] => {
          const to = actor.choose.one(choices)
          const edit = recordChoice(model, overlap, to)
          actor.trace(`chooses ${JSON.stringify(to)} in ${model.id}`)
          return async ({ workingCopies }) => {
            if (await workingCopies.resolveOverlap(model.id, administrator, overlap.id, edit))
              model.resolvedIds.add(overlap.id)
          }
        }
        await Promise.all([
          actor.execute(new Write(actor.label), choose()),
          actor.choose.oneIn(2) && actor.choose.one(world.servers).store(choose()),
        ])
      },
      // Every request goes to one server, which has therefore received the deletion.
      async publishDeletedText(actor) {
        const post = deletionPosts.pop()
        if (post === undefined) return
        const load = () => EditorPage.load(actor, actor.choose.one(sessions), post.id)
        const send = directly(actor)
        const line = `Call ${actor.word}.\n\n`
        const writer = (await load()).openTab(++tabCount)
        writer.client.body.insert(0, line)
        await writer.sync(send)
        const page = await load()
        writer.client.body.delete(0, line.length)
        await writer.sync(send)
        deletedWords.set(post.id, actor.word)
        await page.update(send, actor.choose.oneIn(2) ? page.openTab(++tabCount) : undefined)
      },
      // Two consecutive steps go to the same post.
      async moveOrRemove(actor) {
        const pair = moves.at(-1)?.needsAuthor === true ? undefined : unused.shift()
        if (pair) moves.push(new MoveRace(pair[0].base, [pair[0].page, pair[1].page], token))
        await moves.at(-1)?.edit(actor, ++tabCount)
      },
    },
    async reconnect() {
      for (let round = 0; round < reconnectRounds; round++) {
        for (const { tab } of authors) await tab?.sync(directly(client))
        for (const tab of moves.flatMap(({ tabs }) => tabs)) await tab.sync(directly(client))
        await world.scheduler.sleep(2_000)
      }
    },
    async check(observer) {
      for (const model of listModels()) await model.check(observer, token)
      for (const move of moves) await move.check(observer)
      for (const [id, word] of deletedWords) {
        const published = await observer.store((blog) => readPublished(blog, id, 'body'))
        observer.report.require(
          !published.join().includes(word),
          'retraction',
          'Update asks before publishing text whose deletion its server has received',
          `Update published the deleted text "${word}" in ${id} without a confirmation.`,
        )
      }
    },
    async finish(observer) {
      for (const model of listModels()) {
        const update = async (): Promise<string> => {
          await publish(directly(observer), await EditorPage.load(observer, sessions[0], model.id))
          const saved = await readSaved(observer, model)
          model.requirePublishable(observer, saved)
          return findPassage(saved)
        }
        await update()
        const text = (await readCopy(observer, model))?.values[model.field] ?? ''
        let chosen: string | undefined
        await resolveOverlaps(observer, model.id, (overlap) => {
          const to = overlap.versions.at(-1)?.text ?? overlap.text
          // After "keep both", an overlap can cover only one of the passage's paragraphs.
          const [start, end] = overlap.range
          if (overlap.field === model.field)
            chosen = findPassage(text.slice(0, start) + to + text.slice(end))
          return recordChoice(model, overlap, to)
        })
        if (chosen !== undefined)
          observer.requireEqual(
            'Update publishes the chosen version',
            model.id,
            await update(),
            model.field === 'title' ? oneLine(chosen) : chosen,
          )
      }
    },
  }
})
