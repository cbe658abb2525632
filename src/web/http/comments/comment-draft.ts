/** Parses, validates and previews a submitted comment form. */

import { InvalidInputError } from '../../../common/errors.ts'
import { oneLine } from '../../../common/encoding/text.ts'
import type { Clock } from '../../../common/ports.ts'
import type { CommentInput, CommentView } from '../../../store/blog/blog.ts'
import { checkCommentInput } from '../../../store/blog/input/comment-input.ts'
import { formatPlural, type Locale } from '../i18n/locale.ts'
import { fill } from '../i18n/messages.ts'
import { createSignature } from '../request/security.ts'
import { honeypotName, notifyRepliesField, type CommentDraft } from './comment-form.tsx'

export type Form = ReadonlyMap<string, string>

/** Browsers send CR LF at every line end. */
export function readCommentBody(form: Form): string {
  return (form.get('body') ?? '').replace(/\r\n?/g, '\n')
}

/** Other keys are ignored. A short one could be guessed. */
const keyPattern = /^[\w-]{16,128}$/

export function parseCommentDraft(form: Form): CommentDraft {
  const field = (name: string): string => oneLine(form.get(name) ?? '')
  return {
    author: field('author'),
    email: field('email'),
    url: field('url'),
    body: readCommentBody(form),
    parent: field('parent'),
    stamp: field('stamp'),
    ...(keyPattern.test(field('key')) && { key: field('key') }),
    wantsAnswers: form.has(notifyRepliesField),
  }
}

export function isHoneypotFilled(form: Form): boolean {
  return (form.get(honeypotName) ?? '') !== ''
}

export function toCommentInput(draft: CommentDraft): CommentInput {
  return {
    author: draft.author,
    body: draft.body,
    ...(draft.email === '' ? {} : { email: draft.email }),
    ...(draft.url === '' ? {} : { url: draft.url }),
    ...(draft.parent === '' ? {} : { parent: draft.parent }),
  }
}

/**
 * Combines the form's key with its content, so that different content is always a different comment. The HMAC prevents
 * API clients from sending the same key, and keeps the email address out of the public comment id.
 *
 * @throws InvalidInputError
 */
export function deriveIdempotencyKey(draft: CommentDraft, secret: string): string | undefined {
  if (draft.key === undefined) return undefined
  const { author, email, url, body, parent } = checkCommentInput(toCommentInput(draft))
  const text = JSON.stringify([draft.key, author, email.toLowerCase(), url, body, parent])
  return createSignature('comment key', text, secret)
}

/**
 * Validates with the store's rules.
 * @returns localised error messages by field.
 */
export function validateComment(input: CommentInput, locale: Locale): ReadonlyMap<string, string> {
  try {
    checkCommentInput(input)
    return new Map()
  } catch (error) {
    if (error instanceof InvalidInputError) return localiseCommentErrors(error, locale)
    throw error
  }
}

/** As `validateComment`, and also requires an email address for reply notifications. */
export function validateCommentDraft(
  draft: CommentDraft,
  locale: Locale,
): ReadonlyMap<string, string> {
  const errors = validateComment(toCommentInput(draft), locale)
  if (draft.wantsAnswers !== true || draft.email !== '') return errors
  return new Map([...errors, ['email', locale.messages.commentErrors.email]])
}

/** Maps validation issues to localised messages by field. The `form` message appears above all fields. */
export function localiseCommentErrors(
  { issues }: InvalidInputError,
  locale: Locale,
): ReadonlyMap<string, string> {
  const { author, email, url, body, tooLong, longComment, parentNotFound } =
    locale.messages.commentErrors
  const advice = new Map([
    ['author', author],
    ['email', email],
    ['url', fill(url, { example: 'https://mara.example.org' })],
    ['body', body],
  ])
  return new Map(
    issues.map(({ field, message, fault }): [string, string] => {
      if (field === 'parent') return ['form', parentNotFound]
      if (fault?.code === 'bytes') return [field, longComment]
      if (fault?.code !== 'tooLong') return [field, advice.get(field) ?? message]
      return [field, formatPlural(locale, tooLong, Number(fault.values['count']))]
    }),
  )
}

/** Builds an unsaved comment for the preview. */
export function buildCommentPreview(
  fields: Pick<CommentView, 'author' | 'url' | 'body'>,
  clock: Clock,
): CommentView {
  const now = new Date(clock.nowMs()).toISOString()
  return {
    ...fields,
    id: 'preview',
    postId: '',
    parent: null,
    email: '',
    status: 'pending',
    createdAt: now,
    updatedAt: now,
  }
}
