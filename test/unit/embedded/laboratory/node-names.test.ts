import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { clusterCookie, defaultCookieFile } from '../../../../src/embedded/laboratory/lab-folder.ts'
import { parseNodeName, getNodePorts } from '../../../../src/embedded/commands/node-file.ts'
import { seededRandom } from '../../../../src/testing/simulator/world/seeded-random.ts'

describe('lab node names', () => {
  test('a node can be given by number, short name or full name', () => {
    for (const name of ['2', 'dev2', 'dev2@127.0.0.1'])
      expect(parseNodeName(name)).toBe('dev2@127.0.0.1')
    expect(parseNodeName('riak@host.example')).toBe('riak@host.example')
    for (const name of ['', '../x', 'dev 2', '2@'])
      expect(() => parseNodeName(name)).toThrow(/not a valid node name/)
  })

  test('ports are derived from the node number, as in Riak development releases', () => {
    expect(getNodePorts(8_000, 'dev1@127.0.0.1')).toEqual({ pb: 8_017, http: 8_018, peers: 8_019 })
    expect(getNodePorts(8_000, 'dev5@127.0.0.1')).toEqual({ pb: 8_057, http: 8_058, peers: 8_059 })
    expect(getNodePorts(8_000, 'riak@127.0.0.1')).toBeUndefined()
  })
})

describe('cluster cookie', () => {
  let folder: string
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'ringpost-cookie-'))
  })
  afterEach(() => {
    rmSync(folder, { recursive: true })
  })

  test('is generated once with owner-only permissions, even if nodes start concurrently', async () => {
    const both = [1, 2].map((seed) => clusterCookie(folder, undefined, seededRandom(seed)))
    const [one, two] = await Promise.all(both)
    expect(one).toEqual(two)
    expect(await clusterCookie(folder, undefined, seededRandom(3))).toEqual(one)
    expect(statSync(defaultCookieFile(folder)).mode & 0o777).toBe(0o600)
  })

  test('is read from a file, which must exist and be long enough', async () => {
    const file = join(folder, 'cookie')
    const random = seededRandom(1)
    await expect(clusterCookie(folder, file, random)).rejects.toThrow(file)
    writeFileSync(file, 'riak\n')
    await expect(clusterCookie(folder, file, random)).rejects.toThrow(/shorter than 8/)
    writeFileSync(file, 'long enough\n')
    expect(Buffer.from(await clusterCookie(folder, file, random)).toString()).toBe('long enough')
  })
})
