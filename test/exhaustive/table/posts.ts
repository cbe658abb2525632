/** The rows for saved revisions of a post. */

import assert from 'node:assert/strict'

import type { PostInput } from '../../../src/store/blog/blog.ts'
import { defineSubject, type Allowed, type Facts, type Operation } from '../harness/subject.ts'
import { send, type HttpRequest, type User } from '../harness/user.ts'
import * as post from './post-fixture.ts'

const { viaApi, viaEditor, viaList, confirmed, reportsSave, reportsSuccess } = post

const nonContentFacts = [
  'slug',
  'status',
  'isPostponed',
  'isUnlisted',
  'isWebOnly',
  'areCommentsClosed',
]
const editsContent = ({ effect }: Operation): boolean =>
  Object.keys(effect).some((name) => !nonContentFacts.includes(name))

/** docs/merge.md#retractions: an edit turns a concurrent deletion into a draft, with a conflict. */
function keepEditOfDeletedPost(one: Operation, other: Operation): Allowed | undefined {
  if (one.effect['status'] !== 'deleted' || other.effect['status'] === 'deleted') return undefined
  return editsContent(other)
    ? { status: ['draft'], hasConflict: [true] }
    : { status: ['deleted', 'draft'], hasConflict: [false, true] }
}

/** docs/writing.md#edit-conflicts: a form whose title overlaps another one is stored only in the working copy. */
async function readBlockedEdit({ server }: User): Promise<Facts> {
  const copy = await server.blog.workingCopies.read(post.postId, 'UTC')
  if (copy === undefined || copy.overlaps.length === 0) return {}
  const titles = copy.overlaps.flatMap(({ versions }) => versions.map(({ text }) => text))
  assert.deepEqual(titles.sort(), ['Hike', 'Stroll'])
  return { ...post.readBodyFacts(copy.values.body), hasConflict: true }
}

export const addSentence: Operation = {
  name: 'add a sentence with PATCH',
  prepare: viaApi('PATCH', ({ body }) => ({ body: post.addAtTop(body) })),
  effect: { top: 1 },
}

export const unpublish: Operation = {
  name: 'unpublish with PATCH',
  regressions: /during a partition, after "add a tag/,
  prepare: viaApi('PATCH', () => ({ status: 'draft' })),
  effect: { status: 'draft' },
  isRetraction: true,
}

const publishedPost = defineSubject({
  name: 'a published post',
  pages: post.pages,
  isAlwaysWritable: true,
  setUp: ({ server }) => post.createPost(server, { status: 'published' }),
  async read(user, fixture, store) {
    const saved = await post.readPostFacts(user, fixture, store)
    return 'isErased' in saved ? saved : { ...saved, ...(await readBlockedEdit(user)) }
  },
  whenConcurrent: keepEditOfDeletedPost,
  // The list names no base, so it tags the deleted post.
  whenOrdered: (first, second) =>
    first.effect['status'] === 'deleted' && 'tag new' in second.effect
      ? { status: ['deleted'], hasConflict: [false] }
      : undefined,
  operations: [
    addSentence,
    {
      name: 'remove that sentence',
      follows: 'add a sentence with PATCH',
      prepare: viaApi('PATCH', ({ body }) => ({ body: post.removeTop(body) })),
      effect: { top: 0 },
    },
    {
      name: 'remove a sentence and retitle with PUT',
      regressions: /^("delete".*)?"add a sentence and retitle in the editor" from a stale form/,
      prepare: viaApi('PUT', ({ body }) => ({ body: post.removePhone(body), title: 'Hike' })),
      effect: { phone: 0, title: 'Hike' },
    },
    {
      name: 'add a sentence and retitle in the editor',
      prepare: viaEditor('keep', (body) => ({ body: post.addAtEnd(body), title: 'Stroll' })),
      isAcknowledged: ({ headers }) => /\?(done=|blocked)/.test(headers.get('location') ?? ''),
      effect: { end: 1, title: 'Stroll' },
    },
    {
      name: 'change the slug',
      prepare: viaApi('PATCH', () => ({ slug: 'moved' })),
      effect: { slug: 'moved' },
    },
    {
      name: 'add a tag in the list',
      regressions: /get posts.*no value/,
      prepare: viaList('tag', { tag: 'new' }),
      isAcknowledged: reportsSuccess,
      effect: { 'tag new': true },
    },
    {
      name: 'remove a tag',
      prepare: viaApi('PATCH', ({ tags }) => ({ tags: tags.filter((tag) => tag !== 'old') })),
      effect: { 'tag old': false },
    },
    unpublish,
    {
      name: 'publish again',
      follows: 'unpublish with PATCH',
      prepare: viaApi('PATCH', () => ({ status: 'published' })),
      effect: { status: 'published' },
    },
    {
      name: 'unpublish in the editor',
      prepare: viaEditor('draft'),
      isAcknowledged: reportsSave,
      effect: { status: 'draft' },
      isRetraction: true,
    },
    {
      name: 'unpublish in the list',
      regressions: /get posts.*no value/,
      prepare: viaList('draft'),
      isAcknowledged: reportsSuccess,
      effect: { status: 'draft' },
      isRetraction: true,
    },
    {
      name: 'unlist and close comments',
      prepare: viaApi('PATCH', () => ({ unlisted: true, commentsClosed: true })),
      effect: { isUnlisted: true, areCommentsClosed: true },
      isRetraction: true,
    },
    {
      name: 'postpone',
      prepare: viaApi('PATCH', () => ({ publishedAt: post.future })),
      effect: { isPostponed: true },
      isRetraction: true,
    },
    {
      name: 'delete',
      prepare: viaApi('DELETE'),
      effect: { status: 'deleted' },
      isRetraction: true,
    },
    {
      name: 'erase',
      prepare: (user) => user.api('POST', '/api/erasures', { kind: 'post', id: post.postId }),
      effect: { isErased: true },
      isRetraction: true,
      isFinal: true,
    },
  ],
})

const isPublishing = ({ effect }: Operation): boolean => effect['status'] === 'published'

const draft = defineSubject({
  name: 'a draft',
  pages: post.pages,
  isAlwaysWritable: true,
  setUp: ({ server }) => post.createPost(server, { status: 'draft' }),
  read: post.readPostFacts,
  whenConcurrent(one, other) {
    // Each publication has its own date.
    if (isPublishing(one) && isPublishing(other)) return { hasConflict: [false, true] }
    // A post that stays private has no audience.
    if (isPublishing(one) && other.isRetraction) return { isWebOnly: [true, false] }
    return keepEditOfDeletedPost(one, other)
  },
  // The step offers email while the newsletter's state is unknown, and leaves a post that is already public as it is.
  whenOrdered: (first, second) =>
    second.mayBeRejected === post.asksAgain && !('isWebOnly' in first.effect)
      ? { isWebOnly: [true, false] }
      : undefined,
  operations: [
    {
      name: 'publish with a new sentence',
      regressions: /remove that sentence/,
      prepare: viaApi('PATCH', ({ body }) => ({ body: post.addAtTop(body), status: 'published' })),
      effect: { top: 1, status: 'published' },
    },
    {
      name: 'remove that sentence',
      follows: 'publish with a new sentence',
      prepare: viaApi('PATCH', ({ body }) => ({ body: post.removeTop(body) })),
      effect: { top: 0 },
    },
    {
      name: 'publish as web only',
      prepare: viaApi('PATCH', () => ({ status: 'published', webOnly: true })),
      effect: { status: 'published', isWebOnly: true },
    },
    {
      name: 'publish in the editor',
      prepare: confirmed(viaEditor('publish')),
      isAcknowledged: reportsSave,
      effect: { status: 'published', isWebOnly: true },
      mayBeRejected: post.asksAgain,
    },
    {
      name: 'publish in the list',
      prepare: confirmed(viaList('published')),
      isAcknowledged: reportsSuccess,
      effect: { status: 'published', isWebOnly: true },
      mayBeRejected: post.asksAgain,
    },
    {
      name: 'add a sentence',
      prepare: viaApi('PATCH', ({ body }) => ({ body: post.addAtEnd(body) })),
      effect: { end: 1 },
    },
    {
      name: 'remove a sentence',
      prepare: viaApi('PATCH', ({ body }) => ({ body: post.removePhone(body) })),
      effect: { phone: 0 },
    },
    {
      name: 'save as a draft',
      prepare: viaApi('PATCH', () => ({ status: 'draft' })),
      effect: { status: 'draft' },
      isRetraction: true,
    },
    {
      name: 'delete in the editor',
      prepare: viaEditor('delete'),
      isAcknowledged: reportsSave,
      effect: { status: 'deleted' },
      isRetraction: true,
    },
  ],
})

const retitledDraft = defineSubject({
  name: 'a draft whose slug follows its title',
  isAlwaysWritable: true,
  setUp: ({ server }) => post.createPost(server, { status: 'draft' }),
  read: post.readPostFacts,
  // The second retitle is pending if its server cannot read the first, and then keeps the slug.
  whenOrdered: ({ effect: { slug: first } }, { effect: { slug: second } }) =>
    first && second ? { slug: [first, second] } : undefined,
  operations: [
    {
      name: 'retitle with PATCH',
      prepare: viaApi('PATCH', () => ({ title: 'Hike' })),
      effect: { title: 'Hike', slug: 'hike' },
    },
    {
      name: 'retitle with PUT',
      prepare: viaApi('PUT', () => ({ title: 'Stroll' })),
      effect: { title: 'Stroll', slug: 'stroll' },
    },
    addSentence,
  ],
})

const findPreviewLink = async (user: User): Promise<string> =>
  /\/preview\/\w+\?key=[\w.-]+/.exec((await user.load(post.editorPath)).text)?.[0] ?? ''

const sharedDraft = defineSubject({
  name: 'a draft with a preview link',
  async setUp(user) {
    await post.createPost(user.server, { status: 'draft' })
    return findPreviewLink(user)
  },
  async read(user, sharedLink: string, store) {
    const open = async (path: string): Promise<number> =>
      (await send(user.server, { method: 'GET', path, headers: {} })).status
    return {
      ...(await post.readPostFacts(user, sharedLink, store)),
      sharedLink: await open(sharedLink),
      currentLink: await open(await findPreviewLink(user)),
    }
  },
  operations: [
    {
      name: 'reset the preview link',
      prepare: (user) =>
        user.fill(post.editorPath, 'id="writing"', { button: ['store', 'reset-preview-link'] }),
      effect: { sharedLink: 404 },
      isRetraction: true,
    },
    addSentence,
  ],
})

const endedLink = defineSubject({
  name: 'the preview link of a draft that is deleted or published',
  setUp: (user) => sharedDraft.setUp(user),
  read: async ({ server }, link) => ({ isValid: (await server.app.request(String(link))).ok }),
  operations: [
    ...(['deleted', 'published'] as const).flatMap((status): Operation[] => [
      {
        name: `set the status to ${status}`,
        prepare: viaApi('PATCH', () => ({ status })),
        effect: { isValid: false },
        isRetraction: true,
      },
      {
        name: `make the ${status} post a draft again`,
        follows: `set the status to ${status}`,
        prepare: viaApi('PATCH', () => ({ status: 'draft' })),
        effect: {},
      },
    ]),
    { ...addSentence, effect: {} },
  ],
})

const resendAsDraft: Operation = {
  name: 'send it back unchanged as a draft',
  prepare: viaApi('PATCH', ({ title, body }) => ({ title, body, status: 'draft' })),
  effect: { status: 'draft' },
  isRetraction: true,
}

const restrictions = { status: 'draft', unlisted: true, commentsClosed: true } as const

/** A retraction that changes nothing on its own server must still win over a reversal elsewhere. */
const retractedPost = defineSubject({
  name: 'a retracted post',
  async setUp(user) {
    await post.createPost(user.server, { status: 'published' })
    await user.load(await viaApi('PATCH', () => restrictions)(user))
  },
  read: post.readPostFacts,
  // On a healthy cluster, sending back the current post stores nothing.
  whenOrdered: (first, second) =>
    first === resendAsDraft && isPublishing(second) ? { status: ['published'] } : undefined,
  operations: [
    {
      name: 'publish, list and open comments',
      prepare: viaApi('PATCH', () => ({
        status: 'published',
        unlisted: false,
        commentsClosed: false,
      })),
      effect: { status: 'published', isUnlisted: false, areCommentsClosed: false },
    },
    resendAsDraft,
    {
      name: 'repeat the retractions',
      prepare: viaApi('PATCH', () => restrictions),
      effect: { status: 'draft', isUnlisted: true, areCommentsClosed: true },
      isRetraction: true,
    },
  ],
})

const postInConflict = defineSubject({
  name: 'a post with a conflict',
  async setUp({ server }) {
    const ifMatch = [await post.createPost(server, { status: 'published' })]
    await server.blog.posts.save(
      post.postId,
      { summary: 'Rival' },
      { by: 'second', mode: 'change', ifMatch },
    )
  },
  read: post.readPostFacts,
  operations: [
    {
      name: 'choose the hidden version',
      prepare: post.resolveWith('"resolution":"hidden"'),
      isAcknowledged: ({ status }) => status === 303,
      effect: { summary: 'Late', hasConflict: false },
      mayBeRejected: 'both versions must be readable',
    },
    {
      name: 'keep the hidden version with the API',
      prepare: post.keepHiddenViaApi,
      effect: { summary: 'Late', hasConflict: false },
      mayBeRejected: 'both versions must be readable',
    },
    addSentence,
    unpublish,
  ],
})

const postWithSavedConflict = defineSubject({
  name: 'a post whose open conflict is stored in a later save',
  async setUp(user) {
    const ifMatch = [await post.createPost(user.server, { status: 'published' })]
    const stale = await addSentence.prepare(user, undefined)
    const options = { by: 'second', mode: 'change' } as const
    const { posts } = user.server.blog
    await posts.save(post.postId, { summary: 'Rival' }, { ...options, ifMatch })
    await posts.save(post.postId, { title: 'Hike' }, { ...options, ifMatch: '*' })
    return stale
  },
  read: post.readPostFacts,
  operations: [
    {
      name: 'add a sentence to a revision from before the conflict',
      prepare: (_user: User, stale: HttpRequest) => stale,
      effect: addSentence.effect,
    },
  ],
})

const anyRevision = (input: PostInput) => (user: User) =>
  user
    .load(user.api('GET', post.apiPath))
    .then(() =>
      user.api('PATCH', post.apiPath, input, { 'if-match': '*', 'idempotency-key': 'a key' }),
    )

const postWithoutBase = defineSubject({
  name: 'a post that is saved with a key instead of a base',
  setUp: ({ server }) => post.createPost(server, { status: 'published' }),
  read: post.readPostFacts,
  operations: [
    {
      name: 'retitle',
      prepare: anyRevision({ title: 'Hike' }),
      effect: { title: 'Hike' },
      // docs/merge.md#saves-during-a-partition: without a readable base, a differing value is a conflict.
      effectUnderFault: { title: ['Hike', 'Walk'], hasConflict: [false, true] },
      regressions: /before a retry/,
    },
    {
      name: 'retitle again',
      follows: 'retitle',
      prepare: viaApi('PATCH', () => ({ title: 'Stroll' })),
      effect: { title: 'Stroll' },
    },
  ],
})

const taggedPost = defineSubject({
  name: 'a tag',
  setUp: ({ server }) => post.createPost(server, { status: 'published' }),
  read: post.readPostFacts,
  operations: [
    {
      name: 'rename',
      regressions: /overlaps/,
      prepare: (user) => user.api('PATCH', '/api/tags/misspelt', { name: 'corrected' }),
      isAcknowledged: ({ status, text }) => status === 200 && text.includes('"failed":0'),
      effect: { 'tag misspelt': false, 'tag corrected': true },
    },
    addSentence,
    unpublish,
  ],
})

const listedTag = defineSubject({
  name: 'a tag on the tags page',
  setUp: ({ server }) => post.createPost(server, { status: 'published' }),
  read: post.readPostFacts,
  operations: [
    {
      name: 'rename',
      prepare: (user) =>
        user.fill('/admin/tags?tag=misspelt', 'name="rename"', { set: { rename: 'corrected' } }),
      isAcknowledged: ({ headers }) => /\?done=[^&]+$/.test(headers.get('location') ?? ''),
      effect: { 'tag misspelt': false, 'tag corrected': true },
    },
    unpublish,
  ],
})

export const postSubjects = [
  publishedPost,
  draft,
  retitledDraft,
  sharedDraft,
  endedLink,
  retractedPost,
  postInConflict,
  postWithSavedConflict,
  postWithoutBase,
  taggedPost,
  listedTag,
]
