/** A post that was first published elsewhere. */

import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'

import {
  changedFields,
  formatPostFile,
  parsePostFile,
} from '../../../../src/import-export/export/post-file.ts'
import type { Blog, PostView } from '../../../../src/store/blog/blog.ts'
import { CopyDocument } from '../../../../src/store/working-copies/copy-document.ts'
import { blogOn, memoryRiak } from '../../../support/open-blog.ts'
import { partitionedBlogs } from '../../../support/partitioned-blogs.ts'
import {
  exportsFolder,
  newBlog,
  runTestExport,
  runTestRestore,
} from '../../../support/round-trip.ts'
import { createPost, savePost } from '../../../support/save-post.ts'
import { sentForm } from '../../../support/sent-form.ts'
import { openTestApp } from '../../../support/test-app.ts'
import {
  createBlogServer,
  submitAndConfirm,
  writerAt,
  type Server,
  type Writer,
} from '../../../support/writers.ts'

const original = 'https://first.example/boats?a=1&b=2'

let blog: Blog
let server: Server
let ann: Writer
let post: PostView
let path: string

beforeEach(async () => {
  blog = await blogOn(memoryRiak())
  server = createBlogServer(blog)
  ann = await writerAt(server, blog, 'ann')
  post = await createPost(blog, { title: 'Boats', body: 'Text.', canonicalUrl: original })
  path = `/admin/posts/${post.id}`
})

async function get(url: string): Promise<string> {
  await blog.settle()
  return (await server.request(url)).text()
}
const readSaved = async () => (await blog.posts.read(post.id))?.canonicalUrl
const openForm = async (url = path) => sentForm(await (await ann.get(url)).text(), 'id="writing"')

/** @param changes - null removes a field. */
async function update(changes: Readonly<Record<string, string | null>>): Promise<Response> {
  const form = await openForm()
  form.set('do', 'keep')
  for (const [name, value] of Object.entries(changes)) {
    if (value === null) form.delete(name)
    else form.set(name, value)
  }
  return submitAndConfirm(ann, path, form)
}

test('the page declares the canonical URL in its link, Open Graph and JSON-LD', async () => {
  const html = await get('/posts/boats')
  const escaped = original.replace('&', '&amp;')
  expect(html).toContain(`<link rel="canonical" href="${escaped}">`)
  expect(html).toContain(`<meta property="og:url" content="${escaped}">`)
  expect(html).toContain('"mainEntityOfPage":"https://first.example/boats')
})

describe.each(['post', 'page'] as const)('the sitemap', (kind) => {
  test(`lists a ${kind} only while its canonical URL is empty or its own`, async () => {
    const publishedAt = '2020-05-05T00:00:00.000Z'
    const { id } = await createPost(blog, { title: 'Ölzeug', slug: 'ölzeug', kind, publishedAt })
    const own = `https://blog.example/${kind}s/%C3%B6lzeug`
    const isListed = async (canonicalUrl: string): Promise<boolean> => {
      await blog.posts.save(id, { canonicalUrl }, { ifMatch: '*', mode: 'change', by: 'ann' })
      return (await get(`/sitemap-${kind === 'post' ? '2020' : 'site'}.xml`)).includes(own)
    }
    expect(await isListed(original)).toBe(false)
    expect(await isListed(own)).toBe(true)
    expect(await isListed('https://blog.example/posts/boats')).toBe(false)
    expect(await isListed(`https://BLOG.example/${kind}s/ölzeug`)).toBe(true)
    expect(await isListed(`https://other.example/${kind}s/ölzeug`)).toBe(false)
    expect(await isListed('')).toBe(true)
  })
})

describe.each(['', '/blog'])('under the path "%s", after changes of slug', (base) => {
  const url = `https://blog.example${base}`

  test.each([
    [`${url}/posts/working-title`, true],
    [`${url}/posts/tea`, true],
    [`${url}/pages/tea/`, true],
    [`http://www.blog.example${base}/posts/Tea?utm_source=a`, true],
    [`${url}/2019/th%C3%A9/`, true],
    [`${url}/2019/thé/index.html`, true],
    [`${url}/?p=7`, true],
    [`${url}/posts/boats`, false],
    [`${url}/shop/tea`, false],
    [`${url}/`, false],
    ['https://blog.example/blogroll/posts/tea', false],
    [`https://other.example${base}/2019/th%C3%A9/`, false],
  ])('%s is the post’s own: %s', async (canonicalUrl, isOwn) => {
    server = createBlogServer(blog, url)
    const aliases = [`${base}/2019/thé`.slice(1), '?p=7']
    const draft = { slug: 'working-title', status: 'draft', canonicalUrl, aliases } as const
    const { id } = await createPost(blog, { ...draft, publishedAt: '2020-05-05T00:00:00.000Z' })
    const options = { ifMatch: '*', mode: 'change', by: 'ann' } as const
    for (const slug of ['tea', 'black-tea', 'white-tea', 'green-tea'])
      await blog.posts.save(id, { slug, status: 'published' }, options)
    const own = `${url}/posts/green-tea`
    const declared = isOwn ? own : canonicalUrl
    const html = await get(`${base}/posts/green-tea`)
    expect(html).toContain(`<link rel="canonical" href="${declared}">`)
    expect(html).toContain(`"mainEntityOfPage":"${declared}"`)
    expect((await get(`${base}/sitemap-2020.xml`)).includes(`<loc>${own}<`)).toBe(isOwn)
    expect((await get(`${base}/sitemap.xml`)).includes('sitemap-2020')).toBe(isOwn)
  })
})

test('the API keeps a canonical URL that a PUT omits or gets wrong, and clears an empty one', async () => {
  const app = openTestApp()
  onTestFinished(() => app.close())
  const fields = { title: 'Boats', body: 'Text.' }
  const created = await app.send('POST', '/api/posts', { ...fields, canonicalUrl: original })
  const { id } = (await created.json()) as PostView
  const put = (change: object) =>
    app.send('PUT', `/api/posts/${id}`, { ...fields, ...change }, { headers: { 'if-match': '*' } })
  expect(await (await put({ body: 'New.' })).json()).toMatchObject({ canonicalUrl: original })
  for (const canonicalUrl of [null, 'javascript:alert(1)']) {
    expect((await put({ canonicalUrl })).status).toBe(422)
  }
  expect(await (await put({ canonicalUrl: '' })).json()).toMatchObject({ canonicalUrl: '' })
})

test.each(['json', 'markdown'] as const)(
  'a %s export restores the canonical URL',
  async (layout) => {
    const folder = exportsFolder()
    onTestFinished(() => folder.remove())
    await runTestExport(blog, folder.at(layout), { layout })
    const restored = await newBlog()
    await runTestRestore(restored.blog, folder.at(layout))
    expect(await restored.blog.posts.read(post.id)).toMatchObject({ canonicalUrl: original })
  },
)

test('a Markdown file has the canonical URL in its front matter, where it can be edited', () => {
  const edited = parsePostFile(formatPostFile(post).replace(original, 'https://second.example/'))
  expect(typeof edited === 'string' ? edited : changedFields(edited, post)).toEqual({
    canonicalUrl: 'https://second.example/',
  })
})

describe('the editor', () => {
  test('changes and clears the canonical URL', async () => {
    await update({ canonicalUrl: ' second.example/boats ' })
    expect(await readSaved()).toBe('https://second.example/boats')
    await update({ canonicalUrl: '' })
    expect(await readSaved()).toBeUndefined()
  })

  test.each([
    'javascript:alert(1)',
    'ftp://first.example/',
    '/posts/boats',
    'https:/',
    `${original}${'a'.repeat(2000)}`,
  ])('rejects the invalid canonical URL %#, and shows it again', async (canonicalUrl) => {
    const response = await update({ canonicalUrl })
    expect(response.status).toBe(422)
    const html = await response.text()
    expect(html).toContain('id="canonicalUrl-error"')
    expect(sentForm(html, 'id="writing"').get('canonicalUrl')).toBe(canonicalUrl)
    expect(await readSaved()).toBe(original)
  })

  test('autosaves an incomplete canonical URL', async () => {
    const fields = { canonicalUrl: 'https:/' }
    const draft = await blog.drafts.save(post.id, 'ben', { fields, basedOn: [], replaces: [] })
    expect(draft.versions[0]?.fields).toMatchObject(fields)
    await update({ ...fields, store: 'yes' })
    expect((await openForm()).get('canonicalUrl')).toBe('https:/')
  })

  test('does not copy the canonical URL to a duplicate', async () => {
    const form = await openForm(`/admin/posts/01KATX0000000000000000P0ST?like=${post.id}`)
    expect([form.get('title'), form.get('canonicalUrl')]).toEqual(['Boats', ''])
  })
})

describe('the canonical URL is unchanged by', () => {
  test.each([
    ['with its document', {}],
    ['without its document', { displayed: null }],
    ['without a working copy', { copy: '' }],
  ])('a form that lacks it, %s', async (_, source) => {
    await update({ body: 'First.' })
    await update({ ...source, body: 'Second.', canonicalUrl: null })
    expect(await blog.posts.read(post.id)).toMatchObject({
      body: 'Second.',
      canonicalUrl: original,
    })
    expect((await openForm()).get('canonicalUrl')).toBe(original)
  })

  test('a rejected form that lacks it, and is submitted again', async () => {
    const response = await update({ title: '', canonicalUrl: null })
    expect(sentForm(await response.text(), 'id="writing"').get('canonicalUrl')).toBe(original)
  })
})

describe('after an Update on 0.5.0, which drops the field from the working copy’s base', () => {
  const readCopy = async () => (await blog.workingCopies.read(post.id, 'UTC'))?.values

  beforeEach(async () => {
    // oxlint-disable-next-line typescript/unbound-method -- called with its receiver below
    const { adoptSave } = CopyDocument.prototype
    const adopting = vi.spyOn(CopyDocument.prototype, 'adoptSave').mockImplementation(function (
      this: CopyDocument,
      to,
      version,
    ) {
      const { canonicalUrl: _dropped, ...fields } = to.fields
      adoptSave.call(this, { ...to, fields }, version)
    })
    const completing = vi.spyOn(CopyDocument.prototype, 'completeBase').mockReturnValue()
    await update({ body: 'On 0.5.0.', canonicalUrl: null })
    // The editor's script submits these values, so an empty one would clear the field.
    const values = await readCopy()
    adopting.mockRestore()
    completing.mockRestore()
    expect(values).toMatchObject({ body: 'On 0.5.0.' })
    expect(values).not.toHaveProperty('canonicalUrl')
  })

  test('the working copy regains the canonical URL, and an Update keeps it', async () => {
    expect(await readCopy()).toMatchObject({ canonicalUrl: original })
    await update({ body: 'Upgraded.' })
    expect(await blog.posts.read(post.id)).toMatchObject({
      body: 'Upgraded.',
      canonicalUrl: original,
    })
  })

  test('an author can clear the canonical URL', async () => {
    await update({ canonicalUrl: '' })
    expect(await readSaved()).toBeUndefined()
  })
})

test('concurrent canonical URLs conflict under a field name that 0.5.0 can read', async () => {
  const { a, b, heal } = await partitionedBlogs()
  const shared = await createPost(a, {})
  await heal()
  await savePost(a, shared, { canonicalUrl: 'https://a.example/' })
  await savePost(b, shared, { canonicalUrl: 'https://b.example/' })
  await heal()
  const [conflict, ...others] = (await a.posts.conflicts(shared.id)) ?? []
  expect(others).toEqual([])
  expect(conflict).toMatchObject({ field: 'kind', part: 'canonicalUrl' })
  expect([conflict?.shown.text, conflict?.hidden.text].sort()).toEqual([
    'https://a.example/',
    'https://b.example/',
  ])
})
