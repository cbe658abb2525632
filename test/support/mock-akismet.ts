/**
 * A mock Akismet HTTP server with fault injection. It records requests and counts open connections.
 *
 * Response bodies (`true`, `false`, `invalid`, `valid`, "Thanks for making the web a better place.") and headers such
 * as `X-akismet-pro-tip` follow the documented API.
 */

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo, Socket } from 'node:net'

export type Behaviour =
  | 'well'
  /** Accepts the request and never responds. */
  | 'hangs'
  /** Starts a response and never finishes it. */
  | 'half'
  /** Resets the connection. */
  | 'resets'
  /** Sends fewer bytes than its `Content-Length`. */
  | 'truncates'
  | 'fails'
  | 'too many'
  | 'redirects'
  /** Responds with 200 and a captive portal page. */
  | 'portal'
  /** Responds with 200 and an endless body. */
  | 'floods'
  | 'empty'

export interface AkismetCall {
  /** `comment-check`, `submit-spam`, … */
  readonly name: string
  readonly fields: Readonly<Record<string, string>>
  readonly userAgent: string
}

export interface MockAkismet {
  /** For AKISMET_URL. */
  readonly url: string
  readonly port: number
  /** All requests received, in order. */
  readonly calls: readonly AkismetCall[]
  behave(as: Behaviour): void
  /** Sets a fixed response for all calls. Pass undefined to restore the default behaviour. */
  respondWith(
    response:
      | { readonly body: string; readonly headers?: Readonly<Record<string, string>> }
      | undefined,
  ): void
  /** Sends the responses held back by `hangs`. */
  release(): void
  /** The number of open connections. */
  connections(): number
  callsOf(name: string): readonly AkismetCall[]
  close(): Promise<void>
}

export const rightKey = 'c0ffee123456'
/** Test values that Akismet documents as always being spam. */
export const spamAuthor = 'viagra-test-123'
export const spamMail = 'akismet-guaranteed-spam@example.com'
export const discardWord = 'discard-me-test'

/** @param port - 0 picks a free port. Pass the previous port to simulate a restart. */
export async function startAkismet(port = 0): Promise<MockAkismet> {
  const calls: AkismetCall[] = []
  const sockets = new Set<Socket>()
  const held = new Set<() => void>()
  let behaviour: Behaviour = 'well'
  let fixedResponse: Parameters<MockAkismet['respondWith']>[0]

  const answer = (call: AkismetCall, response: ServerResponse): void => {
    const { body, headers } = fixedResponse ?? buildResponse(call)
    response.writeHead(200, { 'content-type': 'text/plain; charset=utf-8', ...headers }).end(body)
  }

  const server = createServer((request, response) => {
    void readForm(request).then((fields) => {
      const path = (request.url ?? '').split('/')
      const name = path.at(-1) ?? ''
      const call = { name, fields, userAgent: request.headers['user-agent'] ?? '' }
      calls.push(call)
      if (behaviour === 'well') answer(call, response)
      else injectFault(behaviour, { call, response, answer, held })
    })
  })
  server.on('connection', (socket) => {
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket))
  })
  await new Promise<void>((listening) => server.listen(port, '127.0.0.1', listening))
  const bound = (server.address() as AddressInfo).port
  return {
    url: `http://127.0.0.1:${bound}`,
    port: bound,
    calls,
    behave(as) {
      behaviour = as
    },
    respondWith(response) {
      fixedResponse = response
    },
    release() {
      for (const go of held) go()
      held.clear()
    },
    connections: () => sockets.size,
    callsOf: (name) => calls.filter((call) => call.name === name),
    close: () =>
      new Promise((closed) => {
        server.close(() => closed())
        for (const socket of sockets) socket.destroy()
      }),
  }
}

function buildResponse({ name, fields }: AkismetCall): {
  readonly body: string
  readonly headers: Readonly<Record<string, string>>
} {
  if (name === 'verify-key') {
    return { body: fields['key'] === rightKey ? 'valid' : 'invalid', headers: {} }
  }
  if (fields['api_key'] !== rightKey) {
    const help = 'We were unable to parse your blog URI'
    return { body: 'invalid', headers: { 'x-akismet-debug-help': help } }
  }
  if (fields['blog'] === undefined || fields['user_ip'] === undefined) {
    return { body: 'Missing required field: user_ip.', headers: {} }
  }
  if (name === 'submit-spam' || name === 'submit-ham') {
    return { body: 'Thanks for making the web a better place.', headers: {} }
  }
  const isDiscard = fields['comment_content']?.includes(discardWord) === true
  const isSpam =
    isDiscard ||
    fields['comment_author'] === spamAuthor ||
    fields['comment_author_email'] === spamMail
  return {
    body: String(isSpam),
    headers: isDiscard ? { 'x-akismet-pro-tip': 'discard' } : {},
  }
}

interface FaultContext {
  readonly call: AkismetCall
  readonly response: ServerResponse
  readonly answer: (call: AkismetCall, response: ServerResponse) => void
  readonly held: Set<() => void>
}

function injectFault(how: Exclude<Behaviour, 'well'>, at: FaultContext): void {
  const { call, response, answer, held } = at
  switch (how) {
    case 'hangs':
      held.add(() => answer(call, response))
      return
    case 'half':
      response.writeHead(200, { 'content-length': '5' }).write('fa')
      return
    case 'resets':
      response.socket?.resetAndDestroy()
      return
    case 'truncates':
      response.writeHead(200, { 'content-length': '5' })
      response.write('fa', () => response.socket?.end())
      return
    case 'fails':
      response.writeHead(500, { 'content-type': 'text/html' }).end('<h1>Oops</h1>')
      return
    case 'too many':
      response.writeHead(429, { 'retry-after': '60' }).end('slow down')
      return
    case 'redirects':
      response.writeHead(307, { location: '/elsewhere/1.1/comment-check' }).end()
      return
    case 'portal':
      response.writeHead(200, { 'content-type': 'text/html' }).end('<p>Please sign in</p>')
      return
    case 'floods':
      flood(response)
      return
    case 'empty':
      response.writeHead(200).end()
  }
}

/** Writes until the client disconnects. */
function flood(response: ServerResponse): void {
  const more = (): void => {
    while (!response.destroyed && response.write('true'.repeat(4_096)));
  }
  response.writeHead(200, { 'content-type': 'text/plain' }).on('drain', more)
  more()
}

async function readForm(request: IncomingMessage): Promise<Readonly<Record<string, string>>> {
  const chunks: Buffer[] = []
  for await (const chunk of request) chunks.push(chunk as Buffer)
  return Object.fromEntries(new URLSearchParams(Buffer.concat(chunks).toString('utf8')))
}
