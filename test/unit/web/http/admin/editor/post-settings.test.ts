/** The authors, section, search fields and old URLs in the editor's form, without JavaScript. */

import { describe, expect, test } from 'vitest'

import { toOwnByline } from '../../../../../../buckets/bylines.ts'
import { splitByline } from '../../../../../../buckets/names.ts'
import type { PostInput, Role } from '../../../../../../src/store/blog/blog.ts'
import { blogOn, memoryRiak } from '../../../../../support/open-blog.ts'
import { createPost, savePost } from '../../../../../support/save-post.ts'
import { sentForm } from '../../../../../support/sent-form.ts'
import { createBlogServer, submitAndConfirm, writerAt } from '../../../../../support/writers.ts'

async function open(input: PostInput = {}, options: { role?: Role; base?: string } = {}) {
  const { role = 'editor', base = '' } = options
  const blog = await blogOn(memoryRiak())
  const server = createBlogServer(blog, `https://blog.example${base}`)
  const writer = await writerAt(server, blog, 'ed', role)
  const post = await createPost(blog, { title: 'Tides', body: 'High water.', ...input })
  const ownPath = `${base}/admin/posts/${post.id}`
  const show = async (path = ownPath) => (await writer.get(path)).text()
  const load = async (path = ownPath) => sentForm(await show(path), 'id="writing"')
  async function save(edits: Record<string, string>, path = ownPath, loaded?: URLSearchParams) {
    const form = loaded ?? (await load(path))
    for (const [name, value] of Object.entries(edits)) form.set(name, value)
    const response = await submitAndConfirm(writer, path.replace(/\?.*/, ''), form)
    const saved = await blog.posts.read(/[0-9A-Z]{26}/.exec(path)![0])
    return { status: response.status, html: await response.text(), saved: saved! }
  }
  const startPost = async (query = '') =>
    (await writer.get(`/admin/posts/new${query}`)).headers.get('location')!
  return { blog, server, post, ownPath, show, load, save, startPost }
}

const listNames = (form: URLSearchParams): string[] =>
  [...form].flatMap(([name, value]) => (name.startsWith('authors.') && value ? value : []))

describe('authors', () => {
  test.each([
    ['Ana and Ben', ['Ana', 'Ben']],
    ['"Parks & Gardens"', ['Parks & Gardens']],
    ['Ana, Mia Roy,\\ MPH', ['Ana', 'Mia Roy, MPH']],
    ['Al Ray, Jr. & Cem (Lab, Oslo)', ['Al Ray, Jr.', 'Cem (Lab, Oslo)']],
    ['Ana, Ana', ['Ana', 'Ana']],
    ['???', ['???']],
  ])('the byline %s is shown as %j, and saved unchanged', async (author, names) => {
    const { post, load, save, server } = await open({ author })
    expect(listNames(await load())).toEqual(names)
    expect((await save({})).saved).toMatchObject({ author, revision: post.revision })
    const feed = async (format: string) => (await server.request(`/feed.${format}`)).text()
    const escaped = names.map((name) => name.replace('&', '&amp;'))
    const authors = names.map((name) => ({ name }))
    expect(JSON.parse(await feed('json'))).toMatchObject({ items: [{ authors }] })
    expect(await feed('rss')).toContain(escaped.join('</dc:creator>\n<dc:creator>'))
    expect(await feed('atom')).toContain(escaped.join('</name></author>\n<author><name>'))
  })

  test('each added name is one author, and the others keep their pages', async () => {
    const { save } = await open({ author: 'Al Ray, Jr.' })
    const { saved } = await save({ 'authors.1': 'Parks & Gardens', 'authors.2': 'Mia Roy, MPH' })
    const slugs = splitByline(saved.author).map(({ slug }) => slug)
    expect(slugs).toEqual(['al-ray', 'parks-gardens', 'mia-roy-mph'])
  })

  test.each([
    ['x'.repeat(199), 'At most 200 characters'],
    ['x'.repeat(3_000), 'At most 200 characters'],
    ['Ben :)', 'Ben :)'],
  ])('a list that cannot be stored is refused, and shown again (%#)', async (name, error) => {
    const { save } = await open({ author: 'Ana' })
    const { status, html, saved } = await save({ 'authors.1': name })
    expect([status, saved.author]).toEqual([422, 'Ana'])
    expect(/id="authors-error">([^<]*)/.exec(html)?.[1]).toContain(error)
    const again = sentForm(html, 'id="writing"')
    expect(listNames(again)).toEqual(['Ana', name])
    expect((await save({ 'authors.1': 'Ben' }, undefined, again)).saved.author).toBe('Ana, Ben')
  })

  test('a stale form keeps a byline that was changed meanwhile', async () => {
    const { blog, post, load, save } = await open({ author: 'Ana and Ben' })
    const form = await load()
    await savePost(blog, post, { author: 'Cem' })
    expect((await save({ title: 'Ebb' }, undefined, form)).saved).toMatchObject({
      title: 'Ebb',
      author: 'Cem',
    })
  })

  test('a form of 0.7.0 saves its byline, and leaves the newer fields', async () => {
    const newer = { section: 'sea', metaTitle: 'Tide tables' }
    const { load, save } = await open({ tags: ['sea'], ...newer })
    const fields = [...(await load())].filter(
      ([name]) => !/^(authors|shownA|section|meta|social)/.test(name),
    )
    const { saved } = await save({ author: 'Ana & Ben' }, undefined, new URLSearchParams(fields))
    expect(saved).toMatchObject({ author: 'Ana & Ben', ...newer })
  })

  test.each([
    ['editor', '<option value="Parks &amp; Gardens"></option>'],
    ['contributor', ''],
  ] as const)('suggestions for the role %s name only public authors', async (role, options) => {
    const { blog, show, startPost } = await open({ author: '"Parks & Gardens"' }, { role })
    await createPost(blog, { author: 'Secret', status: 'draft' })
    await blog.settle()
    expect(await show(await startPost())).toContain(`id="known-authors">${options}</datalist>`)
  })

  test.each(['editor', 'author'] as const)(
    'the display name of an %s is one author',
    async (role) => {
      const { blog, save, startPost } = await open({}, { role })
      await blog.authors.changeOwn((await blog.authors.read('ed'))!, {
        displayName: 'Mia Roy, MPH',
      })
      const { saved } = await save({ title: 'New', do: 'draft' }, await startPost())
      expect(splitByline(saved.author)).toEqual([{ name: 'Mia Roy, MPH', slug: 'mia-roy-mph' }])
    },
  )

  test.each(['Al Ray, Jr.', '"Fish and Game"'])(
    'the display name %s keeps its author page',
    (name) => {
      expect(toOwnByline(name)).toBe(name)
    },
  )
})

describe('section', () => {
  test('a new post gets the first tag typed, unless the author chooses none', async () => {
    const { save, startPost } = await open()
    const edits = { title: 'New', tags: 'Sea Life, Birds', do: 'draft' }
    expect((await save(edits, await startPost())).saved.section).toBe('sea-life')
    expect((await save({ ...edits, section: '' }, await startPost())).saved.section).toBeUndefined()
  })

  test('an existing post gets one only by choice, and loses it with its tag', async () => {
    const { save } = await open()
    expect((await save({ tags: 'sea, birds' })).saved.section).toBeUndefined()
    expect((await save({ section: 'sea' })).saved.section).toBe('sea')
    const { status, saved } = await save({ tags: 'birds' })
    expect([status, saved.tags, saved.section]).toEqual([303, ['birds'], undefined])
    expect((await save({ section: 'birds', tags: '' })).status).toBe(303)
  })

  test('an untouched form changes nothing after the tag was removed elsewhere', async () => {
    const { blog, post, save } = await open({ tags: ['sea', 'birds'], section: 'sea' })
    await savePost(blog, post, { tags: ['birds'] })
    const { revision } = (await blog.posts.read(post.id))!
    expect((await save({})).saved.revision).toBe(revision)
  })
})

describe('search and sharing', () => {
  test('is closed, with the defaults as placeholders, until a field has an error', async () => {
    const body = '![](/sea.png)\n\n<!-- Private -->\n\nHigh *water*.'
    const { show, save } = await open({ body })
    const html = await show()
    expect(html).toContain('<details id="search-fields">')
    for (const text of ['Tides', 'High water.', '/sea.png'])
      expect(html).toContain(`placeholder="${text}"`)
    const rejected = await save({ socialImage: 'http://other.example/a.png' })
    expect(rejected.html).toContain('<details id="search-fields" open')
  })

  test('a duplicate keeps only the section', async () => {
    const search = { metaTitle: 'Old', metaDescription: 'Old.', socialImage: '/old.png' }
    const { post, save, startPost } = await open({
      tags: ['birds', 'sea'],
      section: 'sea',
      ...search,
    })
    const { saved } = await save({ do: 'draft' }, await startPost(`?like=${post.id}`))
    expect(Object.keys(search).filter((name) => name in saved)).toEqual([])
    expect(saved.section).toBe('sea')
  })
})

describe.each(['', '/blog'])('old URLs under the base path %j', (base) => {
  test('each accepted one redirects', async () => {
    const { blog, server, save } = await open({}, { base })
    const paths = [
      ...['/tag/x', '/author/x/', '/2009/05/a.html', '/caf%C3%A9', '/a b', '/rss', '/?p=4'],
      ...['/posts/old', '/pages/Old_One', '/posts/a/b', '/tags/a/b', '/assets/a.pdf', '/media/a/b'],
      ...['/archive/old', '/administration', '/index.php'],
    ].map((path) => base + path)
    const aliases = [...paths, `https://blog.example${base}/full`]
    expect((await save({ aliases: aliases.join('\n') })).status).toBe(303)
    await blog.settle()
    for (const path of aliases)
      expect((await server.request(path)).headers.get('location'), path).toBe(`${base}/posts/tides`)
  })

  test('one that cannot redirect is refused by name', async () => {
    const { blog, load, save } = await open({}, { base })
    await createPost(blog, { title: 'Other', aliases: ['used'] })
    await blog.settle()
    const paths = [
      ...[
        '/',
        '/tags/x',
        '/Tags/x/',
        '/tags/x/feed.rss',
        '/authors/x',
        '/admin',
        '/admin/x',
        '/api/x',
      ],
      ...['/feed.atom', '/archive/2020/05', '/about', '/xmlrpc', '/posts/a=b', '/posts/x/comments'],
      ...['/a?b=1', '/index.php?p=1', '/a#b', '/old/*', '/posts/other', '/pages/other', '/used/'],
    ].map((path) => base + path)
    const form = await load()
    for (const aliases of [...paths, 'https://old.example/a']) {
      const { html } = await save({ aliases }, undefined, form)
      expect(/id="aliases-error">([^<]*)/.exec(html)?.[1]?.toLowerCase(), aliases).toContain(
        aliases.toLowerCase(),
      )
    }
  })

  test('stored ones do not block a save', async () => {
    const aliases = ['a%20b', 'a?b=1', 'tags/x']
    const { save } = await open({ aliases }, { base })
    expect((await save({ title: 'Ebb' })).saved).toMatchObject({ title: 'Ebb', aliases })
  })
})
