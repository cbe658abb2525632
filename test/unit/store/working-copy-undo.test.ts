/** An author's Undo and Redo, while a co-author edits another paragraph and requests are delayed, lost or rerouted. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { SyncClient } from '../../../src/common/collaboration/client.ts'
import { DeduplicatingUndoManager } from '../../../src/web/browser/working-copy/undo.ts'
import { EditorServers } from '../../support/editor-servers.ts'
import { variants } from '../../support/rounds.ts'

const servers = new EditorServers()
beforeAll(() => servers.start(2, { title: 'Unused' }).then(() => undefined))
afterAll(() => servers.stop())

const body = 'Call Jo on 555 0100 at the hall for tickets.\n\nDogs are welcome.\n\nBring a coat.'
const offset = 'Call Jo'.length

type Edit = (tab: SyncClient, undoManager: DeduplicatingUndoManager) => void
const edits: Record<string, Edit> = {
  delete: (tab) => tab.body.delete(offset, ' on 555 0100'.length),
  paste: (tab) => tab.body.insert(offset, ' or her brother'),
  undo: (_tab, undoManager) => undoManager.undo(),
  redo: (_tab, undoManager) => undoManager.redo(),
}

/** What has become of the previous edit's request when the next edit is made. */
const deliveries = [
  'in flight',
  'response lost, server changed',
  'not sent',
  'acknowledged',
  'response lost',
  'acknowledged, server changed',
  'deferred',
  'deferred, server changed',
]

function combine(choices: readonly string[], count: number): string[][] {
  if (count === 0) return [[]]
  return combine(choices, count - 1).flatMap((rest) => choices.map((each) => [...rest, each]))
}

async function run(names: readonly string[], plan: readonly string[]): Promise<void> {
  const post = await servers.switchToNewPost({ title: servers.blog().posts.freshId(), body })
  const ben = await servers.openTab('ben')
  await servers.replicate(0, 1)
  let server = 0
  let delivery = ''
  let whileInFlight: (() => void) | undefined
  const ann = new SyncClient({
    state: (await servers.blog().workingCopies.open(post.id, post, 'UTC')).state,
    window: 'a'.repeat(16),
    async send(request) {
      const editor = { account: 'ann', zone: 'UTC', authorize: () => undefined }
      const response = await servers.blog(server).workingCopies.sync(post.id, request, editor)
      if (response.state === undefined) return response
      if (delivery.startsWith('response lost')) throw new Error('response lost')
      whileInFlight?.()
      return response
    },
  })
  const undoManager = new DeduplicatingUndoManager(ann.body)
  undoManager.addTrackedOrigin(null)
  // The same edits without a server give the expected text.
  const alone = await servers.openTab('cho')
  const aloneManager = new DeduplicatingUndoManager(alone.body)
  aloneManager.addTrackedOrigin(null)
  function edit(name: string): void {
    for (const manager of [undoManager, aloneManager]) manager.stopCapturing()
    edits[name]!(ann, undoManager)
    edits[name]!(alone, aloneManager)
  }

  edit(names[0]!)
  for (const [at, name] of names.slice(1).entries()) {
    ben.body.insert(ben.body.length, ' Do.')
    await ben.sync()
    delivery = plan[at]!
    whileInFlight = delivery === 'in flight' ? () => edit(name) : undefined
    if (delivery.startsWith('response lost')) await expect(ann.sync()).rejects.toThrow('lost')
    else if (delivery !== 'not sent') await ann.sync({ mayDefer: delivery.startsWith('deferred') })
    if (delivery.endsWith('server changed')) server = 1 - server
    if (whileInFlight === undefined) edit(name)
  }
  delivery = ''
  whileInFlight = undefined
  for (let round = 0; round < 3; round++) {
    await ann.sync()
    await ben.sync()
    await servers.replicate(1, 0)
    await servers.replicate(0, 1)
  }
  const { values, overlaps } = (await servers.blog().workingCopies.read(post.id, 'UTC'))!
  expect(values.body).toBe(alone.body.toJSON() + ' Do.'.repeat(plan.length))
  expect(overlaps).toEqual([])
}

describe.each([
  ['delete, undo', deliveries],
  ['paste, undo, paste', variants(3, deliveries)],
  ['paste, undo, redo', variants(3, deliveries)],
  ['delete, undo, delete', variants(3, deliveries)],
  ['delete, delete, undo, undo', variants(2, deliveries.slice(0, 4))],
])('%s', (sequence, choices) => {
  const names = sequence.split(', ')
  test.for(combine(choices, names.length - 1).map((plan) => plan.join('; ')))(
    'gives the same text as without a co-author: %s',
    (plan) => run(names, plan.split('; ')),
  )
})
