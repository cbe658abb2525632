/** The Lab's collaboration page: two editors share a Yjs document, each through a different node. */

import { errorMessage, fetchState, request, runAction, shortName } from '../lab/api.ts'
import { bindNetworkButtons } from '../lab/network-buttons.ts'
import { requireElement } from '../shared/dom.ts'
import { sleep } from '../shared/sleep.ts'

/** The blog editor's binding between Yjs and a textarea (`src/http/assets/together/shared-text.js`). */
interface Binding {
  report(): Record<string, string>
  take(update: unknown): void
  showCarets(carets: readonly { name: string; caret: unknown }[]): void
}

interface BindingModule {
  SharedText: new (
    textarea: HTMLTextAreaElement,
    state: unknown,
    localText: undefined,
    listeners: object,
  ) => Binding
}

interface SyncResponse {
  readonly revision: string
  /** The URL of the binding module. */
  readonly script: string
  readonly shared: unknown
  readonly others: readonly { readonly account: string; readonly caret: unknown }[]
}

/** Skips unchanged text, which screen readers would announce again. */
function setStatus(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text
}

async function runEditor(editor: HTMLElement, node: string): Promise<never> {
  const author = editor.dataset['by']
  const textarea = requireElement('textarea', HTMLTextAreaElement, editor)
  const output = requireElement('output', Element, editor)
  const windowId = crypto.randomUUID().replaceAll('-', '').slice(0, 16)
  let sequence = 0
  let session: { revision: string; binding: Binding } | undefined

  function send(fields: Record<string, string>): Promise<SyncResponse> {
    const report = new URLSearchParams({ window: windowId, count: String(++sequence), ...fields })
    return request('/together', { node, by: author, report: String(report) })
  }

  async function join() {
    const { revision, script } = await send({})
    const { SharedText } = (await import(script)) as BindingModule
    const { shared } = await send({ text: revision, was: revision, body: '' })
    const binding = new SharedText(textarea, shared, undefined, {})
    textarea.readOnly = false
    return { revision, binding }
  }

  async function sync(): Promise<void> {
    const { revision, binding } = (session ??= await join())
    const response = await send({ text: revision, ...binding.report() })
    binding.take(response.shared)
    const others = response.others.filter(({ account }) => account !== author)
    binding.showCarets(others.map(({ account, caret }) => ({ name: account, caret })))
  }

  requireElement('b', Element, editor).textContent = shortName(node)
  for (;;) {
    try {
      await sync()
      setStatus(output, `Saved through ${shortName(node)}`)
    } catch (error) {
      setStatus(output, `Not saved yet: ${errorMessage(error)}`)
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
    runAction(action, nodes).catch((error: unknown) =>
      setStatus(networkStatus, errorMessage(error)),
    )
  },
)

for (;;) {
  const state = await fetchState().catch(() => undefined)
  const isPartitioned = state?.nodes.some(({ cut }) => cut.length > 0) ?? false
  const status = isPartitioned ? 'The network is partitioned' : 'The network is healthy'
  setStatus(networkStatus, state ? status : 'The Lab has stopped')
  document.body.classList.toggle('is-cut', isPartitioned)
  await sleep(500)
}
