/** Authentication, TLS and grants of a test cluster, through the official client and HTTPS. */

import { createRequire } from 'node:module'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { startRiak, type Riak } from '../../../../src/embedded/testing/index.ts'
import { exchange } from '../../../support/http-exchange.ts'

let riak: Riak
beforeAll(async () => {
  riak = await startRiak({
    ringSize: 8,
    nodes: 2,
    security: {
      users: {
        ann: { password: 'tea' },
        till: { grants: ['riak_kv.get on default shop'] },
      },
    },
  })
})
afterAll(() => riak.stop())

interface OfficialClient {
  stop(stopped: () => void): void
  storeValue(options: object, callback: (error: unknown, response: unknown) => void): void
  fetchValue(options: object, callback: (error: unknown, response: unknown) => void): void
}
interface Official {
  readonly Client: new (cluster: object) => OfficialClient
  readonly Cluster: new (options: object) => object
  readonly Node: new (options: object) => object
}
const official = createRequire(import.meta.url)('basho-riak-client') as Official

/** Sends one request with the official client on a new connection. Rejects with the node's error. */
async function request(
  auth: object,
  method: 'fetchValue' | 'storeValue',
  value?: string,
): Promise<unknown> {
  const at = { remoteAddress: 'localhost', remotePort: riak.pbPort, minConnections: 0 }
  const node = new official.Node({ ...at, auth: { ca: riak.ca, ...auth } })
  const client = new official.Client(new official.Cluster({ nodes: [node] }))
  try {
    return await new Promise((resolve, reject) => {
      client[method]({ bucket: 'shop', key: 'k', ...(value && { value }) }, (error, response) => {
        if (error === null || error === undefined) resolve(response)
        else reject(new Error(error instanceof Error ? error.message : JSON.stringify(error)))
      })
    })
  } finally {
    await new Promise<void>((stopped) => client.stop(stopped))
  }
}

const ann = { user: 'ann', password: 'tea' }

describe('the official client', () => {
  test('authenticates with a password and has all permissions by default', async () => {
    await request(ann, 'storeValue', 'x')
    expect(await request(ann, 'fetchValue')).toMatchObject({ isNotFound: false })
  })

  test('authenticates with a certificate and is limited to its grants', async () => {
    const till = { user: 'till', ...riak.certificate('till') }
    await request(till, 'fetchValue')
    await expect(request(till, 'storeValue', 'x')).rejects.toThrow(
      "Permission denied: User 'till' does not have 'riak_kv.put' on default/shop",
    )
  })
})

test('revoking a grant takes effect immediately on every node', async () => {
  const put = async ({ httpPort }: { readonly httpPort: number }): Promise<number> => {
    const authorization = `Basic ${Buffer.from('ann:tea').toString('base64')}`
    const headers = Object.entries({ authorization, 'content-type': 'text/plain' })
    const target = '/buckets/shop/keys/k'
    const sent = { method: 'PUT', target, headers, body: 'x', ca: riak.ca }
    return (await exchange(httpPort, sent)).status
  }
  expect(await Promise.all(riak.nodes.map(put))).toEqual([204, 204])
  await riak.admin('security', 'revoke', 'riak_kv.put', 'on', 'any', 'from', 'ann')
  expect(await Promise.all(riak.nodes.map(put))).toEqual([403, 403])
  await riak.admin('security', 'grant', 'riak_kv.put', 'on', 'any', 'to', 'ann')
})

test('a failed admin command rejects with its output', async () => {
  await expect(riak.admin('security', 'add-source', 'all', '10.0.0.0/8', 'pam')).rejects.toThrow(
    /An embedded node supports password, certificate and trust/,
  )
  await expect(riak.admin('security', 'del-source', 'all', '10.0.0.0')).rejects.toThrow(
    /CIDR notation/,
  )
})
