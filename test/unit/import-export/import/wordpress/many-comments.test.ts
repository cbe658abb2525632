import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import {
  openWxr,
  readWxr,
  type WxrItem,
} from '../../../../../src/import-export/import/wordpress/wxr-source.ts'
import { recordingListener, importFrom } from '../../../../support/import-into.ts'
import { wordpressExport } from '../../../../support/large-blog.ts'
import { blogOn, memoryRiak } from '../../../../support/open-blog.ts'
import { freshFolder } from '../../../../support/program.ts'
import { overrideLimits } from '../../../../support/limits.ts'
import { rounds } from '../../../../support/rounds.ts'

const comment = (id: number): string =>
  `<wp:comment><wp:comment_id>${id}</wp:comment_id><wp:comment_author>Bo</wp:comment_author>
<wp:comment_content>${'So true. '.repeat(20)}</wp:comment_content><wp:comment_agent>${'x'.repeat(200)}</wp:comment_agent></wp:comment>`

async function itemsWith(comments: number, charsMax?: number): Promise<readonly WxrItem[]> {
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield Buffer.from('<rss><channel><item><title>Pears</title>')
    for (let id = 1; id <= comments; id += 1) yield Buffer.from(comment(id))
    yield Buffer.from(
      '<wp:post_id>1</wp:post_id></item><item><title>Plums</title></item></channel></rss>',
    )
  }
  const found: WxrItem[] = []
  for await (const part of readWxr(
    [{ name: 'export.xml', byteLength: 0, chunks }],
    undefined,
    charsMax,
  )) {
    if (part.kind === 'item') found.push(part)
  }
  return found
}

test('reads all comments of a post, without user agents, beyond the size limit of the post', async () => {
  const count = rounds(3_000, 100_000)
  overrideLimits({ wxrItemCharsMax: (count * comment(1).length) / 2 })
  const [pears, plums] = await itemsWith(count)
  expect(pears?.comments).toHaveLength(count)
  expect(Object.values(pears?.comments.at(-1) ?? {}).filter(Boolean)).toEqual([
    String(count),
    'Bo',
    'So true. '.repeat(20),
  ])
  expect([pears?.row.ID, plums?.row.post_title]).toEqual(['1', 'Plums'])
})

test('keeps the post and counts the comments that exceed the size limit', async () => {
  const [pears] = await itemsWith(50, 10_000)
  expect(pears?.row.post_title).toBe('Pears')
  expect((pears?.comments.length ?? 0) + (pears?.skippedComments ?? 0)).toBe(50)
  expect(pears?.skippedComments).toBeGreaterThan(0)
})

test('reports comment progress before the post is finished', async () => {
  const folder = freshFolder('comments')
  onTestFinished(folder.remove)
  const file = join(folder.path, 'export.xml')
  writeFileSync(file, [...wordpressExport({ posts: 1, comments: 501 })].join(''))
  const blog = await blogOn(memoryRiak())
  onTestFinished(() => blog.stop())
  const events: (number | 'done')[] = []
  await importFrom(await openWxr(file, { html: 'markdown', media: undefined }), blog, {
    listener: {
      ...recordingListener(),
      commented: (count) => events.push(count),
      done: () => events.push('done'),
    },
  })
  expect(events).toEqual([500, 501, 'done'])
})
