/** The post settings that choose among names: the authors and the section. */

import type { Child } from 'hono/jsx'

import { readAuthorField } from '../../../../../buckets/bylines.ts'
import { normaliseTags, tagKey, tagName } from '../../../../../buckets/names.ts'
import { useAdminMessages } from '../../i18n/locale.ts'
import { describedBy, Hidden, Labelled, Select, type FieldProps } from '../common/field.tsx'
import { firstTagChoice, parseTagList } from './post-form.ts'

type Props = Pick<FieldProps, 'error' | 'isFirst'> & { readonly value: string }

const suggestionsMax = 500

/** Suggests the names that are used most. */
export function KnownNames(props: {
  readonly id: string
  readonly of: readonly { readonly name: string; readonly count: number }[]
}): Child {
  const byUse = props.of.toSorted((a, b) => b.count - a.count)
  return (
    <datalist id={props.id}>
      {byUse.slice(0, suggestionsMax).map(({ name }) => (
        <option value={name}></option>
      ))}
    </datalist>
  )
}

/** An input for each name, and two for more. The editor's script replaces them with chips. */
export function AuthorsField({ value, isFixed, ...props }: Props & { isFixed: boolean }): Child {
  const { authors: label, authorsHint } = useAdminMessages().editor
  const labelProps = { ...props, name: 'authors', label, hint: isFixed ? undefined : authorsHint }
  const names = readAuthorField(value)
  const rows = isFixed ? [names.join(', ')] : [...names, '', '']
  return (
    <Labelled {...labelProps}>
      <Hidden author={value} shownAuthor={isFixed ? undefined : value} />
      <div class="name-list" id="author-list">
        {rows.map((name, at) => (
          <input
            type="text"
            name={isFixed ? undefined : `authors.${at}`}
            value={name}
            dir="auto"
            list="known-authors"
            autocomplete="off"
            readonly={isFixed}
            {...(at === 0
              ? { id: 'authors', ...describedBy(labelProps) }
              : { 'aria-label': `${label} ${at + 1}` })}
          />
        ))}
      </div>
    </Labelled>
  )
}

/** @param props.isNew - the first tag that is typed becomes the section. */
export function SectionField(props: Props & { tags: string; isNew: boolean }): Child {
  const { value, isNew } = props
  const { editor, editorScript, textFields } = useAdminMessages()
  const tagged = normaliseTags(parseTagList(props.tags))
  const chosen = tagged.tags.find((key) => key === tagKey(value))
  const followsTags = isNew && tagged.tags.length === 0
  return (
    <Select
      {...props}
      {...textFields.section}
      name="section"
      of={[
        ...(followsTags ? [[firstTagChoice, editor.firstTag] as const] : []),
        // A merge can remove the section's tag. An untouched form still changes nothing.
        [chosen === undefined ? value : '', editorScript.noSection],
        ...tagged.tags.map((key) => [key, tagName(tagged, key)] as const),
      ]}
      chosen={followsTags ? firstTagChoice : (chosen ?? value)}
    />
  )
}
