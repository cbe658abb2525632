import { setImmediate } from 'node:timers/promises'

import { expect, test } from 'vitest'

import { createRenderedPosts } from '../../../../../src/web/http/rendering/rendered-posts.ts'
import { fakeClock } from '../../../../support/fake-clock.ts'

const findNothing = () => Promise.resolve(undefined)

test('concurrent posts are rendered one per event loop turn', async () => {
  const turns: (() => void)[] = []
  const posts = createRenderedPosts({
    clock: { ...fakeClock(), afterTurn: (task) => void turns.push(task) },
    log: { write: () => undefined },
    blog: { media: { beginning: findNothing, open: findNothing } },
  })
  const pending = ['one', 'two', 'three'].map((id) => ({
    id,
    rendering: posts.render({ id, revision: id, body: `*${id}*`, summary: '' }),
  }))
  for (const { id, rendering } of pending) {
    await setImmediate()
    expect(turns).toHaveLength(1)
    turns.pop()?.()
    expect((await rendering).html).toBe(`<p><em>${id}</em></p>\n`)
  }
})

test('concurrent anonymous readers share the renders of a body with hidden parts', async () => {
  let renders = 0
  const afterTurn = (task: () => void): void => {
    renders++
    queueMicrotask(task)
  }
  const posts = createRenderedPosts({
    clock: { ...fakeClock(), afterTurn },
    log: { write: () => undefined },
    blog: { media: { beginning: findNothing, open: findNothing } },
  })
  const read = () => posts.publicMarkdown({ body: 'A <!-- b -->' })
  expect(await Promise.all([read(), read(), read()])).toEqual(['A', 'A', 'A'])
  // The source, and the Markdown without the comment.
  expect(renders).toBe(2)
})

test('a merge that changes without a new revision or length is rendered again', async () => {
  const posts = createRenderedPosts({
    clock: { ...fakeClock(), afterTurn: queueMicrotask },
    log: { write: () => undefined },
    blog: { media: { beginning: findNothing, open: findNothing } },
  })
  for (const [body, summary] of [
    ['6', 'Rye'],
    ['7', 'Rye'],
    ['7', 'Oat'],
  ] as const) {
    const rendered = await posts.render({ id: 'one', revision: 'a.b', body, summary })
    expect(rendered).toMatchObject({ html: `<p>${body}</p>\n`, description: summary })
  }
})
