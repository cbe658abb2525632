/** Runs the examples in `docs/api.md` against a server. */

import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import type { Post } from '../../src/index.ts'
import { createToken, ringpost, serve, stage } from '../support/program.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const examples = (page: string, language: string): readonly string[] =>
  [
    ...readFileSync(join(root, page), 'utf8').matchAll(
      new RegExp(`\`\`\`${language}\\n([^]*?)\`\`\``, 'g'),
    ),
  ].map(([, text = '']) => text)
const { env, path, remember } = stage('api-page')

test('every curl example in docs/api.md succeeds', async ({ skip }) => {
  if (spawnSync('curl', ['--version']).status !== 0) skip('curl is not installed')
  const server = remember(await serve(env()))
  const admin = await createToken(server.env, 'admin')
  const headers = { authorization: `Bearer ${admin}`, 'content-type': 'application/json' }
  const send = async (apiPath: string, body: object, ifMatch?: string) => {
    const response = await fetch(`${server.url}${apiPath}`, {
      method: ifMatch ? 'PATCH' : 'POST',
      headers: { ...headers, ...(ifMatch && { 'if-match': ifMatch }) },
      body: JSON.stringify(body),
    })
    expect(response.ok, await response.clone().text()).toBe(true)
    return (await response.json()) as Pick<Post, 'id' | 'revision' | 'conflicts'>
  }
  const base = await send('/api/posts', { title: 'Boats', status: 'published' })
  await send(`/api/posts/${base.id}`, { title: 'Ships' }, base.revision)
  const { id, revision, conflicts } = await send(
    `/api/posts/${base.id}`,
    { title: 'Yachts' },
    base.revision,
  )
  const email = 'ana@example.org'
  await send(`/api/posts/${id}/comments`, { author: 'Ana', email, body: 'Which one?' })
  writeFileSync(join(path(), 'boat.jpg'), readFileSync(join(root, '.github/home.png')))
  const script = [
    'set -e',
    'curl() { command curl --silent --show-error --fail-with-body "$@"; }',
    `npx() { shift; ${process.execPath} ${ringpost} "$@"; }`,
    `admin=${admin}`,
    ...examples('docs/api.md', 'sh'),
  ]
  const text = script
    .join('\n')
    .replaceAll('http://127.0.0.1:3000', server.url)
    .replaceAll('CONFLICT', conflicts[0]!.id)
    .replaceAll('REVISION', revision)
    .replaceAll('posts/ID', `posts/${id}`)
  const { status, stdout, stderr } = spawnSync('bash', ['-c', text], {
    cwd: path(),
    env: { ...process.env, ...server.env },
    encoding: 'utf8',
  })
  expect(status, stdout + stderr).toBe(0)
}, 60_000)
