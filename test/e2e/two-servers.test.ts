/** Two servers on one Riak node must keep every acknowledged save and converge. */
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { connect } from '../support/riak-client.ts'
import {
  createPost,
  createToken,
  openNode,
  serve,
  stage,
  until,
  type CreatedPost,
} from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'

/** Saves per server, sent in batches of ten. */
const staleSaveCount = 100

// `integration/store-pb.test.ts` runs these saves through two stores in one process.
describe.runIf(isFullRun)('two `ringpost serve` on one node', () => {
  const { path, env, remember } = stage('two')

  test(`${staleSaveCount} stale saves from each server all reach the history and converge with at most 10 siblings`, async () => {
    const first = await serve(env(), openNode)
    remember(first)
    const second = await serve({
      RIAK_NODES: `127.0.0.1:${first.pbPort}`,
      RINGPOST_DATA: join(path(), 'second'),
      SESSION_SECRET: 'a secret of thirty-two characters!!',
    })
    remember(second)
    const token = await createToken(first.env)
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    const lines = Array.from({ length: 2 * staleSaveCount }, (_, n) => `Line ${n}.`)
    const shared = { title: 'Shared', body: lines.join('\n\n') }
    const base = await createPost(first.url, token, shared)

    const riak = await connect([`127.0.0.1:${first.pbPort}`])
    const at = { type: 'posts', bucket: 'blog', key: base.id }
    let siblingsMax = 0
    const saving = { isOver: false }
    const watch = (async () => {
      while (!saving.isOver) {
        const found = await riak.get(at, { r: 'quorum' })
        siblingsMax = Math.max(siblingsMax, found?.siblings.length ?? 0)
        await new Promise((again) => setTimeout(again, 5))
      }
    })()

    const acknowledged: string[] = []
    const save = async (url: string, n: number): Promise<void> => {
      const body = lines.map((line, at) => (at === n ? `${line} Edited.` : line))
      const response = await fetch(`${url}/api/posts/${base.id}`, {
        method: 'PATCH',
        headers: { ...headers, 'if-match': `"${base.revision}"` },
        body: JSON.stringify({ body: body.join('\n\n') }),
      })
      expect(response.status, await response.clone().text()).toBe(200)
      acknowledged.push(((await response.json()) as CreatedPost).revision)
    }
    const saves = [first, second].map(async (server, side) => {
      // Each server gets ten concurrent saves, all based on the first revision.
      for (let n = side * staleSaveCount; n < (side + 1) * staleSaveCount; n += 10) {
        await Promise.all(Array.from({ length: 10 }, (_, k) => save(server.url, n + k)))
      }
    })
    await Promise.all(saves)
    saving.isOver = true
    await watch
    expect(siblingsMax).toBeGreaterThan(0)
    expect(siblingsMax).toBeLessThanOrEqual(10)

    const read = async (url: string): Promise<CreatedPost> =>
      (await (await fetch(`${url}/api/posts/${base.id}`, { headers })).json()) as CreatedPost
    const [one, two] = await until('both servers return the same revision', 60_000, async () => {
      const both = await Promise.all([read(first.url), read(second.url)])
      return both[0].revision === both[1].revision && both[0].body === both[1].body && both
    })
    expect(one.body).toBe(two.body)
    // Each line was edited exactly once, so every edit must be in the merged body.
    expect(one.body.match(/Edited\./g)?.length).toBe(2 * staleSaveCount)

    const history = new Set<string>(one.revision.split('.'))
    let cursor: string | null = ''
    while (cursor !== null) {
      const query: string = cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`
      const response = await fetch(
        `${first.url}/api/posts/${base.id}/revisions?limit=100${query}`,
        {
          headers,
        },
      )
      const page = (await response.json()) as { revisions: { id: string }[]; next: string | null }
      for (const revision of page.revisions) history.add(revision.id)
      cursor = page.next
    }
    const heads = acknowledged.flatMap((revision) => revision.split('.'))
    expect(heads.filter((id) => !history.has(id))).toEqual([])
  })
})
