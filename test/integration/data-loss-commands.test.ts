/** Commands after a data folder or a Riak node has lost data. */

import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { readEnvironment } from '../../src/assembly/startup/environment.ts'
import { systemMachine } from '../../src/assembly/startup/machine.ts'
import { openCommandStore } from '../../src/assembly/store/open-store.ts'
import { listAuthors } from '../../src/cli/commands/author.ts'
import { runExport } from '../../src/cli/commands/export.ts'
import { exportGraph } from '../../src/cli/commands/graph.ts'
import { runMigrate } from '../../src/cli/commands/migrate.ts'
import { listTokens } from '../../src/cli/commands/token.ts'
import { startRiak } from '../../src/embedded/testing/index.ts'
import { bucketTypes } from '../../src/testing/bucket-types.ts'
import { loseCanary } from '../support/lose-canary.ts'
import { freshFolder } from '../support/program.ts'

async function startNode(): Promise<string> {
  const node = await startRiak({ ringSize: 8, bucketTypes })
  onTestFinished(() => node.stop())
  return `${node.host}:${node.pbPort}`
}

test('export and migrate fail on an empty data folder, and a blog without posts is exported', async () => {
  const folder = freshFolder('lost-disk')
  onTestFinished(folder.remove)
  const mountPoint = join(folder.path, 'data/riak')
  mkdirSync(mountPoint, { recursive: true })
  const print = (): void => undefined
  const request = {
    environment: readEnvironment({ RINGPOST_DATA: join(folder.path, 'data') }),
    machine: systemMachine('error'),
    terminal: { print, printStderr: print, prompt: print, isInteractive: false },
    program: 'ringpost export',
  }
  const backUp = () =>
    runExport(request, join(folder.path, 'blog.zip'), { format: 'json', version: '0' })
  await expect(backUp()).rejects.toThrow('there is no blog in')
  await expect(exportGraph(request, undefined, { format: 'cypher' })).rejects.toThrow(
    'there is no blog in',
  )
  await expect(runMigrate(request, { to: await startNode() })).rejects.toThrow(
    'there is no blog in',
  )
  expect(readdirSync(mountPoint)).toEqual([])

  await (await openCommandStore({ ...request, purpose: 'create' })).close()
  await backUp()
  expect(readdirSync(folder.path)).toEqual(['blog.zip', 'data'])
})

test('commands name the node that has lost data and its remedy, and keep the last complete export', async () => {
  const folder = freshFolder('data-loss')
  onTestFinished(folder.remove)
  const lines: string[] = []
  const print = (line: string): void => void lines.push(line)
  const request = {
    environment: readEnvironment({ RIAK_NODES: await startNode() }),
    machine: systemMachine('error'),
    terminal: { print, printStderr: print, prompt: print, isInteractive: false },
    program: 'ringpost export',
  }
  const store = await openCommandStore(request)
  onTestFinished(() => store.close())
  const { blog, riak } = store
  await blog.posts.create({ title: 'Boats' }, { by: 'ann' })
  const exportAs = (name: string, allowNodeDown = false) =>
    runExport(request, join(folder.path, name), {
      format: 'json',
      version: '0',
      replace: true,
      allowNodeDown,
    })
  const readManifest = (name: string): unknown =>
    JSON.parse(readFileSync(join(folder.path, name, 'manifest.json'), 'utf8'))
  await exportAs('nightly')
  const [complete, exportedAtMs] = [readManifest('nightly'), await blog.backups.exportedAtMs()]

  const repair = await loseCanary(riak)
  const { nodes } = blog.ring.state()
  const remedy = `cluster/refill-node.sh --apply ${nodes?.[0]}`
  await expect(exportAs('new')).rejects.toThrow(remedy)
  await expect(exportAs('new', true)).rejects.toThrow(remedy)
  expect(readManifest('new')).toMatchObject({ complete: false, incompleteNodes: nodes })
  await expect(exportAs('nightly')).rejects.toThrow(remedy)
  expect(readManifest('nightly')).toEqual(complete)
  expect(await blog.backups.exportedAtMs()).toBe(exportedAtMs)
  await expect(exportGraph(request, join(folder.path, 'graph'), { format: 'csv' })).rejects.toThrow(
    remedy,
  )
  await expect(runMigrate(request, { to: await startNode() })).rejects.toThrow(remedy)
  for (const list of [listAuthors, listTokens]) {
    lines.length = 0
    await list({ ...request, blog })
    expect(lines.join()).toContain(remedy)
  }

  await repair()
  await exportAs('new')
  expect(readManifest('new')).toMatchObject({ complete: true })
})
