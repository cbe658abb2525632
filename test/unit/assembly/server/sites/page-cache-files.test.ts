import { mkdtemp, readdir, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'

import { discardPageCopies } from '../../../../../src/assembly/server/sites/page-cache-files.ts'
import { pageCopiesPath } from '../../../../../src/assembly/startup/snapshot-files.ts'
import { atomicFile } from '../../../../../src/common/adapters/atomic-file.ts'
import { recordingLog } from '../../../../support/open-blog.ts'

test.each([
  ['deleted while the store is reachable', true, ['blog.json']],
  ['retained during an outage', false, ['blog.json', 'garden.json']],
])('the page snapshots of a closed site are %s', async (_name, isResponding, remaining) => {
  const dataFolder = await mkdtemp(join(tmpdir(), 'ringpost-pages-'))
  onTestFinished(() => rm(dataFolder, { recursive: true }))
  for (const site of ['blog', 'garden'])
    await atomicFile(pageCopiesPath(dataFolder, site)).replace(Buffer.from('{}'))
  const blog = { health: () => Promise.resolve({ isResponding, isSettled: isResponding }) }
  await discardPageCopies([{ name: 'garden', url: 'https://garden.example' }], {
    dataFolder,
    blog,
    log: recordingLog(),
  })
  expect((await readdir(join(dataFolder, 'pages'))).sort()).toEqual(remaining)
})
