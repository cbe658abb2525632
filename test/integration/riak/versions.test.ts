/** The client and the store against mock nodes that imitate different Riak versions, backends and configurations. */

import { describe, expect, test } from 'vitest'
import { jobInputs, jobPhases } from '../../../mapreduce/job.ts'
import { JobRefusedError } from '../../../src/common/errors.ts'
import type { RiakKv } from '../../../src/riak/riak-kv.ts'
import type { Blog } from '../../../src/store/blog/blog.ts'
import { readExchanges } from '../../support/pb-captures.ts'
import { blogOn, recordingLog } from '../../support/open-blog.ts'
import { connect, stub, type LogLine } from '../../support/riak-client.ts'
import {
  basho223,
  bitcask,
  failsMidStream,
  openRiak,
  openRiakLike,
  rejecting,
  securityOn,
  failingAfterWrite,
  texts,
  withoutMessage,
  without,
} from '../../support/stub-riak-versions.ts'
import type { OpenedPersona, Persona } from '../../support/stub-riak-versions.ts'

const at = { type: 'posts', bucket: 'blog', key: 'k' }
const content = { value: Uint8Array.of(1), contentType: 'text/plain' }
const counter = { type: 'counters', bucket: 'blog', key: 'spam' }
const plain: Persona = () => false

const erlangJob = {
  inputs: jobInputs(at, ['k']),
  query: jobPhases('erlang', 'map_posts', at),
}
const javascriptJob = { ...erlangJob, query: jobPhases('javascript', 'map_posts', at) }
const javascriptReduce = {
  inputs: jobInputs(at, ['k']),
  query: [{ reduce: { language: 'javascript', name: 'Riak.reduceSum' } }],
} as const

async function openBlog(
  riak: RiakKv,
  log = recordingLog(),
): Promise<{ readonly blog: Blog; readonly log: ReturnType<typeof recordingLog> }> {
  return { blog: await blogOn(riak, { log }), log }
}

async function fill(blog: Blog, count: number): Promise<readonly string[]> {
  const ids: string[] = []
  for (let n = 0; n < count; n++) {
    const post = {
      title: `Post ${n}`,
      body: `Text ${n}`,
      status: 'published',
      tags: ['t'],
    } as const
    ids.push((await blog.posts.create(post, { by: 'ann' })).post.id)
  }
  await blog.settle()
  return ids
}

describe('MapReduce support', () => {
  test('detects that OpenRiak 3.2 lacks JavaScript from a map error or a reduce crash', async () => {
    const node = await openRiakLike(openRiak)
    const kv = await connect([node.address])
    for (const job of [javascriptJob, javascriptReduce]) {
      await expect(kv.mapReduce(job)).rejects.toMatchObject({
        code: 'BLOG_REFUSED_BY_RIAK',
        reason: 'no-javascript',
      })
    }
    await expect(kv.mapReduce(erlangJob)).rejects.toMatchObject({ reason: 'unknown-function' })
    expect(await kv.get(at)).toBeUndefined()
    expect(kv.health().up).toBe(1)
  })

  test("the mock's error messages match captures from Riak 3.2.3", () => {
    const readCapture = (name: string): string => {
      const exchange = readExchanges('pb/raw').find((one) => one.name === name)
      return exchange?.answers[0]?.body.toString('latin1') ?? ''
    }
    expect(readCapture('mapred js')).toContain(texts.javascriptMap)
    expect(readCapture('mapred reduce js then ping')).toContain(texts.javascriptReduce)
    expect(readCapture('get type nosuch')).toContain('no_type')
    const secured = readExchanges('security/200-pb-plain-security-on')[0]
    expect(secured?.answers[0]?.body.toString('latin1')).toContain(texts.security)
  })

  test.each([
    {
      what: 'OpenRiak 3.2 with the module',
      persona: plain,
      behind: { hasModule: true },
      fallbacks: [],
    },
    {
      what: 'Basho 2.2.3 (JavaScript, no module)',
      persona: basho223,
      behind: { runsJavascript: true },
      fallbacks: ['javascript'],
    },
    {
      what: 'OpenRiak 3.2 without the module',
      persona: openRiak,
      behind: {},
      fallbacks: ['javascript', 'objects are read one by one'],
    },
  ])(
    '$what: index jobs succeed and log each fallback once',
    async ({ persona, behind, fallbacks }) => {
      const node = await openRiakLike(persona, behind)
      const { blog, log } = await openBlog(await connect([node.address]))
      await fill(blog, 20)
      expect(await blog.jobs.verify()).toEqual([])
      expect(await blog.jobs.verify()).toEqual([])
      const fallbackLogs = log.lines.filter(({ event }) =>
        event.includes('does not support index jobs'),
      )
      expect(fallbackLogs.map(({ fields }) => fields['next'])).toEqual(fallbacks)
      await blog.stop()
    },
  )

  test('a missing module error identifies the node', async () => {
    const without = await openRiakLike(openRiak)
    const kv = await connect([without.address])
    const error: unknown = await kv.mapReduce(erlangJob).catch((thrown: unknown) => thrown)
    expect(error).toBeInstanceOf(JobRefusedError)
    expect(error).toMatchObject({ reason: 'unknown-function', node: without.address })
  })
})

describe('a backend without indexes (bitcask)', () => {
  test('stores and reads posts, and fails index queries with a suggested fix', async () => {
    const node = await openRiakLike(bitcask)
    const kv = await connect([node.address])
    const { blog } = await openBlog(kv)
    const [id] = await fill(blog, 1)
    expect((await blog.posts.read(id!))?.title).toBe('Post 0')
    const query = { type: 'posts', bucket: 'blog', field: '$bucket', equals: 'blog' }
    const failed = expect(kv.queryIndex(query)).rejects
    await failed.toMatchObject({ code: 'BLOG_NO_INDEXES', outcome: 'definite', node: node.address })
    await expect(kv.queryIndex(query)).rejects.toThrow(/leveled or leveldb/)
    await expect(blog.jobs.verify()).rejects.toMatchObject({ code: 'BLOG_NO_INDEXES' })
    await blog.stop()
  })
})

describe('a missing bucket type', () => {
  test('fails every operation with BLOG_NO_BUCKET_TYPE and leaves the client usable', async () => {
    const node = await openRiakLike(without('posts'))
    node.addPersona(without('counters'))
    const kv = await connect([node.address])
    const missing = { code: 'BLOG_NO_BUCKET_TYPE', outcome: 'definite', node: node.address }
    await expect(kv.get(at)).rejects.toMatchObject(missing)
    await expect(kv.put(at, content)).rejects.toMatchObject(missing)
    await expect(kv.typeProps('posts')).rejects.toMatchObject(missing)
    await expect(kv.listKeys(at)).rejects.toMatchObject(missing)
    await expect(kv.fetchCounter(counter)).rejects.toMatchObject(missing)
    await expect(kv.updateCounter(counter, 1)).rejects.toMatchObject(missing)
    const query = { type: 'posts', bucket: 'blog', field: '$bucket', equals: 'blog' }
    await expect(kv.queryIndex(query)).rejects.toMatchObject(missing)
    expect(await kv.get({ ...at, type: 'slugs' })).toBeUndefined()
  })
})

describe('Riak security without credentials', () => {
  test('connecting and requests fail with BLOG_SECURITY_ON until security is disabled', async () => {
    const node = await stub()
    const nodes = [node.address]
    const secure = (isOn: boolean): void => {
      for (const name of ['RpbPingReq', 'RpbGetReq'] as const) {
        node.on(name, isOn ? (request) => void securityOn(request, () => undefined) : undefined)
      }
    }
    secure(true)
    await expect(connect(nodes)).rejects.toMatchObject({ code: 'BLOG_SECURITY_ON' })
    await expect(connect(nodes)).rejects.toThrow(/riak admin security disable/)
    const lines: LogLine[] = []
    const kv = await connect(nodes, { mayStartDown: true, lines })
    expect(lines[0]?.fields?.['reason']).toContain('security is on')
    const [health] = kv.health().nodes ?? []
    expect(health).toMatchObject({ address: node.address, isDown: true })
    expect(health?.reason).toContain('security is on')
    await expect(kv.get(at)).rejects.toMatchObject({ code: 'BLOG_SECURITY_ON' })
    secure(false)
    await expect.poll(() => kv.health().up, { timeout: 10_000 }).toBe(1)
    expect(await kv.get(at)).toBeUndefined()
  })

  test('a connection that demanded TLS is not reused', async () => {
    const node = await stub()
    const kv = await connect([node.address])
    node.on('RpbGetReq', (request) => request.error(texts.security))
    await expect(kv.get(at)).rejects.toMatchObject({ code: 'BLOG_SECURITY_ON' })
    const [firstRequest] = node.requests.filter(({ name }) => name === 'RpbGetReq')
    node.on('RpbGetReq', undefined)
    expect(await kv.get(at)).toBeUndefined()
    const last = node.requests.findLast(({ name }) => name === 'RpbGetReq')
    expect(last?.socket).not.toBe(firstRequest?.socket)
  })
})

describe('partial failures', () => {
  test.each(['{node_confirms_val_unsatisfied,3,2}', '{pw_val_unsatisfied,2,1}', 'timeout'])(
    'a put that is stored but returns %s creates exactly one post',
    async (error) => {
      const node = await openRiakLike(plain)
      const kv = await connect([node.address])
      const { blog } = await openBlog(kv)
      node.addPersona(failingAfterWrite(error, 1))
      const written = { title: 'Once', body: 'Text', status: 'published' } as const
      const { post } = await blog.posts.create(written, { by: 'ann' })
      await blog.settle()
      expect(post.conflicts).toEqual([])
      expect((await blog.posts.read(post.id))?.body).toBe('Text')
      const { entries } = await blog.listings.page({ kind: 'all' }, { limit: 10 })
      expect(entries.map(({ id }) => id)).toEqual([post.id])
      await blog.stop()
    },
  )

  test('the client reports an unmet write quorum as indefinite and identifies the node', async () => {
    const node = await openRiakLike(failingAfterWrite('{node_confirms_val_unsatisfied,3,2}', 1))
    const kv = await connect([node.address])
    await expect(kv.put(at, content)).rejects.toMatchObject({
      code: 'BLOG_QUORUM_UNMET',
      outcome: 'indefinite',
      required: 3,
      answered: 2,
      node: node.address,
    })
    expect((await kv.get(at))?.siblings).toHaveLength(1)
  })

  test('a key, index or MapReduce stream that ends in an error returns no partial result', async () => {
    const node = await openRiakLike(failsMidStream, { hasModule: true })
    const kv = await connect([node.address])
    const unmet = { code: 'BLOG_QUORUM_UNMET', outcome: 'definite' }
    await expect(kv.listKeys(at)).rejects.toMatchObject(unmet)
    const query = { type: 'posts', bucket: 'blog', field: '$bucket', equals: 'blog' }
    await expect(kv.queryIndex(query)).rejects.toMatchObject(unmet)
    await expect(kv.mapReduce(erlangJob)).rejects.toMatchObject(unmet)
    expect(await kv.get(at)).toBeUndefined()
  })

  test('the client reports overload without retrying, and the store retries the write', async () => {
    const node = await openRiakLike(plain)
    const kv = await connect([node.address])
    node.addPersona(rejecting(['RpbGetReq', 'RpbPutReq'], 'overload', 2))
    await expect(kv.get(at)).rejects.toMatchObject({ code: 'BLOG_OVERLOADED' })
    const uncertain = { code: 'BLOG_OVERLOADED', outcome: 'indefinite' }
    await expect(kv.put(at, content)).rejects.toMatchObject(uncertain)
    const { blog } = await openBlog(kv)
    node.addPersona(rejecting(['RpbPutReq'], 'overload', 1))
    const { post } = await blog.posts.create({ title: 'A', body: 'b' }, { by: 'ann' })
    expect((await blog.posts.read(post.id))?.title).toBe('A')
    await blog.stop()
  })

  test('an unknown message code fails the request but keeps the connection', async () => {
    const node = await openRiakLike(withoutMessage('RpbGetBucketKeyPreflistReq'))
    const kv = await connect([node.address])
    await expect(kv.preflist(at)).rejects.toMatchObject({ code: 'BLOG_REFUSED_BY_RIAK' })
    await expect(kv.preflist(at)).rejects.toThrow(/Unknown message code: 33/)
    expect(await kv.get(at)).toBeUndefined()
    expect(new Set(node.node.requests.map(({ socket }) => socket)).size).toBe(1)
  })
})

describe('several nodes', () => {
  async function pair(): Promise<readonly [OpenedPersona, OpenedPersona]> {
    return [await openRiakLike(plain), await openRiakLike(plain)]
  }

  test('writes succeed when one node reports insufficient vnodes', async () => {
    const [one, two] = await pair()
    const kv = await connect([one.address, two.address])
    one.addPersona(rejecting(['RpbPutReq'], '{insufficient_vnodes,1,need,2}'))
    const { blog } = await openBlog(kv)
    for (let n = 0; n < 6; n++) {
      const { post } = await blog.posts.create({ title: `Post ${n}`, body: 'Text' }, { by: 'ann' })
      expect(post.title).toBe(`Post ${n}`)
    }
    expect(one.node.received('RpbPutReq')).toBeGreaterThan(0)
    await blog.stop()
  })
})
