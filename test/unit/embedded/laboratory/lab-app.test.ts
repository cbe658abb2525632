import { describe, expect, test } from 'vitest'

import { QuorumUnmetError } from '../../../../src/common/errors.ts'
import type { LabOperation, LabText } from '../../../../src/common/cluster/lab-api.ts'
import { createLab, type LabNodes } from '../../../../src/embedded/laboratory/lab-app.ts'

interface RequestOptions {
  readonly method?: string
  readonly body?: string
  readonly headers?: Readonly<Record<string, string>>
}

function openLab() {
  const acts: [LabOperation, readonly string[]][] = []
  const text: LabText = { body: 'text', revision: 'r', merge: 'none', clashes: [] }
  const nodes: LabNodes = {
    inspect: async () => ({ nodes: [], owners: [], isReady: true, replicas: [] }),
    act: async (verb, named) => {
      acts.push([verb, named])
      return { said: 'done' }
    },
  }
  const texts = {
    script: (path: string) => (path === '/lab.js' ? 'export {}' : undefined),
    read: async (_node: string, quorums: object) => ({ ...text, body: JSON.stringify(quorums) }),
    write: async (_node: string, body: string) => {
      if (body === 'unacknowledged')
        throw new QuorumUnmetError({ operation: 'write', required: 2, answered: 1 })
      return { ...text, body }
    },
    settle: async (_node: string, clash: string, choice: string) => ({
      ...text,
      body: `${clash}: ${choice}`,
    }),
  }
  const handler = createLab(nodes, texts, 8_000)
  const request = async (
    target: string,
    host: string,
    init: RequestOptions = {},
  ): Promise<Response> => {
    const { method = 'GET', body = '', headers = {} } = init
    const sent = { method, target, body: Buffer.from(body), remote: '127.0.0.1:1' }
    const all = Object.entries({ Host: host, ...headers })
    const response = await handler({ ...sent, headers: all, onAbort: () => undefined })
    return new Response(Buffer.from(response.body as Uint8Array), {
      status: response.status,
      headers: response.headers.map(([name, value]): [string, string] => [name, value]),
    })
  }
  return { acts, ask: request }
}

const kill = { method: 'POST', body: JSON.stringify({ verb: 'kill', nodes: ['dev2@127.0.0.1'] }) }

describe('Lab HTTP handler', () => {
  test('serves the page and script, and runs node operations', async () => {
    const { acts, ask: request } = openLab()
    const page = await request('/', '127.0.0.1:8000')
    expect(await page.text()).toContain('<h1>The Lab</h1>')
    expect(page.headers.get('content-security-policy')).toContain("script-src 'self'")
    expect((await request('/lab.js', 'localhost:8000')).headers.get('content-type')).toMatch(
      'javascript',
    )
    expect(await (await request('/act', 'localhost:8000', kill)).json()).toEqual({ said: 'done' })
    expect(acts).toEqual([['kill', ['dev2@127.0.0.1']]])
  })

  test.each(['/', '/state', '/missing'])('answers HEAD %s like GET', async (path) => {
    const { ask: request } = openLab()
    const get = await request(path, '127.0.0.1:8000')
    const head = await request(path, '127.0.0.1:8000', { method: 'HEAD' })
    expect([head.status, [...head.headers]]).toEqual([get.status, [...get.headers]])
  })

  test('passes quorums from 1 to 3 to the store, and rejects others', async () => {
    const { ask: request } = openLab()
    const read = (query: string) => request(`/text?node=dev1&${query}`, '127.0.0.1:8000')
    expect(await (await read('pr=2')).json()).toMatchObject({ body: '{"pr":2}' })
    for (const query of ['r=0', 'pw=4', 'w=all']) expect((await read(query)).status).toBe(400)
  })

  test('reports that an unacknowledged write may have taken effect', async () => {
    const body = JSON.stringify({ node: 'dev1', body: 'unacknowledged', revision: 'r', by: 'Ana' })
    const response = await openLab().ask('/text', '127.0.0.1:8000', { method: 'POST', body })
    expect([response.status, await response.json()]).toMatchObject([503, { outcome: 'indefinite' }])
  })

  test('accepts only known choices when resolving a conflict', async () => {
    const { ask: request } = openLab()
    const settle = (choice: string): Promise<Response> => {
      const body = JSON.stringify({ node: 'dev1', clash: 'c', choice })
      return request('/settle', '127.0.0.1:8000', { method: 'POST', body })
    }
    expect(await (await settle('both')).json()).toMatchObject({ body: 'c: both' })
    expect((await settle('neither')).status).toBe(400)
  })

  test('rejects a foreign Host or Origin without running the operation', async () => {
    const { acts, ask: request } = openLab()
    expect((await request('/act', 'evil.example:8000', kill)).status).toBe(403)
    const foreign = { ...kill, headers: { origin: 'http://evil.example' } }
    expect((await request('/act', '127.0.0.1:8000', foreign)).status).toBe(403)
    expect((await request('/state', 'evil.example')).status).toBe(403)
    expect(acts).toEqual([])
  })

  test('rejects an unknown operation and a malformed body', async () => {
    const { acts, ask: request } = openLab()
    const unknownOperation = {
      method: 'POST',
      body: JSON.stringify({ verb: 'format', nodes: ['x'] }),
    }
    expect((await request('/act', '127.0.0.1:8000', unknownOperation)).status).toBe(400)
    const broken = await request('/act', '127.0.0.1:8000', { method: 'POST', body: '{' })
    expect(broken.status).toBe(503)
    expect(acts).toEqual([])
  })
})
