import { beforeEach, describe, expect, test } from 'vitest'

import type { Blog, PostInput, PostView } from '../../../../../../src/store/blog/blog.ts'
import type { Fetched } from '../../../../../../src/riak/riak-kv.ts'
import { changeProfile } from '../../../../../support/change-account.ts'
import { findHtmlErrors } from '../../../../../support/validate-html.ts'
import { interceptRiak, lost, type Hooks } from '../../../../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../../../../support/open-blog.ts'
import { buttonField } from '../../../../../support/sent-form.ts'
import {
  openEditorSession,
  plainText,
  createBlogServer,
  writerAt,
} from '../../../../../support/writers.ts'
import type { Writer } from '../../../../../support/writers.ts'

let blog: Blog
let ana: Writer
let ben: Writer
let author: Writer
beforeEach(async () => {
  blog = await blogOn(memoryRiak())
  const server = createBlogServer(blog)
  ana = await writerAt(server, blog, 'ana')
  ben = await writerAt(server, blog, 'ben')
  author = await writerAt(server, blog, 'cleo', 'author')
  await changeProfile(blog, 'ana', { displayName: 'Ana Lind' })
})

const path = (post: PostView, page: string): string => `/admin/posts/${post.id}/${page}`
const body = 'One.\n\nThe sky is blue.\n\nTwo.\n'

async function createPost(input: PostInput = {}): Promise<PostView> {
  // With a slug, so that a new title changes nothing else.
  const fields = { title: 'Sky', slug: 'sky', body, ...input }
  const { post } = await blog.posts.create(fields, { by: 'ana' })
  return post
}

/** Makes two concurrent saves on the same base revision. */
async function saveConcurrently(
  post: PostView,
  hers: PostInput,
  his: PostInput,
): Promise<PostView> {
  const options = { ifMatch: [post.revision], mode: 'change' } as const
  await blog.posts.save(post.id, hers, { ...options, by: 'ana' })
  const saved = await blog.posts.save(post.id, his, { ...options, by: 'ben' })
  return saved!.post
}

async function page(writer: Writer, at: string): Promise<string> {
  const response = await writer.get(at)
  expect(response.status).toBe(200)
  const html = await response.text()
  expect(await findHtmlErrors(html)).toEqual([])
  return html
}

describe('open conflicts', () => {
  const skies = [
    { body: body.replace('blue', 'red') },
    { body: body.replace('blue', 'grey') },
  ] as const

  test('mark the words in which the versions differ and can be resolved', async () => {
    const post = await saveConcurrently(await createPost(), ...skies)
    const html = await page(ben, path(post, 'conflicts'))
    expect(html).toContain('The sky is <del>blue</del> <ins>red</ins>.')
    expect(html).toContain('The sky is <del>blue</del> <ins>grey</ins>.')
    expect(plainText(html)).toContain('Ana Lind and ben changed the same passage')
    const [conflict] = post.conflicts
    const response = await ben.post(path(post, 'conflicts'), {
      [`answer-${conflict!.id}`]: 'hidden',
    })
    expect(response.headers.get('location')).toBe(`${path(post, 'conflicts')}?settled=1`)
    const now = await blog.posts.read(post.id)
    expect([now?.body, now?.conflicts]).toEqual([skies[0].body, []])
    expect(plainText(await page(ben, `${path(post, 'conflicts')}?settled=1`))).toContain(
      'This post has no more conflicts.',
    )
    expect(plainText(await page(ana, path(post, 'history')))).toContain('Resolved a conflict.')
  })

  /** Moves the test to a server that has not cached the hidden revision of a conflict. */
  async function createUncachedConflict() {
    const riak = memoryRiak()
    const hooks: Hooks = {}
    blog = await blogOn(riak)
    const post = await saveConcurrently(await createPost(), ...skies)
    const { id, hidden } = (await blog.posts.conflicts(post.id))![0]!
    blog = await blogOn(interceptRiak(riak, hooks))
    ben = await writerAt(createBlogServer(blog), blog, 'ben')
    const at = { type: 'revisions', bucket: 'blog', key: `${post.id}/${hidden.revision}` }
    hooks.beforeGet = ({ key }) => {
      if (key === at.key) throw lost()
    }
    const resolve = async (conflictId: string) => {
      const options = { ifMatch: [post.revision], mode: 'change', by: 'ben' } as const
      await blog.posts.save(post.id, {}, { ...options, resolves: [conflictId] })
      return blog.posts.conflicts(post.id)
    }
    return { riak, hooks, post, id, at, resolve }
  }

  test('stay open if they were listed without their hidden text, even once it is available', async () => {
    const { hooks, post, id, resolve } = await createUncachedConflict()
    const [listed] = (await blog.posts.conflicts(post.id))!
    const html = await page(ben, path(post, 'conflicts'))
    hooks.beforeGet = undefined
    expect(await resolve(listed!.id)).toMatchObject([{ hidden: { text: 'The sky is red.\n' } }])
    expect(html).not.toMatch(/name="resolve"|<textarea/)
    expect(await resolve(id)).toEqual([])
  })

  test('can be resolved from a page that showed the hidden text before it became unavailable', async () => {
    const { post, id } = await createUncachedConflict()
    const submit = (choice: string) =>
      ben.post(path(post, 'conflicts'), { [`answer-${id}`]: choice })
    expect(await (await submit('hidden')).text()).toContain('could not be applied')
    await submit('shown')
    expect(await blog.posts.conflicts(post.id)).toEqual([])
  })

  test('can be resolved if the hidden revision is permanently lost', async () => {
    const { riak, hooks, post, at, resolve } = await createUncachedConflict()
    hooks.beforeGet = undefined
    await riak.delete(at)
    const [listed] = (await blog.posts.conflicts(post.id))!
    expect(listed!.hidden.isUnreadable).toBe(true)
    expect(await resolve(listed!.id)).toEqual([])
  })

  test('never show conflict markers to readers', async () => {
    const post = await saveConcurrently(await createPost({ status: 'published' }), ...skies)
    const html = await (await ana.get('/posts/sky')).text()
    expect(post.conflicts).toHaveLength(1)
    expect(html).toContain('The sky is grey.')
    expect(html).not.toMatch(/<{7}|>{7}|={7}|<ins|<del|sky is red/)
  })

  test('do not overwrite lines edited in the meantime, and preserve the submitted text', async () => {
    const post = await saveConcurrently(await createPost(), ...skies)
    const [conflict] = post.conflicts
    await blog.posts.save(
      post.id,
      { body: post.body.replace('grey', 'dark grey') },
      { ifMatch: [post.revision], mode: 'change', by: 'ana' },
    )
    const response = await ben.post(path(post, 'conflicts'), {
      [`answer-${conflict!.id}`]: 'own',
      [`own-${conflict!.id}`]: 'The sky is <everything>.',
    })
    expect(response.status).toBe(200)
    const html = await response.text()
    expect(await findHtmlErrors(html)).toEqual([])
    expect(html).toContain('The sky is &lt;everything&gt;.')
    expect((await blog.posts.read(post.id))?.body).toContain('dark grey')
  })

  test('produce a new conflict if the title changed after the page was rendered', async () => {
    const post = await saveConcurrently(
      await createPost(),
      { title: 'Red sky' },
      { title: 'Grey sky' },
    )
    const form = buttonField(await page(ben, path(post, 'conflicts')), 'Use Ana Lind’s version')
    const options = { ifMatch: [post.revision], mode: 'change', by: 'ana' } as const
    await blog.posts.save(post.id, { title: 'Dark sky' }, options)
    await ben.post(path(post, 'conflicts'), form)
    const titles = await blog.posts.conflicts(post.id)
    expect((await blog.posts.read(post.id))?.title).toBe('Red sky')
    expect(titles?.map(({ hidden }) => hidden.text)).toEqual(['Dark sky'])
  })

  test('show the current summary if it was edited after the conflict', async () => {
    const post = await saveConcurrently(
      await createPost(),
      { summary: 'Stew' },
      { summary: 'Broth' },
    )
    const options = { ifMatch: [post.revision], mode: 'change', by: 'ana' } as const
    await blog.posts.save(post.id, { summary: 'Chowder' }, options)
    const html = await page(ben, path(post, 'conflicts'))
    expect(html).toContain('<ins>Chowder</ins>')
    await ben.post(path(post, 'conflicts'), buttonField(html, 'Keep both'))
    expect((await blog.posts.read(post.id))?.summary).toBe('Stew\n\nChowder')
  })

  test('preserve the submitted text if someone else resolved them first', async () => {
    const post = await saveConcurrently(await createPost(), ...skies)
    const [conflict] = post.conflicts
    await ana.post(path(post, 'conflicts'), { [`answer-${conflict!.id}`]: 'shown' })
    const response = await ben.post(path(post, 'conflicts'), {
      [`answer-${conflict!.id}`]: 'own',
      [`own-${conflict!.id}`]: 'My own sky.',
    })
    expect(plainText(await response.text())).toContain(
      'Someone else has already resolved this conflict',
    )
  })

  test('are counted in the menu and listed only for users who may resolve them', async () => {
    expect(plainText(await page(ana, '/admin'))).not.toContain('Conflicts')
    const post = await saveConcurrently(await createPost(), ...skies)
    await blog.settle()
    const server = createBlogServer(blog)
    expect(plainText(await page(ana.at(server), '/admin'))).toContain('Conflicts 1')
    expect(plainText(await page(author.at(server), '/admin'))).not.toContain('Conflicts')
    const list = await ana.get('/admin/conflicts')
    expect(await page(ana, list.headers.get('location')!)).toContain(path(post, 'conflicts'))
  })

  test('between a deletion and an edit keep the edit and offer to delete the post', async () => {
    const post = await saveConcurrently(
      await createPost(),
      { status: 'deleted' },
      { title: 'My sky' },
    )
    expect([post.status, post.title]).toEqual(['draft', 'My sky'])
    const html = plainText(await page(ana, path(post, 'conflicts')))
    expect(html).toContain('Ana Lind deleted this post while ben was editing it')
    const [conflict] = post.conflicts
    await ana.post(path(post, 'conflicts'), { [`answer-${conflict!.id}`]: 'hidden' })
    expect((await blog.posts.read(post.id))?.status).toBe('deleted')
  })
})

describe('the revision history', () => {
  test('gives its radio buttons visible labels', async () => {
    const post = await saveConcurrently(await createPost(), { title: 'Sea' }, { body: 'Blue.' })
    const html = await page(ana, path(post, 'history'))
    expect(html).toMatch(/name="a"[^>]*>From<\/label><label><input[^>]*name="b"[^>]*>To</)
  })

  test('shows each revision’s author, changed fields and parents', async () => {
    const post = await saveConcurrently(await createPost(), { title: 'Red sky' }, { tags: ['sky'] })
    const html = plainText(await page(ana, path(post, 'history')))
    expect(html).toContain('Merged two revisions, keeping all changes.')
    expect(html).toContain('Changed the title.')
    expect(html).toContain('Changed the tags.')
    expect(html).toMatch(/Based on (?:Ana Lind’s|ben’s) revision from \d\d:\d\d and/)
  })

  test('explains a slug change caused by a collision', async () => {
    await createPost({ slug: 'sky', status: 'published' })
    const second = await createPost({ slug: 'sky', status: 'published' })
    await blog.settle()
    const html = plainText(await page(ana, path(second, 'history')))
    expect(html).toContain(
      'Another post already used the slug “sky”, so it was changed to “sky-2”.',
    )
  })

  test('is accompanied by a save notice when the requested slug is taken', async () => {
    await createPost({ slug: 'sky', status: 'published' })
    const second = await openEditorSession(ana, (await createPost({ title: 'Clouds' })).id)
    second.type('slug', () => 'Sky')
    expect(await second.press('keep')).toContain(
      'Another post already uses the slug “sky”, so yours was changed to “sky-2”.',
    )
  })

  test('compares two revisions inline and side by side', async () => {
    const post = await createPost()
    const { post: now } = (await blog.posts.save(
      post.id,
      { title: 'Red sky', body: body.replace('blue', 'red'), tags: ['sky'] },
      { ifMatch: [post.revision], mode: 'change', by: 'ben' },
    ))!
    const at = `${path(post, 'compare')}?a=${post.revision}&b=${now.revision}`
    const html = await page(ana, at)
    expect(html).toContain('The sky is <del>blue</del> <ins>red</ins>.')
    expect(html).toContain('<ins class="tag">sky</ins>')
    const two = await page(ana, `${at}&view=two`)
    expect(two).toMatch(/<p>The sky is <del>blue<\/del>\.<\/p>/)
    expect(two).toMatch(/<p>The sky is <ins>red<\/ins>\.<\/p>/)
  })

  test('restores the content of an old revision into the working copy, and saves no revision', async () => {
    const post = await createPost()
    const options = { ifMatch: [post.revision], mode: 'change', by: 'ben' } as const
    const spoilt = (await blog.posts.save(post.id, { title: 'Oops', body: 'Gone.' }, options))!.post
    const seen = await page(ana, `${path(post, 'compare')}?a=now&b=${post.revision}`)
    expect(seen).toContain(`name="restore" value="${post.revision}"`)
    // After Ana opened the page.
    await blog.posts.save(
      post.id,
      { tags: ['new'] },
      { ifMatch: [spoilt.revision], mode: 'change', by: 'ben' },
    )
    const response = await ana.post(path(post, 'history'), {
      was: spoilt.revision,
      restore: post.revision,
    })
    expect(response.headers.get('location')).toBe(`/admin/posts/${post.id}?restored`)
    const copy = await blog.workingCopies.readChanged(post.id, 'UTC')
    expect(copy?.values).toMatchObject({ title: 'Sky', body })
    expect(await blog.posts.read(post.id)).toMatchObject({ title: 'Oops', tags: ['new'] })
  })
})

test.each(['history', 'compare', 'conflicts'])(
  'an author can open the %s page only for their own posts',
  async (name) => {
    expect((await author.get(path(await createPost(), name))).status).toBe(403)
    const handedOver = await createPost({})
    await blog.posts.handOver(handedOver.id, 'cleo', [])
    expect((await author.get(path(handedOver, name))).status).toBe(200)
    expect((await ana.get(`/admin/posts/01HZZZZZZZ0000000000000009/${name}`)).status).toBe(404)
  },
)

test.each(['history', 'conflicts'])(
  'an author cannot change another user’s post through the %s page',
  async (name) => {
    const post = await createPost()
    const response = await author.post(path(post, name), { restore: post.revision })
    expect(response.status).toBe(403)
    expect((await blog.posts.read(post.id))?.revision).toBe(post.revision)
  },
)

test('a user sees their own save on a server that reads a stale replica', async () => {
  const riak = memoryRiak()
  const old = new Map<string, Fetched>()
  const late = interceptRiak(riak, { get: (next, { type }) => old.get(type) ?? next() })
  const [here, there] = [await blogOn(riak), await blogOn(late)]
  const dora = await writerAt(createBlogServer(here), here, 'dora')
  const { post } = await here.posts.create({ title: 'Spoilt' }, { by: 'dora' })
  const options = { ifMatch: [post.revision], mode: 'change', by: 'dora' } as const
  const { revision } = (await here.posts.save(post.id, { status: 'deleted' }, options))!.post
  const at = { type: 'posts', bucket: 'blog', key: post.id }
  old.set(at.type, (await riak.get(at))!)
  await dora.post(path(post, 'history'), { was: revision, restore: post.revision })
  const html = plainText(
    await (await dora.at(createBlogServer(there)).get(path(post, 'history'))).text(),
  )
  expect(html).toContain('History of “Spoilt”')
  expect(html).toContain('Your changes are saved and still syncing')
})
