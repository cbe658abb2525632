/** Runs scenarios against a build through its public interfaces, and normalises what they observe. */

import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

import { freshFolder, runToEnd, serve } from '../../support/program.ts'
import type * as OldPackage from '../releases/18d9da53/index.d.ts'

export type Json = Readonly<Record<string, unknown>>
/** Scenarios are old programs, so they compile against old declarations. */
export type Library = typeof OldPackage

export interface ApiResponse {
  readonly status: number
  readonly headers: Headers
  readonly text: string
  readonly json: Json
}

/** @param request - a method and a path, such as `GET /api/posts`. */
type Client = (
  request: string,
  body?: Json | FormData,
  headers?: Readonly<Record<string, string>>,
) => Promise<ApiResponse>

export interface Context {
  /** Sends an admin token. */
  readonly api: Client
  readonly anonymous: Client
  readonly cli: (args: string, input?: string) => Promise<{ code: unknown; stdout: string }>
  /** Writes a file in the CLI's working directory. */
  readonly writeFile: (path: string, text: string) => void
  readonly library: Library
  readonly riakNode: string
  /** Adds a value to the record. Observe what programs depend on, not the wording of messages. */
  readonly observe: (step: string, value: unknown) => void
}

/** Scenarios by title. They share one server, so each uses its own slugs, tags and names. */
export type Scenarios = Readonly<Record<string, (context: Context) => Promise<void>>>

export interface Runner {
  /** @returns the observed values by step. */
  run(scenario: Scenarios[string]): Promise<Json>
  stop(): Promise<void>
}

export function pick(value: unknown, ...names: readonly string[]): Json {
  return Object.fromEntries(
    names.map((name) => [name, (value as Json | undefined)?.[name] ?? null]),
  )
}

export function pluck(list: unknown, name: string): readonly unknown[] | null {
  return Array.isArray(list) ? list.map((item: Json) => item[name]) : null
}

/** The HTTP status, with the error code or else the named fields. */
export function summarise({ status, json }: ApiResponse, ...names: readonly string[]): Json {
  return { http: status, ...pick(json, ...(status >= 400 ? ['code'] : names)) }
}

/** Creates a post. `base` is the header for a save that is based on its first revision. */
export async function createPost(api: Client, fields: Json) {
  const response = await api('POST /api/posts', { body: 'Text.', status: 'published', ...fields })
  if (response.status !== 201) throw new Error(`POST /api/posts: ${response.text}`)
  const base = { 'if-match': response.headers.get('etag') ?? '' }
  return { ...response, base, path: `/api/posts/${String(response.json['id'])}` }
}

export const latest = { 'if-match': '*' }

/** Replaces generated ids and the current time, which differ in every run. */
function normalise(value: unknown): unknown {
  const text = JSON.stringify(value ?? null)
    .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) =>
      Math.abs(Date.parse(time) - Date.now()) < 3_600_000 ? 'NOW' : time,
    )
    .replaceAll(/"(id|postId|revision)":"[^"]+"/g, '"$1":"ID"')
  return JSON.parse(text)
}

function createClient(url: string, defaults: Readonly<Record<string, string>>): Client {
  return async (request, body, extraHeaders) => {
    const [method = '', path = ''] = request.split(' ')
    const isJson = body !== undefined && !(body instanceof FormData)
    const response = await fetch(url + path, {
      method,
      redirect: 'manual',
      headers: {
        ...defaults,
        ...(isJson && { 'content-type': 'application/json' }),
        ...extraHeaders,
      },
      body: isJson ? JSON.stringify(body) : (body ?? null),
    })
    const { status, headers } = response
    const text = await response.text()
    const hasJson = text !== '' && headers.get('content-type')?.includes('json')
    return { status, headers, text, json: hasJson ? (JSON.parse(text) as Json) : {} }
  }
}

/** @param root - a built checkout. @param library - its main entry point. */
export async function startRunner(root: string, library: unknown): Promise<Runner> {
  const folder = freshFolder('scenarios')
  const options = { script: join(root, 'bin/ringpost.js'), cwd: folder.path }
  const server = await serve({ RINGPOST_URL: 'https://blog.example', TRUST_PROXY: '1' }, options)
  const cli: Context['cli'] = async (args, input = '') => {
    const { code, stdout } = await runToEnd(args.split(' '), server.env, { ...options, input })
    return { code, stdout: stdout.trimEnd() }
  }
  const token = (await cli('token create --name script --scope admin')).stdout.split('\n').at(-1)
  let visitors = 0
  return {
    async run(scenario) {
      const observed: Record<string, unknown> = {}
      await scenario({
        api: createClient(server.url, { authorization: `Bearer ${token}` }),
        // Each scenario gets its own rate limit.
        anonymous: createClient(server.url, { 'x-forwarded-for': `192.0.2.${++visitors}` }),
        cli,
        writeFile(path, text) {
          mkdirSync(dirname(join(folder.path, path)), { recursive: true })
          writeFileSync(join(folder.path, path), text)
        },
        library: library as Library,
        riakNode: `127.0.0.1:${server.pbPort}`,
        observe(step, value) {
          if (step in observed) throw new Error(`The step "${step}" is observed twice`)
          observed[step] = normalise(value)
        },
      })
      return observed
    },
    async stop() {
      await server.kill()
      folder.remove()
    },
  }
}
