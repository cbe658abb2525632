/** What a save means. Each row runs through the API and, if it can express the row, the library. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { InvalidInputError } from '../../../../../src/common/errors.ts'
import type { PostChange } from '../../../../../src/library/store.ts'
import { metaWeblogClient, micropubClient } from '../../../../support/app-client.ts'
import { lost } from '../../../../support/intercept-riak.ts'
import { openSavingBlog } from '../../../../support/saving-blog.ts'
import type { Base, Client, ReadPost, SavingBlog } from '../../../../support/saving-blog.ts'

let site: SavingBlog

/** Each group of rows gets a new blog, because a save takes longer in a large one. */
function group(title: string, rows: () => void): void {
  describe(title, () => {
    beforeAll(async () => void (site = await openSavingBlog()))
    afterAll(() => site.close())
    rows()
  })
}

type Names = readonly Client['name'][]
const all: Names = ['PUT', 'PATCH', 'update']
/** The library's `update` is a PATCH for some fields, and a PUT for a whole post. */
const partial: Names = ['PATCH', 'update']
const whole: Names = ['PUT', 'update']

/** The interface of the running row. */
let via: Client

function row(names: Names, title: string, wanted: unknown, run: () => Promise<unknown>): void {
  test.each(names)(`%s: ${title}`, async (name) => {
    via = site[name]
    const result = await run().catch((error: unknown) => {
      if (error instanceof InvalidInputError) return rejected(error.issues[0]?.field)
      throw error
    })
    expect(result).toEqual(wanted)
  })
}

const rejected = (field = '') => ({ rejected: field })

let count = 0
const plain = 'One.\n\nTwo.\n'
const withNote = 'One.\n\n<!-- NOTE -->\n\nTwo.\n'
const future = '2100-01-01T00:00:00.000Z'

const create = (fields: PostChange = {}) =>
  via.create({ title: `Post ${++count}`, body: plain, status: 'published', ...fields })
const draft = (fields?: PostChange) => create({ status: 'draft', ...fields })
const noted = (body = withNote) => create({ body })
const book = () => create({ type: 'book', data: { isbn: '1', pages: '9' } })

/** A post whose type does not declare `fax` and `phone`. */
async function card(data: ReadPost['data'] = { city: 'A', fax: '7', phone: '5', zip: '0' }) {
  const fields = { title: `Card ${++count}`, status: 'published', type: 'card', data } as const
  return via.read((await site.blog.posts.create(fields, { by: 'ann' })).post)
}

const save: Client['save'] = (...request) => via.save(...request)
/** Somebody else's save. */
const change = (post: Base, fields: object) => site.PATCH.save(post, fields)
const latest = ({ id }: Base): Base => ({ id, revision: '*' })

const path = ({ id }: Base) => `/api/posts/${id}`
const readAnonymously = (post: Base) => site.call(`GET ${path(post)}`, undefined, {})
const readEtag = async (post: Base) =>
  (await site.send(`GET ${path(post)}`, undefined, {})).headers.get('etag') ?? ''
const readList = async (query: string, headers?: Record<string, string>) =>
  (await site.call<{ posts: [ReadPost] }>(`GET /api/posts?${query}`, undefined, headers)).posts[0]
const readSummary = ({ slug }: ReadPost) => readList(`slug=${slug}&view=summary&status=published`)
const readRevision = async (post: Base): Promise<object> =>
  via.name === 'update'
    ? (await site.store.posts.revision(post.id, post.revision))!
    : site.call(`GET ${path(post)}/revisions/${post.revision}`)
const readWorkingCopy = (post: Base) =>
  site.call<{ revision: string; fields: object }>(`GET ${path(post)}/working-copy`)

const omit = (post: object, ...names: string[]) =>
  Object.fromEntries(Object.entries(post).filter(([name]) => !names.includes(name)))
/** The library rejects the names that only the API returns. */
const copy = (post: object) =>
  via.name === 'update'
    ? omit(post, 'url', 'html', 'excerpt', 'minutes', 'cover', 'featuredImage')
    : post

const storedBody = async (post: Base) => (await via.read(post)).body
const storedData = async (post: Base) => (await via.read(post)).data

const micropub = () => micropubClient(site.server, site.token)
const appUrl = ({ id }: Base) => `https://blog.example/admin/posts/${id}`
const replaceInApp = (post: Base, replace: object) =>
  micropub().send({ action: 'update', url: appUrl(post), replace })

// `sending-back.test.ts` sends back every view of a post.
group('fields', () => {
  row(all, 'an omitted field is kept', plain, async () => {
    return (await save(await create(), { title: 'New' })).body
  })
  row(partial, 'a read-only field needs an id', rejected('updatedAt'), async () => {
    return save(await create(), { updatedAt: future, title: 'New' })
  })
  row(all, 'tagNames that names no tag is rejected', rejected('tagNames'), async () => {
    return save(await create({ tags: ['Night Ferry'] }), { tagNames: ['Tides'] })
  })
  row(partial, 'tagNames of a new post must name its tags', rejected('tagNames'), () => {
    return create({ tags: ['sea'], tagNames: ['Tides'] })
  })
  row(whole, 'a null id or revision is ignored', 'New', async () => {
    return (await save(await create(), { id: null, revision: null, title: 'New' })).title
  })
  row(partial, 'tagNames respells a tag', ['NIGHT FERRY'], async () => {
    const post = await create({ tags: ['Night Ferry'] })
    return (await save(post, { tagNames: ['NIGHT FERRY'] })).tagNames
  })
  row(whole, 'a copy with one tag removed keeps the name of the other', ['Sea'], async () => {
    const post = await create({ tags: ['Night Ferry', 'Sea'] })
    return (await save(post, { ...post, tags: ['sea'] })).tagNames
  })
  row(partial, 'a new post’s day is in the site’s zone', '2026-05-01T07:00:00.000Z', async () => {
    return (await create({ publishedAt: '2026-05-01' })).publishedAt
  })
  row(partial, 'a local time is in the site’s zone', '2026-05-01T16:00:00.000Z', async () => {
    return (await save(await create(), { publishedAt: '2026-05-01T09:00' })).publishedAt
  })
  row(partial, 'an impossible day is rejected', rejected('publishedAt'), () => {
    return create({ publishedAt: '2026-02-30T00:00:00Z' })
  })
})

group('custom fields', () => {
  const data = { isbn: '2' }
  const merged = { isbn: '2', pages: '9' }
  const undeclared = { fax: '7', phone: '5' }

  /** Saves a change of a new post, and returns the stored custom fields. */
  const after =
    (open: () => Promise<ReadPost>, edit: (post: ReadPost) => object | Promise<object>) =>
    async () => {
      const post = await open()
      return storedData(await save(post, await edit(post)))
    }
  const ofBook = after.bind(undefined, book)
  const ofCard = after.bind(undefined, card)

  // prettier-ignore
  {
    row(partial, 'data is merged', merged, ofBook(() => ({ data })))
    row(partial, 'data with an id and revision is merged', merged, ofBook(({ id, revision }) => ({ id, revision, data })))
    row(partial, 'data in a summary is merged', merged, ofBook(async (post) => copy({ ...(await readSummary(post)), data })))
    row(partial, 'data in a post that lacks one field is merged', merged, ofBook((post) => omit({ ...post, data }, 'summary')))
    row(['PUT'], 'data alone replaces', data, ofBook(() => ({ data })))
    row(all, 'data in a whole post replaces', data, ofBook((post) => ({ ...post, data })))
    row(all, 'data with every field but no id replaces', data, ofBook((post) => ({ ...omitReadOnly(post), data })))
    row(partial, 'data with a new type replaces', { x: '1' }, ofCard(() => ({ type: 'free', data: { x: '1' } })))
    row(partial, 'null removes one value', { pages: '9' }, ofBook(() => ({ data: { isbn: null } })))
    row(partial, 'a blank removes one value', { pages: '9' }, ofBook(() => ({ data: { isbn: '' } })))
    row(partial, 'null removes a value with the name of a method', { x: '1' }, after(() => create({ type: 'free', data: { x: '1' } }), () => ({ data: { toString: null } })))
    row(partial, 'null removes all values', {}, ofCard(() => ({ data: null })))

    row(['PUT'], 'data alone keeps undeclared values', { city: 'B', ...undeclared }, ofCard(() => ({ data: { city: 'B' } })))
    row(whole, 'a whole post keeps undeclared values', { city: 'B', ...undeclared }, ofCard((post) => ({ ...post, data: { city: 'B' } })))
    row(whole, 'naming one undeclared value keeps the others', { city: 'A', ...undeclared }, ofCard((post) => ({ ...post, data: { city: 'A', fax: '7' } })))
    row(partial, 'null removes an undeclared value', { city: 'A', fax: '7', zip: '0' }, ofCard(() => ({ data: { phone: null } })))
    row(partial, 'an undeclared value cannot change', rejected('data.phone'), ofCard(() => ({ data: { phone: '6' } })))
  }

  const omitReadOnly = (post: object) =>
    omit(
      post,
      ...['id', 'revision', 'url', 'updatedAt', 'html', 'excerpt', 'cover', 'featuredImage'],
      ...['conflicts', 'minutes', 'authors', 'isPublic', 'isPending'],
    )

  row(
    whole,
    'an anonymous copy keeps undeclared values',
    { city: 'B', ...undeclared },
    async () => {
      const read = await readAnonymously(await card())
      const revision = via.name === 'update' ? read.revision : await readEtag(read)
      return storedData(await save({ ...read, revision }, copy({ ...read, data: { city: 'B' } })))
    },
  )
  row(
    whole,
    'a stale whole post keeps a concurrent value',
    { isbn: '2', pages: '10' },
    async () => {
      const post = await book()
      await change(post, { data: { pages: '10' } })
      return (await save(post, { ...post, data: merged })).data
    },
  )
  row(all, 'a revision restores data exactly', { city: 'A', phone: '5' }, async () => {
    const first = await card({ city: 'A', phone: '5' })
    await site.edit(first.id, { data: { city: 'A', fax: '7' } })
    return (await save(await via.read(first), await readRevision(first))).data
  })
  row(
    partial,
    'an undeclared value needs a revision that has it',
    rejected('data.phone'),
    async () => {
      return save(await change(await card(), { data: { phone: null } }), { data: { phone: '5' } })
    },
  )

  row(all, 'rejecting a mistyped field reads no history', 0, async () => {
    let post = await book()
    for (const isbn of '2345') post = await change(post, { data: { isbn } })
    // This server has cached none of the revisions.
    const other = await openSavingBlog(site)
    let reads = 0
    other.hooks.beforeGet = ({ type }) => {
      if (type === 'revisions') reads++
    }
    await expect(other[via.name].save(post, { data: { isnb: '6' } })).rejects.toThrow('data.isnb')
    await other.close()
    return reads
  })
})

group('retractions', () => {
  const flags = (value: boolean) => ({ unlisted: value, commentsClosed: value, webOnly: value })
  const closed = { status: 'draft', publishedAt: future, ...flags(true) } as const
  const open = { status: 'published', publishedAt: '2020-01-01T00:00:00.000Z', ...flags(false) }
  const everyField = Object.keys(closed) as (keyof typeof closed)[]

  /** Somebody lifts every restriction between the read and the save. Returns the fields that the save restricts again. */
  const retracted = (send: (post: ReadPost) => Promise<ReadPost>) => async () => {
    const post = await create(closed)
    await change(post, open)
    const saved = await send(post)
    return everyField.filter((field) => saved[field] === closed[field])
  }

  // prettier-ignore
  {
    row(partial, 'unchanged fields retract', everyField, retracted((post) => save(post, closed)))
    row(partial, 'unchanged fields with an id retract', everyField, retracted((post) => save(post, { id: post.id, ...closed })))
    row(partial, 'another field does not retract', [], retracted((post) => save(post, { body: 'New.' })))
    row(['PATCH'], 'a whole post retracts', everyField, retracted((post) => save(post, { ...post, body: 'New.' })))
    row(whole, 'a whole post does not retract', [], retracted((post) => save(post, { ...post, body: 'New.' })))
    row(['PUT'], 'a whole post on * retracts', everyField, retracted((post) => save(latest(post), post)))
  }

  row(all, 'a stale post does not republish', ['draft', 'Fixed.'], async () => {
    const post = await create()
    await change(post, { status: 'draft' })
    const { status, body } = await save(post, { ...post, body: 'Fixed.' })
    return [status, body]
  })
  row(all, 'a stale anonymous post does not republish', 'draft', async () => {
    const post = await noted()
    const read = await readAnonymously(post)
    await change(post, { status: 'draft' })
    return (await save(read, copy({ ...read, title: 'New' }))).status
  })
  row(['PATCH'], 'a stale edit of an unpublished post stays private', 'draft', async () => {
    const post = await save(await create(), { status: 'draft' })
    await change(post, { status: 'published' })
    return (await save(post, { ...post, body: 'Private.' })).status
  })
  row(['PUT'], 'a whole post on * republishes', 'published', async () => {
    const post = await create()
    await change(post, { status: 'draft' })
    return (await save(latest(post), post)).status
  })
  row(
    whole,
    'a stale edit of a deleted post is a draft with a conflict',
    ['draft', 1],
    async () => {
      const post = await create()
      await site.call(`DELETE ${path(post)}`, undefined, {
        ...site.auth,
        'if-match': post.revision,
      })
      const { status, conflicts } = await save(post, { ...post, body: 'Fixed.' })
      return [status, conflicts.length]
    },
  )
  row(whole, 'a retried save is one edit', true, async () => {
    const post = await draft()
    const sent = { ...post, title: `Retried ${count}`, status: 'published' }
    const first = await save(post, sent)
    site.clock.advance(1)
    return (await save(post, sent)).revision === first.revision
  })
  row(['PATCH'], 'a repeated key does not publish again', 'draft', async () => {
    const post = await draft()
    for (const status of ['published', 'draft', 'published'])
      await save(latest(post), { status }, 'key')
    return (await via.read(post)).status
  })
  row(['PATCH'], 'a working copy can be published', 'published', async () => {
    const post = await draft()
    const { revision, fields } = await readWorkingCopy(post)
    return (await save({ ...post, revision }, { ...fields, status: 'published' })).status
  })
})

group('hidden parts', () => {
  const extend = (body: string) => body.replace('Two', 'Two more')

  /** Reads a post without a token, and saves an edit of its body. Returns the stored body. */
  async function editAnonymously(edit: (body: string) => string, source?: string) {
    const read = await readAnonymously(await noted(source))
    return storedBody(await save(read, { body: edit(read.body) }))
  }

  row(partial, 'an unchanged anonymous body keeps them', withNote, () => editAnonymously(String))
  row(['PATCH'], 'a weak, compressed ETag names the anonymous view', extend(withNote), async () => {
    const read = await readAnonymously(await noted())
    const revision = `W/${(await readEtag(read)).replace(/"$/, '-gzip"')}`
    return storedBody(await save({ ...read, revision }, { body: extend(read.body) }))
  })
  row(['PATCH'], 'an unchanged anonymous body on * keeps them', withNote, async () => {
    const read = await readAnonymously(await noted())
    return storedBody(await save(latest(read), { body: read.body }))
  })
  row(partial, 'an anonymous body from a list keeps them', withNote, async () => {
    const read = await readList(`slug=${(await noted()).slug}`, {})
    return storedBody(await save(read, { body: read.body }))
  })
  row(whole, 'an anonymous copy on a token’s revision keeps them', withNote, async () => {
    const post = await noted()
    return storedBody(await save(post, copy(await readAnonymously(post))))
  })
  row(['PUT', 'PATCH'], 'an anonymous copy that is saved twice keeps them', withNote, async () => {
    const read = await readAnonymously(await noted())
    const { revision } = await save(read, copy({ ...read, title: 'A' }))
    return storedBody(await save({ ...read, revision }, copy({ ...read, revision, title: 'B' })))
  })
  row(
    ['update'],
    'the response has the source, and a revision that can delete them',
    [withNote, plain],
    async () => {
      const read = await readAnonymously(await noted())
      const saved = await save(read, { body: read.body, title: 'New' })
      return [saved.body, (await save(saved, { body: plain })).body]
    },
  )
  row(
    ['PATCH'],
    'an anonymous body keeps them after its date is cleared',
    extend(withNote),
    async () => {
      const read = await readAnonymously(await noted())
      const cleared = await save(read, { status: 'draft', publishedAt: null })
      return storedBody(await save(cleared, { body: extend(read.body) }))
    },
  )
  row(partial, 'an edited anonymous body keeps them', extend(withNote), () =>
    editAnonymously(extend),
  )
  row(partial, 'a stale anonymous edit keeps them', `Zero.\n\n${extend(withNote)}`, async () => {
    const post = await noted()
    const read = await readAnonymously(post)
    await change(post, { body: `Zero.\n\n${withNote}` })
    return storedBody(await save(read, { body: extend(read.body) }))
  })
  row(partial, 'an anonymous edit cannot add a note', rejected('body'), () => {
    return editAnonymously((body) => `${body}\n<!-- mine -->\n`)
  })
  row(
    partial,
    'an anonymous edit can remove a link’s last use',
    'Two.\n\n<!-- NOTE -->\n\n[one]: /one\n',
    () => {
      return editAnonymously(
        (body) => body.replace('[One].\n\n', ''),
        '[One].\n\nTwo.\n\n<!-- NOTE -->\n\n[one]: /one\n',
      )
    },
  )
  row(
    partial,
    'an anonymous edit can add blank lines after a note',
    ['One.', '<!-- NOTE -->', 'More.'],
    async () => {
      const stored = await editAnonymously((body) => `${body}\n\nMore.`, 'One.\n\n<!-- NOTE -->\n')
      return stored.split(/\n\n+/)
    },
  )
  row(partial, 'an anonymous edit cannot fence a note', rejected('body'), () => {
    return editAnonymously((body) => `\`\`\`\n${body}\`\`\`\n`)
  })
  row(partial, 'an anonymous edit cannot cite an unused footnote', rejected('body'), () => {
    const source = 'One.\n\n[^a]: NOTE\n\nTwo.\n'
    return editAnonymously((body) => body.replace('One.', 'One.[^a]'), source)
  })
  row(partial, 'an anonymous edit cannot delete a note’s sentence', rejected('body'), () => {
    return editAnonymously(() => 'One.\n', 'One.\n\nRed <!-- NOTE --> boats sail.\n')
  })

  row(partial, 'a token can delete only a note', plain, async () => {
    return storedBody(await save(await noted(), { body: plain }))
  })
  row(partial, 'a summary’s revision counts as a token’s', plain, async () => {
    const post = await noted()
    const { body } = await readAnonymously(post)
    return storedBody(await save(await readSummary(post), { body }))
  })
  row(['PUT', 'PATCH'], 'a revision without the note is restored on *', plain, async () => {
    const first = await create()
    await change(first, { body: withNote })
    return storedBody(await save(latest(first), await readRevision(first)))
  })
  row(['PATCH'], 'the public text on * keeps them', withNote, async () => {
    return storedBody(await save(latest(await noted()), { body: plain }))
  })
  row(['PATCH'], 'the public text and a newline on * deletes them', `${plain}\n`, async () => {
    return storedBody(await save(latest(await noted()), { body: `${plain}\n` }))
  })

  row(['PATCH'], 'only they make an anonymous revision differ', [true, false], async () => {
    const isSame = async (post: Base) => (await readAnonymously(post)).revision === post.revision
    return [await isSame(await create()), await isSame(await noted())]
  })
  row(partial, 'an anonymous revision can be read from the history', withNote, async () => {
    return Reflect.get(await readRevision(await readAnonymously(await noted())), 'body') as unknown
  })
  row(['PUT'], 'the suffix alone is no revision', 412, async () => {
    const headers = { ...site.auth, 'if-match': '"-public"' }
    return (await site.send(`PUT ${path(await create())}`, { body: 'New.' }, headers)).status
  })
  row(['PUT'], 'an anonymous ETag gets 304', 304, async () => {
    const post = await noted()
    const headers = { 'if-none-match': await readEtag(post) }
    return (await site.send(`GET ${path(post)}`, undefined, headers)).status
  })
})

/** The slug without the counter: `post` is the first title's, and `final` that of `retitle()`. */
const stem = ({ slug }: ReadPost) => slug.replace(/-\d+$/, '')
const retitle = () => ({ title: `Final ${++count}` })

group('slugs', () => {
  const retitled = async (post: Base) => stem(await save(post, retitle()))

  /** Somebody saves `meanwhile` between the read of a draft and the save. Returns the slug and the conflicts. */
  async function race(meanwhile: object, edit: (post: ReadPost) => object) {
    const post = await draft()
    await change(post, meanwhile)
    const saved = await save(post, edit(post))
    return [stem(saved), ...saved.conflicts.map(({ field }) => field).sort()]
  }

  row(partial, 'a draft’s follows its title', 'final', async () => retitled(await draft()))
  row(whole, 'a whole draft is published under its new title', 'final', async () => {
    const post = await draft()
    return stem(await save(post, { ...post, ...retitle(), status: 'published' }))
  })
  row(whole, 'a derived one leaves another post’s former URL alone', '-2', async () => {
    const former = await create()
    await change(former, { slug: `moved-${count}` })
    const post = await draft()
    const { slug } = await save(post, { ...post, title: former.title, status: 'published' })
    return slug.replace(former.slug, '')
  })
  row(all, 'a copy with an earlier title’s slug does not bring it back', 'final', async () => {
    const own = { ...(await draft()), ...retitle() }
    const { revision } = await save(own, own)
    return stem(await save({ ...own, revision }, { ...own, revision, status: 'published' }))
  })
  row(['PATCH'], 'a working copy is published under its new title', 'final', async () => {
    const post = await draft()
    const { revision, fields } = await readWorkingCopy(post)
    return stem(await save({ ...post, revision }, { ...fields, ...retitle(), status: 'published' }))
  })
  row(whole, 'a dated draft’s follows its title twice', 'final', async () => {
    const post = await draft({ publishedAt: future })
    const next = await save(post, { ...post, title: `Between ${count}` })
    return stem(await save(next, { ...next, ...retitle() }))
  })
  row(partial, 'a taken one gets a number', true, async () => {
    const { title, slug } = await create()
    return (await save(await draft(), { title, status: 'published' })).slug === `${slug}-2`
  })

  row(partial, 'one set at creation stays, even if it matches the title', 'pinned', async () => {
    return retitled(await draft({ title: `Pinned ${++count}`, slug: `pinned-${count}` }))
  })
  row(partial, 'one sent with a new title stays, also later', 'post', async () => {
    const post = await draft()
    return retitled(await save(post, { ...retitle(), slug: post.slug }))
  })
  row(partial, 'a public post’s stays', 'post', async () => retitled(await create()))
  row(partial, 'an unpublished post’s stays', 'post', async () => {
    return retitled(await save(await create(), { status: 'draft' }))
  })
  row(partial, 'a scheduled post’s stays', 'post', async () => {
    return retitled(await create({ publishedAt: future }))
  })

  row(partial, 'a stale retitle leaves a published one', ['post'], () => {
    return race({ status: 'published' }, retitle)
  })
  row(partial, 'a stale retitle leaves one that somebody set', ['chosen'], () => {
    return race({ slug: `chosen-${++count}` }, retitle)
  })
  row(whole, 'a stale publication gets the new title’s', ['final'], () => {
    return race(retitle(), (post) => ({ ...post, status: 'published' }))
  })
  row(partial, 'concurrent retitles conflict', ['slug', 'title'], async () => {
    return (await race({ title: `Red boats ${++count}` }, retitle)).slice(1)
  })
  row(partial, 'it follows the title again once they are resolved', ['final', []], async () => {
    const post = await draft()
    await change(post, { title: `Green boats ${count}` })
    const torn = await save(post, { title: `Grey ships ${count}` })
    const resolutions = torn.conflicts.map(({ id }) => ({ id, keep: 'hidden' }) as const)
    const headers = { ...site.auth, 'if-match': torn.revision }
    const resolved = await (via.name === 'update'
      ? site.store.posts.resolve(torn, resolutions)
      : site.call(`POST ${path(post)}/resolve`, { resolutions }, headers))
    const saved = await save(resolved, retitle())
    return [stem(saved), saved.conflicts]
  })
})

group('pending saves', () => {
  let cutOff: SavingBlog
  beforeAll(async () => {
    cutOff = await openSavingBlog(site)
    cutOff.hooks.beforeGet = ({ type }) => {
      if (type === 'revisions') throw lost()
    }
    return cutOff.close
  })

  /** Saves on a server that cannot read the base. Returns the post once another save has replayed that. */
  async function savePending(base: Base, sent: object, meanwhile: object = { summary: 'Later' }) {
    await change(latest(base), meanwhile)
    const client = cutOff[via.name]
    await client.save(base, sent)
    expect(client.wasPending()).toBe(true)
    await site.edit(base.id, { author: 'Ann' })
    return via.read(base)
  }

  async function saveAnonymousCopy(post: Base, edit: (read: ReadPost) => object) {
    const read = await readAnonymously(post)
    return savePending(read, copy({ ...read, ...edit(read) }))
  }

  row(whole, 'an unchanged anonymous body keeps its notes', withNote, async () => {
    return (await saveAnonymousCopy(await noted(), () => ({ title: 'New' }))).body
  })
  row(
    partial,
    'an edit that continues from the response keeps the notes',
    `${withNote}\nMore.`,
    async () => {
      const read = await readAnonymously(await noted())
      await change(latest(read), { summary: 'Later' })
      const pending = await cutOff[via.name].save(read, { title: 'New' })
      await site.edit(read.id, { author: 'Ann' })
      return storedBody(await save(pending, { body: `${pending.body}\nMore.` }))
    },
  )
  row(whole, 'an edited anonymous body replaces the source', `${plain}More.`, async () => {
    return (await saveAnonymousCopy(await noted(), ({ body }) => ({ body: `${body}More.` }))).body
  })
  row(partial, 'a token can delete only a note', plain, async () => {
    return (await savePending(await noted(), { body: plain })).body
  })
  row(whole, 'undeclared values are kept', { city: 'B', fax: '7', phone: '5' }, async () => {
    return (await saveAnonymousCopy(await card(), () => ({ data: { city: 'B' } }))).data
  })
  row(partial, 'data is merged', { isbn: '2', pages: '9' }, async () => {
    return (await savePending(await book(), { data: { isbn: '2' } })).data
  })
  row(whole, 'a whole draft retracts', 'draft', async () => {
    const post = await draft()
    return (await savePending(post, { ...post, body: 'Private.' }, { status: 'published' })).status
  })
  row(partial, 'a retitle leaves the slug', 'post', async () => {
    return stem(await savePending(await draft(), retitle()))
  })
})

group('apps', () => {
  beforeAll(() => void (via = site.PATCH))

  test('Micropub retitles a draft, and its slug follows', async () => {
    const post = await draft()
    await replaceInApp(post, { name: [retitle().title] })
    expect(stem(await via.read(post))).toBe('final')
  })

  test('MetaWeblog publishes a draft under its new title', async () => {
    const post = await draft()
    const struct = { ...retitle(), description: post.body, wp_slug: post.slug }
    await metaWeblogClient(site.server, site.token)('editPost', post.id, struct, true)
    const saved = await via.read(post)
    expect([saved.status, stem(saved)]).toEqual(['published', 'final'])
  })

  test('Micropub reads a local time in the site’s zone', async () => {
    const post = await create()
    await replaceInApp(post, { published: ['2026-05-01 09:00'] })
    expect((await via.read(post)).publishedAt).toBe('2026-05-01T16:00:00.000Z')
  })

  test('a stale Micropub form does not republish', async () => {
    const post = await create()
    const source = await micropub().source(appUrl(post))
    await change(post, { status: 'draft' })
    await replaceInApp(post, { ...omit(source, 'url'), content: ['One.\n\nTwo more.'] })
    expect(await via.read(post)).toMatchObject({ status: 'draft', body: 'One.\n\nTwo more.' })
  })
})
