/** Update asks before it publishes other people's changes, so restoring them must keep their names. */

import { expect, test } from 'vitest'

import { createOn, openTab, postId, readCopy, saveTab } from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sideOn } from '../../support/partitioned-blogs.ts'

test.each(['merged', 'reverted to'])('a snapshot that is %s keeps its writers', async (how) => {
  const a = await sideOn(fakeClock())
  await createOn([a], { title: 'Fair', body: 'Come.', status: 'published' })
  const { workingCopies } = a
  const ann = await openTab(a, postId, 'ann')
  ann.set('body', 'Come. Unfinished')
  await ann.sync()
  await workingCopies.discard(postId, ann.capture().copy)
  const snapshot = (await workingCopies.readSnapshot(
    postId,
    (await readCopy(a, postId)).snapshots[0]!.id,
  ))!

  if (how === 'merged') await workingCopies.merge(postId, 'ben', snapshot)
  else await workingCopies.restore(postId, 'ben', snapshot.changes, snapshot)
  expect((await readCopy(a, postId)).writers).toEqual(['ann', 'ben'])

  const ben = await openTab(a, postId, 'ben')
  await saveTab(a, postId, ben)
  await ben.sync()
  ben.set('body', 'Come. Finished.')
  await ben.sync()
  expect((await readCopy(a, postId)).writers).toEqual(['ben'])
})
