/** Simulates a power failure under the embedded node. Every acknowledged post must survive. */

import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { PowerLossDisk, powerLossSkipReason } from '../support/power-loss-disk.ts'
import { createToken, freshFolder, serve, stage, until } from '../support/program.ts'

const probeFolder = freshFolder('power-cut-tried')
const skipReason = powerLossSkipReason(probeFolder.path)
if (skipReason !== undefined) console.log(`skipped: ${skipReason}`)
probeFolder.remove()

const writers = 8
const postsBeforeCut = 60

const { path, env, remember, forget } = stage('power-cut')

async function findPostsLostInPowerCut(disk: PowerLossDisk): Promise<readonly string[]> {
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
      const response = await fetch(`${server.url}/api/posts`, { method: 'POST', headers, body })
      if (response.status !== 201) continue
      const { id } = (await response.json()) as { readonly id: string }
      acknowledged.set(id, title)
    }
  }
  const writing = Promise.allSettled(Array.from({ length: writers }, (_, writer) => write(writer)))
  await until(`${postsBeforeCut} posts`, 60_000, () => acknowledged.size >= postsBeforeCut)
  disk.cutPower()
  isCut = true
  await server.kill()
  forget(server)
  await writing

  disk.restorePower()
  const restarted = remember(await serve(server.env))
  const lost: string[] = []
  for (const [id, title] of acknowledged) {
    const response = await fetch(`${restarted.url}/api/posts/${id}`)
    const found = response.ok ? ((await response.json()) as { readonly title: string }).title : ''
    if (found !== title) lost.push(`${title}: ${response.status}`)
  }
  return lost
}

test.skipIf(skipReason !== undefined)(
  'a power failure during writes loses no acknowledged post',
  async () => {
    const disk = new PowerLossDisk(path())
    try {
      expect(await findPostsLostInPowerCut(disk)).toEqual([])
    } finally {
      disk.close()
    }
  },
)
