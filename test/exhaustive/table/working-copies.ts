/** The rows for text that has been typed but not saved as a revision. */

import { defineSubject, type Facts, type Operation, type Subject } from '../harness/subject.ts'
import type { User } from '../harness/user.ts'
import { asScript, pressUpdate, typing } from './editor-tab.ts'
import * as post from './post-fixture.ts'

const { editorPath, postId, viaApi } = post

/** What the editor shows, and what readers see. */
const readEditorFacts: Subject['read'] = async (user, fixture, store): Promise<Facts> => {
  const { blog } = user.server
  const saved = await post.readPostFacts(user, fixture, store)
  const view = await blog.posts.read(postId, { seen: [] })
  if (view === undefined) throw new Error('the post is missing')
  const { values } = (await blog.workingCopies.open(postId, view, 'UTC')).copy
  const isPublic = saved['status'] === 'published'
  return {
    ...post.readBodyFacts(values.body),
    summary: values.summary,
    'tag new': values.tags.includes('new'),
    'tag old': values.tags.includes('old'),
    isPublic,
    isTypedTextPublic: isPublic && saved['top'] !== 0,
    isTypedTagPublic: isPublic && saved['tag new'] === true,
    isPhonePublic: isPublic && saved['phone'] !== 0,
  }
}

const typeSentence: Operation = {
  name: 'type a sentence',
  ...typing(1, ({ body }) => ({ body: post.addAtTop(body) })),
  effect: { top: 1 },
}
const removePhone: Operation = {
  name: 'remove a sentence',
  ...typing(2, ({ body }) => ({ body: post.removePhone(body) })),
  effect: { phone: 0 },
}
const typeTag: Operation = {
  name: 'type a tag',
  ...typing(4, ({ tags = '' }) => ({ tags: `${tags}, new` })),
  effect: { 'tag new': true },
}
const saveSentence: Operation = {
  name: 'save a sentence with PATCH',
  prepare: viaApi('PATCH', ({ body }) => ({ body: post.addAtEnd(body) })),
  effect: { end: 1 },
}

const unchangedCopy = defineSubject({
  name: 'the working copy of a published post',
  isAlwaysWritable: true,
  setUp: ({ server }) => post.createPost(server, { status: 'published' }),
  read: readEditorFacts,
  operations: [
    typeSentence,
    {
      name: 'remove that sentence',
      follows: typeSentence.name,
      ...typing(3, ({ body }) => ({ body: post.removeTop(body) })),
      effect: { top: 0 },
    },
    removePhone,
    typeTag,
    {
      name: 'remove a tag',
      ...typing(5, ({ tags = '' }) => ({
        tags: tags
          .split(', ')
          .filter((tag) => tag !== 'old')
          .join(', '),
      })),
      effect: { 'tag old': false },
    },
    saveSentence,
    {
      name: 'unpublish',
      prepare: viaApi('PATCH', () => ({ status: 'draft' })),
      effect: { isPublic: false, isPhonePublic: false },
      isRetraction: true,
    },
  ],
})

async function createChangedPost(
  user: User,
  status: 'draft' | 'published' = 'published',
): Promise<string> {
  const firstRevision = await post.createPost(user.server, { status })
  const steps = [
    typing(8, () => ({ summary: 'Typed' })),
    typing(9, ({ body }) => ({ body: post.addInMiddle(body) })),
  ]
  for (const step of steps) await user.load(await step.prepare(user, undefined))
  return firstRevision
}

const discard: Operation = {
  name: 'discard the changes',
  regressions: /get posts.*no value/,
  mustRead: 'posts',
  prepare: (user) => user.fill(editorPath, 'id="writing"', { button: ['discard', 'yes'] }),
  effect: { middle: 0, summary: 'Late', top: 0, 'tag new': false },
  isRetraction: true,
}

const changedCopy = defineSubject({
  name: 'unpublished changes',
  pages: post.pages,
  isAlwaysWritable: true,
  setUp: createChangedPost,
  read: readEditorFacts,
  operations: [discard, typeSentence, saveSentence, { ...typeTag, follows: discard.name }],
})

const publications = [post.viaEditor('publish'), post.viaList('published')].map(
  (open, index): Operation => ({
    name: `publish in the ${index === 0 ? 'editor' : 'list'}`,
    prepare: post.confirmed(open),
    isAcknowledged: index === 0 ? post.reportsSave : post.reportsSuccess,
    effect: { isPublic: true, isPhonePublic: true },
    mayBeRejected: post.asksAgain,
  }),
)

const autosavedDraft = defineSubject({
  name: 'an autosaved draft',
  isAlwaysWritable: true,
  setUp: (user) => createChangedPost(user, 'draft'),
  read: readEditorFacts,
  // The step publishes the text that it showed, and never text that has been removed since.
  whenOrdered(first, second, isStale) {
    if (!publications.includes(second)) return undefined
    return {
      isPhonePublic: [first !== removePhone],
      isTypedTextPublic: [first === typeSentence && !isStale],
      isTypedTagPublic: [first === typeTag && !isStale],
    }
  },
  operations: [...publications, typeSentence, removePhone, typeTag],
})

const draftInForm = defineSubject({
  name: 'a draft that is also edited without JavaScript',
  isAlwaysWritable: true,
  setUp: (user) => createChangedPost(user, 'draft'),
  read: readEditorFacts,
  operations: [
    {
      name: 'save a sentence in the form',
      prepare: post.viaEditor('draft', (body) => ({ body: post.addAtEnd(body) })),
      isAcknowledged: post.reportsSave,
      effect: { end: 1 },
    },
    typeSentence,
    removePhone,
  ],
})

const deleteAutosaved: Operation = {
  name: 'remove the autosaved sentence',
  regressions: /^"update[^"]*" from a stale form, with its clock ahead/,
  ...typing(1, ({ body }) => ({ body: post.removeMiddle(body) })),
  effect: { middle: 0 },
}
const update = { effect: { isMiddlePublic: true }, mayBeRejected: post.asksAgain }

/** The account that typed the text presses Update, so it has no other reason to ask. */
const updateAfterDeletion = defineSubject<string>({
  name: 'autosaved text that is deleted before Update',
  isAlwaysWritable: true,
  async setUp(user) {
    await createChangedPost(user)
    return user.credentials.cookie
  },
  read: async (user, fixture, store) => ({
    ...(await readEditorFacts(user, fixture, store)),
    isMiddlePublic: (await post.readPostFacts(user, fixture, store))['middle'] !== 0,
  }),
  whenOrdered: (first) => (first === deleteAutosaved ? { isMiddlePublic: [false] } : undefined),
  operations: [
    deleteAutosaved,
    {
      ...update,
      name: 'update in the form',
      prepare: (user, cookie) => post.viaEditor('keep')(user.withCookie(cookie)),
      isAcknowledged: post.reportsSave,
    },
    {
      ...update,
      name: 'update in the editor',
      prepare: (user, cookie) => pressUpdate(user.withCookie(cookie)),
      isAcknowledged: ({ text }) => text.includes('"parts":'),
    },
  ],
})

const unusedFootnote = defineSubject<string>({
  name: 'an unused footnote',
  isAlwaysWritable: true,
  async setUp(user) {
    await createChangedPost(user)
    const step = typing(7, ({ body }) => ({ body: `${body}\n\n[^a]: Gossip` }))
    await user.load(await step.prepare(user, undefined))
    return user.credentials.cookie
  },
  async read({ server }) {
    const { posts, workingCopies } = server.blog
    const { body = '' } = (await posts.read(postId, { seen: [] })) ?? {}
    const copy = await workingCopies.read(postId, 'UTC')
    return {
      isMiddlePublic: post.readBodyFacts(body)['middle'] !== 0,
      isFootnotePublic: body.includes('Gossip'),
      footnotesInWorkingCopy: copy?.values.body.match(/Gossip/g)?.length ?? 0,
      isChanged: copy?.isChanged === true,
    }
  },
  operations: [
    {
      ...update,
      name: 'update in the editor',
      prepare: (user, cookie) => pressUpdate(user.withCookie(cookie)),
      isAcknowledged: ({ text }) => text.includes('"parts":'),
      effect: { isMiddlePublic: true, isChanged: false },
    },
  ],
})

const history = defineSubject({
  name: 'the history',
  setUp: createChangedPost,
  read: readEditorFacts,
  operations: [
    {
      name: 'restore a revision',
      prepare: (user, revision) =>
        user.fill(`${editorPath}/compare?a=now&b=${revision}`, 'name="restore"'),
      effect: { middle: 0, summary: 'Early' },
      // Typing that the server cannot read is kept, because the snapshot would lack it.
      effectUnderFault: { middle: [0, 1] },
    },
  ],
})

const draftPath = `${post.apiPath}/draft?author=first`

async function listAutosaves({ server }: User, authors = ['first', 'second']) {
  const drafts = authors.map((name) => server.blog.drafts.read(postId, name))
  return (await Promise.all(drafts)).flatMap((draft) => draft?.versions ?? [])
}

const dropAutosave = (title: string): Operation => ({
  name: `discard the autosave of tab ${title}`,
  async prepare(user) {
    const version = (await listAutosaves(user, ['first'])).find(
      ({ fields }) => fields.title === title,
    )
    return user.api('DELETE', `${draftPath}&versions=${version?.id ?? ''}`)
  },
  effect: { [title]: 0 },
})

const privateDraft = defineSubject({
  name: 'a private draft',
  isAlwaysWritable: true,
  async setUp({ server }) {
    const basedOn = [await post.createPost(server, { status: 'published' })]
    for (const title of ['A', 'B'])
      await server.blog.drafts.save(postId, 'first', { fields: { title }, basedOn, replaces: [] })
    return basedOn
  },
  async read(user) {
    const titles = (await listAutosaves(user)).map(({ fields }) => fields.title).join()
    return Object.fromEntries(['A', 'B', 'C', 'D'].map((tab) => [tab, post.countIn(titles, tab)]))
  },
  operations: [
    {
      name: 'autosave in tab C',
      regressions: /get posts.*no value/,
      prepare: (user, basedOn) =>
        user.api('PUT', draftPath, {
          basedOn,
          id: 'c'.repeat(64),
          fields: { title: 'C' },
          replaces: [],
        }),
      effect: { C: 1 },
    },
    {
      name: 'upload a browser backup of form fields',
      async prepare(user) {
        const set = { title: 'D', version: 'd'.repeat(64) }
        const request = await user.fill(editorPath, 'id="writing"', { set })
        return {
          ...request,
          path: `${editorPath}/typing`,
          headers: { ...request.headers, ...asScript },
        }
      },
      effect: { D: 1 },
    },
    dropAutosave('A'),
    { ...dropAutosave('C'), follows: 'autosave in tab C' },
  ],
})

export const workingCopySubjects = [
  unchangedCopy,
  changedCopy,
  autosavedDraft,
  draftInForm,
  updateAfterDeletion,
  unusedFootnote,
  history,
  privateDraft,
]
