/** Records what users get from a blog, in a form that can be compared between two clusters. */

import type { TestServer } from '../../support/start-cluster.ts'

/** Values that depend on random numbers or on the exact time. */
const variableParts: readonly (readonly [RegExp, string])[] = [
  [/http:\/\/127\.0\.0\.1:\d+/g, ''],
  [/\b(key|done|cursor|token|ticket)=[^\s&"#]+/g, '$1=…'],
  [/"next":"[^"]+"/g, '"next":"…"'],
  [/\b[0-7][0-9A-HJKMNP-TV-Z]{25}\b/g, 'ID'],
  [/urn:uuid:[\da-f-]+/g, 'ID'],
  [/\b[0-9a-z]{26,}\b/g, 'HASH'],
  [/\d{1,2}:\d\d(?::\d\d(?:\.\d+)?)?(?:\s[AP]M)?/g, 'TIME'],
  [/just now|\d+ (?:second|minute)s? ago/g, 'TIME'],
]
const shownLinesMax = 4
const shownLabelsMax = 12

/** Splits HTML and XML into their text nodes, and JSON into its members. */
function normalise(text: string): readonly string[] {
  return variableParts
    .reduce((result, [pattern, placeholder]) => result.replace(pattern, placeholder), text)
    .split(/<(?:script|style)\b.*?<\/(?:script|style)>|<[^>]*>|\n|,(?=["{])/s)
    .map((line) => line.trim())
    .filter((line) => line !== '' && line !== '·')
}

function subtract(lines: readonly string[], others: readonly string[]): readonly string[] {
  const rest = [...lines]
  for (const line of others) if (rest.includes(line)) rest.splice(rest.indexOf(line), 1)
  return rest
}

export class Transcript {
  /** Prefixes the labels of the following entries. */
  section = ''
  /** What is wrong even without a comparison, such as an unexpected status. */
  readonly failures: string[] = []
  readonly #entries = new Map<string, readonly string[]>()

  /** @param isUnordered - ignores the order of all lines but the first. */
  record(label: string, text: string, isUnordered = false): void {
    const name = `${this.section}: ${normalise(label).join(' ')}`
    let key = name
    for (let count = 2; this.#entries.has(key); count++) key = `${name} (${count})`
    const [first = '', ...rest] = normalise(text)
    this.#entries.set(key, [first, ...(isUnordered ? rest.sort() : rest)])
  }

  fail(message: string): void {
    this.failures.push(`${this.section}: ${message}`)
  }

  /** Describes each distinct difference once, below the entries that have it. Missing lines start with `-`. */
  listDifferences(expected: Transcript): readonly string[] {
    const labelsByDifference = new Map<string, string[]>()
    for (const label of new Set([...expected.#entries.keys(), ...this.#entries.keys()])) {
      const [wanted, actual] = [expected.#entries.get(label), this.#entries.get(label)]
      if (wanted?.join('\n') === actual?.join('\n')) continue
      const difference = actual ? formatDifference(wanted ?? [], actual) : '  did not happen'
      labelsByDifference.set(difference, [...(labelsByDifference.get(difference) ?? []), label])
    }
    return [...labelsByDifference].map(([difference, labels]) => {
      const { length } = labels.splice(shownLabelsMax)
      return [...labels, ...(length > 0 ? [`and ${length} more`] : []), difference].join('\n')
    })
  }
}

function formatDifference(expected: readonly string[], actual: readonly string[]): string {
  // If the status differs, so does the entire body.
  const linesMax = expected[0] === actual[0] ? shownLinesMax : 1
  const format = (sign: string, lines: readonly string[]) =>
    lines.slice(0, linesMax).map((line) => `  ${sign} ${line.slice(0, 160)}`)
  const lines = [
    ...format('-', subtract(expected, actual)),
    ...format('+', subtract(actual, expected)),
  ]
  return lines.join('\n') || '  the order differs'
}

interface UserRequest {
  readonly method?: string
  readonly form?: URLSearchParams | Record<string, string>
  readonly json?: object
  readonly file?: string
  /** The expected status. By default, any below 400. */
  readonly status?: number
}

let requestCount = 0

/** A browser or API client. It stores cookies, follows redirects and records every response. */
export class User {
  readonly #name: string
  readonly #server: TestServer
  readonly #transcript: Transcript
  readonly #token: string | undefined
  readonly #cookies = new Map<string, string>()

  constructor(name: string, server: TestServer, transcript: Transcript, token?: string) {
    this.#name = `${name} on ${server.name}`
    this.#server = server
    this.#transcript = transcript
    this.#token = token
  }

  /** @returns the body of the last response. */
  async request(path: string, request: UserRequest = {}): Promise<string> {
    const { form, json, file, status } = request
    const body = form ? new URLSearchParams(form) : json ? JSON.stringify(json) : (file ?? null)
    const { method = body === null ? 'GET' : 'POST' } = request
    const headers = {
      'sec-fetch-site': 'same-origin',
      // Avoids the rate limits.
      'x-forwarded-for': `192.0.2.${++requestCount % 251}`,
      cookie: [...this.#cookies.values()].join('; '),
      ...(json && { 'content-type': 'application/json' }),
      ...(file && { 'content-type': 'application/octet-stream' }),
      ...(this.#token && { authorization: `Bearer ${this.#token}` }),
    }
    const response = await this.#server.fetch(path, { method, headers, body })
    for (const cookie of response.headers.getSetCookie())
      this.#cookies.set(cookie.replace(/=.*/, ''), cookie.replace(/;.*/, ''))

    const label = `${this.#name}, ${method} ${path}`
    const [location, text] = [response.headers.get('location') ?? '', await response.text()]
    // These lists are sorted by the time of the last save, and a bulk action saves its posts concurrently.
    const isUnordered = /^\/admin(?:\/posts)?(?:\?|$)/.test(path)
    this.#transcript.record(label, `${response.status} ${location}\n${text}`, isUnordered)
    if (status === undefined ? response.status >= 400 : response.status !== status)
      this.#transcript.fail(`${label} → ${response.status}`)
    if (response.ok || location === '') return text
    const { pathname, search } = new URL(location, this.#server.url + path)
    return this.request(pathname + search)
  }
}
