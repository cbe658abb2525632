/**
 * Once for all judges: the Node.js blog, imported into a data folder of its own and served by the real
 * program. Tests that do not ask for it (`realBlog`) run meanwhile. REAL_BLOG names one that is served
 * already, for those who work on a page.
 */

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'

import { freePort, freshFolder, runToEnd, serve } from '../support/program.ts'
import type {} from './blogs.ts'

const source = '../shared/data/nodejs-blog'

export async function setup(project: TestProject): Promise<(() => Promise<void>) | undefined> {
  const given = process.env['REAL_BLOG'] ?? ''
  if (given !== '' || !existsSync(source)) {
    if (given === '') console.log(`skipped: the Node.js blog, there is no ${source}`)
    project.provide('realBlog', given)
    return undefined
  }
  const folder = freshFolder('judges')
  const env = { RINGPOST_DATA: join(folder.path, 'data') }
  const port = await freePort()
  const served = runToEnd(['import', '--skip-check', source], env).then(({ code, output }) => {
    if (code !== 0) throw new Error(`the import ended with ${code}: ${output}`)
    return serve({ ...env, PORT: String(port) })
  })
  served.catch((error: unknown) => console.error('the Node.js blog is not served:', error))
  project.provide('realBlog', `http://127.0.0.1:${port}`)
  return async () => {
    await served.then((server) => server.kill('SIGTERM')).finally(folder.remove)
  }
}
