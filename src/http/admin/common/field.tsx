/** Form fields with label, hint and error, connected for screen readers. */

import type { Child, JSX } from 'hono/jsx'

import { InvalidInputError } from '../../../kernel/errors.ts'
import { limits } from '../../../kernel/limits.ts'
import { upperFirst } from '../../../kernel/text.ts'
import { counted, reasonWords, useAdminWords, useSpeech, type Speech } from '../../words/speech.ts'
import { fill } from '../../words/words.ts'

export interface FieldProps {
  readonly name: string
  readonly label: string
  readonly value?: string
  readonly type?: 'text' | 'password' | 'email' | 'url' | 'datetime-local'
  /** Id of the list with suggestions. */
  readonly list?: string
  /** It is shown only. */
  readonly isFixed?: boolean
  readonly hint?: string | undefined
  readonly error?: string | undefined
  /** Default: nothing is suggested. */
  readonly autocomplete?: string
  /** Which capitals the keyboard of a phone begins with. Default: those of a sentence, and none in a name to sign in with. */
  readonly capitals?: 'words'
  readonly isRequired?: boolean
  readonly isFirst?: boolean
}

type Words = Pick<FieldProps, 'name' | 'label' | 'hint' | 'error' | 'isFirst'>

/** Attributes that connect an input with its hint and its error, and give it the focus. */
export function describedBy(words: Words): Readonly<Record<string, string>> {
  const { name, hint, error, isFirst = false } = words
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
export function Labelled(props: Words & { children: Child }): Child {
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
        // In a `url` field browsers refuse addresses without `https://`; the store accepts them.
        type={type === 'url' ? 'text' : type}
        inputmode={type === 'url' ? 'url' : undefined}
        value={value}
        autocomplete={autocomplete}
        list={props.list}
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

/** A field for several lines. */
export function Area(props: Words & { readonly value: string; readonly rows?: number }): Child {
  const { name, value, rows } = props
  return (
    <Labelled {...props}>
      <textarea id={name} name={name} rows={rows} {...describedBy(props)}>
        {inArea(value)}
      </textarea>
    </Labelled>
  )
}

/** Browsers drop the first line break of a text area. */
export const inArea = (text: string): string => `\n${text}`

interface Choices {
  readonly of: readonly (readonly [value: string, words: string])[]
  readonly chosen: string | null | undefined
}

export function Select({ of, chosen, ...words }: Words & Choices): Child {
  const { name } = words
  return (
    <Labelled {...words}>
      <select id={name} name={name} {...describedBy(words)}>
        <Options of={of} chosen={chosen} />
      </select>
    </Labelled>
  )
}

/** What can be chosen in a `<select>`. */
export function Options(props: Choices): Child {
  return (
    <>
      {props.of.map(([value, words]) => (
        <option value={value} selected={value === props.chosen}>
          {words}
        </option>
      ))}
    </>
  )
}

type ButtonProps = JSX.IntrinsicElements['button'] & { label: Child }

/** A button that sends its form. */
export function Button({ label, ...rest }: ButtonProps): Child {
  return (
    <button type="submit" {...rest}>
      {label}
    </button>
  )
}

/** A form that is one button. @param fields - hidden ones, which say what the button is about. */
export function ButtonForm(props: ButtonProps & { action: string; fields: HiddenFields }): Child {
  const { action, fields, ...button } = props
  return (
    <form method="post" action={action}>
      <Hidden {...fields} />
      <Button {...button} />
    </form>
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

/** A box to tick, with its hint below it. @param props.children - stand before it. */
export function Tick(
  props: Words & { value: string; isOn: boolean; class?: string; children?: Child },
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

/** The password that somebody has now. */
export function OwnPassword(props: FieldProps): Child {
  return <Field type="password" autocomplete="current-password" isRequired {...props} />
}

/** The button that sends a form. @param does - what is asked for, where there are several buttons. */
export function Submit({ label, does }: { label: string; does?: string }): Child {
  return (
    <p>
      <Button class="strong" name={does && 'do'} value={does} label={label} />
    </p>
  )
}

/** A new password, twice. @param label - of the first; the second asks to repeat it. */
export function NewPassword({ label, errors }: { label: string; errors: FieldErrors }): Child {
  const fieldOf = fieldsIn<'password' | 'again'>({}, errors)
  const speech = useSpeech()
  const words = useAdminWords().fields
  return (
    <>
      <Field
        {...fieldOf('password')}
        label={label}
        type="password"
        hint={counted(speech, words.passwordHint, limits.passwordCharsMin)}
        autocomplete="new-password"
        isRequired
      />
      <Field
        {...fieldOf('again')}
        label={words.again}
        type="password"
        autocomplete="new-password"
        isRequired
      />
    </>
  )
}

/** Name, content and error of each field; the first with an error has the focus. @param texts - typed, or stored. */
export function fieldsIn<K extends string>(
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

/** Sentences by the name of their field. */
export type FieldErrors = ReadonlyMap<string, string>

/** What a page says of a form that was refused. */
export interface Objections {
  /** Why, where no field is to blame. */
  readonly refusal?: string
  readonly errors?: FieldErrors
  readonly notice?: string | undefined
  readonly status?: number
}

/** `must not be empty` → `Must not be empty.` */
function sentence(text: string): string {
  return upperFirst(text) + (/[.!?。।؟]$/.test(text) ? '' : '.')
}

/** The store's objections by field, as sentences. @throws any other error. */
export function faultsOf(error: unknown, speech: Speech): ReadonlyMap<string, string> {
  if (!(error instanceof InvalidInputError)) throw error
  return new Map(error.issues.map((issue) => [issue.field, sentence(reasonWords(speech, issue))]))
}

/** The same in one sentence. */
export function whyRefused(error: unknown, speech: Speech): string {
  if (!(error instanceof InvalidInputError)) throw error
  const why = error.issues.map((issue) => reasonWords(speech, issue).replace(/[.。।]$/, ''))
  return fill(speech.admin.fields.refused, { why: why.join('; ') })
}
