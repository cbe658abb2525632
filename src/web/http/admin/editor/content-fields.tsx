/** The post settings for the optional fields, other than checkboxes. */

import type { Child } from 'hono/jsx'

import type { OptionalField } from '../../../../../buckets/posts/fields/optional-fields.ts'
import { languageOptions } from '../../../../common/validation/languages.ts'
import { useAdminMessages } from '../../i18n/locale.ts'
import { Field, Select, TextArea, type FieldErrors } from '../common/field.tsx'
import type { PostFormValues } from './post-form.ts'

interface Props {
  readonly typed: PostFormValues
  readonly errors: FieldErrors
}

export function LanguageField({ typed, errors }: Props): Child {
  const { diff, editor } = useAdminMessages()
  return (
    <Select
      name="language"
      label={diff.titles.language}
      error={errors.get('language')}
      of={[['', editor.commentsDefault], ...languageOptions(typed.language)]}
      chosen={typed.language}
    />
  )
}

export function MathField({ typed }: Props): Child {
  const { diff, math } = useAdminMessages()
  return (
    <Select
      name="math"
      label={diff.titles.math}
      hint={math.hint}
      of={[
        ['', math.automatic],
        ['yes', math.on],
        ['no', math.off],
      ]}
      chosen={typed.math}
    />
  )
}

export function AddedField({
  kind,
  ...props
}: Pick<OptionalField, 'kind'> & Parameters<typeof TextArea>[0]): Child {
  const { yes, no } = useAdminMessages().editor
  if (kind === 'text') return <TextArea {...props} rows={3} />
  if (kind !== 'flag') return <Field {...props} type={kind === 'url' ? 'url' : 'text'} />
  // A form omits an unchecked checkbox, which would leave the flag unchanged.
  return (
    <Select
      {...props}
      of={[
        ['', no],
        ['yes', yes],
      ]}
      chosen={props.value && 'yes'}
    />
  )
}
