/**
 * Pure functions that strip personal data from exported comments and fill it back in on restore.
 *
 * Restoring an export without email addresses does not delete the stored ones. A comment's text hash covers the email
 * address, so hashes are updated with it to keep moderation decisions valid.
 */

import { z } from 'zod'

import { timeMsSchema } from '../../../buckets/bucket.ts'
import { canonicalJson } from '../../../buckets/canonical-json.ts'
import {
  withoutNotificationState,
  effectiveStatus,
  textHash,
} from '../../../buckets/comments/bucket.ts'
import { mapTextHashes } from '../../../buckets/comments/decisions.ts'
import type { CommentText, CommentValue } from '../../../buckets/comments/schema.ts'
import { quarantineKey, type QuarantineValue } from '../../../buckets/quarantine/bucket.ts'
import { InvalidInputError } from '../../common/errors.ts'
import { limits } from '../../common/limits.ts'
import type { ExportRecord } from '../blog/backup-operations.ts'

/**
 * Removes the IP address and user agent, unless the comment awaits moderation or an Akismet report. Also removes
 * notification requests, so that a restored blog sends no email.
 */
export function withoutVisitor(value: CommentValue): CommentValue {
  const isNeeded = effectiveStatus(value) === 'pending' || value.report?.state === 'due'
  return withoutNotificationState(isNeeded ? value : clearVisitor(value))
}

export function withoutAddresses(value: CommentValue): CommentValue {
  return withoutNotificationState(clearVisitor(withEmail(value, '')))
}

/** Fills in omitted personal data from the stored comment. */
export function withKnownAddresses(exported: CommentValue, stored: CommentValue): CommentValue {
  const lacksEmail = exported.text.email === '' && stored.text.email !== ''
  const isSameText = textHash(withoutEmail(exported.text)) === textHash(withoutEmail(stored.text))
  const full = lacksEmail && isSameText ? withEmail(exported, stored.text.email) : exported
  const lacksVisitor = full.check?.visitor === null && stored.check?.clock === full.check.clock
  if (full.check === undefined || stored.check === undefined || !lacksVisitor) return full
  return { ...full, check: { ...full.check, visitor: stored.check.visitor } }
}

/** Replaces the email address and updates the text hashes. */
function withEmail(value: CommentValue, email: string): CommentValue {
  const { text, check, report } = value
  const next = { ...text, email }
  const before = textHash(text)
  const after = textHash(next)
  const updateHash = (hash: string): string => (hash === before ? after : hash)
  return {
    ...value,
    text: next,
    ...mapTextHashes(value, updateHash),
    ...(check === undefined ? {} : { check: { ...check, of: updateHash(check.of) } }),
    ...(report === undefined ? {} : { report: { ...report, of: updateHash(report.of) } }),
  }
}

function withoutEmail(text: CommentText): CommentText {
  return { ...text, email: '' }
}

function clearVisitor(value: CommentValue): CommentValue {
  const { check } = value
  return check === undefined ? value : { ...value, check: { ...check, visitor: null } }
}

/**
 * Encodes quarantined bytes as JSON.
 * @param key - computed if undefined.
 */
export function toQuarantineRecord(key: string | undefined, value: QuarantineValue): ExportRecord {
  const { bytes, ...header } = value
  const base64 = Buffer.from(bytes).toString('base64')
  return {
    type: 'quarantine',
    key: key ?? quarantineKey(value),
    json: canonicalJson({ ...header, base64 }),
  }
}

/** @returns undefined for an invalid record. */
export function parseQuarantineRecord(
  exported: ExportRecord,
  nowMs: number,
): QuarantineValue | undefined {
  const parsed = quarantineRecordSchema.safeParse(JSON.parse(exported.json))
  if (!parsed.success) return undefined
  const { base64, ...header } = parsed.data
  const bytes = Uint8Array.from(atob(base64), (char) => char.charCodeAt(0))
  return { ...header, copiedAtMs: header.copiedAtMs === 0 ? nowMs : header.copiedAtMs, bytes }
}

/** @returns the value of the spam counter, or undefined for an invalid record. */
export function parseCounterRecord(exported: ExportRecord): number | undefined {
  const parsed = counterRecordSchema.safeParse(JSON.parse(exported.json))
  return parsed.success ? parsed.data.counted : undefined
}

export function invalidRecord(record: ExportRecord, message: string): InvalidInputError {
  return new InvalidInputError([{ field: `${record.type}/${record.key}`, message }])
}

const quarantineRecordSchema = z.looseObject({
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
const counterRecordSchema = z.looseObject({ counted: z.int().min(0).max(limits.spamBeforeMax) })
