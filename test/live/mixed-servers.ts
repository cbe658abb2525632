/** Two server processes on one store, which start on the previous release and are upgraded one at a time. */

import { join } from 'node:path'
import { expect } from 'vitest'

import { unescapeHtml } from '../../src/common/encoding/text.ts'
import { SyncClient } from '../../src/common/collaboration/client.ts'
import type { SyncResponse, SyncState } from '../../src/common/collaboration/protocol.ts'
import { FormBrowser } from '../support/form-browser.ts'
import { ringpost, runToEnd, serve, type RunningServer } from '../support/program.ts'
import { sentForm } from '../support/sent-form.ts'

type Release = 'old' | 'new'
type Env = Readonly<Record<string, string>>

export const password = 'ferns under a quiet granite bridge'

export interface Post {
  readonly id: string
  readonly slug: string
  readonly body: string
  readonly revision: string
}

export class Server {
  token = ''
  readonly #env: Env
  readonly #scripts: Readonly<Record<Release, string>>
  #release: Release = 'old'
  #process: RunningServer | undefined

  /** @param oldFolder - a built checkout of the previous release. */
  constructor(oldFolder: string, env: Env) {
    this.#env = env
    this.#scripts = { old: join(oldFolder, 'bin/ringpost.js'), new: ringpost }
  }

  get url(): string {
    return this.#process?.url ?? ''
  }

  async start(release: Release): Promise<void> {
    await this.stop()
    this.#release = release
    this.#process = await serve(this.#env, { script: this.#scripts[release] })
  }

  async stop(): Promise<void> {
    await this.#process?.kill('SIGTERM')
    expect.soft(this.#process?.output() ?? '').not.toContain('cannot be read')
  }

  /** Runs the CLI of this server's release, with `password` as its input. @returns the last line of output. */
  async command(...args: readonly string[]): Promise<string> {
    const options = { script: this.#scripts[this.#release], input: `${password}\n` }
    const { code, output, stdout } = await runToEnd(args, this.#env, options)
    expect(code, output).toBe(0)
    return stdout.trimEnd().split('\n').at(-1) ?? ''
  }

  /** @param request - such as `GET /posts`. It must succeed. */
  async api<T = Post>(request: string, body?: object, revision?: string): Promise<T> {
    const [method = '', path = ''] = request.split(' ')
    const isUpload = body instanceof FormData
    const response = await fetch(`${this.url}/api${path}`, {
      method,
      headers: {
        authorization: `Bearer ${this.token}`,
        'if-match': revision === undefined ? '*' : `"${revision}"`,
        ...(!isUpload && { 'content-type': 'application/json' }),
      },
      body: isUpload ? body : JSON.stringify(body),
    })
    const text = await response.text()
    expect(response.ok, `${request}: ${response.status} ${text}`).toBe(true)
    return JSON.parse(text || 'null') as T
  }

  publish(title: string, fields: object = {}): Promise<Post> {
    return this.api('POST /posts', { title, body: 'Text.', status: 'published', ...fields })
  }

  async page(path: string, browser = new FormBrowser(this.url)): Promise<string> {
    const response = await browser.at(this.url).get(path)
    expect(response.status, path).toBe(200)
    return response.text()
  }

  async status(path: string): Promise<number> {
    return (await fetch(this.url + path)).status
  }

  /** @returns undefined if the sign-in is rejected. */
  async signIn(name: string): Promise<FormBrowser | undefined> {
    const browser = new FormBrowser(this.url)
    const { status } = await browser.post('/admin/login', { name, password })
    return status === 303 ? browser : undefined
  }

  /** The editor's form, as its Save button submits it. */
  async readEditor(browser: FormBrowser, path: string): Promise<URLSearchParams> {
    return sentForm(await this.page(path, browser), 'id="writing"', { button: ['do', 'keep'] })
  }

  /** Opens the editor, and types at the start of the working copy. */
  async type(browser: FormBrowser, { id }: Post, text: string): Promise<void> {
    const path = `/admin/posts/${id}`
    const [, state = ''] = /data-sync="([^"]*)"/.exec(await this.page(path, browser)) ?? []
    const client = new SyncClient({
      state: JSON.parse(unescapeHtml(state)) as SyncState,
      window: '0123456789abcdef',
      send: async (request) => {
        const response = await browser
          .at(this.url)
          .post(`${path}/sync`, { sync: JSON.stringify(request) })
        return (await response.json()) as SyncResponse
      },
    })
    client.body.insert(0, text)
    await client.sync()
    expect(client.isPending).toBe(false)
  }
}
