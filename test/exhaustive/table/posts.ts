/** The rows for saved revisions of a post. */

import { defineSubject, type Allowed, type Operation } from '../harness/subject.ts'
import * as post from './post-fixture.ts'

const { viaApi, viaEditor, viaList, confirmed, reportsSave, reportsSuccess } = post

/** docs/merge.md#retractions: an edit turns a concurrent deletion into a draft, with a conflict. */
function keepEditOfDeletedPost(one: Operation, other: Operation): Allowed | undefined {
  if (one.effect['status'] !== 'deleted') return undefined
  return { status: ['deleted', 'draft'], hasConflict: [false, true], ...(other && {}) }
}

const publishedPost = defineSubject({
  name: 'a published post',
  setUp: ({ server }) => post.createPost(server, { status: 'published' }),
  read: post.readPostFacts,
  whenConcurrent: keepEditOfDeletedPost,
  operations: [
    {
      name: 'add a sentence with PATCH',
      prepare: viaApi('PATCH', ({ body }) => ({ body: post.addAtTop(body) })),
      effect: { top: 1 },
    },
    {
      name: 'remove that sentence',
      follows: 'add a sentence with PATCH',
      prepare: viaApi('PATCH', ({ body }) => ({ body: post.removeTop(body) })),
      effect: { top: 0 },
    },
    {
      name: 'remove a sentence and retitle with PUT',
      prepare: viaApi('PUT', ({ body }) => ({ body: post.removePhone(body), title: 'Hike' })),
      effect: { phone: 0, title: 'Hike' },
    },
    {
      name: 'add a sentence and retitle in the editor',
      prepare: viaEditor('keep', (body) => ({ body: post.addAtEnd(body), title: 'Stroll' })),
      isAcknowledged: reportsSave,
      effect: { end: 1, title: 'Stroll' },
    },
    {
      name: 'change the slug',
      prepare: viaApi('PATCH', () => ({ slug: 'moved' })),
      effect: { slug: 'moved' },
    },
    {
      name: 'add a tag in the list',
      prepare: viaList('tag', { tag: 'new' }),
      isAcknowledged: reportsSuccess,
      effect: { 'tag new': true },
    },
    {
      name: 'remove a tag',
      prepare: viaApi('PATCH', ({ tags }) => ({ tags: tags.filter((tag) => tag !== 'old') })),
      effect: { 'tag old': false },
    },
    {
      name: 'unpublish with PATCH',
      prepare: viaApi('PATCH', () => ({ status: 'draft' })),
      effect: { status: 'draft' },
      isRetraction: true,
    },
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

export const postSubjects = [publishedPost]
