import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import { describe, expect, onTestFinished, test } from 'vitest'

import { readEnvironment } from '../../../../../src/assembly/startup/environment.ts'
import {
  assessSearchAddress,
  assessSearchError,
  assessSearchIndex,
  checkSearch,
} from '../../../../../src/cli/commands/checks/search.ts'
import { SearchEngine } from '../../../../../src/search/engine.ts'
import { OpenSearchError } from '../../../../../src/search/opensearch/connection.ts'
import { freshFolder } from '../../../../support/program.ts'
import { realClock } from '../../../../support/real-clock.ts'
import { searchable, wrapEngine } from '../../../../support/search-posts.ts'

describe('the search check', () => {
  test('reports a full built-in index with its remedy, and nothing for any other snapshot', async () => {
    const folder = freshFolder('search-check')
    onTestFinished(folder.remove)
    const check = () =>
      checkSearch(readEnvironment({ RINGPOST_DATA: folder.path }), { clock: realClock() })
    const save = (bytesMax: number): void => {
      const { put, ask } = wrapEngine(
        new SearchEngine({ site: 'blog', elapsedMs: () => 0, bytesMax }),
      )
      put(searchable('p', { text: 'otter' }))
      writeFileSync(
        join(folder.path, 'search/blog.index'),
        ask('save', { markMs: 1, isWhole: true }),
      )
    }
    expect(await check()).toEqual([])
    mkdirSync(join(folder.path, 'search'))
    save(1e9)
    expect(await check()).toEqual([])
    save(1)
    const [finding] = await check()
    expect(finding?.state).toBe('wrong')
    expect(finding?.advice).toContain('RINGPOST_SEARCH_URL')
  })

  const nowMs = 3_600_000
  const synced = (agoMs: number) => ({ posts: 3, languages: [], syncedAtMs: nowMs - agoMs })
  test.each([
    ['no index', undefined, undefined, ['note']],
    ['a first build', { ...synced(0), syncedAtMs: undefined }, undefined, ['note']],
    ['a current index', synced(60_000), undefined, ['ok']],
    ['a rebuild', synced(60_000), 1, ['ok', 'note']],
    ['a stale index', synced(900_000), undefined, ['wrong']],
  ])('assesses %s on OpenSearch', (_name, live, rebuiltPosts, states) => {
    expect(
      assessSearchIndex({ alias: 'blog', live, rebuiltPosts }, nowMs).map(({ state }) => state),
    ).toEqual(states)
  })

  test.each([
    [new OpenSearchError('401', 401), 'password'],
    [new OpenSearchError('403', 403, 'security_exception'), 'permissions'],
    [new OpenSearchError('403', 403, 'cluster_block_exception'), 'disk space'],
    [new OpenSearchError('self-signed certificate'), 'NODE_EXTRA_CA_CERTS'],
    [new OpenSearchError('503', 503, 'no_shard_available_action_exception'), 'index rebuild'],
    [new OpenSearchError('ECONNREFUSED'), 'host and port'],
  ])('gives advice for %s', (error, advice) => {
    expect(assessSearchError(error).advice).toContain(advice)
  })

  test('notes a password that crosses the network unencrypted', () => {
    const login = { username: 'blog', password: 'secret' }
    const urls = ['http://search.example', 'https://search.example', 'http://127.0.0.1:9200']
    expect(urls.map((url) => assessSearchAddress({ nodes: [url], login }).length)).toEqual([
      1, 0, 0,
    ])
  })
})
