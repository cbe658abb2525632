/** Shows an edit conflict, in the editor and on the Conflicts page. Its buttons submit the surrounding form. */

import { raw } from 'hono/html'
import type { Child } from 'hono/jsx'

import { oneLine } from '../../../../common/text.ts'
import type { PostView } from '../../../../store/blog/blog.ts'
import { formatPlural, useAdminMessages, useLocale } from '../../i18n/locale.ts'
import { fill, fillWith } from '../../i18n/messages.ts'
import { linkTo, SavedAt } from '../common/components.tsx'
import { editorPath, historyPath } from '../common/paths.ts'
import { MarkdownSource } from '../diff/diff-view.tsx'
import { classifyEdit, type ClassifiedEdit } from './classify-edit.ts'
import { assignColumns } from './columns.ts'
import type { ConflictOption, EditConflict, EditConflicts } from './edit-conflicts.ts'
import { markDifferences, type Passage } from './passages.ts'
import { isInPlace } from '../../../../store/blog/resolution.ts'

/** Passages up to this length are legible with all options in one row. */
const shortCharsMax = 160

/** The length of the quotation in a label. */
const excerptCharsMax = 40

interface TextProps {
  readonly passage: Passage | undefined
  /** The passages to compare it with. */
  readonly others: readonly Passage[]
}

interface OptionProps extends Pick<TextProps, 'others'> {
  readonly id: string
  readonly option: ConflictOption
  readonly isVersion?: boolean
  readonly edit?: ClassifiedEdit | undefined
  readonly formAction: string | undefined
}

function EditLabel({ type, parts }: ClassifiedEdit): Child {
  const characters = Array.from(oneLine(parts.join(' … ')))
  const excerpt = characters.slice(0, excerptCharsMax).join('').trimEnd()
  const text = characters.length > excerptCharsMax ? `${excerpt}…` : excerpt
  return <p class={`edit-${type}`}>{fill(useAdminMessages().conflicts[type], { text })}</p>
}

function PassageText({ passage, others }: TextProps): Child {
  const messages = useAdminMessages().conflicts
  if (passage === undefined) return <em>{messages.unreadable}</em>
  if (passage.source.trim() === '') return <em>{messages.empty}</em>
  const { html, source } = markDifferences(passage, others)
  return (
    <>
      {raw(html)}
      {source === undefined ? null : <MarkdownSource html={source} />}
    </>
  )
}

function Option(props: OptionProps): Child {
  const { id, option, edit, others } = props
  const { title, savedAt, passage, label, action } = option
  return (
    <div class={props.isVersion ? 'side version' : 'side'}>
      <div class="side-text">
        <h3>
          <bdi>{title}</bdi> {savedAt ? <SavedAt at={savedAt} /> : null}
        </h3>
        <div id={`${id}-text`}>
          {edit && <EditLabel {...edit} />}
          <div class="passage" dir="auto">
            {edit && passage?.source === '' ? null : (
              <PassageText passage={passage} others={others} />
            )}
          </div>
        </div>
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

function Original(props: TextProps): Child {
  return (
    <div class="original">
      <h3>{useAdminMessages().conflicts.original}</h3>
      <div class="passage" dir="auto">
        <PassageText {...props} />
      </div>
    </div>
  )
}

/** The columns of one conflict. They line up with those of the other conflicts on its page. */
export interface ConflictLayout {
  /** The index of the version in each author's column. */
  readonly columns: readonly number[]
  readonly hasOriginal: boolean
  readonly hasBoth: boolean
  readonly hasCurrent: boolean
  readonly isShort: boolean
}

export function layOutConflicts(
  conflicts: readonly EditConflict[],
): readonly Pick<ConflictProps, 'conflict' | 'layout'>[] {
  const rows = assignColumns(conflicts)
  const shared = {
    hasOriginal: conflicts.some(({ original }) => original),
    hasBoth: conflicts.some(({ both }) => both),
    hasCurrent: conflicts.some(({ current }) => current),
    isShort: conflicts
      .flatMap(({ versions }) => versions)
      .every(({ passage }) => (passage?.source.length ?? 0) <= shortCharsMax),
  }
  return conflicts.map((conflict, at) => ({
    conflict,
    layout: { ...shared, columns: rows[at] ?? [] },
  }))
}

interface ConflictProps {
  readonly postId: string
  readonly post: PostView | undefined
  readonly conflict: EditConflict
  readonly layout: ConflictLayout
  /** Where the buttons submit the form, if not to its own URL. */
  readonly formAction?: string
}

function Explanation({ postId, post, conflict }: ConflictProps): Child {
  const { saved, versions, hasLaterTyping } = conflict
  const messages = useAdminMessages().conflicts
  const hint = (text: Child): Child => <p class="when">{text}</p>
  if (versions.length < 2)
    return hint(fillWith(messages.seeHistory, { history: linkTo(historyPath(postId)) }))
  if (saved === undefined) return hint(hasLaterTyping ? messages.laterTyping : messages.chooseFirst)
  if (!isInPlace(saved))
    return hint(fillWith(messages.edited, { text: linkTo(editorPath(postId)) }))
  return post?.status === 'published' ? hint(messages.intro) : null
}

/** Each version marks what its author changed or, if the original is unknown, how it differs from the others. */
function compareVersion(
  { passage }: ConflictOption,
  original: Passage | undefined,
  passages: readonly Passage[],
): Pick<OptionProps, 'edit' | 'others'> {
  if (!passage || !original?.source) return { others: passages }
  const texts = passages.filter((each) => each !== passage).map(({ visible }) => visible)
  const edit = classifyEdit(original.visible, passage.visible, texts)
  const moved = edit?.type === 'moved' ? edit.parts : []
  const visible = moved.reduce((rest, part) => rest.replace(part, ''), original.visible)
  return { edit, others: [{ ...original, visible }] }
}

export function ConflictChoices(props: ConflictProps): Child {
  const { conflict, layout, formAction } = props
  const { id, heading, original, versions, both, current, hasLaterTyping } = conflict
  const passages = versions.flatMap(({ passage }) => passage ?? [])
  const compared = versions.map((option) => ({
    option,
    ...compareVersion(option, original, passages),
  }))
  // A move would mark its whole text in the original, and so hide the word that a co-author changed.
  const inPlace = compared.flatMap(({ option, edit }) =>
    edit?.type === 'moved' ? [] : (option.passage ?? []),
  )
  const identify = (name: string | number) => ({ id: `resolve-${id}-${name}`, formAction })
  const gap = <div class="gap" />
  const currentColumn = current ? (
    <Option {...identify('current')} option={current} others={passages} />
  ) : (
    layout.hasCurrent && gap
  )
  return (
    <>
      <div class="conflict-heading">
        <h2>{heading}</h2> <Explanation {...props} />
      </div>
      <div class={layout.isShort ? 'sides short' : 'sides'}>
        {original ? (
          <Original passage={original} others={inPlace.length > 0 ? inPlace : passages} />
        ) : (
          layout.hasOriginal && <div class="gap no-original" />
        )}
        {hasLaterTyping && currentColumn}
        {layout.columns.map((at) =>
          compared[at] ? <Option {...identify(at)} {...compared[at]} isVersion /> : gap,
        )}
        {both ? <Option {...identify('both')} option={both} others={[]} /> : layout.hasBoth && gap}
        {!hasLaterTyping && currentColumn}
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
