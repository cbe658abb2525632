/** What a command with `--site` knows about the cluster. */

import { expect, onTestFinished, test } from 'vitest'

import { catalogs } from '../../buckets/indexes/bucket.ts'
import { encodeWatermarks } from '../../buckets/indexes/coordination.ts'
import { readEnvironment } from '../../src/assembly/startup/environment.ts'
import { systemMachine } from '../../src/assembly/startup/machine.ts'
import { openCommandStore } from '../../src/assembly/store/open-store.ts'
import { startRiak } from '../../src/embedded/testing/index.ts'
import { bucketTypes } from '../../src/testing/bucket-types.ts'

test('a command for an additional site knows the failures that the servers of the first site have stored', async () => {
  const node = await startRiak({ ringSize: 8, bucketTypes })
  onTestFinished(() => node.stop())
  const environment = readEnvironment({ RIAK_NODES: `${node.host}:${node.pbPort}` })
  const print = (): void => undefined
  const open = async (site: string) => {
    const store = await openCommandStore({
      environment: { ...environment, site },
      firstSite: 'blog',
      machine: systemMachine('error'),
      terminal: { print, printStderr: print, prompt: print, isInteractive: false },
      program: 'ringpost import',
      purpose: 'import',
    })
    onTestFinished(() => store.close())
    return store
  }
  const { blog, riak } = await open('blog')
  await blog.otherSites.add({ name: 'recipes', url: 'https://recipes.example' }, 'ada')
  const value = catalogs.encode(encodeWatermarks(new Map([['mark', Date.now()]])))
  await riak.put(
    { type: catalogs.type, bucket: 'blog', key: 'ring/trouble' },
    { value, contentType: 'application/json' },
  )

  const [unlisted, listed] = [await open('other'), await open('recipes')]
  await expect.poll(() => listed.blog.ring.state().troubleAgeMs, { timeout: 30_000 }).toBeDefined()
  expect(unlisted.blog.ring.state().troubleAgeMs).toBeUndefined()
})
