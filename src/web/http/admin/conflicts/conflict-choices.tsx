/** Shows an edit conflict, in the editor and on the Conflicts page. Its buttons submit the surrounding form. */

import { raw } from 'hono/html'
import type { Child } from 'hono/jsx'

import type { PostView } from '../../../../store/blog/blog.ts'
import { formatPlural, useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fillWith } from '../../i18n/messages.ts'
import { linkTo, SavedAt } from '../common/components.tsx'
import { editorPath, historyPath } from '../common/paths.ts'
import type { ConflictOption, EditConflict, EditConflicts } from './edit-conflicts.ts'
import { markDifferences, type Passage } from './passages.ts'
import { isInPlace } from '../../../../store/blog/resolution.ts'

/** Passages up to this length are legible with all options in one row. */
const shortCharsMax = 160

interface OptionProps {
  readonly id: string
  readonly option: ConflictOption
  /** The passages to compare it with. */
  readonly others: readonly Passage[]
  readonly formAction: string | undefined
}

function OptionText({ option: { passage }, others }: OptionProps): Child {
  const messages = useAdminMessages().conflicts
  if (passage === undefined) return <em>{messages.unreadable}</em>
  if (passage.source.trim() === '') return <em>{messages.empty}</em>
  const { html, source } = markDifferences(passage, others)
  return (
    <>
      {raw(html)}
      {source === undefined ? null : <div class="source">{raw(source)}</div>}
    </>
  )
}

function Option(props: OptionProps): Child {
  const { id, option } = props
  const { title, savedAt, label, action } = option
  return (
    <div class="side">
      <h3>
        <bdi>{title}</bdi> {savedAt ? <SavedAt at={savedAt} /> : null}
      </h3>
      <div class="passage" id={`${id}-text`} dir="auto">
        <OptionText {...props} />
      </div>
      {action && (
        <button
          type="submit"
          name="resolve"
          value={JSON.stringify(action)}
          id={id}
          formaction={props.formAction}
          aria-describedby={`${id}-text`}
        >
          {label}
        </button>
      )}
    </div>
  )
}

interface ConflictProps {
  readonly postId: string
  readonly post: PostView | undefined
  readonly conflict: EditConflict
  /** Where the buttons submit the form, if not to its own URL. */
  readonly formAction?: string
}

function Explanation({ postId, post, conflict: { saved, versions } }: ConflictProps): Child {
  const messages = useAdminMessages().conflicts
  const hint = (text: Child): Child => <p class="when">{text}</p>
  if (versions.length < 2)
    return hint(fillWith(messages.seeHistory, { history: linkTo(historyPath(postId)) }))
  if (saved === undefined) return hint(messages.chooseFirst)
  if (!isInPlace(saved))
    return hint(fillWith(messages.edited, { text: linkTo(editorPath(postId)) }))
  return post?.status === 'published' ? hint(messages.intro) : null
}

export function ConflictChoices(props: ConflictProps): Child {
  const { id, heading, versions, both, current } = props.conflict
  const passages = versions.flatMap(({ passage }) => passage ?? [])
  const shared = { others: passages, formAction: props.formAction }
  const isShort = passages.every(({ source }) => source.length <= shortCharsMax)
  return (
    <>
      <div class="conflict-heading">
        <h2>{heading}</h2> <Explanation {...props} />
      </div>
      <div class={isShort ? 'sides short' : 'sides'}>
        {versions.map((option, at) => (
          <Option id={`resolve-${id}-${at}`} option={option} {...shared} />
        ))}
        {both && <Option id={`resolve-${id}-both`} option={both} {...shared} others={[]} />}
        {current && <Option id={`resolve-${id}-current`} option={current} {...shared} />}
      </div>
    </>
  )
}

/** Explains why some conflicts are not listed, if any. */
export function UnlistedConflicts({ listed, count }: EditConflicts): Child {
  const locale = useLocale()
  const { truncated, unreadable } = useAdminMessages().conflicts
  if (listed.length === count) return null
  const shown = locale.number(listed.length)
  return (
    <p>{listed.length === 0 ? unreadable : formatPlural(locale, truncated, count, { shown })}</p>
  )
}
