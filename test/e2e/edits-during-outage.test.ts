/**
 * Two authors edit the same posts, one of them while most nodes are down. Later edits must not drop any acknowledged
 * change.
 */

import { afterEach, expect, test } from 'vitest'

import { Laboratory } from '../support/laboratory.ts'
import { createToken, serve, stage, until, type CreatedPost as Post } from '../support/program.ts'
import { isFullRun } from '../support/rounds.ts'

const sandbox = stage('apart')
let lab: Laboratory | undefined
afterEach(async () => {
  await lab?.killAll()
  lab = undefined
})

const posts = 24
const timeoutMs = 90_000
const text = 'The first line.\n\nThe middle.\n\nThe last line.\n'

interface Writer {
  readonly url: string
  readonly token: string
}

async function openWriter(name: string, nodes: readonly string[]): Promise<Writer> {
  const env = {
    RIAK_NODES: nodes.join(','),
    RINGPOST_DATA: `${sandbox.path()}/${name}`,
    SESSION_SECRET: 'a secret of thirty-two characters!!',
  }
  const { url } = sandbox.remember(await serve(env))
  const token = await createToken(env)
  // Make the server cache the token, which it cannot look up while all three replicas are down.
  await until(`${name} is authenticated`, timeoutMs, async () => {
    const headers = { authorization: `Bearer ${token}` }
    return (await fetch(`${url}/api/drafts`, { headers })).ok
  })
  return { url, token }
}

/** The body of the last 503 response, for failure messages. */
let last503Body = ''

/** @returns undefined for a 503. */
async function send(
  writer: Writer,
  endpoint: `${'POST' | 'PATCH'} /api/${string}`,
  headers: Readonly<Record<string, string>>,
  fields: object,
): Promise<Post | undefined> {
  const [method = '', path] = endpoint.split(' ')
  const response = await fetch(`${writer.url}${path}`, {
    method,
    headers: {
      authorization: `Bearer ${writer.token}`,
      'content-type': 'application/json',
      ...headers,
    },
    body: JSON.stringify(fields),
  })
  const responseBody = await response.text()
  if (response.status === 503) {
    last503Body = responseBody
    return undefined
  }
  expect(response.status, responseBody).toBe(method === 'POST' ? 201 : 200)
  return JSON.parse(responseBody) as Post
}

function create(writer: Writer, n: number): Promise<Post | undefined> {
  const fields = { title: `Post ${n}`, body: text, status: 'published' }
  return send(writer, 'POST /api/posts', { 'idempotency-key': `post-${n}` }, fields)
}

function change(writer: Writer, post: Post, from: string, to: string): Promise<Post | undefined> {
  const fields = { body: post.body.replace(from, to) }
  return send(writer, `PATCH /api/posts/${post.id}`, { 'if-match': `"${post.revision}"` }, fields)
}

/** Retries only on 503, as the API documents. Nodes can time out on a busy machine. */
async function retryOn503(request: () => Promise<Post | undefined>): Promise<Post> {
  const deadline = performance.now() + timeoutMs
  while (performance.now() < deadline) {
    const post = await request()
    if (post !== undefined) return post
  }
  throw new Error(`nothing but 503 for ${timeoutMs} ms: ${last503Body}`)
}

/** Returns the nodes that store an object, once its three replicas are equal and on primaries. */
function findReplicaNodes(
  laboratory: Laboratory,
  type: string,
  key: string,
): Promise<readonly number[]> {
  return until(`${type}/${key} is on its primaries`, timeoutMs, async () => {
    const replicas = await laboratory.replicas(type, 'blog', key)
    const isConverged = replicas.every(
      ({ isPrimary, clock }) => isPrimary && clock === replicas[0]?.clock,
    )
    const nodes = replicas.map(({ node }) => Number(/\d+/.exec(node)?.[0]))
    return replicas.length === 3 && isConverged && nodes.sort((a, b) => a - b)
  })
}

interface Outage {
  readonly nodes: readonly number[]
  /** Posts that stay readable without these nodes while their base revision does not. */
  readonly baseless: readonly Post[]
}

/** Finds the three nodes whose failure leaves the most posts readable but without their base revision. */
async function findWorstOutage(laboratory: Laboratory, saved: readonly Post[]): Promise<Outage> {
  const outages = new Map<string, Outage>()
  for (const post of saved) {
    const nodes = await findReplicaNodes(laboratory, 'revisions', `${post.id}/${post.revision}`)
    const others = await findReplicaNodes(laboratory, 'posts', post.id)
    if (new Set(nodes).size < 3 || others.every((node) => nodes.includes(node))) continue
    const baseless = [...(outages.get(nodes.join())?.baseless ?? []), post]
    outages.set(nodes.join(), { nodes, baseless })
  }
  const [worst] = [...outages.values()].sort((a, b) => b.baseless.length - a.baseless.length)
  if (worst === undefined) throw new Error('every post is on the same nodes as its base revision')
  return worst
}

// `unit/store/lost-revisions.test.ts` and `simulator/unreachable-replicas.test.ts` cover saves on unreachable revisions.
test.runIf(isFullRun)(
  `${posts} posts keep all edits made before, during and after an outage of three of five nodes`,
  async () => {
    lab = await Laboratory.start(`${sandbox.path()}/data`, sandbox.remember)
    const laboratory = lab
    const addresses = await laboratory.addresses()
    const anna = await openWriter('anna', addresses)
    const first: Post[] = []
    for (let n = 0; n < posts; n++) first.push(await retryOn503(() => create(anna, n)))
    for (const post of first) {
      await retryOn503(() =>
        change(anna, post, 'The first line.', 'The first line, and one by Anna.'),
      )
    }
    const { nodes, baseless } = await findWorstOutage(laboratory, first)
    // Start Ben's server only after the replicas converge, so that it cannot cache a base revision.
    const ben = await openWriter('ben', addresses)

    for (const node of nodes) await laboratory.kill(node)
    const responses: Post[] = []
    for (const post of first) {
      const save = () => change(ben, post, 'The last line.', 'The last line, and one by Ben.')
      // All replicas of the other posts may be down.
      const saved = await (baseless.includes(post) ? retryOn503(save) : save())
      if (saved !== undefined) responses.push(saved)
    }
    const unmerged = responses
      .filter(({ body }) => !body.includes('one by Anna'))
      .map(({ id }) => id)
    expect(unmerged).toEqual(expect.arrayContaining(baseless.map(({ id }) => id)))

    for (const node of nodes) await laboratory.riak('start', String(node))
    await laboratory.settled()
    for (const response of responses) {
      await retryOn503(() => change(ben, response, 'The middle.', 'The middle, as Ben went on.'))
    }
    const expected = ['one by Anna', 'one by Ben', 'as Ben went on']
    await until('both servers return all edits', timeoutMs, async () => {
      for (const { id } of responses) {
        for (const { url } of [anna, ben]) {
          const { body } = (await (await fetch(`${url}/api/posts/${id}`)).json()) as Post
          const missing = expected.filter((line) => !body.includes(line))
          if (missing.length > 0) throw new Error(`${id} lacks ${missing.join(', ')}:\n${body}`)
        }
      }
      return true
    })
  },
)
