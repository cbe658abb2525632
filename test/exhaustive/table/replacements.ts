/** The rows in which two users replace the same word or move it, and those that resolve the overlap. */

import assert from 'node:assert/strict'

import type { DocumentUpdate } from '../../../src/common/collaboration/protocol.ts'
import {
  findPassage,
  formatBody,
  formatPassage,
  readPublished,
  type Replacement,
} from '../../../src/testing/simulator/workloads/replacement-model.ts'
import { isFullRun } from '../../support/rounds.ts'
import { sentForm } from '../../support/sent-form.ts'
import { defineSubject, type Operation, type Subject } from '../harness/subject.ts'
import { NotOffered, type Fields, type User } from '../harness/user.ts'
import { openTab, pressUpdate, syncing, typing } from './editor-tab.ts'
import * as post from './post-fixture.ts'

const { editorPath, postId } = post

/** By new word, the backup of a tab that was closed before it could sync. */
type Backups = ReadonlyMap<string, readonly DocumentUpdate[]>
type Texts = Partial<Record<Replacement['field'], string>>

const replacing =
  ({ field, from }: Replacement, word: string) =>
  ({ [field]: text = '' }: Texts): Fields => {
    if (findPassage(text) !== formatPassage(from)) throw new NotOffered('the word was replaced')
    return { [field]: text.replace(from, word) }
  }

/** Creates the post with a stored working copy, which a tab needs to send only its keystrokes. */
async function createPost(user: User, { from }: Replacement): Promise<void> {
  const title = formatPassage(from)
  await post.createPost(user.server, { status: 'published', title, body: formatBody(title) })
  await user.load(await typing(9, () => ({})).prepare(user, undefined))
}

/** Reads the editor. Then presses Update and confirms, which must publish an intended passage or nothing. */
async function readAndPublish(user: User, { field }: Replacement, intended: readonly string[]) {
  const { blog } = user.server
  const copy = await blog.workingCopies.read(postId, 'UTC')
  assert.ok(copy, 'the working copy is missing')
  const conflicts = (await blog.posts.conflicts(postId)) ?? []
  const passage = findPassage(copy.values[field])

  const { text } = await user.load(await post.viaEditor('keep')(user))
  const step = 'id="publish-step"'
  if (text.includes(step)) await user.load(user.post(editorPath, sentForm(text, step)))
  const published = (await readPublished(blog, postId, field)).map((each) => findPassage(each))
  for (const each of published) assert.ok(intended.includes(each), `"${each}" was published`)
  if (copy.overlaps.length === 0)
    assert.ok(published[0] === passage, `Update did not publish "${passage}"`)

  const versions = [
    ...copy.overlaps.flatMap((overlap) => overlap.versions),
    ...conflicts.flatMap(({ shown, hidden }) => [shown, hidden]),
  ]
  return {
    text: copy.values[field],
    shown: [passage, ...versions.map((version) => findPassage(version.text))],
    hasOverlap: copy.overlaps.length > 0,
  }
}

function listReplacements(
  replacement: Replacement,
  word: string,
  firstTab: number,
): Operation<Backups>[] {
  const change = replacing(replacement, word)
  const rows: Record<string, Omit<Operation<Backups>, 'name' | 'effect'>> = {
    'in an online editor': typing(firstTab, change, 'keystrokes'),
    'in an offline editor': typing(firstTab + 1, change),
    'from a backup': syncing('keystrokes', async (user, backups: Backups) => {
      const client = await openTab(user, firstTab + 2)
      client.recover(backups.get(word) ?? [])
      return client
    }),
    'in the form': {
      prepare: (user) =>
        user.fill(editorPath, 'id="writing"', {
          button: ['do', 'keep'],
          set: (form) => change(Object.fromEntries(form)),
        }),
      // An Update that stops at an overlap has stored the text too.
      isAcknowledged: ({ status }) => status === 303,
      mayBeRejected: post.asksAgain,
    },
    'with PATCH': { prepare: post.viaApi('PATCH', change) },
  }
  return Object.entries(rows).map(([client, row]) => ({
    ...row,
    name: `write ${word} ${client}`,
    regressions: /^"write 150 from a backup" afterwards, on a stale server/,
    effect: { [`shows ${word}`]: true },
  }))
}

/** Each client writes each word, so the pairs include identical corrections. */
function defineReplacement(replacement: Replacement): Subject {
  const { field, from, to } = replacement
  return defineSubject<Backups>({
    name: `replacing "${from}" in the ${field}`,
    isAlwaysWritable: true,
    async setUp(user) {
      await createPost(user, replacement)
      const backups = new Map<string, readonly DocumentUpdate[]>()
      for (const word of to) {
        const client = await openTab(user, 1 + backups.size)
        client.set(field, replacing(replacement, word)(client.capture())[field]!)
        backups.set(word, client.backup())
      }
      return backups
    },
    async read(user) {
      const intended = [from, ...to].map(formatPassage)
      const { shown, hasOverlap } = await readAndPublish(user, replacement, intended)
      const isShown = (word: string): boolean => shown.includes(formatPassage(word))
      assert.ok(
        !hasOverlap || to.every(isShown),
        `an overlap lacks a version: ${shown.join(' | ')}`,
      )
      return Object.fromEntries(to.map((word) => [`shows ${word}`, isShown(word)]))
    },
    operations: to.flatMap((word, at) => listReplacements(replacement, word, 10 * (at + 1))),
  })
}

/** Editors change different characters of this word, which Yjs joins to 250. */
const digits = { from: '100', to: ['150', '200'] } as const
const words = { from: 'wheat', to: ['rye', 'barley'] } as const
const inBody = { field: 'body', ...digits } as const
const replacements: readonly Replacement[] = [
  inBody,
  { field: 'title', ...words },
  { field: 'body', ...words },
  { field: 'title', ...digits },
]

const choosing = (word: string, where: string, path: string): Operation => ({
  name: `choose ${word} ${where}`,
  prepare: post.resolveWith(`"to":"${formatPassage(word)}"`, path),
  isAcknowledged: (response, user) =>
    path === editorPath
      ? response.headers.get('location')?.includes('resolved=unpublished') === true
      : post.reportsSuccess(response, user),
  effect: { choice: formatPassage(word), hasConflict: false },
  mayBeRejected: 'a choice applies only if its server finds the overlap open',
})
const choices = digits.to.map(formatPassage)

const openOverlap = defineSubject<unknown>({
  name: 'an open overlap',
  isAlwaysWritable: true,
  async setUp(user) {
    await createPost(user, inBody)
    const requests = []
    for (const [at, word] of digits.to.entries())
      requests.push(await typing(1 + at, replacing(inBody, word)).prepare(user, undefined))
    for (const request of requests) await user.load(request)
  },
  async read(user) {
    const intended = [formatPassage(digits.from), ...choices]
    const { text, shown, hasOverlap } = await readAndPublish(user, inBody, intended)
    if (hasOverlap) assert.deepEqual(shown.slice(1).sort(), choices)
    return {
      choice: hasOverlap ? 'open' : findPassage(text),
      hasConflict: hasOverlap,
      top: post.countIn(text, post.addAtTop('')),
    }
  },
  // Different choices are an overlap again.
  whenConcurrent({ effect: { choice: one } }, { effect: { choice: other } }) {
    return one && other && one !== other ? { choice: ['open'], hasConflict: [true] } : undefined
  },
  operations: [
    choosing('150', 'in the editor', editorPath),
    choosing('150', 'on the Conflicts page', `${editorPath}/conflicts`),
    choosing('200', 'on the Conflicts page', `${editorPath}/conflicts`),
    {
      name: 'update in the form',
      regressions: /copy\) keeps failing/,
      prepare: post.viaEditor('keep'),
      effect: {},
      mayBeRejected: post.asksAgain,
    },
    {
      name: 'update in the editor',
      regressions: /copy\) keeps failing/,
      prepare: pressUpdate,
      effect: {},
      mayBeRejected: post.asksAgain,
    },
    {
      name: 'type in another paragraph',
      ...typing(3, ({ body }) => ({ body: post.addAtTop(body) })),
      effect: { top: 1 },
    },
  ],
})

/** Joining the two edits logs a deletion, and repairs the moved paragraph. */
const movedParagraph = defineSubject<unknown>({
  name: 'a moved paragraph',
  isAlwaysWritable: true,
  async setUp(user) {
    const body = `${formatBody(formatPassage(digits.from))}\n\nParking is behind the hall.`
    await post.createPost(user.server, { status: 'published', body })
    await user.load(await typing(9, () => ({})).prepare(user, undefined))
  },
  async read({ server }) {
    const copy = await server.blog.workingCopies.read(postId, 'UTC')
    assert.ok(copy, 'the working copy is missing')
    const { body } = copy.values
    const counts = [digits.from, 'some', 'loaves'].map(
      (word) => [word, post.countIn(body, word)] as const,
    )
    return {
      ...Object.fromEntries(counts),
      isMoved: body.endsWith('loaves'),
      overlaps: copy.overlaps.length,
    }
  },
  operations: [
    {
      name: 'replace its number',
      ...typing(1, ({ body }) => ({ body: body.replace(digits.from, 'some') }), 'keystrokes'),
      effect: { [digits.from]: 0, some: 1 },
    },
    {
      name: 'cut and paste it',
      ...syncing('keystrokes', async (user) => {
        const client = await openTab(user, 2)
        const found = /\n\nBring .*/.exec(client.body.toJSON())!
        client.body.delete(found.index, found[0].length)
        client.body.insert(client.body.length, found[0])
        return client
      }),
      effect: { isMoved: true },
    },
  ],
})

export const replacementSubjects = [
  ...replacements.slice(0, isFullRun ? undefined : 2).map(defineReplacement),
  openOverlap,
  movedParagraph,
]
