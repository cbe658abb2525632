/** The callout tags of Hexo and Hugo themes. */

import { expect, test } from 'vitest'
import { convertCallouts } from '../../../../../src/import-export/import/markdown/callouts.ts'
import { rewriteProse } from '../../../../../src/import-export/import/text/literals.ts'
import { convertTemplateTags } from '../../../../../src/import-export/import/markdown/template-tags.ts'
import type { Note } from '../../../../../src/import-export/import/text/notes.ts'

const convert = (text: string): string => {
  const notes: Note[] = []
  const markdown = rewriteProse(
    convertTemplateTags(text, notes, { hasCallouts: true }),
    convertCallouts,
  ).trim()
  expect(notes).toEqual([])
  return markdown
}

const warning = '> [!WARNING]\n> **Mind**\n>\n> Two *words*.'

test.each([
  '{{< admonition warning "Mind" >}}\nTwo *words*.\n{{< /admonition >}}',
  '{{< admonition type=warning title="Mind" >}}Two *words*.{{< /admonition >}}',
  "{% note warning 'Mind' %}\nTwo *words*.\n{% endnote %}",
  '{%note warning "Mind"%}\nTwo *words*.\n{%endnote%}',
  '{% warning(title="Mind") %}\nTwo *words*.\n{% end %}',
])('converts %j to an alert', (text) => {
  expect(convert(text)).toBe(warning)
})

test.each([
  '{% fold info @The answer %}\n42\n{% endfold %}',
  '{% hideToggle The answer,blue %}\n42\n{% endhideToggle %}',
  '{{< details title="The answer" open=true >}}\n42\n{{< /details >}}',
  '{{< expand "The answer" >}}\n42\n{{< /expand >}}',
])('converts %j to a details element', (text) => {
  expect(convert(text)).toBe('<details><summary>The answer</summary>\n\n42\n\n</details>')
})

test("does not use a callout's style arguments as its title", () => {
  const text = "{% note blue 'fas fa-fan' simple %}\na\n{% endnote %}"
  expect(convert(text)).toBe('> [!NOTE]\n> a')
})
