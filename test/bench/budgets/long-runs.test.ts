/** CPU time budgets for text on which a regular expression could backtrack. */

import { expect, test } from 'vitest'
import { fileNameFromUrl } from '../../../buckets/media/urls.ts'
import { slugKey } from '../../../buckets/names.ts'
import { findPostLinks, parseRelation } from '../../../buckets/posts/fields/relations.ts'
import { renderPostMarkdown } from '../../../src/content/markdown/markdown.ts'
import { withReadableMath } from '../../../src/content/markdown/math/readable-math.ts'
import { convertCallouts } from '../../../src/import-export/import/markdown/callouts.ts'
import { convertDialect } from '../../../src/import-export/import/text/dialects.ts'
import { rewriteProse } from '../../../src/import-export/import/text/literals.ts'
import { aliasPath } from '../../../src/store/blog/input/post-input.ts'
import { applyResolutions } from '../../../src/store/blog/conflicts/resolution.ts'
import { cpuMs } from '../../support/cpu-ms.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'
import { createPost, savePost } from '../../support/save-post.ts'

const repeat = (piece: string): string => piece.repeat(50_000)

test.each<[string, () => unknown]>([
  ['a link with many dots', () => findPostLinks(`[a](/posts/a${repeat('.')}b)`)],
  ['a relation with many spaces', () => parseRelation(`a${repeat(' ')}b`)],
  ['a slug with many hyphens', () => slugKey(`a ${repeat('-')}b`)],
  ['an alias with many slashes', () => aliasPath(`a${repeat('/')}b`)],
  ['an image URL with a long segment', () => fileNameFromUrl(`/${repeat('a')}/b.png`)],
  ['an unclosed title of a code block', () => renderPostMarkdown(`~~~a [${repeat('b')}\nc\n~~~`)],
  ['unclosed MathML', () => withReadableMath(repeat('<math>'))],
  ['an imported heading with many number signs', () => convertDialect(`# a${repeat('#')}b`)],
  ['an unclosed imported link', () => convertDialect(`[a](${' '.repeat(999)}b\n`.repeat(3))],
  ['deeply nested imported quotes', () => rewriteProse(`${'> '.repeat(27)}a [!`, convertCallouts)],
])('processes %s', (_name, run) => {
  const startedMs = cpuMs()
  run()
  expect(cpuMs() - startedMs).toBeLessThan(500)
})

test('resolves a conflict in a line with many spaces', async () => {
  const blog = await blogOn(memoryRiak())
  const base = await createPost(blog, { body: 'Red.\n' })
  await savePost(blog, base, { body: `Blue${repeat(' ')}boats.\n` })
  const post = await savePost(blog, base, { body: `Green${repeat(' ')}ships.\n` })
  const conflicts = (await blog.posts.conflicts(post.id))!
  const choices = new Map([[conflicts[0]!.id, { resolution: 'own', customText: 'Grey.' } as const]])

  const startedMs = cpuMs()
  expect(applyResolutions(post, conflicts, choices).input.body).toBe('Grey.\n')
  expect(cpuMs() - startedMs).toBeLessThan(500)
})
