/** Recovery, erasure and cleanup of the stored documents in `test/golden/shared-documents`. */

import { beforeEach, describe, expect, test } from 'vitest'

import { emptyUpdate, sharedDocuments } from '../../../buckets/legacy/shared-document.ts'
import type { Clock } from '../../../src/common/ports.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { sharedDocumentIdleMs } from '../../../src/store/legacy/stored-documents.ts'
import type { MemoryRiakKv } from '../../support/memory-riak/memory-riak-kv.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { realClock } from '../../support/real-clock.ts'
import {
  loadSharedDocument,
  recordedAtMs,
  sharedPostId as id,
} from '../../support/shared-documents.ts'
import { findObjectsContaining } from '../../support/stored-bytes.ts'

const dayMs = 86_400_000
const longGreen = `green${'n'.repeat(8_100)}`
const text = (sky: string, grass: string, snow: string): string =>
  `The sky is ${sky}.\n\nGrass is ${grass}.\n\nSnow is ${snow}.\n`
const isDocumentKey = (key: string): boolean => /^together\/\w+\/[0-9a-f]{64}/.test(key)
const isLatestPart = (key: string): boolean => !key.endsWith('-older')

let elapsedMs: number
const machine = realClock()
const clock: Clock = {
  ...machine,
  nowMs: () => recordedAtMs + dayMs + elapsedMs,
  monotonicMs: () => machine.monotonicMs() + elapsedMs,
  after: (ms, task) => machine.after(ms === 60_000 ? 5 : ms, task),
}

let riak: MemoryRiakKv
let blog: Blog

beforeEach(async () => {
  elapsedMs = 0
  riak = memoryRiak(clock)
  blog = await blogOn(riak, { clock })
})

async function readAutosaves(account: string): Promise<readonly unknown[]> {
  return (await blog.drafts.read(id, account))?.versions.map(({ fields }) => fields.body) ?? []
}

async function recover(account: string): Promise<readonly unknown[]> {
  await blog.workingCopies.recoverLegacyText(id, account)
  return readAutosaves(account)
}

/** Returns the siblings of both parts. */
async function readStored(): Promise<readonly unknown[]> {
  const bucket = { type: 'sites', bucket: 'blog' }
  const keys = (await riak.listKeys(bucket)).filter(isDocumentKey)
  const objects = await Promise.all(keys.map((key) => riak.get({ ...bucket, key })))
  return objects
    .flatMap((object) => object?.siblings ?? [])
    .filter(({ isTombstone }) => !isTombstone)
    .map(({ value }) => sharedDocuments.parse(value))
}

async function expectEmptied(fields: object = {}): Promise<void> {
  const stored = await readStored()
  expect(stored).not.toEqual([])
  for (const part of stored)
    expect(part).toMatchObject({ value: { update: emptyUpdate, ...fields } })
}

describe('recovery of a shared document', () => {
  test.each([
    ['unsaved', text('blue and secret', 'green and tall', 'white')],
    ['partition', text('blue and secret', 'very green here', 'white')],
    ['save-before-updates', text('blue', 'green', 'white!')],
    ['save-then-updates', text('blue and wide', 'green', 'white!')],
    ['conflict', text('blue today tonight', 'green', 'grey')],
    ['resolved-conflict', text('blue today and tonight', 'green and tall', 'white')],
    ['resumed', text('blue and wide', 'green and tall', 'white and cold')],
    ['older', text('blue and secret', longGreen, 'white!')],
  ])('gives only a writer one autosave, with each edit once: %s', async (name, body) => {
    await loadSharedDocument(riak, name)
    await recover('ben')
    expect([await recover('ben'), await recover('ann')]).toEqual([[body], []])
  })

  test.each(['saved', 'older-saved', 'emptied', 'closed'])('offers nothing: %s', async (name) => {
    await loadSharedDocument(riak, name)
    expect([await recover('quokka'), await recover('ben')]).toEqual([[], []])
  })

  test('loses no text if the older part is missing at first', async () => {
    await loadSharedDocument(riak, 'older', isLatestPart)
    expect(await recover('ben')).toEqual([])
    await loadSharedDocument(riak, 'older', (key) => !isLatestPart(key))
    expect(await recover('ben')).toEqual([text('blue and secret', longGreen, 'white!')])
  })
})

describe('erasure', () => {
  test.each([
    ['unsaved', [text('blue', 'green and tall', 'white')]],
    ['partition', [text('blue', 'very green here', 'white')]],
    ['save-then-updates', [text('blue and wide', 'green', 'white!')]],
    ['older', [text('blue', longGreen, 'white!')]],
    ['saved', []],
    ['closed', []],
  ])(
    'of a writer closes a shared document, and autosaves it without their unsaved text: %s',
    async (name, autosaves) => {
      await loadSharedDocument(riak, name)
      const email = 'quokka@example.org'
      const password = 'twelve green bottles'
      await blog.authors.add({ name: 'quokka', role: 'author', password, email }, 'ann')
      await blog.erasures.erase({ kind: 'person', id: email }, 'ann')
      await expectEmptied({ isClosed: true })
      expect(await readAutosaves('ben')).toEqual(autosaves)
      const mentions = await findObjectsContaining(riak, 'quokka')
      expect(mentions.filter((object) => object.startsWith('sites/'))).toEqual([])
    },
  )

  test.each(['partition', 'older'])('of a post removes its shared document: %s', async (name) => {
    await loadSharedDocument(riak, name)
    await blog.erasures.erase({ kind: 'post', id }, 'ann')
    expect(await readStored()).toEqual([])
    expect(await findObjectsContaining(riak, 'quokka')).toEqual([])
  })
})

describe('cleanup of a shared document', () => {
  /** Opens the post, and waits until the job has handled its document. */
  async function cleanUpAfter(idleMs: number): Promise<void> {
    await recover('ann')
    await new Promise<void>((resolve) => {
      riak.hooks.beforeGet = ({ key }) => (isDocumentKey(key) ? resolve() : undefined)
      elapsedMs += idleMs
    })
    await blog.stop()
  }

  test.each([
    ['saved', sharedDocumentIdleMs],
    ['older-saved', sharedDocumentIdleMs],
    ['partition', 30 * dayMs],
    ['older', 30 * dayMs],
  ])('empties one that is saved or abandoned: %s', async (name, idleMs) => {
    await loadSharedDocument(riak, name)
    await cleanUpAfter(idleMs)
    await expectEmptied()
  })

  test.each([
    ['unsaved', undefined],
    ['conflict', undefined],
    ['save-before-updates', undefined],
    ['older', isLatestPart],
  ])('keeps one that has or may have unsaved text: %s', async (name, isIncluded) => {
    await loadSharedDocument(riak, name, isIncluded)
    const before = await readStored()
    await cleanUpAfter(28 * dayMs)
    expect(await readStored()).toEqual(before)
  })
})
