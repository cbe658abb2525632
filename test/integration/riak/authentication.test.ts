/** TLS, certificate verification and authentication with Riak security. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type { RiakLogin } from '../../../src/riak/riak-kv.ts'
import { startRiak } from '../../../src/embedded/testing/index.ts'
import { createAuthority, type Authority } from '../../support/certificates.ts'
import { connect, stub } from '../../support/riak-client.ts'
import { openSecuredRiak, type SecuredRiak } from '../../support/secured-riak.ts'

const at = { type: 'posts', bucket: 'blog', key: 'k' }

let folder: string
let authority: Authority
let login: RiakLogin

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'ringpost-certificates-'))
  authority = createAuthority(folder)
  login = { user: 'blog', password: 'pw', ca: authority.ca, mayBePlain: false }
})

afterAll(() => {
  rmSync(folder, { recursive: true })
})

async function openNode(name = 'localhost'): Promise<SecuredRiak> {
  return openSecuredRiak(await stub(), { certificate: authority.issue(name), password: 'pw' })
}

describe('client with Riak security enabled', () => {
  test('authenticates on every connection', async () => {
    const node = await openNode()
    const riak = await connect([node.address], { login })
    const responses = await Promise.all(Array.from({ length: 20 }, () => riak.get(at)))
    expect(responses).toEqual(Array.from({ length: 20 }, () => undefined))
    expect(new Set(node.signIns)).toEqual(new Set(['blog:pw']))
  })

  test('does not send the password unless the certificate is trusted and matches the host', async () => {
    const wrongHost = await openNode('stranger')
    await expect(connect([wrongHost.address], { login })).rejects.toThrow(/certificate's altnames/)
    const node = await openNode()
    const unknown = { user: 'blog', password: 'pw', mayBePlain: false }
    await expect(connect([node.address], { login: unknown })).rejects.toThrow(/certificate/)
    expect([...wrongHost.signIns, ...node.signIns]).toEqual([])
  })

  test('includes the username in the error for a wrong password', async () => {
    const node = await openNode()
    await expect(
      connect([node.address], { login: { ...login, password: 'x' } }),
    ).rejects.toMatchObject({
      subcode: 'authentication-failed',
      message: expect.stringContaining('"blog" may not sign in: Authentication failed'),
    })
  })

  test('closes its connection when stopped during authentication', async () => {
    const node = await openNode()
    const connecting = connect([node.address], { login, mayStartDown: true })
    await expect.poll(() => node.openConnections()).toBe(1)
    await (await connecting).stop()
    await expect.poll(() => node.openConnections()).toBe(0)
  })
})

test('the client authenticates to an embedded node by password or by certificate', async () => {
  const embedded = await startRiak({
    ringSize: 8,
    bucketTypes: { posts: { allow_mult: true } },
    security: { users: { blog: { password: 'pw' }, editor: {} } },
  })
  onTestFinished(() => embedded.stop())
  const nodes = [`localhost:${embedded.pbPort}`]
  const withPassword = await connect(nodes, { login: { ...login, ca: embedded.ca } })
  await withPassword.put(at, { value: Buffer.from('x'), contentType: 'text/plain' })
  const certificate = embedded.certificate('editor')
  const editor = { user: 'editor', password: '', certificate, ca: embedded.ca, mayBePlain: false }
  const withCertificate = await connect(nodes, { login: editor })
  expect(await withCertificate.get(at)).toBeDefined()
})

describe('client with credentials and Riak security disabled', () => {
  test('connects only if TLS is optional', async () => {
    const node = await openNode()
    node.isOn = false
    await expect(connect([node.address], { login })).rejects.toMatchObject({
      code: 'BLOG_UNAVAILABLE',
      subcode: 'security-off',
    })
    const riak = await connect([node.address], { login: { ...login, mayBePlain: true } })
    expect(await riak.get(at)).toBeUndefined()
  })

  test('fails no request when security is enabled at run time and TLS is optional', async () => {
    const node = await openNode()
    node.isOn = false
    const riak = await connect([node.address], { login: { ...login, mayBePlain: true } })
    await riak.get(at)
    node.isOn = true
    const responses = Promise.all(Array.from({ length: 20 }, () => riak.get(at)))
    await expect(responses).resolves.toHaveLength(20)
    // The open connection may serve every request before a new one has signed in.
    await expect.poll(() => node.signIns.length, { timeout: 10_000 }).toBeGreaterThan(0)
  })
})
