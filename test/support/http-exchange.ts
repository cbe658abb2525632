/** A low-level HTTP client that sends headers unchanged and preserves the case and order of response headers. */

import { request } from 'node:http'
import { request as secureRequest } from 'node:https'
import type { CapturedHttp } from './http-captures.ts'

export interface HttpTestRequest {
  readonly method?: string
  readonly target: string
  readonly headers?: readonly (readonly [name: string, value: string])[]
  readonly body?: string | Uint8Array
  /** Connects over TLS and trusts this CA certificate. */
  readonly ca?: string
}

export interface HttpTestResponse extends CapturedHttp {
  readonly bytes: Buffer
  /** Looks up a header case-insensitively. */
  readonly header: (name: string) => string | undefined
}

/** Sends one request on a new connection. */
export function exchange(port: number, options: HttpTestRequest): Promise<HttpTestResponse> {
  return new Promise((resolve, reject) => {
    const headers = (options.headers ?? []).flat()
    const hasHost = headers.some((name, at) => at % 2 === 0 && name.toLowerCase() === 'host')
    const body =
      typeof options.body === 'string' ? Buffer.from(options.body, 'latin1') : options.body
    const hasLength = headers.some((name) => /^(content-length|transfer-encoding)$/i.test(name))
    const outgoing = (options.ca === undefined ? request : secureRequest)({
      ...(options.ca !== undefined && { ca: options.ca }),
      host: '127.0.0.1',
      port,
      agent: false,
      method: options.method ?? 'GET',
      path: options.target,
      headers: [
        ...(hasHost ? [] : ['Host', `127.0.0.1:${port}`]),
        ...headers,
        ...(body === undefined || hasLength ? [] : ['Content-Length', String(body.length)]),
      ],
    })
    outgoing.on('error', reject)
    outgoing.on('response', (incoming) => {
      const chunks: Buffer[] = []
      incoming.on('error', reject)
      incoming.on('data', (chunk: Buffer) => chunks.push(chunk))
      incoming.on('end', () => {
        const bytes = Buffer.concat(chunks)
        const raw = incoming.rawHeaders
        const fields = raw.flatMap((name, at): (readonly [string, string])[] =>
          at % 2 === 0 ? [[name, raw[at + 1] ?? '']] : [],
        )
        resolve({
          status: incoming.statusCode ?? 0,
          reason: incoming.statusMessage ?? '',
          headers: fields,
          body: bytes.toString('latin1'),
          bytes,
          header: (name) => fields.find(([each]) => each.toLowerCase() === name.toLowerCase())?.[1],
        })
      })
    })
    outgoing.end(body)
  })
}
