import { expect, test } from 'vitest'

import type { EngineReply } from '../../../src/search/engine.ts'
import { createTestEngine, searchable } from '../../support/search-posts.ts'

test('erasing a post removes its words from the search snapshot and keeps other posts searchable', () => {
  const { engine, put, find } = createTestEngine(
    searchable('heron', { text: 'A zebrafish and a heron' }),
    searchable('otter', { text: 'An otter' }),
  )
  put(searchable('heron', { shownFromMs: undefined, title: '', isErased: true }))
  const saved: EngineReply[] = []
  engine.handle({ kind: 'save', markMs: 1, isWhole: true }, (bytes) => saved.push(bytes))
  while (engine.isWorking) engine.work()
  const text = Buffer.from(saved[0] as Uint8Array).toString('latin1')
  expect(text).toContain('otter')
  expect(text).not.toContain('zebrafish')
  expect([find('zebrafish').total, find('otter').total]).toEqual([0, 1])
})
