/**
 * Sends SIGKILL at random times. After a restart, every acknowledged write must exist and the listings must become
 * consistent within a minute without manual repair.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { createPost, createToken, run, runToEnd, serve, stage, until } from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'
import { seededRandom } from '../../src/testing/simulator/world/seeded-random.ts'
import { isFullRun, rounds } from '../support/rounds.ts'

const kills = rounds(2, 20)
const concurrent = rounds(60, 500)
/** The sweep rechecks every recent write, and a full run leaves over 5,000. */
const repairMsMax = rounds(60_000, 300_000)
const seed = Number(process.env['STORY_SEED'] ?? 20_261_123)
const random = seededRandom(seed)
const between = (low: number, high: number): number => low + (random.uint32() % (high - low + 1))

interface CommentResponse {
  readonly id: string
}

describe(`kill -9 (STORY_SEED=${seed})`, () => {
  const { path, env, remember, forget } = stage('kill')

  const waitForConsistentIndexes = async (
    serverEnv: Readonly<Record<string, string>>,
  ): Promise<void> => {
    let last = ''
    await until('index verify finds no difference', repairMsMax, async () => {
      const verify = await runInProcess(['index', 'verify'], serverEnv)
      last = verify.output
      return verify.code === 0
    }).catch((error: unknown) => {
      throw new Error(last, { cause: error })
    })
  }

  // `import-wordpress.test.ts` kills an import in the default run.
  test.runIf(isFullRun)(
    `an import killed ${kills} times completes without duplicates`,
    async () => {
      const posts = 240
      const source = join(path(), 'posts')
      mkdirSync(source)
      for (let n = 0; n < posts; n++) {
        const day = String(1 + (n % 28)).padStart(2, '0')
        const month = String(1 + (n % 12)).padStart(2, '0')
        writeFileSync(
          join(source, `post-${n}.md`),
          `---\ntitle: Post ${n}\ndate: 2019-${month}-${day}\ntags: [t${n % 7}, all]\n---\n\nBody ${n}\n`,
        )
      }
      for (let round = 0; round < kills; round++) {
        const importing = remember(run(['import', source], env()))
        const ended = await Promise.race([
          importing.ended,
          new Promise<undefined>((resolve) => setTimeout(resolve, between(300, 1_500))),
        ])
        if (ended === undefined) await importing.kill()
        else expect(ended, importing.output()).toBe(0)
        forget(importing)
      }
      const last = await runToEnd(['import', source], env())
      expect(last.code, last.output).toBe(0)
      const counts = /created (\d+), updated (\d+), unchanged (\d+), failed (\d+)/.exec(last.stdout)
      expect(counts).not.toBeNull()
      expect(Number(counts![1]) + Number(counts![3])).toBe(posts)
      expect(Number(counts![2])).toBe(0)
      expect(Number(counts![4])).toBe(0)

      const server = remember(await serve(env()))
      await waitForConsistentIndexes(server.env)
      const seen = new Set<string>()
      let cursor: string | null = ''
      let listed = 0
      while (cursor !== null) {
        const query: string = cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`
        const response = await fetch(`${server.url}/api/posts?limit=100${query}`)
        const page = (await response.json()) as { posts: { title: string }[]; next: string | null }
        for (const post of page.posts) seen.add(post.title)
        listed += page.posts.length
        cursor = page.next
      }
      expect(listed).toBe(posts)
      expect(seen.size).toBe(posts)
    },
  )

  test(`no acknowledged comment is lost when ${concurrent} concurrent writes are interrupted ${kills} times`, async () => {
    let server = remember(await serve(env()))
    const token = await createToken(server.env)
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    const post = await createPost(server.url, token, { title: 'Talk here' })
    const acknowledged = new Set<string>()

    let interrupted = 0
    for (let round = 0; round < kills; round++) {
      const { url } = server
      const before = acknowledged.size
      const requests = Array.from({ length: concurrent }, async (_, n) => {
        try {
          const response = await fetch(`${url}/api/posts/${post.id}/comments`, {
            method: 'POST',
            headers,
            body: JSON.stringify({ author: `r${round}`, body: `comment ${n} of round ${round}` }),
          })
          if (response.status === 201)
            acknowledged.add(((await response.json()) as CommentResponse).id)
        } catch {
          // The server died before responding, so the comment may or may not be stored.
          interrupted += 1
        }
      })
      const killAfter = between(2, rounds(15, concurrent - 1))
      await Promise.race([
        until(
          'enough comments are acknowledged',
          60_000,
          () => acknowledged.size >= before + killAfter,
        ),
        Promise.all(requests),
      ])
      await server.kill()
      forget(server)
      await Promise.all(requests)
      // The stale node.json must not be mistaken for a running node.
      expect(existsSync(join(path(), 'data/riak/node.json'))).toBe(true)
      expect((await runInProcess(['riak', 'status'], env())).code).toBe(1)
      server = remember(await serve(env()))
    }
    // The kills must have interrupted some writes but not all of them.
    expect(acknowledged.size).toBeGreaterThan(kills)
    expect(interrupted).toBeGreaterThan(kills)

    await waitForConsistentIndexes(server.env)
    expect(await (await fetch(`${server.url}/posts/${post.slug}`)).text()).toContain('Talk here')
    const storedIds = new Set<string>()
    let cursor: string | null = ''
    while (cursor !== null) {
      const query: string = cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`
      const response = await fetch(`${server.url}/api/posts/${post.id}/comments?limit=1000${query}`)
      const page = (await response.json()) as { comments: CommentResponse[]; next: string | null }
      for (const comment of page.comments) storedIds.add(comment.id)
      cursor = page.next
    }
    expect([...acknowledged].filter((id) => !storedIds.has(id))).toEqual([])
  })
})
