/** Simulates a power failure under the embedded node. Every acknowledged post must survive. */

import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { PowerLossDisk, powerLossSkipReason } from '../support/power-loss-disk.ts'
import { createToken, freshFolder, serve, stage, until } from '../support/program.ts'

const tried = freshFolder('power-cut-tried')
const whyNot = powerLossSkipReason(tried.path)
if (whyNot !== undefined) console.log(`skipped: ${whyNot}`)
tried.remove()

const writers = 8
const written = 60

const { path, env, remember, forget } = stage('power-cut')

async function cutAmidWrites(disk: PowerLossDisk): Promise<readonly string[]> {
  const data = join(disk.folder, 'data')
  mkdirSync(data)
  const server = remember(await serve({ ...env(), RINGPOST_DATA: data }))
  const headers = {
    authorization: `Bearer ${await createToken(server.env)}`,
    'content-type': 'application/json',
  }
  const acknowledged = new Map<string, string>()
  let isCut = false
  const write = async (writer: number): Promise<void> => {
    for (let n = 0; !isCut; n++) {
      const title = `Post ${writer}/${n}`
      const body = JSON.stringify({ title, body: 'Text.', status: 'published' })
      const answer = await fetch(`${server.url}/api/posts`, { method: 'POST', headers, body })
      if (answer.status !== 201) continue
      const { id } = (await answer.json()) as { readonly id: string }
      acknowledged.set(id, title)
    }
  }
  const writing = Promise.allSettled(Array.from({ length: writers }, (_, writer) => write(writer)))
  await until(`${written} posts`, 60_000, () => acknowledged.size >= written)
  disk.cutPower()
  isCut = true
  await server.kill()
  forget(server)
  await writing

  disk.restorePower()
  const again = remember(await serve(server.env))
  const lost: string[] = []
  for (const [id, title] of acknowledged) {
    const answer = await fetch(`${again.url}/api/posts/${id}`)
    const found = answer.ok ? ((await answer.json()) as { readonly title: string }).title : ''
    if (found !== title) lost.push(`${title}: ${answer.status}`)
  }
  return lost
}

test.skipIf(whyNot !== undefined)(
  'a power failure during writes loses no acknowledged post',
  async () => {
    const disk = new PowerLossDisk(path())
    try {
      expect(await cutAmidWrites(disk)).toEqual([])
    } finally {
      disk.close()
    }
  },
)
