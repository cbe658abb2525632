/** The Lab's collaboration page: two editors share a Yjs document, each through a different node. */

import { SyncClient } from '../../sync/client.ts'
import type { SyncState } from '../../sync/protocol.ts'
import { errorMessage, fetchState, request, runAction, shortName } from '../lab/api.ts'
import { bindNetworkButtons } from '../lab/network-buttons.ts'
import { replaceTextarea } from '../markdown/view.ts'
import { requireElement, setText } from '../shared/dom.ts'
import { randomHex } from '../shared/random-hex.ts'
import { sleep } from '../shared/sleep.ts'
import { BodyBinding } from '../working-copy/binding.ts'

async function runEditor(editor: HTMLElement, node: string): Promise<never> {
  const author = editor.dataset['by']
  const output = requireElement('output', Element, editor)
  let session: { client: SyncClient; binding: BodyBinding } | undefined

  async function open() {
    const sender = { node, by: author }
    const { state } = await request<{ state: SyncState }>('/together', { ...sender, report: '' })
    const client: SyncClient = new SyncClient({
      state,
      window: randomHex(16),
      send: (report) => request('/together', { ...sender, report: JSON.stringify(report) }),
      onReset: () => binding.reset(),
    })
    const view = replaceTextarea(requireElement('textarea', HTMLTextAreaElement, editor), [])
    const binding = new BodyBinding(view, client)
    return { client, binding }
  }

  async function sync(): Promise<void> {
    const { client, binding } = (session ??= await open())
    client.caret = binding.encodeCaret()
    const others = (await client.sync()).others.filter(({ account }) => account !== author)
    binding.afterSync(others.map(({ account, caret }) => ({ name: account, caret })))
  }

  requireElement('b', Element, editor).textContent = shortName(node)
  for (;;) {
    try {
      await sync()
      setText(output, `Saved through ${shortName(node)}`)
    } catch (error) {
      setText(output, `Not saved yet: ${errorMessage(error)}`)
    }
    await sleep(100)
  }
}

const nodeNames = (await fetchState()).nodes.map(({ name }) => name)
document.querySelectorAll<HTMLElement>('[data-by]').forEach((editor, index) => {
  const node = nodeNames.at(index === 0 ? 0 : -1)
  if (node !== undefined) void runEditor(editor, node)
})

const networkStatus = requireElement('#network', Element)
bindNetworkButtons(
  () => nodeNames,
  (action, nodes) => {
    runAction(action, nodes).catch((error: unknown) => setText(networkStatus, errorMessage(error)))
  },
)

for (;;) {
  const state = await fetchState().catch(() => undefined)
  const isPartitioned = state?.nodes.some(({ cut }) => cut.length > 0) ?? false
  const status = isPartitioned ? 'The network is partitioned' : 'The network is healthy'
  setText(networkStatus, state ? status : 'The Lab has stopped')
  document.body.classList.toggle('is-cut', isPartitioned)
  await sleep(500)
}
