/** Fills a blog with every kind of content and state through the store's API. */

import { buildStarterTypes } from '../../src/web/http/admin/content-types/starters.ts'
import { english } from '../../src/web/http/i18n/messages.ts'
import type { Blog, PostInput, SaveResult } from '../../src/store/blog/blog.ts'

/** Unlinked paths: redirects and deleted or unpublished posts. */
export const hiddenPaths = [
  '/posts/old-name',
  '/posts/gone',
  '/posts/later',
  '/posts/not-yet',
  '/2009/05/first.html',
  '/posts/twice',
  '/posts/twice-2',
]

export const questions = ['kettle', 'nodes', 'zebra', 'ring']

const png = Uint8Array.from(
  atob(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  ),
  (char) => char.charCodeAt(0),
)

/** Resolves once all derived data is written. */
export async function fillRichBlog(blog: Blog): Promise<void> {
  const add = (input: PostInput): Promise<SaveResult> =>
    blog.posts.create({ status: 'published', author: 'Ann', ...input }, { by: 'ann' })
  const first = await add({
    title: 'First words',
    slug: 'old-name',
    body: 'The kettle is on.\n\nSecond paragraph.\n\nThird paragraph.',
    publishedAt: '2009-05-01T10:00:00.000Z',
    tags: ['tea', 'start'],
    aliases: ['2009/05/first.html'],
    relations: [{ type: 'part-of', to: 'post:twice', properties: { place: 1 } }],
    type: 'recipe',
    data: { cookTime: 5, recipeIngredient: ['water', 'leaves'] },
  })
  await editConcurrently(blog, first)
  await commentOn(blog, first.post.id)
  await addMedia(blog, add)
  await add({ title: 'Twice', slug: 'twice', body: 'One.', publishedAt: '2011-01-01T00:00:00Z' })
  await add({ title: 'Twice', slug: 'twice', body: 'Two.', publishedAt: '2011-01-02T00:00:00Z' })
  const gone = await add({
    title: 'Gone',
    slug: 'gone',
    body: 'x',
    publishedAt: '2012-02-02T00:00:00Z',
    tags: ['tea'],
  })
  await blog.posts.save(
    gone.post.id,
    { status: 'deleted' },
    { ifMatch: '*', mode: 'change', by: 'ann' },
  )
  await add({ title: 'Later', slug: 'later', body: 'soon', publishedAt: '2100-01-01T00:00:00Z' })
  await add({ title: 'Not yet', slug: 'not-yet', body: 'draft', status: 'draft' })
  await add({
    title: 'Imprint',
    slug: 'imprint',
    body: 'Who.',
    kind: 'page',
    publishedAt: '2009-01-01T00:00:00Z',
  })
  for (let n = 1; n <= 25; n++) {
    const month = String((n % 12) + 1).padStart(2, '0')
    await add({
      title: `Note ${n} on nodes \u{1f980}`,
      body: `Note ${n}: <b>bold</b>, a ring, \`code\` and "quotes" \\ \u2028 – ünïcödé.\n`,
      publishedAt: `2014-${month}-07T08:00:00.000Z`,
      tags: ['notes', `t${n % 4}`],
    })
  }
  await blog.changeSettings(
    {
      kinds: buildStarterTypes(english.admin.presets),
      title: 'A rich blog',
      about: 'Of *everything* one.',
      spamSince: 2009,
      spamBefore: 40,
    },
    'ann',
  )
  await blog.settle()
}

/** Saves concurrent edits of one revision, leaving an open conflict and a branched history. */
async function editConcurrently(blog: Blog, { post }: SaveResult): Promise<void> {
  const ifMatch = [post.revision]
  const save = (input: PostInput, by: string): Promise<SaveResult | undefined> =>
    blog.posts.save(post.id, input, { ifMatch, mode: 'change', by })
  await save({ body: post.body.replace('kettle', 'teapot kettle') }, 'ann')
  await save({ body: post.body.replace('Third', 'Last') }, 'bob')
  await save({ title: 'First words, by Bob', slug: 'first' }, 'bob')
  await save({ title: 'First words, by Ann' }, 'ann')
}

async function commentOn(blog: Blog, postId: string): Promise<void> {
  let parent: string | null = null
  for (let n = 1; n <= 6; n++) {
    const added = await blog.comments.add(
      postId,
      {
        author: `Reader ${n}`,
        email: `r${n}@example.org`,
        url: '',
        body: `Word ${n} of zebras.`,
        parent,
      },
      { verdict: 'approved' },
    )
    parent = n % 3 === 0 ? null : (added?.comment.id ?? null)
    if (n === 2) await blog.comments.edit(parent!, { body: 'Edited.' }, { verdict: 'approved' })
  }
  const check = {
    atMs: 1_600_000_000_000,
    said: 'unknown' as const,
    reason: 'it was not asked',
    would: 'pending' as const,
    isLogOnly: false,
    traps: { honeypot: false, stamp: 'good' as const },
    permalink: 'https://blog.example/posts/first',
    visitor: { address: '192.0.2.7', userAgent: 'a browser', referrer: '' },
  }
  const add = (body: string, verdict: 'approved' | 'pending' | 'spam') =>
    blog.comments.add(
      postId,
      { author: 'Stranger', email: 's@example.org', body },
      { verdict, check },
    )
  await add('Held.', 'pending')
  await add('Buy!', 'spam')
  const approved = await add('Good.', 'pending')
  await blog.comments.moderate(approved!.comment.id, 'approved', 'ann')
  const deleted = await add('Thrown out.', 'approved')
  await blog.comments.moderate(deleted!.comment.id, 'deleted', 'ann')
  blog.comments.discard()
}

async function addMedia(blog: Blog, add: (input: PostInput) => Promise<SaveResult>): Promise<void> {
  const put = async (bytes: Uint8Array, name: string, contentType: string): Promise<string> =>
    (await blog.media.put({ bytes, name, contentType, by: 'ann' })).file.hash
  const hash = await put(png, 'A dot (1).png', 'image/png')
  await blog.media.addRedirects(hash, ['wp-content/uploads/dot.png'])
  const large = new Uint8Array(2_200_000).map((_, at) => at % 251)
  const video = await put(large, 'film.mp4', 'video/mp4')
  await add({
    title: 'Pictures',
    slug: 'pictures',
    body: `![dot](/media/${hash}/A%20dot%20%281%29.png)\n\n[film](/media/${video}/film.mp4)`,
    publishedAt: '2010-10-10T10:10:10.000Z',
    tags: ['pictures'],
  })
}
