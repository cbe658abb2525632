/**
 * For every interface and every view of a post: sending back a read changes nothing but the documented retractions, and
 * changing one field changes only that field, apart from a draft's slug.
 */

import { crc32 } from 'node:zlib'
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { pickEditableFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import type { PostFields } from '../../../../../buckets/posts/fields/post-fields.ts'
import { formatTagList } from '../../../../../src/common/blog/tag-list.ts'
import { InvalidInputError } from '../../../../../src/common/errors.ts'
import type { PostChange } from '../../../../../src/library/store.ts'
import type { PostInput, PostView } from '../../../../../src/store/blog/blog.ts'
import type { XmlStruct } from '../../../../../src/web/http/apps/metaweblog/xml-rpc.ts'
import { metaWeblogClient, micropubClient } from '../../../../support/app-client.ts'
import { rounds } from '../../../../support/rounds.ts'
import { openSavingBlog, type Client, type SavingBlog } from '../../../../support/saving-blog.ts'
import { confirmIfAsked, sentForm } from '../../../../support/sent-form.ts'
import { writerAt, type Writer } from '../../../../support/writers.ts'

let site: SavingBlog
let editor: Promise<Writer> | undefined

beforeAll(async () => void (site = await openSavingBlog()))
afterAll(() => site.close())

// Posts

const past = '2020-02-03T04:05:06.789Z'
const future = '2100-01-01T00:00:30.000Z'

/** The saves that lead to each state. */
const states = {
  published: [{ status: 'published' }],
  backdated: [{ status: 'published', publishedAt: past }],
  scheduled: [{ status: 'published', publishedAt: future }],
  draft: [{}],
  'dated draft': [{ publishedAt: future }],
  unpublished: [{ status: 'published' }, { status: 'draft' }],
  deleted: [{ status: 'published' }, { status: 'deleted' }],
} as const satisfies Record<string, readonly PostInput[]>
type State = keyof typeof states

const everyState = Object.keys(states) as State[]
const publicStates: readonly State[] = ['published', 'backdated']
const undeletedStates = everyState.filter((state) => state !== 'deleted')

/** Removing the element would remove a definition that is used, so the anonymous body is HTML. */
const servedAsHtml = '[Used].\n\n<div hidden>\n\n[used]: /used\n\nNOTE\n\n</div>'
const paragraphs = [
  '<!-- NOTE -->',
  'Red <!-- NOTE --> boats.',
  '- A\n\n<!-- NOTE -->\n\n- B',
  '[//]: # (NOTE)',
  '[unused]: /NOTE',
  '[^unused]: NOTE',
  '<div hidden>NOTE</div>',
  '<script>NOTE</script>',
  '<style>NOTE</style>',
  servedAsHtml,
  '```\n<!-- code -->\n```',
  'Cited.[^a]\n\n[^a]: A footnote.',
  'It costs $5, or $x^2$ &amp; <b>“more”</b>.  \nÉté 🌊',
]

const optional = <T>(...values: T[]) => fc.constantFrom(undefined, ...values)

const specs = (allowed: readonly State[]) =>
  fc.record({
    state: fc.constantFrom(...allowed),
    slug: optional('chosen', 'post'),
    fields: fc.record({
      body: fc
        .tuple(fc.shuffledSubarray(paragraphs, { maxLength: 3 }), fc.boolean(), optional('\n'))
        .map(([parts, isLast, end = '']) => {
          const [first = 'One.', ...others] = parts
          return (isLast ? [...parts, 'Two.'] : [first, 'Two.', ...others]).join('\n\n') + end
        }),
      summary: optional('Short & <sweet>'),
      tags: fc.subarray(['Night Ferry', 'sea', 'CI/CD', 'Salt, Pepper', 'Été']),
      author: fc.constantFrom('Ann', 'Mara & Ola', ''),
      kind: fc.constantFrom('post', 'post', 'page'),
      relations: optional([{ type: 'cites', to: 'https://a.example/', properties: { note: 'p' } }]),
      aliases: optional(['2019/old.html']),
      language: optional('de-AT'),
      canonicalUrl: optional('https://first.example/a'),
      math: optional(true),
      pinned: optional(true),
      unlisted: optional(true),
      commentsClosed: optional(true),
      webOnly: optional(true),
    }),
    // `card` does not declare `fax`, and nothing declares the type `free`.
    content: fc.constantFrom<PostInput>(
      { type: 'card', data: { city: 'A', fax: '7', zip: '0' } },
      { type: 'card', data: { fax: ['7', '8'] } },
      { type: 'card', data: { city: 'A', zip: 0 } },
      { type: 'free', data: { city: 'A', isOpen: false } },
      {},
    ),
  })
type Spec = ReturnType<typeof specs> extends fc.Arbitrary<infer T> ? T : never

let count = 0

async function createPost({ state, slug, fields, content }: Spec): Promise<PostView> {
  // A save takes longer in a large blog.
  if (++count % 30 === 0) {
    await site.close()
    site = await openSavingBlog()
    editor = undefined
  }
  const [first, ...later] = states[state]
  const input = {
    title: `Post ${count}`,
    ...Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)),
    ...(slug && { slug: `${slug}-${count}` }),
    ...content,
    ...first,
  }
  // A date with milliseconds shows that the server set it.
  site.clock.advance(site.clock.nowMs() % 1_000 === 999 ? 2 : 1)
  const { id } = (await site.blog.posts.create(input, { by: 'ann' })).post
  for (const each of later) await site.edit(id, each)
  await site.blog.settle()
  return readStored(id)
}

const readStored = async (id: string) => (await site.blog.posts.read(id, { seen: [] }))!

/** The fields to compare. The display names of the tags stand for the tags. */
function describePost(post: PostFields) {
  const { tags: _keys, tagNames, ...fields } = pickEditableFields(post)
  return { ...fields, tags: tagNames.toSorted(), webOnly: post.webOnly === true }
}
type Fields = ReturnType<typeof describePost>

// Changes

type Seen = Omit<PostChange, 'tags'> & { readonly tags?: readonly string[] }

/** Each changes one field. It maps what was read to the value to send, and the stored post to the expected one. */
const changes = {
  title: () => ({ title: `Final ${count}` }),
  body: ({ body = '' }) => ({ body: body.replace('Two.', 'Two more.') }),
  summary: ({ summary }) => ({ summary: summary === '' ? 'New' : '' }),
  tags: ({ tags = [] }) => ({ tags: [...tags.filter((tag) => !/^night/i.test(tag)), 'Low Tide'] }),
  slug: () => ({ slug: `moved-${count}` }),
  status: ({ status }) => ({ status: status === 'published' ? 'draft' : 'published' }),
  publishedAt: () => ({ publishedAt: '2021-06-01T19:00:00.000Z' }),
  author: () => ({ author: 'Guest' }),
  kind: ({ kind }) => ({ kind: kind === 'post' ? 'page' : 'post' }),
  relations: () => ({ relations: [{ type: 'cites', to: 'https://b.example/' }] }),
  data: ({ data }) => ({ data: { ...data, city: 'B' } }),
  language: () => ({ language: 'fr' }),
  canonicalUrl: () => ({ canonicalUrl: 'https://second.example/b' }),
  math: ({ math }) => ({ math: !math }),
  pinned: ({ pinned }) => ({ pinned: !pinned }),
  unlisted: ({ unlisted }) => ({ unlisted: !unlisted }),
  commentsClosed: ({ commentsClosed }) => ({ commentsClosed: !commentsClosed }),
  webOnly: ({ webOnly }) => ({ webOnly: !webOnly }),
} satisfies { [Name in keyof Seen]: (post: Seen) => Required<Pick<Seen, Name>> }
type Name = keyof typeof changes
const names = Object.keys(changes) as Name[]

/** The values of a request that are retractions, if it counts unchanged ones. */
function pickRetractions({ status, publishedAt, unlisted, commentsClosed, webOnly }: Seen): Seen {
  return {
    ...(status !== undefined && status !== 'published' && { status }),
    ...(publishedAt === future && { publishedAt }),
    ...(unlisted && { unlisted }),
    ...(commentsClosed && { commentsClosed }),
    ...(webOnly && { webOnly }),
  }
}

// Interfaces and views

/** What a client has read, and how it saves. */
interface Session {
  /** The fields that it can change. */
  readonly seen: Seen
  /** Returns the other fields that the user was told would change. */
  readonly save: (change: Seen) => Promise<Partial<Fields> | undefined>
  /** Whether an unchanged value can retract. */
  readonly retracts?: boolean
}

interface View {
  readonly states?: readonly State[]
  /** Listings and search omit unlisted posts. */
  readonly isListed?: boolean
  /** The editor keeps them in the working copy instead of publishing them, so its posts have none. */
  readonly omitsUnusedFootnotes?: boolean
  readonly read: (post: PostView, selection: readonly string[]) => Promise<Read>
}
type Read = Seen & { readonly revision?: string }

const get = <T = Read>(path: string, hasToken = true) =>
  site.call<T>(`GET /api/${path}`, undefined, hasToken ? site.auth : {})

const listStatus = ({ status, publishedAt }: PostView) =>
  status === 'published' && publishedAt === future ? 'scheduled' : status

async function list(post: PostView, query: string, hasToken = true): Promise<Read> {
  const status = hasToken ? `&status=${listStatus(post)}` : ''
  const path = `posts?slug=${post.slug}&kind=${post.kind}${status}${query}`
  return (await get<{ posts: [Read] }>(path, hasToken)).posts[0]
}

async function search(post: PostView, hasToken: boolean): Promise<Read> {
  await site.index()
  const query = encodeURIComponent(`"${post.title}"`)
  const { posts } = await get<{ posts: (Read & { id: string })[] }>(`search?q=${query}`, hasToken)
  return posts.find(({ id }) => id === post.id)!
}

const anonymous = { states: publicStates }
const listed = { states: publicStates, isListed: true }
const select = (selection: readonly string[]) => `&fields=${['revision', ...selection].join()}`

const apiViews: Readonly<Record<string, View>> = {
  'a token’s post': { read: ({ id }) => get(`posts/${id}`) },
  'an anonymous post': { ...anonymous, read: ({ id }) => get(`posts/${id}`, false) },
  'a list entry': { read: (post) => list(post, '') },
  'an anonymous list entry': { ...listed, read: (post) => list(post, '', false) },
  'a summary': { read: (post) => list(post, '&view=summary') },
  'an anonymous summary': { ...listed, read: (post) => list(post, '&view=summary', false) },
  'a selection': { read: (post, fields) => list(post, select(fields)) },
  'an anonymous selection': {
    ...listed,
    read: (post, fields) => list(post, select(fields), false),
  },
  'a search result': { ...listed, read: (post) => search(post, true) },
  'an anonymous search result': { ...listed, read: (post) => search(post, false) },
  'a revision': { read: ({ id, revision }) => get(`posts/${id}/revisions/${revision}`) },
  'a working copy': {
    read: async ({ id }) => (await get<{ fields: Read }>(`posts/${id}/working-copy`)).fields,
  },
  'an autosave version': { read: ({ id }) => autosave(id, { fields: {} }) },
}

const apiOnlyNames = new Set(['url', 'html', 'excerpt', 'minutes', 'cover', 'featuredImage'])

const libraryViews: Readonly<Record<string, View>> = {
  'a post': { read: async ({ id }) => (await site.store.posts.get(id))! },
  'a list entry': {
    async read(post) {
      const query = { slug: post.slug, kind: post.kind, status: listStatus(post) } as const
      return (await site.store.posts.list(query)).posts[0]!
    },
  },
  'a search result': {
    ...listed,
    async read({ id, title }) {
      await site.index()
      return (await site.store.search({ q: `"${title}"` })).posts.find((post) => post.id === id)!
    },
  },
  'a revision': {
    read: async ({ id, revision }) => (await site.store.posts.revision(id, revision))!,
  },
  'the API’s anonymous post': {
    ...anonymous,
    async read({ id }) {
      const entries = Object.entries(await get(`posts/${id}`, false))
      return Object.fromEntries(entries.filter(([name]) => !apiOnlyNames.has(name)))
    },
  },
}

async function autosave(id: string, sent: object): Promise<PostFields> {
  type Draft = { versions: [{ fields: PostFields }] }
  return (await site.call<Draft>(`PUT /api/posts/${id}/draft`, sent)).versions[0].fields
}

/** A way to read a post and save it again. */
interface Route extends Omit<View, 'read'> {
  readonly open: (post: PostView, selection: readonly string[]) => Promise<Session>
  /** Apps name no base, so `stale-saves.test.ts` covers what they do to a concurrent change. */
  readonly hasNoBase?: boolean
  /** The states in which a slug that nobody set follows the title. */
  readonly followsTitle?: readonly State[]
}

const through = (method: Client['name'], { read, ...view }: View): Route => ({
  ...view,
  async open(post, selection) {
    const seen = await read(post, selection)
    const base = { id: post.id, revision: seen.revision ?? post.revision }
    return {
      seen,
      save: async (change) => {
        await site[method].save(base, { ...seen, ...change })
      },
      retracts: method === 'PATCH' || (method === 'update' && seen.revision === undefined),
    }
  },
})

/** How a protocol or form writes each field that it has. */
type Encoders<T> = { readonly [Field in Name]?: (value: Required<Seen>[Field]) => T }

/** The session of a client that has the source and the tags' display names, in a format of its own. */
function encoded<T extends object>(
  post: PostView,
  encoders: Encoders<T>,
  send: (changed: T | undefined) => ReturnType<Session['save']>,
): Session {
  const fields = Object.entries(describePost(post))
  return {
    seen: Object.fromEntries(fields.filter(([name]) => name in encoders)),
    save(change) {
      const [name, value] = Object.entries(change)[0] ?? []
      return send(encoders[name as Name]?.(value as never))
    },
  }
}

const micropub: Route = {
  states: undeletedStates,
  hasNoBase: true,
  async open(post) {
    const client = micropubClient(site.server, site.token)
    const url = `https://blog.example/admin/posts/${post.id}`
    const source = await client.source(url)
    const encoders: Encoders<object> = {
      title: (title) => ({ name: [title] }),
      body: (body) => ({ content: [body] }),
      summary: (summary) => ({ summary: [summary] }),
      tags: (category) => ({ category }),
      slug: (slug) => ({ 'mp-slug': [slug] }),
      status: (status) => ({ 'post-status': [status] }),
      publishedAt: (time) => ({ published: [time] }),
      unlisted: (unlisted) => ({ visibility: [unlisted ? 'unlisted' : 'public'] }),
    }
    const session = encoded(post, encoders, async (changed) => {
      const response = await client.send({
        action: 'update',
        url,
        replace: { ...source, ...changed },
      })
      expect(response.ok, await response.text()).toBe(true)
    })
    return { ...session, retracts: true }
  },
}

const metaWeblog: Route = {
  states: undeletedStates,
  hasNoBase: true,
  async open(post) {
    const client = metaWeblogClient(site.server, site.token)
    const struct = (await client('getPost', post.id)) as XmlStruct
    const encoders: Encoders<XmlStruct> = {
      title: (title) => ({ title }),
      body: (description) => ({ description }),
      summary: (summary) => ({ mt_excerpt: summary }),
      tags: (categories) => ({ categories }),
      slug: (slug) => ({ wp_slug: slug }),
      status: (status) => ({ post_status: status === 'published' ? 'publish' : 'draft' }),
      publishedAt: (time) => ({ dateCreated: new Date(time!), date_created_gmt: new Date(time!) }),
      commentsClosed: (isClosed) => ({ mt_allow_comments: isClosed ? 0 : 1 }),
    }
    const session = encoded(post, encoders, async (changed) => {
      const sent = { ...struct, ...changed }
      expect(await client('editPost', post.id, sent, sent['post_status'] === 'publish')).toBe(true)
    })
    return { ...session, retracts: true }
  },
}

const editorForm: Route = {
  omitsUnusedFootnotes: true,
  followsTitle: ['draft', 'dated draft', 'scheduled'],
  states: undeletedStates,
  async open(post) {
    const path = `/admin/posts/${post.id}`
    const writer = await (editor ??= writerAt(site.server, site.blog, 'ed'))
    const form = sentForm(await (await writer.get(path)).text(), 'id="writing"')
    const encoders: Encoders<Record<string, string>> = {
      title: (title) => ({ title }),
      body: (body) => ({ body }),
      summary: (summary) => ({ summary }),
      tags: (tags) => ({ tags: formatTagList(tags) }),
      slug: (slug) => ({ slug }),
      status: (status) => ({ do: status === 'published' ? 'publish' : 'draft' }),
      publishedAt: () => ({ at: '2021-06-01T12:00' }),
      author: (author) => ({ author }),
      relations: ([first]) => ({ relations: `${first?.type}: ${first?.to}` }),
      language: (language) => ({ language }),
      canonicalUrl: (canonicalUrl) => ({ canonicalUrl }),
      math: (math) => ({ math: math ? 'yes' : 'no' }),
      pinned: (pinned) => ({ pinned: pinned ? 'yes' : '' }),
      unlisted: (unlisted) => ({ unlisted: unlisted ? 'yes' : '' }),
      commentsClosed: (isClosed) => ({ comments: isClosed ? 'closed' : '' }),
      ...(post.type === 'card' && { data: () => ({ 'data.card.city': 'B' }) }),
    }
    return encoded(post, encoders, async (changed) => {
      for (const [name, value] of Object.entries({ do: 'keep', ...changed })) form.set(name, value)
      const submit = (sent: URLSearchParams) => writer.post(path, sent)
      const response = await submit(form)
      expect((await confirmIfAsked(response, submit)).status).toBe(303)
      // The publish step saves a post that is not live yet as web only, because this blog sends no email.
      const isLive = post.status === 'published' && post.publishedAt !== future
      if (response.status === 200 && !isLive) return { webOnly: expect.any(Boolean) as boolean }
      return undefined
    })
  },
}

// Properties

const selectable = [...names.filter((name) => name !== 'webOnly'), 'tagNames', 'type', 'url']

const anyName = fc.constantFrom(...names)

interface Choice {
  /** The fields that the client and somebody else would like to change. */
  readonly name: Name
  readonly other: Name
  /** The names for `fields=`. */
  readonly selection: readonly string[]
}

async function check(
  view: Omit<View, 'read'>,
  numRuns: number,
  run: (post: PostView, choice: Spec & Choice) => Promise<void>,
): Promise<void> {
  const property = fc.property(
    fc.noBias(specs(view.states ?? everyState)),
    fc.noBias(fc.record({ name: anyName, other: anyName, selection: fc.subarray(selectable) })),
    async (spec, choice) => {
      const fields = { ...spec.fields, ...(view.isListed && { unlisted: undefined }) }
      if (view.omitsUnusedFootnotes) fields.body = fields.body.replace('[^unused]: NOTE', 'Text.')
      await run(await createPost({ ...spec, fields }), { ...spec, ...choice })
    },
  )
  // With the same seed, every route would get the same few posts.
  const { seed } = fc.readConfigureGlobal()
  const offset = crc32(expect.getState().currentTestName ?? '')
  await fc.assert(property, { numRuns, ...(seed !== undefined && { seed: seed + offset }) })
}

/** The first field from `name` on that the client can change. Custom fields need a content type. */
function chooseField(name: Name, seen: Seen, post: PostView): Name | undefined {
  const at = names.indexOf(name)
  return [...names.slice(at), ...names.slice(0, at)].find(
    (each) => each in seen && (each !== 'data' || post.type !== undefined),
  )
}

/** An anonymous body that is HTML cannot be merged into the source. */
const isHtmlEdit = (name: Name, { body = '' }: Seen) => name === 'body' && body.includes('<p>')

function applyChange(name: Name, before: Fields): Fields {
  const fields = { ...before, ...changes[name](before) }
  return { ...fields, tags: fields.tags.toSorted() }
}

const routes: readonly (readonly [string, Route])[] = [
  ...(['PUT', 'PATCH', 'update'] as const).flatMap((method) =>
    Object.entries(method === 'update' ? libraryViews : apiViews).map(
      ([name, view]) => [`${method} of ${name}`, through(method, view)] as const,
    ),
  ),
  ['a Micropub update of the source', micropub],
  ['a MetaWeblog editPost of getPost', metaWeblog],
  ['the editor’s form', editorForm],
]

const runs = rounds(2, 100)

describe.each(routes)('%s', (_, route) => {
  const { followsTitle = ['draft', 'dated draft'] } = route

  test('changes nothing, or only the edited field and a draft’s slug', () =>
    check(route, runs, async (post, { name: candidate, selection, ...spec }) => {
      const before = describePost(post)
      const unchanged = await route.open(post, selection)
      await unchanged.save({})
      const same = await readStored(post.id)
      expect(describePost(same)).toEqual(before)
      // A repeated retraction is recorded in a revision.
      if (!unchanged.retracts || Object.keys(pickRetractions(unchanged.seen)).length === 0)
        expect(same.revision).toBe(post.revision)

      await site.blog.settle()
      const { seen, save } = await route.open(same, selection)
      const name = chooseField(candidate, seen, post)
      if (name === undefined) return
      const expected = applyChange(name, before)
      // A post that is created as scheduled does not record that a slug equal to its title's was set.
      const isSet = spec.slug === 'chosen' || (spec.slug === 'post' && spec.state !== 'scheduled')
      if (name === 'title' && followsTitle.includes(spec.state) && !isSet)
        expected.slug = `final-${count}`
      if (expected.status === 'published')
        expected.publishedAt ??= new Date(site.clock.nowMs()).toISOString()
      const isHtml = isHtmlEdit(name, seen)
      if (isHtml) await expect(save(changes.body(seen))).rejects.toThrow(InvalidInputError)
      else Object.assign(expected, await save(changes[name](seen)))
      const saved = await readStored(post.id)
      expect([describePost(saved), saved.conflicts]).toEqual([isHtml ? before : expected, []])
    }))

  if (route.hasNoBase) return

  test('keeps a concurrent change, unless it repeats a retraction', () =>
    check(route, runs / 2, async (post, { name: candidate, other, selection }) => {
      const { seen, save, retracts } = await route.open(post, selection)
      const before = describePost(post)
      const theirs = chooseField(other, before, post)!
      await site.edit(post.id, changes[theirs](before))
      const current = describePost(await readStored(post.id))

      // `saving.test.ts` has the edits that depend on each other: those of the status, the title and the slug.
      const name = chooseField(candidate, seen, post)
      const isIndependent =
        name !== undefined &&
        ![theirs, 'status', 'title', 'slug'].includes(name) &&
        theirs !== 'status' &&
        !isHtmlEdit(name, seen)
      const change = isIndependent ? changes[name](seen) : {}
      const told = await save(change)
      const saved = await readStored(post.id)
      const expected = {
        ...(isIndependent ? applyChange(name, current) : current),
        ...(retracts && pickRetractions({ ...seen, ...change })),
        ...told,
      }
      // The merge reports that it overruled a publication or a date.
      const overruled = (['publishedAt', 'status'] as const).filter(
        (name) => expected[name] !== current[name],
      )
      expect(describePost(saved)).toEqual(expected)
      expect(overruled).toEqual(expect.arrayContaining(saved.conflicts.map(({ field }) => field)))
    }))
})

test.each(Object.entries(apiViews))('an autosave of %s has only the edited field', (_, view) =>
  check(view, runs / 2, async (post, { name: candidate, selection }) => {
    const seen = await view.read(post, selection)
    const basedOn = [seen.revision ?? post.revision]
    const { webOnly, ...before } = describePost(post)
    const send = async (change: Seen) => {
      const fields = await autosave(post.id, { fields: { ...seen, ...change }, basedOn })
      return { ...describePost(fields), webOnly }
    }
    expect(await send({})).toEqual({ ...before, webOnly })
    const { webOnly: _absent, ...editable } = seen
    const name = chooseField(candidate, editable, post)
    if (name !== undefined) {
      const change = changes[name](seen)
      // An autosave names no view, so an edited body replaces the source.
      const expected = {
        ...applyChange(name, { ...before, webOnly }),
        ...(name === 'body' && change),
      }
      expect(await send(change)).toEqual(expected)
    }
    expect((await readStored(post.id)).revision).toBe(post.revision)
  }),
)
