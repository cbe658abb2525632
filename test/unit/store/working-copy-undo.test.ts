/** An author's Undo and Redo, while a co-author edits another paragraph and requests are delayed, lost or rerouted. */

import { expect, test } from 'vitest'

import { SyncClient } from '../../../src/common/collaboration/client.ts'
import { DeduplicatingUndoManager } from '../../../src/web/browser/working-copy/undo.ts'
import {
  createOn,
  openTab,
  postId,
  readCopy,
  replicatePost,
  sendSync,
} from '../../support/editor-tabs.ts'
import { fakeClock } from '../../support/fake-clock.ts'
import { sidesOn } from '../../support/partitioned-blogs.ts'
import { pairwise, variants } from '../../support/rounds.ts'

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
  const blogs = await sidesOn(fakeClock())
  const [a, b] = blogs
  const post = await createOn([a], { title: 'Fair', body })
  const ben = await openTab(a, postId, 'ben')
  await replicatePost(a, b, postId)
  let server = 0
  let delivery = ''
  let whileInFlight: (() => void) | undefined
  const ann = new SyncClient({
    state: (await a.workingCopies.open(postId, post, 'UTC')).state,
    window: 'a'.repeat(16),
    async send(request) {
      const response = await sendSync(blogs[server]!, postId, 'ann', request)
      if (response.state === undefined) return response
      if (delivery.startsWith('response lost')) throw new Error('response lost')
      whileInFlight?.()
      return response
    },
  })
  const undoManager = new DeduplicatingUndoManager(ann.body)
  undoManager.addTrackedOrigin(null)
  // The same edits without a server give the expected text.
  const alone = await openTab(a, postId, 'cho')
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
    await replicatePost(b, a, postId)
    await replicatePost(a, b, postId)
  }
  const { values, overlaps } = await readCopy(a, postId)
  expect(values.body).toBe(alone.body.toJSON() + ' Do.'.repeat(plan.length))
  expect(overlaps).toEqual([])
}

const listCases = (sequence: string, choices: readonly string[]) =>
  combine(choices, sequence.split(', ').length - 1).map((plan) => ({ sequence, plan }))

const threeEdits = ['paste, undo, paste', 'paste, undo, redo', 'delete, undo, delete'].flatMap(
  (sequence) => listCases(sequence, variants(3, deliveries)),
)
const fourEdits = listCases('delete, delete, undo, undo', variants(2, deliveries.slice(0, 4)))

test.each(
  [
    ...listCases('delete, undo', deliveries),
    ...pairwise(threeEdits, ({ sequence, plan }) => [sequence, ...plan]),
    ...pairwise(fourEdits, ({ plan }) => plan),
  ].map(({ sequence, plan }) => [sequence, plan.join('; ')]),
)('%s gives the same text as without a co-author: %s', (sequence, plan) =>
  run(sequence.split(', '), plan.split('; ')),
)
