import { expect, test } from 'vitest'

import { Store } from './harness/store.ts'
import { setUpScene } from './harness/subject.ts'
import { Trial } from './harness/trial.ts'
import { publicUrl, World } from './harness/world.ts'
import { table } from './table/index.ts'

/** The routes without a row, by reason. */
const exemptions: Readonly<Record<string, readonly string[]>> = {
  'it stores nothing': [
    'POST /admin/forgotten',
    'POST /admin/pasted',
    'POST /admin/link-targets',
    'POST /admin/preview/:id',
    'POST /admin/appearance/preview',
    'POST /admin/export',
    'POST /api/erasures/preview',
  ],
  'it stores a file, as the rows of media do': [
    'POST /admin/pasted/picture',
    'POST /micropub/media',
  ],
  'it repeats work that changes no content': [
    'POST /admin/cluster',
    'POST /api/index/verify',
    'POST /api/index/rebuild',
    'POST /api/erasures/again',
  ],
  'it starts a resumable job on the disk of one server': [
    'POST /admin/import',
    'POST /admin/import/next',
  ],
  'its link works only on the server that printed it': ['POST /admin/setup'],
  'it fetches a page of another site': ['POST /webmention'],
  'it needs several sites, which the simulator runs': [
    'POST /admin/library',
    'POST /admin/library/:id',
  ],
}

/** Names the routes that can write, without the patterns of their parameters. */
const nameWrites = (routes: readonly { method: string; path: string }[]): string[] =>
  routes
    .filter(({ method }) => method !== 'GET' && method !== 'ALL')
    .map(({ method, path }) => `${method} ${path.replace(/\{[^/]*\}/g, '')}`)

test('every route that writes has either a row in the table or an exemption', async () => {
  const { app } = new World(new Store(), 0).startServer()
  const missing = new Set(nameWrites(app.routes))
  for (const subject of Object.values(table).flat()) {
    const scene = await setUpScene(subject)
    for (const operation of subject.operations.filter(({ follows }) => follows === undefined)) {
      const trial = new Trial(scene)
      const { request } = await trial.prepare(operation, trial.world.startServer(), 0)
      const [matches] = app.router.match(request.method, new URL(request.path, publicUrl).pathname)
      for (const name of nameWrites(matches.map(([[, route]]) => route))) missing.delete(name)
    }
  }
  expect([...missing].sort()).toEqual(Object.values(exemptions).flat().sort())
})
