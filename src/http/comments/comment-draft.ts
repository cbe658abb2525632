/** Parses, validates and previews a submitted comment form. */

import { InvalidInputError } from '../../kernel/errors.ts'
import { oneLine } from '../../kernel/text.ts'
import type { Clock } from '../../kernel/ports.ts'
import type { CommentInput, CommentView } from '../../store/blog/blog.ts'
import { checkCommentInput } from '../../store/blog/comment-input.ts'
import { counted, type Speech } from '../words/speech.ts'
import { fill } from '../words/words.ts'
import { honeypotName, wantsAnswersName, type CommentDraft } from './comment-form.tsx'

export type Form = ReadonlyMap<string, string>

/** Browsers send CR LF at every line end. */
export function bodyOf(form: Form): string {
  return (form.get('body') ?? '').replace(/\r\n?/g, '\n')
}

export function draftOf(form: Form): CommentDraft {
  const field = (name: string): string => oneLine(form.get(name) ?? '')
  return {
    author: field('author'),
    email: field('email'),
    url: field('url'),
    body: bodyOf(form),
    parent: field('parent'),
    stamp: field('stamp'),
    wantsAnswers: form.has(wantsAnswersName),
  }
}

export function isHoneypotFilled(form: Form): boolean {
  return (form.get(honeypotName) ?? '') !== ''
}

export function inputOf(draft: CommentDraft): CommentInput {
  return {
    author: draft.author,
    body: draft.body,
    ...(draft.email === '' ? {} : { email: draft.email }),
    ...(draft.url === '' ? {} : { url: draft.url }),
    ...(draft.parent === '' ? {} : { parent: draft.parent }),
  }
}

/** Validates with the store's rules. @returns localised error messages by field. */
export function faultsOf(input: CommentInput, speech: Speech): ReadonlyMap<string, string> {
  try {
    checkCommentInput(input)
    return new Map()
  } catch (error) {
    if (error instanceof InvalidInputError) return faultWords(error, speech)
    throw error
  }
}

/** As `validateComment`, and also requires an email address for reply notifications. */
export function faultsOfDraft(draft: CommentDraft, speech: Speech): ReadonlyMap<string, string> {
  const faults = faultsOf(inputOf(draft), speech)
  if (draft.wantsAnswers !== true || draft.email !== '') return faults
  return new Map([...faults, ['email', speech.words.faults.email]])
}

/** Maps validation issues to localised messages by field. The `form` message appears above all fields. */
export function faultWords(
  { issues }: InvalidInputError,
  speech: Speech,
): ReadonlyMap<string, string> {
  const { author, email, url, body, tooLong, longComment, lostParent } = speech.words.faults
  const advice = new Map([
    ['author', author],
    ['email', email],
    ['url', fill(url, { example: 'https://mara.example.org' })],
    ['body', body],
  ])
  return new Map(
    issues.map(({ field, message, fault }): [string, string] => {
      if (field === 'parent') return ['form', lostParent]
      if (fault?.code === 'bytes') return [field, longComment]
      if (fault?.code !== 'tooLong') return [field, advice.get(field) ?? message]
      return [field, counted(speech, tooLong, Number(fault.values['count']))]
    }),
  )
}

/** Builds an unsaved comment for the preview. */
export function previewOf(
  words: Pick<CommentView, 'author' | 'url' | 'body'>,
  clock: Clock,
): CommentView {
  const now = new Date(clock.nowMs()).toISOString()
  return {
    ...words,
    id: 'preview',
    postId: '',
    parent: null,
    email: '',
    status: 'pending',
    createdAt: now,
    updatedAt: now,
  }
}
