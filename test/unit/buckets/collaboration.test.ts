import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'

import { mergePresence, type PresenceValue } from '../../../buckets/collaboration/presence.ts'
import {
  toBase64,
  getBodyText,
  fromBase64,
  isPlainTextUpdate,
  mergeSharedDocuments,
  createSeedDoc,
  sharedDocuments,
  type SharedDocumentValue,
} from '../../../buckets/legacy/shared-document.ts'
import { wordPatches } from '../../../buckets/text/patches.ts'
import { mergeLaws } from '../../support/laws.ts'
import { rounds } from '../../support/rounds.ts'

const first = 'The sky is blue.'

const keystroke = fc.record({
  side: fc.nat(2),
  at: fc.nat(),
  typed: fc.constantFrom('', '', 'a', 'word ', '雪'),
  /** The side to sync from before this keystroke. */
  heard: fc.option(fc.nat(2)),
})

/** Three values picked from the histories of three editors. */
const siblings = fc
  .tuple(
    fc.array(keystroke, { minLength: 1, maxLength: 30 }),
    fc.tuple(fc.nat(), fc.nat(), fc.nat()),
  )
  .map(([keystrokes, picks]) => {
    const docs = [10, 11, 12].map((clientID) => Object.assign(createSeedDoc(first), { clientID }))
    const seed = Y.encodeStateVector(createSeedDoc(first))
    const values = keystrokes.map(({ side, at, typed, heard }, count): SharedDocumentValue => {
      const doc = docs[side] as Y.Doc
      if (heard !== null) Y.applyUpdate(doc, Y.encodeStateAsUpdate(docs[heard] as Y.Doc))
      const text = getBodyText(doc)
      if (typed !== '') text.insert(at % (text.length + 1), typed)
      else if (text.length > 0) text.delete(at % text.length, 1)
      const update = toBase64(Y.encodeStateAsUpdate(doc, seed))
      const writers = { [doc.clientID]: `writer ${side}` }
      const older = heard === null ? {} : { older: { clocks: { [heard]: at }, bytes: at } }
      return { schema: 1, update, stamp: String(count), writers, atMs: count, ...older }
    })
    type Three = [SharedDocumentValue, SharedDocumentValue, SharedDocumentValue]
    return picks.map((pick) => values[pick % values.length]) as Three
  })

/** Compares the resulting document, because Yjs may encode the same content as different structs. */
function documentState(value: SharedDocumentValue): unknown {
  const doc = createSeedDoc(first)
  Y.applyUpdate(doc, fromBase64(value.update))
  const state = toBase64(Y.encodeSnapshot(Y.snapshot(doc)))
  return { ...value, update: [getBodyText(doc).toJSON(), state] }
}

describe('shared document siblings', () => {
  const merge = mergeSharedDocuments

  test('obey the merge laws and round-trip through the codec', async () => {
    await fc.assert(
      fc.property(siblings, ([a, b, c]) => {
        const all = merge(merge(a, b), c)
        expect(merge(a, a)).toEqual(a)
        expect(merge(a, b)).toEqual(merge(b, a))
        expect(documentState(merge(a, merge(b, c)))).toEqual(documentState(all))
        expect(documentState(merge(all, b))).toEqual(documentState(all))
        expect(sharedDocuments.parse(sharedDocuments.encode(all))).toEqual({
          kind: 'value',
          value: all,
        })
      }),
      { numRuns: rounds(30, 100) },
    )
  })

  test('accept only plain-text updates of the body', () => {
    const createUpdate = (change: (doc: Y.Doc) => void): string => {
      const doc = createSeedDoc('')
      change(doc)
      return toBase64(Y.encodeStateAsUpdate(doc))
    }
    expect(isPlainTextUpdate(createUpdate((doc) => getBodyText(doc).insert(0, 'words')))).toBe(true)
    expect(isPlainTextUpdate(createUpdate((doc) => getBodyText(doc).insert(0, 'a\r')))).toBe(false)
    expect(isPlainTextUpdate(createUpdate((doc) => getBodyText(doc).insertEmbed(0, {})))).toBe(
      false,
    )
    expect(isPlainTextUpdate(createUpdate((doc) => doc.getText('other').insert(0, 'a')))).toBe(
      false,
    )
    expect(isPlainTextUpdate('no update')).toBe(false)
  })
})

describe('mergePresence', () => {
  const window = fc.record({
    account: fc.constantFrom('ann', 'ben'),
    count: fc.nat(3),
    atMs: fc.nat(3),
    text: fc.constant(''),
    caret: fc.constantFrom('', 'AA=='),
    isClosed: fc.boolean(),
  })
  const ids = fc.constantFrom('0'.repeat(16), '1'.repeat(16))
  const values = fc
    .dictionary(ids, window)
    .map((windows): PresenceValue => ({ schema: 1, windows }))
  mergeLaws(mergePresence, values)
})

test('wordPatches transforms one text into another without touching unchanged words', async () => {
  const texts = fc
    .array(fc.constantFrom('a', 'bc', ' ', '\n', '雪', '🙂', '🙃'))
    .map((all) => all.join(''))
  await fc.assert(
    fc.property(texts, texts, (before, after) => {
      const patched = wordPatches(before, after).reduceRight(
        (text, [from, to, words]) => text.slice(0, from) + words + text.slice(to),
        before,
      )
      expect(patched).toBe(after)
    }),
  )
  expect(wordPatches('One and then two', 'Six and then ten')).toEqual([
    [0, 3, 'Six'],
    [13, 16, 'ten'],
  ])
})
