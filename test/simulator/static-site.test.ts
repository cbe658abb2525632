/** Compiles `examples/static-site` against the generated API types, and runs it on a simulated cluster. */

import { execFile } from 'node:child_process'
import { cpSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import openapiTS, { astToString } from 'openapi-typescript'
import { expect, onTestFinished, test } from 'vitest'

import { startCluster } from '../support/start-cluster.ts'
import { freshFolder } from '../support/program.ts'

const example = 'examples/static-site/sync.mts'

function readPages(folder: string): Record<string, string> {
  const names = ['index.html', ...readdirSync(join(folder, 'posts')).map((name) => `posts/${name}`)]
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]))
}

test('the static site example has no casts', () => {
  expect(readFileSync(example, 'utf8')).not.toMatch(/\bas\b|\bany\b|@ts-|[\w)\]]!/)
})

test('the static site example stays in sync and ends equal to a full rebuild', async () => {
  const project = freshFolder('static-site')
  onTestFinished(project.remove)
  const cluster = await startCluster({ nodes: 3, servers: 2 })
  onTestFinished(() => cluster.stop())
  const [a, b] = cluster.servers
  const node = (...args: string[]) =>
    promisify(execFile)(process.execPath, args, { cwd: project.path })
  const build = async ({ url }: typeof a, folder = 'site', ...flags: string[]) => {
    await node('sync.mjs', url, folder, ...flags)
    return readPages(join(project.path, folder))
  }

  const types = await openapiTS(await (await a.fetch('/api/openapi.json')).text())
  writeFileSync(join(project.path, 'api.d.ts'), astToString(types))
  cpSync(example, join(project.path, 'sync.mts'))
  symlinkSync(resolve('node_modules'), join(project.path, 'node_modules'))
  const flags = ['--strict', '--skipLibCheck', '--module', 'nodenext', '--types', 'node']
  const compiled = node(resolve('node_modules/typescript-7/bin/tsc'), ...flags, 'sync.mts')
  expect(await compiled.catch((error: unknown) => error)).toMatchObject({ stdout: '' })

  const fields = { body: 'One.\n\nTwo.', status: 'published' } as const
  const publish = (title: string, server = a) => server.createPost({ ...fields, title })
  const [first, unpublished, erased] = [
    await publish('Boats'),
    await publish('Unpublished'),
    await publish('Erased'),
  ]
  const publishedAt = new Date(Date.parse(first.updatedAt) + 300_000).toISOString()
  await a.createPost({ ...fields, title: 'Scheduled', publishedAt })
  expect(Object.keys(await build(a))).toEqual([
    'index.html',
    'posts/boats.html',
    'posts/erased.html',
    'posts/unpublished.html',
  ])

  const boats = await a.editPost(first, { title: 'Red boats' })
  await a.editPost(unpublished, { status: 'draft' })
  await a.blog.erasures.erase({ kind: 'post', id: erased.id }, 'owner')
  const edited = await build(b)
  expect(Object.keys(edited)).toEqual(['index.html', 'posts/boats.html'])
  expect(edited['index.html']).toContain('Red boats')

  // Both sides edit one post and claim one slug. The cursor then advances past the writes of `a`.
  await cluster.partition([a, 'n0'], [b, 'n1', 'n2'])
  await a.editPost(boats, { body: 'One, from A.\n\nTwo.' })
  await publish('News', a)
  await b.editPost(boats, { body: 'One.\n\nTwo, from B.' })
  await publish('News', b)
  expect((await build(b))['posts/boats.html']).toMatch(/One\.[^]*from B/)
  await cluster.heal()
  await cluster.settle()

  const final = await build(a)
  expect(Object.keys(final)).toEqual([
    'index.html',
    'posts/boats.html',
    'posts/news-2.html',
    'posts/news.html',
    'posts/scheduled.html',
  ])
  expect(final['posts/boats.html']).toMatch(/from A[^]*from B/)
  expect(final).toEqual(await build(b, 'rebuilt', '--rebuild'))
})
