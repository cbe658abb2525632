/**
 * Leaves personal data out of exported comments, and puts known data back when an export is merged.
 *
 * Pure. An export without mail addresses does not delete those in the store. The hash of a comment's text
 * includes the mail address, so hashes are changed along with it: decisions about the text stay valid.
 */

import { z } from 'zod'

import { timeMsSchema } from '../../../buckets/bucket.ts'
import { canonicalJson } from '../../../buckets/canonical-json.ts'
import { withoutMail, effectiveStatus, textHash } from '../../../buckets/comments/bucket.ts'
import { mapTextHashes } from '../../../buckets/comments/decisions.ts'
import type { CommentText, CommentValue } from '../../../buckets/comments/schema.ts'
import { quarantineKey, type QuarantineValue } from '../../../buckets/quarantine/bucket.ts'
import { limits } from '../../kernel/limits.ts'
import type { Copy } from '../blog/copy-verbs.ts'

/**
 * Removes IP address and browser, unless the comment waits for a moderator or its report to Akismet; and whether its
 * writer wants mail: a copy of the blog writes to nobody.
 */
export function withoutVisitor(value: CommentValue): CommentValue {
  const isNeeded = effectiveStatus(value) === 'pending' || value.report?.state === 'due'
  return withoutMail(isNeeded ? value : visitorForgotten(value))
}

export function withoutAddresses(value: CommentValue): CommentValue {
  return withoutMail(visitorForgotten(withEmail(value, '')))
}

/** Fills in what was left out of the copy and is known in this store. */
export function withKnownAddresses(copy: CommentValue, known: CommentValue): CommentValue {
  const isBare = copy.text.email === '' && known.text.email !== ''
  const isSameText = textHash(withoutEmail(copy.text)) === textHash(withoutEmail(known.text))
  const full = isBare && isSameText ? withEmail(copy, known.text.email) : copy
  const isForgotten = full.check?.visitor === null && known.check?.clock === full.check.clock
  if (full.check === undefined || known.check === undefined || !isForgotten) return full
  return { ...full, check: { ...full.check, visitor: known.check.visitor } }
}

/** Replaces the mail address, and the hashes of the text. */
function withEmail(value: CommentValue, email: string): CommentValue {
  const { text, check, report } = value
  const next = { ...text, email }
  const before = textHash(text)
  const after = textHash(next)
  const renamed = (hash: string): string => (hash === before ? after : hash)
  return {
    ...value,
    text: next,
    ...mapTextHashes(value, renamed),
    ...(check === undefined ? {} : { check: { ...check, of: renamed(check.of) } }),
    ...(report === undefined ? {} : { report: { ...report, of: renamed(report.of) } }),
  }
}

function withoutEmail(text: CommentText): CommentText {
  return { ...text, email: '' }
}

function visitorForgotten(value: CommentValue): CommentValue {
  const { check } = value
  return check === undefined ? value : { ...value, check: { ...check, visitor: null } }
}

/** Unreadable bytes as JSON. @param key - undefined: it is computed. */
export function quarantineCopy(key: string | undefined, value: QuarantineValue): Copy {
  const { bytes, ...header } = value
  const base64 = Buffer.from(bytes).toString('base64')
  return {
    type: 'quarantine',
    key: key ?? quarantineKey(value),
    json: canonicalJson({ ...header, base64 }),
  }
}

/** @returns undefined for anything else. */
export function readQuarantineCopy(copy: Copy, nowMs: number): QuarantineValue | undefined {
  const parsed = quarantineCopySchema.safeParse(JSON.parse(copy.json))
  if (!parsed.success) return undefined
  const { base64, ...header } = parsed.data
  const bytes = Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0))
  return { ...header, copiedAtMs: header.copiedAtMs === 0 ? nowMs : header.copiedAtMs, bytes }
}

/** The total number of spam comments. @returns undefined for anything else. */
export function readCounterCopy(copy: Copy): number | undefined {
  const parsed = counterCopySchema.safeParse(JSON.parse(copy.json))
  return parsed.success ? parsed.data.total : undefined
}

const quarantineCopySchema = z.looseObject({
  schema: z.literal(1),
  type: z.string(),
  bucket: z.string(),
  key: z.string(),
  contentType: z.string(),
  reason: z.string(),
  /** 0: it was not in quarantine before; the export found it. */
  copiedAtMs: timeMsSchema,
  base64: z.base64(),
})
const counterCopySchema = z.looseObject({ total: z.int().min(0).max(limits.spamBeforeMax) })
