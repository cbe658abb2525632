/** The post that the rows about posts start from, its facts, and the requests that change it. */

import assert from 'node:assert/strict'

import type { Blog, PostInput, PostView } from '../../../src/store/blog/blog.ts'
import { parseAttributes } from '../../../src/testing/simulator/clients/sent-form.ts'
import type { Store } from '../harness/store.ts'
import type { Facts } from '../harness/subject.ts'
import type { Fields, HttpRequest, HttpResponse, User } from '../harness/user.ts'

export const postId = '01JP0000000000000000000001'
export const apiPath = `/api/posts/${postId}`
export const editorPath = `/admin/posts/${postId}`
export const phone = 'Call 555 0100 to book.'
export const future = '2027-01-01T00:00:00.000Z'

const paragraphs = [
  'The walk starts at the mill.',
  'It follows the river.',
  phone,
  'A bridge is halfway.',
  'Buses return hourly.',
]

/** Sentences that operations add, each at its own place. */
const additions = { top: 'Wear boots.', middle: 'Otters live here.', end: 'Dogs are welcome.' }

export const addAtTop = (body: string): string => `${additions.top}\n\n${body}`
export const addInMiddle = (body: string): string =>
  body.replace('halfway.', `halfway.\n\n${additions.middle}`)
export const addAtEnd = (body: string): string => `${body}\n\n${additions.end}`
export const removeTop = (body: string): string => body.replace(`${additions.top}\n\n`, '')
export const removeMiddle = (body: string): string => body.replace(`\n\n${additions.middle}`, '')
export const removePhone = (body: string): string => body.replace(`${phone}\n\n`, '')

export const pages = {
  paths: [
    '/',
    '/posts/walk',
    '/tags/old',
    '/feed.json',
    '/sitemap-2026.xml',
    '/api/posts',
    apiPath,
  ],
  texts: [...Object.values(additions), phone, 'Walk', 'Hike', 'Stroll', '/posts/walk', '/tags/new'],
}

export const countIn = (text: string, part: string): number => text.split(part).length - 1

export function readBodyFacts(body: string): Facts {
  for (const kept of paragraphs.filter((text) => text !== phone))
    assert.equal(countIn(body, kept), 1, `the body must have "${kept}" once`)
  const sentences = Object.entries({ ...additions, phone })
  return Object.fromEntries(sentences.map(([name, text]) => [name, countIn(body, text)]))
}

/** Creates the post with two revisions, so that a replica can be stale. @returns the first. */
export async function createPost({ blog }: { blog: Blog }, input: PostInput): Promise<string> {
  const fields = {
    title: 'Walk',
    body: paragraphs.join('\n\n'),
    tags: ['old', 'misspelt'],
    ...input,
  }
  const { post } = await blog.posts.create(
    { ...fields, summary: 'Early' },
    { by: 'first', id: postId },
  )
  const options = { by: 'first', mode: 'change', ifMatch: [post.revision] } as const
  await blog.posts.save(postId, { summary: 'Late' }, options)
  return post.revision
}

const tags = ['old', 'new', 'misspelt', 'corrected']

/** Readers must find a post in the listings and at its URL exactly if it is public. */
async function assertDerived(blog: Blog, post: PostView): Promise<void> {
  const isPublic = post.status === 'published' && post.publishedAt !== future
  for (const tag of [undefined, ...tags]) {
    const name = tag === undefined ? ({ kind: 'all' } as const) : ({ kind: 'tag', tag } as const)
    const { entries } = await blog.listings.page(name, { limit: 10 })
    const listed = entries.filter(({ id }) => id === post.id).map(({ title }) => title)
    const isDue =
      isPublic && post.unlisted !== true && (tag === undefined || post.tags.includes(tag))
    assert.deepEqual(
      listed,
      isDue ? [post.title] : [],
      `the listing ${tag ?? 'of all posts'} is wrong`,
    )
  }
  const { kind } = await blog.posts.bySlug(post.slug)
  assert.equal(kind === 'post', isPublic, `the post's URL resolves to "${kind}"`)
}

export async function readPostFacts(
  { server }: User,
  _fixture: unknown,
  store: Store,
): Promise<Facts> {
  const { blog } = server
  await blog.erasures.reapply()
  const post = await blog.posts.read(postId, { seen: [] })
  if (post === undefined || post.title === '') return { isErased: !store.contains('the mill') }
  await assertDerived(blog, post)
  return {
    ...readBodyFacts(post.body),
    ...Object.fromEntries(tags.map((tag) => [`tag ${tag}`, post.tags.includes(tag)])),
    title: post.title,
    summary: post.summary,
    slug: post.slug,
    status: post.status,
    isPostponed: post.publishedAt === future,
    isUnlisted: post.unlisted === true,
    isWebOnly: post.webOnly === true,
    areCommentsClosed: post.commentsClosed === true,
    hasConflict: post.conflicts.length > 0,
  }
}

/** Reads the post through the API, and sends a change that is based on that revision. */
export const viaApi =
  (method: 'PATCH' | 'PUT' | 'DELETE', change?: (post: PostView) => PostInput) =>
  async (user: User): Promise<HttpRequest> => {
    const post = JSON.parse((await user.load(user.api('GET', apiPath))).text) as PostView
    const json = method === 'PUT' ? { ...post, ...change?.(post) } : change?.(post)
    return user.api(method, apiPath, json, { 'if-match': `"${post.revision}"` })
  }

export async function keepHiddenViaApi(user: User): Promise<HttpRequest> {
  const post = JSON.parse((await user.load(user.api('GET', apiPath))).text) as PostView
  const resolutions = post.conflicts.map(({ id }) => ({ id, keep: 'hidden' }))
  return user.api('POST', `${apiPath}/resolve`, { resolutions }, { 'if-match': post.revision })
}

/** Opens the editor without JavaScript, and presses a button. */
export const viaEditor =
  (button: string, change: (body: string) => Fields = () => ({})) =>
  (user: User): Promise<HttpRequest> =>
    user.fill(editorPath, 'id="writing"', {
      button: ['do', button],
      set: (form) => change((form.get('body') ?? '').replaceAll('\r\n', '\n')),
    })

/** Selects the post in the list, and presses a button. */
export const viaList =
  (button: string, set: Fields = {}) =>
  (user: User): Promise<HttpRequest> =>
    user.fill('/admin/posts', `value="${postId}"`, { tick: [postId], button: ['do', button], set })

/** Presses the button of a conflict's version. @param choice - a part of the button's JSON value. */
export const resolveWith =
  (choice: string, path = `${editorPath}/conflicts`) =>
  async (user: User): Promise<HttpRequest> => {
    const tags = (await user.load(path)).text.match(/<button [^>]*name="resolve"[^>]*>/g) ?? []
    const button = tags.map(parseAttributes).find((each) => each.get('value')?.includes(choice))
    const value = button?.get('value') ?? ''
    const request = await user.fill(path, 'name="resolve"', { button: ['resolve', value] })
    return { ...request, path: button?.get('formaction') ?? request.path }
  }

export const asksAgain =
  'the publish step asks again if the post has changed or cannot be confirmed'

/** Opens the publish step. @returns its confirmation. */
export const confirmed =
  (open: (user: User) => Promise<HttpRequest>) =>
  async (user: User): Promise<HttpRequest> =>
    user.fill(await open(user), 'id="publish-step"')

/** Whether the response redirects to a page that reports no failure. */
export async function reportsSuccess(
  { status, headers }: HttpResponse,
  user: User,
): Promise<boolean> {
  return (
    status === 303 &&
    !(await user.load(headers.get('location') ?? '')).text.includes('role="alert"')
  )
}

/** Whether the editor reports a save. */
export const reportsSave = ({ headers }: HttpResponse): boolean =>
  headers.get('location')?.includes('?done=') === true
