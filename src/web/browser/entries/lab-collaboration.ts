/** The Lab's collaboration page: two editors share a Yjs document, each through a different node. */

import { SyncClient } from '../../../common/collaboration/client.ts'
import type { SyncState } from '../../../common/collaboration/protocol.ts'
import { errorMessage, fetchState, request, runAction, shortName } from '../lab/api.ts'
import { bindNetworkButtons } from '../lab/network-buttons.ts'
import { chooseNode, describeFailover, listFaults } from '../lab/topology.ts'
import { createMarkdownView } from '../markdown/view.ts'
import { requireElement, setText } from '../shared/dom.ts'
import { randomHex } from '../shared/random-hex.ts'
import { sleep } from '../shared/sleep.ts'
import { Body } from '../working-copy/body.ts'

let { nodes } = await fetchState()

async function runEditor(editor: HTMLElement, preferred: string): Promise<never> {
  const author = editor.dataset['by']
  const output = requireElement('output', Element, editor)
  let node = preferred
  const body = new Body()
  let opened: SyncClient | undefined

  function showBody(client: SyncClient): void {
    body.setText(client.body)
    body.show(createMarkdownView)
  }

  async function open() {
    const { state } = await request<{ state: SyncState }>('/together', {
      node,
      by: author,
      report: '',
    })
    const client: SyncClient = new SyncClient({
      state,
      window: randomHex(16),
      send: (report) => request('/together', { node, by: author, report: JSON.stringify(report) }),
      onReset: () => showBody(client),
    })
    showBody(client)
    body.replaceTextarea(requireElement('textarea', HTMLTextAreaElement, editor))
    return client
  }

  async function sync(): Promise<void> {
    const client = (opened ??= await open())
    client.caret = body.encodeCaret()
    const others = (await client.sync()).others.filter(({ account }) => account !== author)
    body.afterSync(
      others.map(({ account, caret }) => ({ name: account, caret })),
      client.hasUncheckedJoin,
    )
  }

  for (;;) {
    node = chooseNode(nodes, preferred) ?? preferred
    setText(requireElement('b', Element, editor), shortName(node))
    try {
      await sync()
      setText(output, `Saved through ${shortName(node)}. ${describeFailover(nodes, preferred)}`)
    } catch (error) {
      setText(output, `Not saved yet: ${errorMessage(error)}`)
    }
    await sleep(100)
  }
}

document.querySelectorAll<HTMLElement>('[data-by]').forEach((editor, index) => {
  const node = nodes.at(index === 0 ? 0 : -1)?.name
  if (node !== undefined) void runEditor(editor, node)
})

const networkStatus = requireElement('#network', Element)
bindNetworkButtons(
  () => nodes,
  (action, side) => {
    runAction(action, side).catch((error: unknown) => setText(networkStatus, errorMessage(error)))
  },
)

for (;;) {
  const state = await fetchState().catch(() => undefined)
  nodes = state?.nodes ?? nodes
  const isPartitioned = state?.nodes.some(({ cut }) => cut.length > 0) ?? false
  const faults = [...(isPartitioned ? ['The network is partitioned'] : []), ...listFaults(nodes)]
  const status = faults.join('; ') || 'The network is healthy'
  setText(networkStatus, state ? status : 'The Lab has stopped')
  document.body.classList.toggle('is-cut', isPartitioned)
  await sleep(500)
}
