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
  const usual = { version, changedMs: version, shownFromMs: 1_000, title: id, tags: [], text: '' }
  return { ...usual, id, ...post }
}

export interface AskedEngine {
  readonly engine: SearchEngine
  readonly put: (...posts: readonly SearchPost[]) => SearchProtocol['put']['answer']
  readonly find: (query: string, nowMs?: number) => FoundIds
  readonly ask: <K extends keyof SearchProtocol>(
    kind: K,
    request: SearchProtocol[K]['request'],
  ) => SearchProtocol[K]['answer']
}

export function engineOf(...posts: readonly SearchPost[]): AskedEngine {
  const engine = new SearchEngine({ site: 'blog', elapsedMs: () => performance.now() })
  const asked = askedEngine(engine)
  if (posts.length > 0) asked.put(...posts)
  return asked
}

export function askedEngine(engine: SearchEngine): AskedEngine {
  const asked: AskedEngine = {
    engine,
    put: (...posts) => asked.ask('put', { posts }),
    find: (query, nowMs = 2_000_000) => asked.ask('find', { query, nowMs, offset: 0, limit: 100 }),
    ask(kind, request) {
      const answers: EngineReply[] = []
      engine.handle({ kind, ...request } as EngineRequest, (value) => {
        answers.push(value)
      })
      while (answers.length === 0) engine.work()
      return answers[0]!
    },
  }
  return asked
}
