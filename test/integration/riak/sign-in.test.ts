/** A cluster whose security is on: TLS, the nodes' certificates, and who signs in. */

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

describe('a node whose security is on', () => {
  test('answers a user who signs in, on every connection', async () => {
    const node = await openNode()
    const riak = await connect([node.address], { login })
    const answers = await Promise.all(Array.from({ length: 20 }, () => riak.get(at)))
    expect(answers).toEqual(Array.from({ length: 20 }, () => undefined))
    expect(new Set(node.signIns)).toEqual(new Set(['blog:pw']))
  })

  test('is not told the password before its certificate has proved its name', async () => {
    const stranger = await openNode('stranger')
    await expect(connect([stranger.address], { login })).rejects.toThrow(/certificate's altnames/)
    const node = await openNode()
    const unknown = { user: 'blog', password: 'pw', mayBePlain: false }
    await expect(connect([node.address], { login: unknown })).rejects.toThrow(/certificate/)
    expect([...stranger.signIns, ...node.signIns]).toEqual([])
  })

  test('refuses a wrong password in words that name the user', async () => {
    const node = await openNode()
    await expect(connect([node.address], { login: { ...login, password: 'x' } })).rejects.toThrow(
      /"blog" may not sign in: Authentication failed/,
    )
  })

  test('keeps no connection of a client that stops while it signs in', async () => {
    const node = await openNode()
    const connecting = connect([node.address], { login, mayStartDown: true })
    await expect.poll(() => node.openConnections()).toBe(1)
    await (await connecting).stop()
    await expect.poll(() => node.openConnections()).toBe(0)
  })
})

test('the blog reads and writes on an embedded node whose security is on', async () => {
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

describe('a node whose security is off', () => {
  test('gets nothing from a blog that has a user, unless TLS is optional', async () => {
    const node = await openNode()
    node.isOn = false
    await expect(connect([node.address], { login })).rejects.toThrow(/its security is off/)
    const riak = await connect([node.address], { login: { ...login, mayBePlain: true } })
    expect(await riak.get(at)).toBeUndefined()
  })

  test('may switch it on while the blog runs, with TLS optional: no request fails', async () => {
    const node = await openNode()
    node.isOn = false
    const riak = await connect([node.address], { login: { ...login, mayBePlain: true } })
    await riak.get(at)
    node.isOn = true
    const answers = Promise.all(Array.from({ length: 20 }, () => riak.get(at)))
    await expect(answers).resolves.toHaveLength(20)
    expect(node.signIns.length).toBeGreaterThan(0)
  })
})
