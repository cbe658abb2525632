import type { LabChoice, LabConflict, LabNode, LabText } from '../../../common/cluster/lab-api.ts'
import { requireElement, setText } from '../shared/dom.ts'
import { enqueue, errorMessage, fetchState, IndefiniteError, request, shortName } from './api.ts'
import type { Message } from './messages.ts'
import { chooseNode, describeFailover } from './topology.ts'

const mergeMessages: Readonly<Record<string, string>> = {
  clean: ' and merged',
  conflict: ' with a conflict',
  pending: '; the merge waits for other nodes',
}

export interface AuthorState {
  readonly name: string
  readonly preferredNode: string
  /** The node in use. Undefined if none is up on the author's side. */
  readonly node: string | undefined
  readonly failover: string
  readonly readError: string
  readonly body: string
  readonly status: Message | undefined
  readonly conflicts: readonly LabConflict[]
}

/** @returns the selected quorums as query parameters, such as `pw=2`. */
function readQuorums(...names: readonly string[]): readonly string[] {
  return names.flatMap((name) => {
    const { value } = requireElement(`#quorums [name=${name}]`, HTMLSelectElement)
    return value === '' ? [] : `${name}=${value}`
  })
}

const formatQuorums = (quorums: readonly string[]): string =>
  quorums.length === 0 ? '' : ` with ${quorums.join(', ')}`

/** One author's form, which reads and saves the post through the selected node, or another one on its side. */
export class PostEditor {
  isSaving = false
  readonly #form: HTMLFormElement
  readonly #name: string
  readonly #textarea: HTMLTextAreaElement
  readonly #nodeSelect: HTMLSelectElement
  readonly #defaultNode: 'first' | 'last'
  #nodes: readonly LabNode[] = []
  #preferredNode = ''
  #draft = ''
  #savedBody = ''
  /** The body of the last save, if its outcome is unknown. */
  #unacknowledgedBody: string | undefined
  #revision = ''
  #conflicts: readonly LabConflict[] = []
  #saveStatus: Message | undefined
  #readError = ''
  /** The read in flight. A write or a failover discards it, because its response may be stale. */
  #read: { readonly node: string } | undefined

  constructor(
    form: HTMLFormElement,
    defaultNode: 'first' | 'last',
    onEvent: (event: Message) => void,
  ) {
    this.#form = form
    this.#name = form.dataset['by'] ?? ''
    this.#textarea = requireElement('textarea', HTMLTextAreaElement, form)
    this.#nodeSelect = requireElement('select', HTMLSelectElement, form)
    this.#defaultNode = defaultNode
    form.onsubmit = (event) => {
      event.preventDefault()
      if (!this.isSaving) void this.#save().then(onEvent)
    }
    this.#textarea.oninput = () => {
      this.#draft = this.#textarea.value
      if (!this.isSaving) this.#saveStatus = undefined
      this.render()
    }
    this.#nodeSelect.onchange = () => (this.#preferredNode = this.#nodeSelect.value)
  }

  get state(): AuthorState {
    return {
      name: this.#name,
      preferredNode: this.#preferredNode,
      node: chooseNode(this.#nodes, this.#preferredNode),
      failover: describeFailover(this.#nodes, this.#preferredNode),
      body: this.#savedBody,
      readError: this.#readError,
      status: this.#saveStatus,
      conflicts: this.#conflicts,
    }
  }

  setNodes(nodes: readonly LabNode[]): void {
    const names = nodes.map(({ name }) => name)
    if (names.join() !== this.#nodes.map(({ name }) => name).join())
      this.#nodeSelect.replaceChildren(...names.map((name) => new Option(shortName(name), name)))
    if (!names.includes(this.#preferredNode))
      this.#preferredNode = names.at(this.#defaultNode === 'first' ? 0 : -1) ?? ''
    this.#nodes = nodes
  }

  /** @param past - shown read-only in place of the live state. Unsaved text is kept. */
  render(past?: AuthorState): void {
    const { preferredNode, failover, readError, status } = past ?? this.state
    const body = past?.body ?? this.#draft
    const isReadOnly = past !== undefined || this.#revision === ''
    if (this.#textarea.value !== body) this.#textarea.value = body
    if (this.#nodeSelect.value !== preferredNode) this.#nodeSelect.value = preferredNode
    this.#textarea.readOnly = isReadOnly
    this.#nodeSelect.disabled = past !== undefined
    requireElement('button', HTMLButtonElement, this.#form).disabled = isReadOnly
    setText(requireElement('.failover', Element, this.#form), `${failover} ${readError}`.trim())
    const output = requireElement('output', HTMLElement, this.#form)
    const isUnsaved = !past && status?.tone !== 'bad' && !this.isSaving && body !== this.#savedBody
    setText(output, isUnsaved ? 'Unsaved changes' : (status?.text ?? ''))
    output.dataset['tone'] = isUnsaved ? 'neutral' : (status?.tone ?? 'neutral')
  }

  async refresh(): Promise<void> {
    const { node } = this.state
    if (node === undefined) this.#readError = ''
    if (node === undefined || node === this.#read?.node || this.isSaving) return
    const read = (this.#read = { node })
    const quorums = readQuorums('r', 'pr')
    const query = [
      `node=${encodeURIComponent(node)}`,
      `create=${this.#revision === ''}`,
      ...quorums,
    ]
    const result = await request<LabText>(`/text?${query.join('&')}`).catch(errorMessage)
    if (this.#read !== read) return
    this.#read = undefined
    if (typeof result === 'string')
      this.#readError = `Read${formatQuorums(quorums)} failed: ${result}.`
    else this.#receive(result)
  }

  async resolve({ id }: LabConflict, choice: LabChoice): Promise<void> {
    this.#receive((await this.#write('/settle', { clash: id, choice })).post)
  }

  #write(path: string, fields: object): Promise<{ node: string; post: LabText }> {
    return enqueue(async () => {
      // The node may have stopped since the last poll.
      this.setNodes((await fetchState()).nodes)
      const { node } = this.state
      if (node === undefined) throw new Error('no node is reachable')
      return { node, post: await request<LabText>(path, { ...fields, node }) }
    })
  }

  #receive(post: LabText): void {
    this.#read = undefined
    this.#readError = ''
    this.#conflicts = post.clashes
    if (post.body === this.#unacknowledgedBody) {
      // Base the next save on this one, so that they do not conflict.
      this.#unacknowledgedBody = undefined
      this.#savedBody = post.body
      this.#revision = post.revision
      this.#saveStatus = { tone: 'warning', text: 'Write not acknowledged, but it was stored' }
    }
    // Preserve unsaved changes. Saving merges them with the stored post.
    if (this.#draft !== this.#savedBody) return
    this.#draft = this.#savedBody = post.body
    this.#revision = post.revision
  }

  /** @returns the event for the history. */
  async #save(): Promise<Message> {
    const body = this.#draft
    const by = this.#name
    const quorums = readQuorums('w', 'pw')
    this.isSaving = true
    this.#unacknowledgedBody = undefined
    this.#saveStatus = { tone: 'neutral', text: 'Saving…' }
    this.render()
    try {
      const { node, post } = await this.#write(`/text?${quorums.join('&')}`, {
        body,
        revision: this.#revision,
        by,
      })
      if (this.#draft === body) this.#savedBody = body
      this.#receive(post)
      const result = `through ${shortName(node)}${formatQuorums(quorums)}${mergeMessages[post.merge] ?? ''}`
      this.#saveStatus = { tone: 'good', text: `Saved ${result}` }
      return { tone: 'neutral', text: `${by} saved ${result}` }
    } catch (error) {
      if (error instanceof IndefiniteError) this.#unacknowledgedBody = body
      const outcome =
        error instanceof IndefiniteError
          ? 'not acknowledged: it may have been stored'
          : `failed: ${errorMessage(error)}`
      const result = `${formatQuorums(quorums)} ${outcome}`
      this.#saveStatus = { tone: 'bad', text: `Write${result}` }
      return { tone: 'bad', text: `${by}'s write${result}` }
    } finally {
      this.isSaving = false
    }
  }
}
