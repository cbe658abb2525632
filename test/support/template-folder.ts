/** Folders of templates for tests. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'

import type { Log } from '../../src/common/ports.ts'
import type { PostInput } from '../../src/store/blog/blog.ts'
import { checkTemplateQuery } from '../../src/web/http/app.tsx'
import { loadTemplates, type Templates } from '../../src/web/http/themes/templates.ts'
import { recordingLog } from './open-blog.ts'
import { openTestApp } from './test-app.ts'

export const exampleTemplates = 'examples/theme'

export type TemplateFiles = Readonly<Record<string, string | Uint8Array>>

/** @returns a folder that is removed after the test. */
export function writeTemplates(files: TemplateFiles): string {
  const folder = mkdtempSync(join(tmpdir(), 'ringpost-templates-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  return folder
}

/** @param files - the contents by file name, or the path of an existing folder. */
export function loadTestTemplates(
  files: TemplateFiles | string,
  log: Log = recordingLog(),
): Templates {
  const folder = typeof files === 'string' ? files : writeTemplates(files)
  return loadTemplates(folder, log, checkTemplateQuery)
}

/** Templates that print a value for `readJson`. */
export const printJson = (name: string, part = 'footer'): TemplateFiles => ({
  [`${part}.liquid`]: `<output>{{ ${name} | json | raw }}</output>`,
})

/** Opens a blog with one post, `/posts/tea`. */
export async function openTemplatedBlog(
  files: TemplateFiles | string,
  fields: PostInput = {},
  basePath = '',
  options: Parameters<typeof openTestApp>[0] = {},
) {
  const errors: string[] = []
  const templates = loadTestTemplates(files, {
    write: (_level, _event, about) =>
      errors.push(`${String(about?.['file'])} ${String(about?.['error'])}`),
  })
  const app = openTestApp({ templates, publicUrl: `https://blog.example${basePath}`, ...options })
  const publish = async (input: PostInput) =>
    (await app.blog.posts.create({ status: 'published', ...input }, { by: 'ann' })).post
  const post = await publish({ title: 'Tea', slug: 'tea', body: 'Hot.', ...fields })
  const get = async (path: string, init?: RequestInit) =>
    app.fetch(new Request(`https://blog.example${basePath}${path}`, init))
  const read = async (path = '/posts/tea') => (await get(path)).text()
  /** The JSON that a template printed in `<output>`. */
  const readJson = async (path?: string): Promise<Record<string, unknown>> =>
    JSON.parse(/<output>(.*?)<\/output>/s.exec(await read(path))?.[1] ?? '') as Record<
      string,
      unknown
    >
  return { app, post, errors, publish, get, read, readJson }
}
