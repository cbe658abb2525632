/**
 * Pure functions that strip personal data from exported comments and fill it back in on restore.
 *
 * Restoring an export without email addresses does not delete the stored ones. A comment's text hash covers the email
 * address, so hashes are updated with it to keep moderation decisions valid.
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
 * Removes the IP address and user agent, unless the comment awaits moderation or an Akismet report. Also removes
 * notification requests, so that a restored blog sends no email.
 */
export function withoutVisitor(value: CommentValue): CommentValue {
  const isNeeded = effectiveStatus(value) === 'pending' || value.report?.state === 'due'
  return withoutMail(isNeeded ? value : visitorForgotten(value))
}

export function withoutAddresses(value: CommentValue): CommentValue {
  return withoutMail(visitorForgotten(withEmail(value, '')))
}

/** Fills in omitted personal data from the stored comment. */
export function withKnownAddresses(copy: CommentValue, known: CommentValue): CommentValue {
  const isBare = copy.text.email === '' && known.text.email !== ''
  const isSameText = textHash(withoutEmail(copy.text)) === textHash(withoutEmail(known.text))
  const full = isBare && isSameText ? withEmail(copy, known.text.email) : copy
  const isForgotten = full.check?.visitor === null && known.check?.clock === full.check.clock
  if (full.check === undefined || known.check === undefined || !isForgotten) return full
  return { ...full, check: { ...full.check, visitor: known.check.visitor } }
}

/** Replaces the email address and updates the text hashes. */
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

/** Encodes quarantined bytes as JSON. @param key - computed if undefined. */
export function quarantineCopy(key: string | undefined, value: QuarantineValue): Copy {
  const { bytes, ...header } = value
  const base64 = Buffer.from(bytes).toString('base64')
  return {
    type: 'quarantine',
    key: key ?? quarantineKey(value),
    json: canonicalJson({ ...header, base64 }),
  }
}

/** @returns undefined for an invalid record. */
export function readQuarantineCopy(copy: Copy, nowMs: number): QuarantineValue | undefined {
  const parsed = quarantineCopySchema.safeParse(JSON.parse(copy.json))
  if (!parsed.success) return undefined
  const { base64, ...header } = parsed.data
  const bytes = Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0))
  return { ...header, copiedAtMs: header.copiedAtMs === 0 ? nowMs : header.copiedAtMs, bytes }
}

/** @returns the total number of spam comments, or undefined for an invalid record. */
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
  /** 0 if the export found the corrupt value before it was quarantined. */
  copiedAtMs: timeMsSchema,
  base64: z.base64(),
})
const counterCopySchema = z.looseObject({ total: z.int().min(0).max(limits.spamBeforeMax) })
