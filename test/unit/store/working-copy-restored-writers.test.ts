/** Update asks before it publishes other people's changes, so restoring them must keep their names. */

import { afterEach, expect, test } from 'vitest'

import { EditorServers, postId } from '../../support/editor-servers.ts'

const servers = new EditorServers()
afterEach(() => servers.stop())

test.each(['merged', 'reverted to'])('a snapshot that is %s keeps its writers', async (how) => {
  await servers.start(1, { title: 'Fair', body: 'Come.', status: 'published' })
  const { workingCopies } = servers.blog()
  const readCopy = async () => (await workingCopies.read(postId, 'UTC'))!
  const ann = await servers.openTab('ann')
  ann.set('body', 'Come. Unfinished')
  await ann.sync()
  await workingCopies.discard(postId, ann.capture().copy)
  const snapshot = (await workingCopies.readSnapshot(postId, (await readCopy()).snapshots[0]!.id))!

  if (how === 'merged') await workingCopies.merge(postId, 'ben', snapshot)
  else await workingCopies.restore(postId, 'ben', snapshot.changes, snapshot)
  expect((await readCopy()).writers).toEqual(['ann', 'ben'])

  const ben = await servers.openTab('ben')
  await servers.save(ben)
  await ben.sync()
  ben.set('body', 'Come. Finished.')
  await ben.sync()
  expect((await readCopy()).writers).toEqual(['ben'])
})
