/** Form fields with label, hint and error, connected for screen readers. */

import type { Child, JSX } from 'hono/jsx'

import { InvalidInputError } from '../../../../common/errors.ts'
import { limits } from '../../../../common/limits.ts'
import { upperFirst } from '../../../../common/encoding/text.ts'
import {
  formatPlural,
  localiseReason,
  useAdminMessages,
  useLocale,
  type Locale,
} from '../../i18n/locale.ts'
import { fill } from '../../i18n/messages.ts'
import { Form } from '../../pages/form.tsx'

export interface FieldProps {
  readonly name: string
  readonly label: string
  readonly value?: string
  readonly type?: 'text' | 'password' | 'email' | 'url' | 'datetime-local'
  readonly placeholder?: string | undefined
  /** Id of the list with suggestions. */
  readonly list?: string
  /** Makes the field read-only. */
  readonly isFixed?: boolean
  readonly hint?: string | undefined
  readonly error?: string | undefined
  /** Defaults to `off`. */
  readonly autocomplete?: string
  /** The `autocapitalize` attribute. Defaults to sentences, or to none for usernames. */
  readonly capitals?: 'words'
  readonly isRequired?: boolean
  readonly isFirst?: boolean
}

type LabelProps = Pick<FieldProps, 'name' | 'label' | 'hint' | 'error' | 'isFirst'>

/** Attributes that connect an input with its hint and its error, and give it the focus. */
export function describedBy(props: LabelProps): Readonly<Record<string, string>> {
  const { name, hint, error, isFirst = false } = props
  const ids = [
    ...(hint === undefined ? [] : [`${name}-hint`]),
    ...(error === undefined ? [] : [`${name}-error`]),
  ]
  return {
    ...(isFirst ? { autofocus: '' } : {}),
    ...(error === undefined ? {} : { 'aria-invalid': 'true' }),
    ...(ids.length === 0 ? {} : { 'aria-describedby': ids.join(' ') }),
  }
}

/** Puts label, hint and error around an input. */
export function Labelled(props: LabelProps & { children: Child }): Child {
  const { name, label, hint, error, children } = props
  return (
    <div class="field">
      <label for={name}>{label}</label>
      {hint === undefined ? null : (
        <p class="hint" id={`${name}-hint`}>
          {hint}
        </p>
      )}
      {error === undefined ? null : (
        <p class="error" id={`${name}-error`}>
          {error}
        </p>
      )}
      {children}
    </div>
  )
}

export function Field(props: FieldProps): Child {
  const { name, value, type = 'text', autocomplete = 'off' } = props
  return (
    <Labelled {...props}>
      <input
        id={name}
        name={name}
        // Browsers reject a `url` input without `https://`, although the store accepts it.
        type={type === 'url' ? 'text' : type}
        inputmode={type === 'url' ? 'url' : undefined}
        value={value}
        autocomplete={autocomplete}
        list={props.list}
        placeholder={props.placeholder}
        readonly={props.isFixed === true}
        required={props.isRequired === true}
        {...describedBy(props)}
        {...(name === 'name' || name === 'account'
          ? { autocapitalize: props.capitals ?? 'none', spellcheck: false }
          : {})}
      />
    </Labelled>
  )
}

export function TextArea(
  props: LabelProps &
    Pick<FieldProps, 'placeholder'> & { readonly value: string; readonly rows?: number },
): Child {
  const { name, value, rows } = props
  return (
    <Labelled {...props}>
      <textarea
        id={name}
        name={name}
        rows={rows}
        placeholder={props.placeholder}
        {...describedBy(props)}
      >
        {textAreaContent(value)}
      </textarea>
    </Labelled>
  )
}

/** Browsers drop the first line break of a text area. */
export const textAreaContent = (text: string): string => `\n${text}`

interface Choices {
  readonly of: readonly (readonly [value: string, words: string])[]
  readonly chosen: string | null | undefined
}

export function Select({ of, chosen, ...props }: LabelProps & Choices): Child {
  const { name } = props
  return (
    <Labelled {...props}>
      <select id={name} name={name} {...describedBy(props)}>
        <Options of={of} chosen={chosen} />
      </select>
    </Labelled>
  )
}

export function Options(props: Choices): Child {
  return (
    <>
      {props.of.map(([value, label]) => (
        <option value={value} selected={value === props.chosen}>
          {label}
        </option>
      ))}
    </>
  )
}

type ButtonProps = JSX.IntrinsicElements['button'] & { label: Child }

/** A submit button. */
export function Button({ label, ...rest }: ButtonProps): Child {
  return (
    <button type="submit" {...rest}>
      {label}
    </button>
  )
}

/**
 * A form with a single button.
 * @param fields - hidden fields that identify the target of the action.
 */
export function ButtonForm(props: ButtonProps & { action: string; fields: HiddenFields }): Child {
  const { action, fields, ...button } = props
  return (
    <Form action={action}>
      <Hidden {...fields} />
      <Button {...button} />
    </Form>
  )
}

type HiddenFields = Readonly<Record<string, string | undefined>>

/** A hidden input for each attribute that is defined. */
export function Hidden(fields: HiddenFields): Child {
  const inputs = Object.entries(fields).map(([name, value]) =>
    value === undefined ? null : <input type="hidden" name={name} value={value} />,
  )
  return <>{inputs}</>
}

/**
 * A checkbox with its hint below.
 * @param props.children - rendered before the checkbox.
 */
export function Checkbox(
  props: LabelProps & { value: string; isOn: boolean; class?: string; children?: Child },
): Child {
  const { name, label, hint, value, isOn, children } = props
  const box = { name, value, checked: isOn, 'aria-describedby': `${name}-hint` }
  return (
    <div class="field">
      {children}
      <label class={props.class}>
        <input type="checkbox" {...box} /> {label}
      </label>
      <p class="hint" id={`${name}-hint`}>
        {hint}
      </p>
    </div>
  )
}

export function CurrentPassword(props: FieldProps): Child {
  return <Field type="password" autocomplete="current-password" isRequired {...props} />
}

/**
 * The primary submit button.
 * @param does - the value of the `do` field, for routes with several actions.
 */
export function Submit({ label, does }: { label: string; does?: string }): Child {
  return (
    <p>
      <Button class="strong" name={does && 'do'} value={does} label={label} />
    </p>
  )
}

/**
 * Fields for a new password and its confirmation.
 * @param label - the label of the first field.
 */
export function NewPassword({ label, errors }: { label: string; errors: FieldErrors }): Child {
  const fieldProps = createFieldProps<'password' | 'again'>({}, errors)
  const locale = useLocale()
  const messages = useAdminMessages().fields
  return (
    <>
      <Field
        {...fieldProps('password')}
        label={label}
        type="password"
        hint={formatPlural(locale, messages.passwordHint, limits.passwordCharsMin)}
        autocomplete="new-password"
        isRequired
      />
      <Field
        {...fieldProps('again')}
        label={messages.confirmPassword}
        type="password"
        autocomplete="new-password"
        isRequired
      />
    </>
  )
}

/**
 * Returns a function that builds each field's props. The first invalid field gets the focus.
 * @param texts - values by name.
 */
export function createFieldProps<K extends string>(
  texts: Readonly<Partial<Record<K, string>>>,
  errors: FieldErrors = new Map(),
): (
  name: K,
) => { readonly name: K; readonly value: string } & Pick<FieldProps, 'error' | 'isFirst'> {
  const [first] = errors.keys()
  return (name) => ({
    name,
    value: texts[name] ?? '',
    error: errors.get(name),
    ...(name === first ? { isFirst: true } : {}),
  })
}

/** Error messages by field name. */
export type FieldErrors = ReadonlyMap<string, string>

/** The errors to display for a rejected form. */
export interface FormErrors {
  /** An error that does not belong to a particular field. */
  readonly formError?: string
  readonly errors?: FieldErrors
  readonly notice?: string | undefined
  readonly status?: number
}

/** `must not be empty` → `Must not be empty.` */
function toSentence(text: string): string {
  return upperFirst(text) + (/[.!?。।؟]$/.test(text) ? '' : '.')
}

/**
 * Converts a validation error to one sentence per field.
 * @throws any other error.
 */
export function toFieldErrors(error: unknown, locale: Locale): ReadonlyMap<string, string> {
  if (!(error instanceof InvalidInputError)) throw error
  return new Map(
    error.issues.map((issue) => [issue.field, toSentence(localiseReason(locale, issue))]),
  )
}

/**
 * Converts a validation error to a single sentence.
 * @throws any other error.
 */
export function formatValidationError(error: unknown, locale: Locale): string {
  if (!(error instanceof InvalidInputError)) throw error
  const reasons = error.issues.map((issue) => {
    // A key of a theme file has no input beside which it could be shown.
    const key = /^look\.(.*)/s.exec(issue.field)?.[1]
    const text = localiseReason(locale, issue).replace(/[.?。।]$/, '')
    return key === undefined ? text : `${key}: ${text}`
  })
  return fill(locale.admin.fields.notSaved, { why: reasons.join('; ') })
}
