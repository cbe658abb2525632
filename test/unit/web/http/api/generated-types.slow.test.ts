/** Generates types with openapi-typescript, and compiles an openapi-fetch call of every operation. */

import { spawnSync } from 'node:child_process'
import { symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import openapiTS, { astToString } from 'openapi-typescript'
import { expect, onTestFinished, test } from 'vitest'

import type { ApiDocument } from '../../../../../src/web/http/api/openapi.ts'
import { createApiValidator, type Operation } from '../../../../support/api-validator.ts'
import { freshFolder } from '../../../../support/program.ts'
import { openTestApp } from '../../../../support/test-app.ts'

const usage = `
import createClient, { type FetchOptions } from 'openapi-fetch'
import type { components, operations, paths } from './api.js'

type Schemas = components['schemas']
const api = createClient<paths>()

const { data: post, error } = await api.POST('/api/posts', { body: { title: 'Hello' } })
if (error) throw new Error(error.code)
const params = { path: { id: post.id }, header: { 'If-Match': post.revision }, query: { pw: 'all' } }
await api.PUT('/api/posts/{id}', { params, body: post })
// @ts-expect-error: the title must be a string.
await api.POST('/api/posts', { body: { title: 1 } })
const query = { type: 'recipe', data: { cuisine: 'Thai' }, total: true }
const { data: page } = await api.GET('/api/posts', { params: { query } })
page?.total?.toFixed()
const { data: settings } = await api.GET('/api/settings')
if (settings) await api.PATCH('/api/settings', { body: settings })
await api.POST('/api/media', { body: new Blob([]), bodySerializer: (file) => file })
`

/** The result must have its named schema's type, and the body must need only its required fields. */
function writeCall(
  { operationId, method, path, responses, requestBody }: Operation,
  document: ApiDocument,
): string {
  const schemaName = (content?: Operation['responses'][string]['content']) =>
    (content?.['application/json']?.schema['$ref'] as string | undefined)?.split('/').at(-1)
  const [request, response] = [
    schemaName(requestBody?.content),
    schemaName(Object.values(responses)[0]?.content),
  ]
  const required = JSON.stringify(document.components.schemas[request ?? '']?.['required'] ?? [])
  return `
export async function ${operationId}(options: FetchOptions<operations['${operationId}']> & { parseAs?: 'json' }) {
  const { data } = await api.${method}('${path}', options)
  return data satisfies ${response === undefined ? '' : `Schemas['${response}'] |`} undefined
}
${request === undefined ? '' : `void ((body: Pick<Schemas['${request}'], ${required}[number]>): Schemas['${request}'] => body)`}`
}

test('openapi-typescript generates usable types for every operation', async () => {
  const project = freshFolder('generated-types')
  onTestFinished(project.remove)
  const json = await (await openTestApp().get('/api/openapi.json')).text()
  const document = JSON.parse(json) as ApiDocument
  const types = astToString(await openapiTS(json))
  // Schemas that are too vague become fields of these types.
  expect(types.match(/\w+\??: (?:unknown|Record<string, never>).*/g)).toBeNull()

  const calls = [...createApiValidator(document).operations.values()].map((each) =>
    writeCall(each, document),
  )
  writeFileSync(join(project.path, 'api.d.ts'), types)
  writeFileSync(join(project.path, 'client.mts'), usage + calls.join('\n'))
  symlinkSync(resolve('node_modules'), join(project.path, 'node_modules'))
  const tsc = resolve('node_modules/typescript-7/bin/tsc')
  const flags = ['--strict', '--skipLibCheck', '--noEmit', '--module', 'nodenext']
  const { status, stdout } = spawnSync(process.execPath, [tsc, ...flags, 'client.mts'], {
    cwd: project.path,
    encoding: 'utf8',
  })
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' })
}, 120_000)
