import { expect, test } from 'vitest'
import type { Note } from '../../../../../src/import-export/import/text/notes.ts'
import { convertTemplateTags } from '../../../../../src/import-export/import/markdown/template-tags.ts'

test('substitutes known template variables, and removes and reports unknown ones', () => {
  const values = {
    page: new Map([['title', 'About & more']]),
    site: new Map([['author', new Map([['email', 'ann@example.org']])]]),
  }
  const notes: Note[] = []
  const text =
    '{{ page.title | escape }}, {{title}}: {{ site.author.Email }}, {{- site.time }}. ' +
    '`{{ title }}` {% raw %}{{ title }}{% endraw %} {{ site.baseurl }}/a'
  expect(convertTemplateTags(text, notes, { isLiquid: true, values })).toBe(
    'About & more, About & more: ann@example.org, . `{{ title }}` {{ title }} /a',
  )
  expect(notes.map((note) => note.text)).toEqual(['site.time'])
  expect(convertTemplateTags('{{ title }}', notes)).toBe('{{ title }}')
})
