/** Parameters that several endpoints take: paging, quorums of Riak, `Idempotency-Key`. */

import { z } from 'zod'

import type { ReadTuning, WriteTuning } from '../../store/blog/blog.ts'
import { WebError } from '../request/problem.ts'
import { limits } from '../../kernel/limits.ts'

/** Entries on a page of the API, unless the request says otherwise. */
const apiLimitDefault = 20

type Quorum = NonNullable<ReadTuning['r']>

export interface Paging {
  readonly limit: number
  readonly cursor?: string
}

const cursorCharsMax = 2_048

/** @param isCut - a number above `max` counts as `max`, and is not refused. */
export function wholeNumber(
  name: string,
  max: number,
  isCut: boolean = false,
): z.ZodType<number, string> {
  const error = `${name} is a number from 1 to ${max}.`
  const positive = z.int().min(1)
  const bounds = isCut ? positive.overwrite((n) => Math.min(n, max)) : positive.max(max, { error })
  const digits = z.string().regex(/^[1-9]\d{0,8}$/, { error })
  return digits.transform(Number).pipe(bounds)
}

/** `?find=`, cut to what a search field takes. */
export function findWords(description: string): z.ZodExactOptional<z.ZodString> {
  const cut = (words: string): string => words.slice(0, limits.queueFindCharsMax)
  return z.string().overwrite(cut).describe(description).exactOptional()
}

/** `?limit=` (cut to `max`) and `?cursor=`. */
export function paging(max: number): {
  readonly limit: z.ZodType<number>
  readonly cursor: z.ZodExactOptional<z.ZodString>
} {
  return {
    limit: wholeNumber('limit', max, true)
      .default(apiLimitDefault)
      .describe(`How many, at most ${max}.`),
    cursor: z
      .string()
      .min(1, { error: 'cursor is the next of the page before.' })
      .max(cursorCharsMax, { error: 'cursor is the next of the page before.' })
      .describe('The `next` of the page before.')
      .exactOptional(),
  }
}

type QuorumParameter = z.ZodExactOptional<z.ZodString>

function quorum(name: string, what: string): QuorumParameter {
  return z
    .string()
    .regex(/^(?:one|quorum|all|default|[1-9]\d{0,2})$/, {
      error: `${name} is one, quorum, all or a number of replicas.`,
    })
    .describe(`${what}: \`one\`, \`quorum\`, \`all\` or a number. Fewer is an error.`)
    .exactOptional()
}

export const reading: { readonly r: QuorumParameter } = {
  r: quorum('r', 'How many replicas must answer'),
}

export const writing: { readonly w: QuorumParameter; readonly dw: QuorumParameter } = {
  w: quorum('w', 'How many replicas must have it'),
  dw: quorum('dw', 'How many must have it on disk'),
}

export function readTuning({ r }: { readonly r?: string | undefined }): ReadTuning {
  return r === undefined ? {} : { r: toQuorum(r) }
}

export function writeTuning(asked: { readonly w?: string; readonly dw?: string }): WriteTuning {
  const { w, dw } = asked
  return {
    ...(w === undefined ? {} : { w: toQuorum(w) }),
    ...(dw === undefined ? {} : { dw: toQuorum(dw) }),
  }
}

function toQuorum(text: string): Quorum {
  return /^\d/.test(text) ? Number(text) : (text as Quorum)
}

export const idempotencyKeyCharsMax = 255

/** `Idempotency-Key`, with or without the quotes that the draft standard asks for. */
export function idempotencyKey(headers: Headers): { readonly idempotencyKey?: string } {
  const value = headers.get('idempotency-key')?.trim()
  if (value === undefined) return {}
  const key = /^"(.*)"$/.exec(value)?.[1] ?? value
  if (key === '' || key.length > idempotencyKeyCharsMax) {
    throw new WebError(
      'BLOG_BAD_PARAMETER',
      `Idempotency-Key holds 1 to ${idempotencyKeyCharsMax} characters.`,
    )
  }
  return { idempotencyKey: key }
}
