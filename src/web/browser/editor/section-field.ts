/** Keeps the choices of the section equal to the post's tags. */

import { tagKey } from '../../../../buckets/names.ts'
import { parseTagList } from '../../../common/blog/tag-list.ts'
import type { Fields } from '../admin/post-form.ts'
import { requireElement } from '../shared/dom.ts'
import { messages } from '../shared/messages.ts'
import { form, readField } from './form.ts'

export function setUpSectionField(readFields: () => Fields): void {
  const select = requireElement('#section', HTMLSelectElement)
  const isNew = form.dataset['new'] !== undefined
  const noSection = messages.editorScript.noSection
  let shown: string | undefined
  let hadTags = false

  function showChoices(section: string): void {
    const tags = listTags()
    const choices = JSON.stringify([...tags])
    // Replacing the options would close the open list.
    if (choices !== shown)
      select.replaceChildren(
        new Option(noSection, ''),
        ...Array.from(tags, ([key, name]) => new Option(name, key)),
      )
    shown = choices
    hadTags = tags.size > 0
    select.value = tags.has(section) ? section : ''
  }

  // Only this user's edits choose a section, so that co-authors' editors do not all write one.
  form.addEventListener('input', ({ target }) => {
    if ((target as HTMLInputElement).name !== 'tags') return
    const { section = '' } = readFields()
    const [first = ''] = isNew ? listTags().keys() : []
    const isOpen = section === '' ? !hadTags : !listTags().has(section)
    showChoices(isOpen ? first : section)
    if (select.value !== section) select.dispatchEvent(new Event('input', { bubbles: true }))
  })
  const refresh = (): void => showChoices(readFields()['section'] ?? '')
  form.addEventListener('fieldswritten', refresh)
  refresh()
}

const listTags = (): ReadonlyMap<string, string> =>
  new Map(parseTagList(readField('tags')).map((name) => [tagKey(name), name]))
