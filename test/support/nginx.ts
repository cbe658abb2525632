/** Runs `cluster/nginx.conf` in the system's nginx. Only its ports and paths are replaced. */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http'
import { Agent, request } from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'

import { createAuthority } from './certificates.ts'
import { freePort, until } from './program.ts'

const binary = '/usr/sbin/nginx'
export const hasNginx: boolean = existsSync(binary)

export interface ProxyResponse {
  readonly status: number | undefined
  readonly headers: IncomingHttpHeaders
  readonly cache: string
  readonly body: string
}

export interface Nginx {
  readonly port: number
  readonly pageCache: string
  send(
    path: string,
    headers?: Readonly<Record<string, string>>,
    options?: {
      readonly method?: string
      readonly body?: string | Buffer
      readonly localAddress?: string
    },
  ): Promise<ProxyResponse>
  stop(): Promise<void>
}

/** @param upstreams - the URLs of two Ringpost servers. */
export async function startNginx(
  folder: string,
  upstreams: readonly [string, string],
): Promise<Nginx> {
  mkdirSync(folder)
  const authority = createAuthority(folder)
  const { cert, key } = authority.issue('blog.example')
  writeFileSync(join(folder, 'fullchain.pem'), cert)
  writeFileSync(join(folder, 'privkey.pem'), key)
  const port = await freePort()
  const recipe = readFileSync(new URL('../../cluster/nginx.conf', import.meta.url), 'utf8')
    .replace('127.0.0.1:3000;', `${new URL(upstreams[0]).host};`)
    .replace('127.0.0.1:3001;', `${new URL(upstreams[1]).host};`)
    .replace('listen 80', `listen 127.0.0.1:${await freePort()}`)
    .replace('listen 443', `listen 127.0.0.1:${port}`)
    .replaceAll(/\/var\/cache|\/etc\/letsencrypt\/live\/blog.example/g, folder)
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${name};`,
  )
  const main = 'daemon off; master_process off; pid nginx.pid; error_log stderr; events {}'
  writeFileSync(
    join(folder, 'nginx.conf'),
    `${main} http { access_log off; ${temporary.join(' ')}\n${recipe} }`,
  )
  const child = spawn(binary, ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'])
  const log = text(child.stderr)
  const exited = once(child, 'close')
  const agent = new Agent({
    keepAlive: true,
    ca: authority.ca,
    checkServerIdentity: () => undefined,
  })
  const nginx: Nginx = {
    port,
    pageCache: join(folder, 'ringpost-pages'),
    async send(path, headers, { body, ...options } = {}) {
      const target = {
        agent,
        host: '127.0.0.1',
        port,
        path,
        headers: { host: 'blog.example', ...headers },
      }
      const outgoing = request({
        ...target,
        method: body === undefined ? 'GET' : 'POST',
        ...options,
      })
      const [response] = (await once(outgoing.end(body), 'response')) as [IncomingMessage]
      const cache = String(response.headers['x-cache-status'] ?? '')
      return {
        status: response.statusCode,
        headers: response.headers,
        cache,
        body: await text(response),
      }
    },
    async stop() {
      agent.destroy()
      child.kill('SIGKILL')
      await exited
    },
  }
  await until('nginx responds', 30_000, () => nginx.send('/healthz')).catch(
    async (cause: unknown) => {
      await nginx.stop()
      throw new Error(`nginx did not start: ${await log}`, { cause })
    },
  )
  return nginx
}
