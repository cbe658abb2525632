import { describe, expect, test } from 'vitest'

import { SearchEngine } from '../../../src/search/engine.ts'
import { decodeSnapshot } from '../../../src/search/index/snapshot.ts'
import { wrapEngine, createTestEngine, searchable } from '../../support/search-posts.ts'
import { rounds } from '../../support/rounds.ts'

const posts = Array.from({ length: 300 }, (_, n) =>
  searchable(`post-${n}`, {
    title: `Otter number ${n}`,
    tags: [`tag${n % 7}`],
    text: `heron x${n} ${'badger '.repeat(n % 5)} 搜索引擎`,
    shownFromMs: n % 10 === 0 ? undefined : n,
  }),
)
let savedOnce: Uint8Array | undefined
const saved = (): Uint8Array => {
  savedOnce ??= createTestEngine(...posts).ask('save', { markMs: 77, isWhole: true })
  expect(savedOnce).toBeInstanceOf(Uint8Array)
  return savedOnce
}

describe('a search snapshot', () => {
  test('gives the same results after loading and accepts updates', () => {
    const before = createTestEngine(...posts)
    const after = createTestEngine()
    const loaded = after.ask('load', { bytes: saved() })
    expect(loaded.facts).toEqual({ site: 'blog', markMs: 77, isWhole: true })
    expect(loaded.state.posts).toBe(270)
    for (const query of ['otter', 'heron badger', 'x17', 'tag3', 'otetr', '搜索', 'num']) {
      expect(after.find(query)).toEqual(before.find(query))
    }
    after.put(searchable('post-3', { title: 'A marten' }))
    expect(after.find('marten').ids).toEqual(['post-3'])
  })

  test('records post versions, so unchanged posts are not reread', () => {
    const { ask } = createTestEngine()
    ask('load', { bytes: saved() })
    const changes = posts.map(({ id, changedMs }) => ({ id, changedMs }))
    expect(ask('unknown', { changes })).toEqual([])
    const [first = { id: '', changedMs: 0 }] = changes
    expect(ask('unknown', { changes: [{ ...first, changedMs: first.changedMs + 1 }] })).toEqual([
      first.id,
    ])
  })

  test('does not stay in memory through the posting lists', () => {
    const snapshot = decodeSnapshot(saved(), 'blog', Infinity)
    if (typeof snapshot === 'string') throw new Error(snapshot)
    const { documents, places } = snapshot.postings
    const blocks = [...documents.blocks, ...places.blocks]
    expect(blocks.map((block) => block.buffer.byteLength - block.length)).toEqual([0, 0])
  })

  test('can be empty', () => {
    const bytes = createTestEngine().ask('save', { markMs: 0, isWhole: true })
    expect(createTestEngine().ask('load', { bytes }).state.posts).toBe(0)
  })

  test('uses shared memory to avoid a copy between threads', () => {
    expect(saved().buffer).toBeInstanceOf(SharedArrayBuffer)
  })

  test('is rejected if any byte is corrupted', () => {
    const bytes = saved()
    for (let at = 0; at < bytes.length; at += rounds(9_973, 997)) {
      const damaged = bytes.slice()
      damaged[at] = (damaged[at] ?? 0) ^ 0x10
      expect(createTestEngine().ask('load', { bytes: damaged }).unusable).toBeDefined()
    }
  })

  test('is rejected if truncated', () => {
    const bytes = saved()
    for (const length of [0, 7, 8, 19, 20, 21, 400, bytes.length - 1]) {
      expect(
        createTestEngine().ask('load', { bytes: bytes.slice(0, length) }).unusable,
      ).toBeDefined()
    }
  })

  test('is rejected if its format is newer', () => {
    const bytes = saved().slice()
    const view = new DataView(bytes.buffer)
    view.setUint32(8, 99, true)
    expect(createTestEngine().ask('load', { bytes }).unusable).toContain('format 99')
  })

  test('is rejected if it belongs to another site', () => {
    const bytes = saved()
    const engine = createTestEngine()
    expect(engine.ask('load', { bytes }).unusable).toBeUndefined()
    const other = wrapEngine(new SearchEngine({ site: 'glob', elapsedMs: () => 0 }))
    expect(other.ask('load', { bytes }).unusable).toBe('it belongs to the site blog')
  })
})
