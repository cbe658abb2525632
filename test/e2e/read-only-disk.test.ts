/** Behaviour and recovery when the data folder's disk is read-only or full. */

import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { createPost, createToken, serve, stage, until } from '../support/program.ts'
import { runInProcess } from '../support/run-in-process.ts'
import { canMount, readOnly } from '../support/read-only-folder.ts'

describe.skipIf(!canMount())('a blog on an unwritable disk', () => {
  const { path, env, remember, forget } = stage('read-only')

  test('restarts, serves and exports, rejects writes with the reason, and recovers without a restart', async () => {
    const before = remember(await serve(env()))
    const token = await createToken(before.env)
    await createPost(before.url, token, { title: 'A lighthouse', body: 'It turns.' })
    const data = join(path(), 'data')
    const release = readOnly(data)
    await before.kill('SIGTERM')
    expect(await before.ended, before.output()).toBe(0)
    forget(before)

    const blog = remember(await serve({ ...before.env, ...env() }))
    expect(await (await fetch(`${blog.url}/readyz`)).json()).toMatchObject({ status: 'read-only' })
    expect(await (await fetch(blog.url)).text()).toContain('A lighthouse')
    const write = (): Promise<Response> =>
      fetch(`${blog.url}/api/posts`, {
        method: 'POST',
        headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
        body: JSON.stringify({ title: 'A pier', body: 'It creaks.' }),
      })
    const rejected = await write()
    expect([rejected.status, rejected.headers.get('retry-after')]).toEqual([503, '5'])
    const reason = `${data}/riak/dev1/leveldb is not writable: its disk is read-only; check dmesg for the cause`
    expect(((await rejected.json()) as { detail: string }).detail).toContain(reason)
    expect(await (await fetch(`${blog.url}/readyz`)).json()).toMatchObject({ status: 'read-only' })
    for (const args of [['riak', 'admin', 'test'], ['doctor']]) {
      const command = await runInProcess(args, blog.env)
      expect(command.code).toBe(1)
      expect(command.output).toContain(reason)
    }
    const saved = await runInProcess(['export', join(path(), 'saved')], blog.env)
    expect(saved.code, saved.output).toBe(0)
    expect(saved.stdout).toContain('exported 1 post')

    release()
    await until('a write succeeds', 60_000, async () => (await write()).status === 201)
    expect(await (await fetch(`${blog.url}/readyz`)).json()).toMatchObject({ status: 'ready' })
  })

  test('keeps serving all acknowledged posts when the disk fills up', async () => {
    const data = join(path(), 'data')
    spawnSync('mkdir', [data])
    expect(spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=24m', 'tmpfs', data]).status).toBe(0)
    try {
      const blog = remember(await serve(env()))
      const token = await createToken(blog.env)
      const body = 'x'.repeat(400_000)
      const stored: string[] = []
      const write = async (): Promise<number> => {
        const title = `No. ${stored.length}`
        const response = await fetch(`${blog.url}/api/posts`, {
          method: 'POST',
          headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
          body: JSON.stringify({ title, body }),
        })
        if (response.status === 201) stored.push(((await response.json()) as { id: string }).id)
        return response.status
      }
      await until('the disk is full', 60_000, async () => (await write()) === 503)
      const headers = { authorization: `Bearer ${token}` }
      const readAll = async (): Promise<void> => {
        for (const id of stored) {
          const post = await fetch(`${blog.url}/api/posts/${id}`, { headers })
          expect(((await post.json()) as { body: string }).body).toBe(body)
        }
      }
      expect(stored.length).toBeGreaterThan(0)
      await readAll()
      spawnSync('mount', ['-o', 'remount,size=200m', data])
      await until('a write succeeds', 60_000, async () => (await write()) === 201)
      await readAll()
      await blog.kill('SIGTERM')
      forget(blog)
    } finally {
      spawnSync('umount', ['--lazy', data])
    }
  })
})
