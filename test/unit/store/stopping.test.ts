import { expect, test } from 'vitest'

import { barrier, interceptRiak, lost } from '../../support/intercept-riak.ts'
import { blogOn, memoryRiak } from '../../support/open-blog.ts'

test.each(['succeeds', 'fails'])(
  'stop() waits for the copy of a revision to the history when the save %s',
  async (outcome) => {
    const events: string[] = []
    const [copyStarted, copyReleased] = [barrier(2), barrier(2)]
    const riak = interceptRiak(memoryRiak(), {
      async beforePut({ type }) {
        if (type === 'posts' && outcome === 'fails') throw lost()
        if (type === 'revisions') await copyStarted().then(copyReleased)
      },
      afterPut({ type }) {
        if (type === 'revisions') events.push('copied')
      },
    })
    const blog = await blogOn(riak)
    const save = blog.posts.create({ title: 'Hello' }, { by: 'ann' }).then(
      () => 'succeeds',
      () => 'fails',
    )
    await copyStarted()
    const stopped = blog.stop().then(() => events.push('stopped'))
    // Let everything else finish.
    for (let turn = 0; turn < 100; turn++) await new Promise(setImmediate)
    await copyReleased()
    await stopped
    expect(events).toEqual(['copied', 'stopped'])
    expect(await save).toBe(outcome)
  },
)
