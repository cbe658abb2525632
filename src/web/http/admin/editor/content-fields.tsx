/** The post settings that control how its content is rendered. */

import type { Child } from 'hono/jsx'

import { languageOptions } from '../../../../common/languages.ts'
import { useAdminMessages } from '../../i18n/locale.ts'
import { Select, type FieldErrors } from '../common/field.tsx'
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
