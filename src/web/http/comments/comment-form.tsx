/** The comment form: it works without a script, and keeps what was typed after every error. */

import type { Child } from 'hono/jsx'

import { limits } from '../../../common/limits.ts'
import type { CommentView } from '../../../store/blog/blog.ts'
import { commentAnchor } from '../urls/links.ts'
import { useMessages } from '../i18n/locale.ts'
import { fill, fillWith } from '../i18n/messages.ts'
import { CommentBody } from './comment-list.tsx'

export interface CommentDraft {
  readonly author: string
  readonly email: string
  readonly url: string
  readonly body: string
  /** The parent comment's id, or an empty string. */
  readonly parent: string
  /** The signed time at which the form was opened (`admission.ts`). Empty on cached pages. */
  readonly stamp: string
  /** The random idempotency key that the script adds on submission. Absent on cached pages. */
  readonly key?: string
  /** Whether the reply notification checkbox is checked. */
  readonly wantsAnswers?: boolean
}

export const emptyDraft: CommentDraft = {
  author: '',
  email: '',
  url: '',
  body: '',
  parent: '',
  stamp: '',
}

type Errors = ReadonlyMap<string, string>
const noErrors: Errors = new Map()

interface CommentFormProps {
  readonly action: string
  /** The signed post id, which allows commenting while the post is unreadable. */
  readonly ticket: string
  readonly draft: CommentDraft
  readonly errors?: Errors | undefined
  readonly preview?: CommentView | undefined
  /** Whether this server can send reply notifications. */
  readonly sendsMail: boolean
  /** The signed-in user's name, which replaces the name, email and website fields. */
  readonly writer?: string | undefined
  /** The name of the parent comment's author. */
  readonly replyingTo?: string | undefined
  /** The path that the "Cancel reply" link leads to. */
  readonly cancel: string
}

/** The field name of the reply notification checkbox. */
export const notifyRepliesField = 'answers'

function NotifyRepliesCheckbox({ isChecked }: { isChecked: boolean }): Child {
  const { optIn, optInHint } = useMessages().replyNotifications
  return (
    <label class="remember">
      <input type="checkbox" name={notifyRepliesField} value="1" checked={isChecked} />
      <span>
        {optIn}
        <br />
        <span class="hint">{optInHint}</span>
      </span>
    </label>
  )
}

function AuthorFields(
  props: Pick<CommentFormProps, 'draft' | 'sendsMail'> & { errors: Errors },
): Child {
  const { draft, errors, sendsMail } = props
  const first = findFirstInvalidField(errors)
  const { name: label, email, emailHint, website } = useMessages().commentForm
  const fields = [
    { name: 'author', label, charsMax: limits.commentAuthorCharsMax },
    { name: 'email', label: email, hint: emailHint, charsMax: limits.emailCharsMax },
    { name: 'url', label: website, charsMax: limits.urlCharsMax },
  ] as const
  return [
    ...fields.map(({ name, charsMax, ...messages }) => (
      <Field name={name} error={errors.get(name)} {...messages}>
        {(described) => (
          <input
            id={name}
            name={name}
            // Browsers reject a `url` input without `https://`, but the store accepts it.
            type={name === 'email' ? 'email' : 'text'}
            inputmode={name === 'url' ? 'url' : undefined}
            dir={name === 'author' ? 'auto' : undefined}
            autocomplete={name === 'author' ? 'name' : name}
            value={draft[name]}
            maxlength={charsMax}
            required={name === 'author'}
            autofocus={first === name}
            {...described}
          />
        )}
      </Field>
    )),
    sendsMail ? <NotifyRepliesCheckbox isChecked={draft.wantsAnswers === true} /> : null,
  ]
}

export function CommentForm(props: CommentFormProps): Child {
  const { action, ticket, draft, errors = noErrors, preview, replyingTo, cancel, writer } = props
  const { commentForm, comments, scripts } = useMessages()
  const title =
    replyingTo === undefined ? commentForm.title : fill(comments.replyTo, { name: replyingTo })
  return (
    <section id="respond" aria-labelledby="respond-title">
      <h2 id="respond-title" dir="auto">
        {title}
      </h2>
      {replyingTo === undefined ? null : (
        <p class="meta everybody">
          <a href={`${cancel}#respond`}>{scripts.cancelReply}</a>
        </p>
      )}
      {preview === undefined ? null : <Preview comment={preview} isFocused={errors.size === 0} />}
      <FormErrors errors={errors} />
      <form method="post" action={action} class="respond">
        <input type="hidden" name="ticket" value={ticket} />
        <input type="hidden" name="parent" value={draft.parent} />
        <input type="hidden" name="stamp" value={draft.stamp} />
        {draft.key === undefined ? null : <input type="hidden" name="key" value={draft.key} />}
        {writer === undefined ? (
          <AuthorFields draft={draft} errors={errors} sendsMail={props.sendsMail} />
        ) : (
          <p>
            {/* If the session expires before submission, the comment keeps this name. */}
            <input type="hidden" name="author" value={writer} />
            {fillWith(commentForm.signedInAs, { name: <b>{writer}</b> })}
          </p>
        )}
        <BodyField
          value={draft.body}
          error={errors.get('body')}
          isFocused={findFirstInvalidField(errors) === 'body'}
        />
        <Honeypot />
        <SubmitButtons send={commentForm.submit} />
      </form>
    </section>
  )
}

/** The name of a hidden field that only bots fill in. */
export const honeypotName = 'contact_me_by_fax'

interface FieldProps {
  readonly name: string
  readonly label: string
  readonly hint?: string | undefined
  readonly error: string | undefined
  /** @param described - attributes that connect an input with the hint and the error. */
  readonly children: (described: Readonly<Record<string, string>>) => Child
}

function Field({ name, label, hint, error, children }: FieldProps): Child {
  const hintId = hint === undefined ? [] : [`${name}-hint`]
  const errorId = error === undefined ? [] : [`${name}-error`]
  const ids = [...errorId, ...hintId].join(' ')
  return (
    <div class={error === undefined ? 'field' : 'field wrong'}>
      <label for={name}>{label}</label>
      {children({
        ...(error === undefined ? {} : { 'aria-invalid': 'true' }),
        ...(ids === '' ? {} : { 'aria-describedby': ids }),
      })}
      {error === undefined ? null : (
        <p class="error" id={`${name}-error`}>
          {error}
        </p>
      )}
      {hint === undefined ? null : (
        <p class="hint" id={`${name}-hint`}>
          {hint}
        </p>
      )}
    </div>
  )
}

/** The text of the comment, with a hint on Markdown. */
export function BodyField(props: {
  readonly value: string
  readonly error: string | undefined
  readonly isFocused: boolean
}): Child {
  const { value, error } = props
  const messages = useMessages().commentForm
  return (
    <Field name="body" label={messages.comment} hint={messages.markdown} error={error}>
      {(described) => (
        <textarea
          id="body"
          name="body"
          rows={4}
          dir="auto"
          required
          autofocus={props.isFocused}
          {...described}
        >
          {/* Browsers drop the first line break of a text area. */}
          {value.startsWith('\n') ? `\n${value}` : value}
        </textarea>
      )}
    </Field>
  )
}

export function Honeypot({ id = 'fax' }: { id?: 'fax' | 'signup-fax' }): Child {
  return (
    <div class="hp" aria-hidden="true">
      <label for={id}>{useMessages().commentForm.leaveEmpty}</label>
      <input id={id} name={honeypotName} type="text" tabindex={-1} autocomplete="off" />
    </div>
  )
}

export function SubmitButtons({ send }: { send: string }): Child {
  return (
    <p class="buttons">
      <button type="submit">{send}</button>{' '}
      <button type="submit" name="preview" value="1" class="quiet">
        {useMessages().commentForm.preview}
      </button>
    </p>
  )
}

/** The first field that has an error, in the order of the form: it gets the focus. */
function findFirstInvalidField(errors: ReadonlyMap<string, string>): string | undefined {
  return ['author', 'email', 'url', 'body'].find((name) => errors.has(name))
}

export function FormErrors({ errors }: { errors: ReadonlyMap<string, string> }): Child {
  if (errors.size === 0) return null
  return (
    <p
      class="error summary"
      role="alert"
      tabindex={-1}
      autofocus={findFirstInvalidField(errors) === undefined}
    >
      {errors.get('form') ?? useMessages().commentErrors.summary}
    </p>
  )
}

/**
 * The comment preview.
 * @param isFocused - false if a field has an error.
 */
export function Preview(props: {
  readonly comment: CommentView
  readonly isFocused: boolean
}): Child {
  const { comment, isFocused } = props
  return (
    <section
      class="notice preview"
      aria-labelledby="preview-title"
      tabindex={-1}
      autofocus={isFocused}
    >
      <h3 id="preview-title">{useMessages().commentForm.preview}</h3>
      <div id={commentAnchor(comment.id)} class="comment">
        <CommentBody comment={comment} />
      </div>
    </section>
  )
}
