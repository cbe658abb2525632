/**
 * Wraps `akismet-api` to add a timeout that closes the connection, access to the `pro-tip` header, and connection and
 * response size limits. Redirects are disabled because they could leak a commenter's address.
 *
 *     call ─▶ akismet-api ─▶ superagent.post ─▶ configured here ─▶ HTTP
 *                                                  │ response: status, text, headers
 *                                                  └ time limit: aborted
 *
 * The package makes its request synchronously within the call, and does not return it. So `superagent.post`
 * is replaced during that call, and restored right afterwards.
 *
 * The key is sent in the body, not in the host name, where DNS and TLS would show it.
 *
 * Invariants: a call ends within its time limit, and leaves no connection open. Results contain nothing that
 * was sent, in particular not the key.
 *
 * Source: akismet-api 6.0.0 lib/akismet.js; Akismet API, comment check.
 */

import { Agent as HttpAgent } from 'node:http'
import { Agent as HttpsAgent } from 'node:https'
import { createRequire } from 'node:module'

import { assert, systemCode } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { Clock } from '../../common/ports.ts'
import type { Submission } from './spam-check.ts'

/** The timeout for background calls. */
const akismetReportMs = 10_000
/** Valid responses are much shorter than this. */
const responseBytesMax = 16_384
/** A comment is held if Akismet gives no verdict within this time. */
export const akismetCheckMs = 3_000

export interface AkismetText {
  readonly kind: 'answered'
  readonly text: string
  /** The comment is certainly spam. */
  readonly isDiscard: boolean
  /** The account alert code, or an empty string. */
  readonly alert: string
  /** The error code, or an empty string. If it is set, the body is not a verdict. */
  readonly error: string
  /** Whether Akismet requested a later recheck. */
  readonly isUnfinished: boolean
}

/** `reason` is human-readable. */
export type AkismetResponse = AkismetText | { readonly kind: 'failed'; readonly reason: string }

export interface AkismetCalls {
  verifyKey(): Promise<AkismetResponse>
  checkSpam(submission: Submission): Promise<AkismetResponse>
  submit(kind: 'spam' | 'ham', submission: Submission): Promise<AkismetResponse>
  /** Aborts running calls and closes the connections. */
  stop(): void
}

interface AkismetCallsOptions {
  readonly key: string
  /** The URL of the blog's home page. */
  readonly blog: string
  /** Another endpoint (AKISMET_URL); default: Akismet's own. */
  readonly url?: string | undefined
  readonly clock: Clock
}

/** The documented parts of superagent that are used here. */
interface SuperRequest {
  redirects(max: number): unknown
  set(header: string, value: string): unknown
  buffer(enabled: boolean): unknown
  /** @param read - parses every response, regardless of content type. */
  parse(read: (received: RawResponse, done: (error: Error | null) => void) => void): unknown
  agent(agent: HttpAgent | HttpsAgent): unknown
  on(event: 'response', listener: (response: SuperResponse) => void): unknown
  abort(): unknown
}
interface RawResponse {
  text?: string
  setEncoding(encoding: 'utf8'): unknown
  on(event: 'data', listener: (text: string) => void): unknown
  on(event: 'end', listener: () => void): unknown
}
interface SuperResponse {
  readonly status: number
  readonly text?: string
  readonly headers: Readonly<Record<string, string | undefined>>
}
interface SuperAgent {
  post: (url: string) => SuperRequest
}

/** `AkismetClient`, with parts that its own types lack. */
interface Client {
  rootEndpoint: string
  endpoint: string
  requestOpts: Readonly<Record<string, string>>
  verifyKey(): PromiseLike<unknown>
  checkSpam(comment: object): PromiseLike<unknown>
  submitSpam(comment: object): PromiseLike<unknown>
  submitHam(comment: object): PromiseLike<unknown>
}

const defaultEndpoint = 'https://rest.akismet.com/1.1/'
const userAgent = 'Ringpost | Akismet-api/6.0.0'

export function openAkismetCalls({ key, blog, url, clock }: AkismetCallsOptions): AkismetCalls {
  // Load the package lazily, because it takes a quarter of the startup time.
  const require = createRequire(import.meta.url)
  const { AkismetClient } = require('akismet-api') as {
    AkismetClient: new (options: object) => Client
  }
  /** The same superagent instance that the package uses. */
  const superagent = createRequire(require.resolve('akismet-api'))('superagent') as SuperAgent
  const endpoint = resolveEndpoint(url)
  const pool = { keepAlive: true, maxSockets: limits.akismetCallsMax, maxFreeSockets: 2 }
  const agent = endpoint.startsWith('https:') ? new HttpsAgent(pool) : new HttpAgent(pool)
  const running = new Set<() => void>()

  const clientFor = (extraFields: Readonly<Record<string, string>>): Client => {
    const client = new AkismetClient({ key, blog, userAgent })
    client.rootEndpoint = endpoint
    client.endpoint = endpoint
    // These fields are sent with every call. The package would drop them from a comment.
    client.requestOpts = {
      ...client.requestOpts,
      blog_charset: 'UTF-8',
      api_key: key,
      ...extraFields,
    }
    return client
  }

  const run = (deadlineMs: number, call: () => PromiseLike<unknown>): Promise<AkismetResponse> =>
    new Promise((settle) => {
      let request: SuperRequest | undefined
      let received: SuperResponse | undefined
      const end = (result: AkismetResponse): void => {
        timer.cancel()
        running.delete(stop)
        settle(result)
      }
      const failWith = (reason: string) => (): void => {
        request?.abort()
        end({ kind: 'failed', reason })
      }
      const stop = failWith('the server stops')
      const seconds = Math.round(deadlineMs / 1_000)
      const timer = clock.after(deadlineMs, failWith(`Akismet did not answer within ${seconds} s`))
      running.add(stop)
      const configure = (created: SuperRequest): SuperRequest => {
        request = created
        created.redirects(0)
        created.agent(agent)
        created.set('Accept-Encoding', 'identity')
        created.buffer(true)
        created.parse((raw, done) =>
          readText(raw, done, failWith('Akismet’s answer makes no sense')),
        )
        created.on('response', (response) => {
          received = response
        })
        return created
      }
      // Ignore the package's result, which lacks the headers.
      const done = (error?: unknown): void => {
        end(
          received === undefined
            ? { kind: 'failed', reason: describeError(error) }
            : parseResponse(received),
        )
      }
      // `call` is synchronous, so no other request is affected.
      const { post } = superagent
      superagent.post = (address) => configure(post(address))
      try {
        call().then(() => done(), done)
      } finally {
        superagent.post = post
      }
      assert(request !== undefined, 'akismet-api sends by superagent.post, within the call')
    })

  return {
    verifyKey: () => run(akismetReportMs, () => clientFor({}).verifyKey()),

    checkSpam(submission) {
      const { isEdit, language = '' } = submission
      // Akismet expects ISO 639-1, so send `pt` for `pt-BR` and omit three-letter codes.
      const code = /^[a-z]{2}(?![a-z])/i.exec(language)?.[0].toLowerCase()
      const client = clientFor({
        ...(isEdit ? { recheck_reason: 'edit' } : {}),
        ...(code === undefined ? {} : { blog_lang: code }),
      })
      return run(akismetCheckMs, () => client.checkSpam(toAkismetFields(submission)))
    },

    submit(kind, submission) {
      const { said } = submission
      const client = clientFor(said === undefined ? {} : { comment_check_response: said })
      const comment = toAkismetFields(submission)
      return run(akismetReportMs, () =>
        kind === 'spam' ? client.submitSpam(comment) : client.submitHam(comment),
      )
    },

    stop() {
      for (const end of [...running]) end()
      agent.destroy()
    },
  }
}

/** @param url - with a path, it is used as it is; without, `/1.1` is added. */
function resolveEndpoint(url: string | undefined): string {
  if (url === undefined) return defaultEndpoint
  const { origin, pathname } = new URL(url)
  const folder = pathname.replace(/\/+$/, '')
  return `${origin}${folder === '' ? '/1.1' : folder}/`
}

/** Always reads the body as text. Superagent's parsers vary by content type. */
function readText(
  raw: RawResponse,
  done: (error: Error | null) => void,
  tooLong: () => void,
): void {
  let text = ''
  raw.setEncoding('utf8')
  raw.on('data', (piece) => {
    text += piece
    if (text.length > responseBytesMax) tooLong()
  })
  raw.on('end', () => {
    raw.text = text
    done(null)
  })
}

function parseResponse({ status, text, headers }: SuperResponse): AkismetResponse {
  if (status !== 200) return { kind: 'failed', reason: `Akismet answered with status ${status}` }
  const alert = headers['x-akismet-alert-code'] ?? ''
  const error = headers['x-akismet-error'] ?? ''
  return {
    kind: 'answered',
    text: (text ?? '').trim(),
    isDiscard: headers['x-akismet-pro-tip'] === 'discard',
    alert: /^\d{1,6}$/.test(alert) ? alert : '',
    error: /^[\w-]{0,40}$/.test(error) ? error : 'unnamed',
    isUnfinished: Number(headers['x-akismet-recheck-after']) > 0,
  }
}

/** Never returns the error itself: it contains the request with everything that was sent. */
function describeError(error: unknown): string {
  const code = systemCode(error) ?? ''
  const isCode = /^[A-Z_]{2,40}$/.test(code)
  return isCode ? `Akismet cannot be reached (${code})` : 'Akismet gave no answer that can be read'
}

function toAkismetFields(submission: Submission): Readonly<Record<string, string>> {
  const { author, email, url, body, createdAtMs, permalink, address, userAgent, referrer } =
    submission
  const fields = {
    user_ip: address,
    user_agent: userAgent,
    referrer,
    permalink,
    comment_type: 'comment',
    comment_author: author,
    comment_author_email: email,
    comment_author_url: url,
    comment_content: body,
    comment_date_gmt: new Date(createdAtMs).toISOString(),
  }
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== ''))
}
