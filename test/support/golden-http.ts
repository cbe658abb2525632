/**
 * Compares the embedded node's HTTP responses with captures from real Riak: status, reason, header case and order, and
 * body bytes. Vector clocks, ETags, generated keys, boundaries and dates vary between runs, so only their format is
 * compared.
 */

import { gunzipSync } from 'node:zlib'
import { expect } from 'vitest'
import { normaliseResponses } from './normalise-responses.ts'
import type { CapturedHttp, HttpExchange } from './http-captures.ts'
import type { HttpTestResponse } from './http-exchange.ts'

const date = /^[A-Z][a-z]{2}, \d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d GMT$/
/** A random 128-bit number in base 62, without padding. */
const tag = /^"[0-9A-Za-z]{15,22}"$/

/** The state of one sequential replay of captures. */
export class GoldenHttp {
  /** Maps captured vector clocks and ETags to those of this run, for use in later requests. */
  readonly learned = new Map<string, string>()

  /** Returns the captured request with this run's vector clocks and ETags. */
  sendable(captured: HttpExchange): HttpExchange {
    const substitute = (text: string): string => {
      for (const [theirs, ours] of this.learned) {
        if (text.includes(theirs)) return text.replace(theirs, ours)
      }
      return text
    }
    const headers = captured.headers.map(([name, value]) => [name, substitute(value)] as const)
    return {
      ...captured,
      target: substitute(captured.target),
      headers,
      body: substitute(captured.body),
    }
  }

  /** @returns Riak's response, so that the caller can compare bodies. */
  compareHeads({ answer, method }: HttpExchange, ours: HttpTestResponse): CapturedHttp {
    expect(answer, 'the capture has a response').toBeDefined()
    const theirs = answer!
    expect(`${ours.status} ${ours.reason}`).toBe(`${theirs.status} ${theirs.reason}`)
    expect(ours.headers.map(([each]) => each)).toEqual(theirs.headers.map(([each]) => each))
    for (const [at, [header, value]] of theirs.headers.entries()) {
      this.#compareHeader(header, value, ours.headers[at]![1])
    }
    const isBodyless = method === 'HEAD' || ours.status === 204 || ours.status === 304
    const isStream = ours.header('Transfer-Encoding') !== undefined
    if (!isBodyless && !isStream)
      expect(ours.header('Content-Length')).toBe(String(ours.bytes.length))
    return theirs
  }

  #compareHeader(name: string, theirs: string, ours: string): void {
    switch (name) {
      case 'Server':
      case 'Content-Length':
        return
      case 'Date':
        expect(ours).toMatch(date)
        return
      case 'Last-Modified':
        expect(ours).toMatch(date)
        this.learned.set(theirs, ours)
        return
      case 'ETag':
        expect(ours).toMatch(tag)
        this.learned.set(theirs.slice(1, -1), ours.slice(1, -1))
        return
      case 'X-Riak-Vclock':
        expect(ours).toMatch(/^[A-Za-z0-9+/]+={0,2}$/)
        this.learned.set(theirs, ours)
        return
      default:
        expect(`${name}: ${maskVariableParts(ours)}`).toBe(`${name}: ${maskVariableParts(theirs)}`)
    }
  }

  compareBody(theirs: CapturedHttp, ours: HttpTestResponse): void {
    const isGzipped = ours.header('Content-Encoding') === 'gzip'
    const [theirText, ourText] = isGzipped
      ? [gunzipSync(Buffer.from(theirs.body, 'latin1')), gunzipSync(ours.bytes)].map(String)
      : [theirs.body, ours.body]
    const normalised = normaliseResponses(
      maskVariableParts(theirText!),
      maskVariableParts(ourText!),
    )
    expect(normalised.ours).toBe(normalised.theirs)
    this.#learnTags(theirText!, ourText!)
  }

  /** Both sides order siblings by value. */
  #learnTags(theirs: string, ours: string): void {
    const tags = (text: string) =>
      [...text.matchAll(/^Etag: (\S+)|"context":"([^"]+)"/gm)].map(
        ([, tag, context]) => tag ?? context!,
      )
    const ourTags = tags(ours)
    for (const [at, theirTag] of tags(theirs).entries()) this.learned.set(theirTag, ourTags[at]!)
  }
}

/** Masks generated keys, ETags, boundaries, dates and the details of JSON parse errors. */
function maskVariableParts(text: string): string {
  return text
    .replace(/(Couldn't decode JSON: ).*/, '$1WHY')
    .replace(/[A-Z][a-z]{2}, \d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d GMT/g, 'DATE')
    .replace(/"context":"[A-Za-z0-9+/]+={0,2}"/, '"context":"SEEN"')
    .replace(/^(X-Riak-Vclock: ).*(?=\r$)/gm, '$1CLOCK')
    .replace(/\b[0-9A-Za-z]{25,28}\b/g, 'MADE')
    .replace(/^(Etag: )?[0-9A-Za-z]{15,22}(?=\r?$)/gm, '$1TAG')
}

/** Compares the items of a plain, chunked or multipart list. Ignores one extra bucket on the captured node. */
export function compareItems(theirs: string, ours: string): void {
  const items = (text: string): readonly string[] =>
    maskVariableParts(text)
      .replace(/^--.*$/gm, '')
      .split(/[[\]]/)
      .filter((piece) => /^["{\d]/.test(piece) && !piece.startsWith('{"phase"'))
      .flatMap((piece) => piece.match(/"(?:\\.|[^"\\])*"(?::"[^"]*")?|\d+/g) ?? [])
      .filter(
        (item) => item !== '"__riak_client_test__"' && !/^"(keys|buckets|results)"$/.test(item),
      )
      .toSorted()
  expect(items(ours)).toEqual(items(theirs))
  expect(items(ours).length).toBeGreaterThan(0)
}
