/**
 * Imports a blog once per run and serves it with the built server. A failure here stops the run.
 * The blog is generated unless `TEST_CORPUS` is set. `REAL_BLOG` names a server that is already running.
 */

import { join } from 'node:path'
import type { TestProject } from 'vitest/node'

import { corpusPath } from '../support/corpus.ts'
import { freshFolder, runToEnd, serve } from '../support/program.ts'
import type {} from './blogs.ts'
import { writeGeneratedBlog } from './generated-blog.ts'

export async function setup(project: TestProject): Promise<(() => Promise<void>) | undefined> {
  const runningUrl = process.env['REAL_BLOG'] ?? ''
  if (runningUrl !== '') {
    const { ok, status } = await fetch(`${runningUrl}/readyz`)
    if (!ok) throw new Error(`REAL_BLOG is not ready: /readyz returned ${status}`)
    project.provide('importedBlogUrl', runningUrl)
    return undefined
  }
  const corpus = corpusPath('nodejs-blog')
  const folder = freshFolder('browser')
  try {
    const source = corpus ?? join(folder.path, 'posts')
    if (corpus === undefined) writeGeneratedBlog(source)
    const env = { RINGPOST_DATA: join(folder.path, 'data') }
    const { code, output } = await runToEnd(['import', '--skip-check', source], env)
    if (code !== 0) throw new Error(`importing ${source} exited with ${code}: ${output}`)
    const server = await serve(env)
    project.provide('importedBlogUrl', server.url)
    return async () => {
      await server.kill('SIGTERM').finally(folder.remove)
    }
  } catch (error) {
    folder.remove()
    throw error
  }
}
