/**
 * The two site tables: profiles and redirects. Their values are set and cleared, also from stale forms, while authors are
 * renamed and erased. A profile follows its author, under whichever name it was edited.
 */

import { z } from 'zod'

import type { Blog } from '../../../store/blog/blog.ts'
import type { Actor } from '../clients/actor.ts'
import { createPost, eraseRequest } from '../clients/api.ts'
import type { HttpRequest } from '../clients/client.ts'
import type { Observer } from '../clients/observer.ts'
import { History, Write } from '../model/history.ts'
import { findMarkers, markerWord } from '../model/text.ts'
import type { CausalClock } from '../world/causality.ts'
import { administrator as by, defineWorkload, initialPassword, type Workload } from './workload.ts'

const weights = {
  set: 4,
  clear: 3,
  addRule: 1,
  openForm: 2,
  submitForm: 3,
  rename: 1,
  erase: 1,
  read: 2,
}

const aspect = 'value is set'
/** Above the id of every step. */
const firstUnusedId = 100_000
const renamedSchema = z.object({ changed: z.number() })
const toUrl = (word: string): string => `https://example.org/${word}`
/** The value of each field that holds a word. An empty word clears it. */
const fieldValues = Object.entries({
  description: (word: string) => word,
  image: (word: string) => word && toUrl(word),
  links: (word: string) => (word ? [{ name: 'Home', url: toUrl(word) }] : []),
})

/** A field of a profile, or a rule. `key` is that of its author, and otherwise unused. */
interface Cell {
  readonly name: string
  readonly history: History<typeof aspect>
  /** By word. */
  readonly writes: Map<string, Write>
  readonly author?: Author
  readonly request: (word: string, key: string) => HttpRequest
  readonly openForm: (blog: Blog, key: string) => Promise<Pick<Form, 'shown' | 'submit'>>
  /** The paths at which readers get the value. */
  readonly pages: (key: string) => readonly string[]
}

interface Form {
  readonly cell: Cell
  readonly clock: CausalClock
  /** The word that it displays. */
  readonly shown: string
  readonly submit: (blog: Blog, word: string) => Promise<void>
}

interface Author {
  /** The username, the original byline and the slug of their post. */
  readonly name: string
  readonly renames: Write[]
  /** The renames that reported a changed post. */
  readonly renamedBy: Write[]
}

const findWord = (value: unknown): string => findMarkers(JSON.stringify(value ?? ''))[0] ?? ''
const toKey = (author: Author | undefined, isRenamed: (author: Author) => boolean): string =>
  author === undefined ? '' : author.name + (isRenamed(author) ? '-new' : '')

function createProfileCells(author: Author | undefined, tag = ''): readonly Cell[] {
  const toPath = (key: string) => (author ? `/authors/${key}` : `/tags/${tag}`)
  return fieldValues.map(([field, toValue]) => ({
    name: `the ${field} of ${author?.name ?? tag}`,
    history: new History(),
    writes: new Map(),
    ...(author && { author }),
    request: (word, key) => ({
      to: `PATCH /api/profiles${toPath(key)}`,
      json: { [field]: toValue(word) },
    }),
    async openForm({ profiles }, key) {
      const name = author ? (`author/${key}` as const) : (`tag/${tag}` as const)
      await profiles.load(true)
      const [form, seen] = [profiles.get(name), profiles.version(name)]
      return {
        shown: findWord(Reflect.get(form, field)),
        submit: (blog, word) =>
          blog.profiles.change([[name, { ...form, [field]: toValue(word) }]], { by, seen }),
      }
    },
    pages: (key) => [toPath(key), ...(author ? [`/posts/${author.name}`] : [])],
  }))
}

function createRuleCell(from: string): Cell {
  const toRule = (word: string) => ({ from, to: toUrl(word), status: 302 }) as const
  return {
    name: `the redirect from ${from}`,
    history: new History(),
    writes: new Map(),
    request: (word) =>
      word
        ? { to: 'PATCH /api/redirects', json: { redirects: [toRule(word)] } }
        : { to: `DELETE /api/redirects?from=${from}` },
    async openForm({ redirects }) {
      const rules = (await redirects.list()).filter((rule) => rule.from === from)
      const seen = redirects.version(rules)
      return {
        shown: findWord(rules[0]?.to),
        submit: (blog, word) => blog.redirects.set([toRule(word)], { by, seen }),
      }
    },
    pages: () => [from],
  }
}

export const profiles: Workload = defineWorkload(weights, async ({ client, token }) => {
  const authors = ['writer-a', 'writer-b', 'writer-c'].map((name): Author => ({
    name,
    renames: [],
    renamedBy: [],
  }))
  const cells = [
    ...authors.flatMap((author) => createProfileCells(author)),
    ...createProfileCells(undefined, 'described'),
    ...['/old-a', '/old-b', '/old-c', '/old-d'].map(createRuleCell),
  ]
  const addedRules = new Map<string, Write>()
  const erasures = new Map<Author, Write>()
  const forms: Form[] = []
  const initialWrite = new Write('the setup')
  const withToken = (request: HttpRequest): HttpRequest => ({ ...request, headers: token })
  const renameRequest = ({ name }: Author) =>
    withToken({ to: `PATCH /api/authors/${name}`, json: { name: `${name}-new` } })
  const finalKey = ({ author }: Cell) => toKey(author, ({ renames }) => renames.length > 0)
  /** The name by which the users of a server know the author. */
  const knownKey = ({ server }: Actor, { author }: Cell) =>
    toKey(author, ({ renamedBy }) => renamedBy.some((each) => each.isCoveredBy(server.causalClock)))

  for (const { name } of authors) {
    await createPost(client, token, name, { author: name, tags: ['described'] })
    await client.store(async (blog) => {
      await blog.authors.add({ name, role: 'author', password: initialPassword }, by)
      await blog.profiles.change([[`author/${name}`, { account: name }]], { by })
    })
  }
  for (const [index, cell] of cells.entries()) {
    const [key, word] = [finalKey(cell), markerWord(firstUnusedId + index)]
    cell.writes.set(word, initialWrite)
    ;(await client.request(withToken(cell.request(word, key)))).assertSuccess()
    forms.push({ cell, clock: [], ...(await client.store((blog) => cell.openForm(blog, key))) })
  }

  /** After a rename, the old name is free for another author, so a later request for it creates no obligation. */
  async function change(actor: Actor, isSet: boolean): Promise<void> {
    const cell = actor.choose.one(cells)
    const [key, word] = [knownKey(actor, cell), isSet ? actor.word : '']
    const write = cell.history.set(actor.label, aspect, isSet)
    if (isSet) cell.writes.set(word, write)
    actor.trace(`${cell.name}: "${word}"`)
    await actor.send(write, withToken(cell.request(word, key)), {
      what: 'a change of a profile or redirect',
    })
    await actor.finish()
    if (key === cell.author?.name && cell.author.renames.some((each) => write.mayHaveSeen(each)))
      write.isAcknowledged = false
  }

  /** The words on a page, or in the target of a redirect. */
  async function visit(reader: Observer, path: string): Promise<readonly string[]> {
    const response = await reader.get(path)
    const isAbsent = response.status === 404 || (response.status === 503 && !reader.isSettled)
    return isAbsent
      ? []
      : findMarkers(response.headers.get('location') ?? response.assertSuccess().text)
  }

  return {
    operations: {
      set: (actor) => change(actor, true),
      clear: (actor) => change(actor, false),
      async addRule(actor) {
        const request = createRuleCell(`/${actor.word}`).request(actor.word, '')
        await actor.send(actor.track(addedRules), withToken(request), { what: 'a new redirect' })
      },
      async openForm(actor) {
        const cell = actor.choose.one(cells)
        const key = knownKey(actor, cell)
        const form = await actor.store((blog) => cell.openForm(blog, key))
        forms.push({ cell, clock: actor.server.causalClock, ...form })
      },
      async submitForm(actor) {
        const target = actor.choose.one(cells)
        const { cell, clock, shown, submit } = actor.choose.one(
          forms.filter((form) => form.cell === target),
        )
        // Only a form that displays a retraction can reverse it.
        const write = cell.history.add(actor.label, { restores: shown ? [] : [aspect] })
        write.serverClock = clock
        cell.writes.set(actor.word, write)
        actor.trace(`${cell.name}: "${shown}" → "${actor.word}"`)
        await actor.execute(write, (blog) => submit(blog, actor.word))
      },
      // The first author is never erased, and the last never renamed, so that each also occurs alone.
      async rename(actor) {
        const author = actor.choose.one(authors.slice(0, -1))
        const write = new Write(actor.label)
        author.renames.push(write)
        const response = await actor.send(write, renameRequest(author))
        if (response?.parse(renamedSchema).changed === 1) author.renamedBy.push(write)
      },
      async erase(actor) {
        const author = actor.choose.one(authors.slice(1))
        // The first erasure unlinks the profile, so the others only repeat it.
        const write = erasures.getOrInsertComputed(author, () => {
          const first = new Write<typeof aspect>(actor.label, { retracts: [aspect] })
          for (const cell of cells) if (cell.author === author) cell.history.writes.push(first)
          return first
        })
        actor.trace(author.name)
        await actor.send(write, eraseRequest(token, 'person', author.name))
      },
      async read(actor) {
        const cell = actor.choose.one(cells)
        for (const path of cell.pages(knownKey(actor, cell))) {
          const { status } = await actor.get(path)
          const mayBeAbsent = cell.history.mayBeRetracted(aspect) || !path.startsWith('/old-')
          actor.report.require(
            status !== 404 || mayBeAbsent,
            'not-found',
            'a redirect never looks absent',
            `${actor.label} got 404 for ${path}.`,
          )
        }
      },
    },
    // A rename that was interrupted is finished by repeating it.
    async reconnect() {
      for (const author of authors)
        if (author.renames.length > 0) await client.request(renameRequest(author))
    },
    async check(observer) {
      const { report } = observer
      for (const cell of cells) {
        const { name, writes, author } = cell
        const key = finalKey(cell)
        const { shown } = await observer.store((blog) => cell.openForm(blog, key))
        observer.requireSameEverywhere('profiles and redirects', name, shown)
        report.requireAspect(cell, aspect, shown !== '')
        const isChanged = cell.history.writes.some((write) => write.isAcknowledged)
        const isKept =
          writes.get(shown) === initialWrite ? !isChanged : shown === '' || writes.has(shown)
        report.require(
          isKept,
          'durability',
          'a change of a profile or redirect is kept',
          `The value of ${name} is "${shown}".`,
        )
        for (const path of cell.pages(key)) {
          const served = (await visit(observer, path)).filter((word) => writes.has(word))
          observer.requireEqual(
            'readers get the stored value',
            `${name} at ${path}`,
            [...new Set(served)].join(),
            shown,
          )
        }
        if (
          author === undefined ||
          author.renames.length === 0 ||
          cell.history.mayBeRetracted(aspect)
        )
          continue
        const target = (await observer.get(`/authors/${author.name}`)).headers.get('location')
        observer.requireEqual(
          'a former name redirects',
          author.name,
          String(target),
          `/authors/${key}`,
        )
      }
      for (const [word, { isAcknowledged }] of addedRules) {
        const isServed = (await visit(observer, `/${word}`)).includes(word)
        report.require(
          isServed || !isAcknowledged,
          'durability',
          'a new redirect is kept',
          `The redirect from /${word} is missing.`,
        )
      }
    },
    async finish(observer) {
      const finalWord = markerWord(firstUnusedId + cells.length)
      for (const cell of cells) {
        const open = () => observer.store((blog) => cell.openForm(blog, finalKey(cell)))
        const { submit } = await open()
        await observer.store((blog) => submit(blog, finalWord))
        observer.requireEqual(
          'a retraction can be reversed',
          cell.name,
          (await open()).shown,
          finalWord,
        )
      }
    },
  }
})
