import { expect, onTestFinished, test } from 'vitest'

import { spamCounterKey } from '../../../../src/store/comments/spam-counter.ts'
import {
  exportsFolder,
  newBlog,
  runTestExport,
  runTestRestore,
} from '../../../support/round-trip.ts'
import { createBlogServer } from '../../../support/writers.ts'

const counter = { type: 'counters', bucket: 'blog', key: spamCounterKey }

test.each([0, 40])(
  'a restore keeps the spam count, and shows the report only if it was shown (spamBefore: %d)',
  async (spamBefore) => {
    const folder = exportsFolder()
    onTestFinished(() => folder.remove())
    const source = await newBlog()
    await source.blog.changeSettings({ spamBefore }, 'ann')
    await source.riak.updateCounter(counter, 3)
    await runTestExport(source.blog, folder.at('blog.zip'))

    const { blog, riak } = await newBlog()
    await runTestRestore(blog, folder.at('blog.zip'))
    await runTestRestore(blog, folder.at('blog.zip'))
    expect([await riak.fetchCounter(counter), (await blog.settings()).spamBefore]).toEqual([
      3,
      spamBefore,
    ])
    const page = await (await createBlogServer(blog).request('/')).text()
    expect(page.includes('Spam report')).toBe(spamBefore > 0)
  },
)
