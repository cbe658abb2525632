/** Helpers that index posts and query the search engine synchronously. */

import { SearchEngine } from '../../src/search/engine.ts'
import type {
  EngineReply,
  EngineRequest,
  SearchProtocol,
  FoundIds,
} from '../../src/search/engine.ts'
import type { SearchPost } from '../../src/search/index/search-index.ts'

let version = 0

/** Builds a post that is already published by default. */
export function searchable(id: string, post: Partial<SearchPost> = {}): SearchPost {
  version += 1
  const defaults = {
    version,
    changedMs: version,
    shownFromMs: 1_000,
    title: id,
    tags: [],
    author: '',
    facets: [],
    language: '',
    text: '',
  }
  return { ...defaults, id, ...post }
}

export interface EngineClient {
  readonly engine: SearchEngine
  readonly put: (...posts: readonly SearchPost[]) => SearchProtocol['put']['response']
  readonly find: (query: string, nowMs?: number) => FoundIds
  readonly ask: <K extends keyof SearchProtocol>(
    kind: K,
    request: SearchProtocol[K]['request'],
  ) => SearchProtocol[K]['response']
}

export function createTestEngine(...posts: readonly SearchPost[]): EngineClient {
  const engine = new SearchEngine({ site: 'blog', elapsedMs: () => performance.now() })
  const client = wrapEngine(engine)
  if (posts.length > 0) client.put(...posts)
  return client
}

export function wrapEngine(engine: SearchEngine): EngineClient {
  const client: EngineClient = {
    engine,
    put: (...posts) => client.ask('put', { posts }),
    find: (query, nowMs = 2_000_000) =>
      client.ask('find', { query, nowMs, declared: {}, offset: 0, limit: 100 }),
    ask(kind, request) {
      const replies: EngineReply[] = []
      engine.handle({ kind, ...request } as EngineRequest, (value) => {
        replies.push(value)
      })
      while (replies.length === 0) engine.work()
      return replies[0]!
    },
  }
  return client
}
