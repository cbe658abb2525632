import { requireElement } from '../shared/dom.ts'
import {
  errorMessage,
  request,
  shortName,
  type Conflict,
  type Post,
  type Resolution,
} from './api.ts'
import { logEvent } from './event-log.ts'

const mergeMessages: Readonly<Record<string, string>> = {
  none: 'saved',
  clean: "saved and merged with the other author's changes",
  pending: 'saved; will be merged when the other nodes are reachable',
}

/** One author's form, which reads and saves the post through the selected node. */
export class PostEditor {
  conflicts: readonly Conflict[] = []
  readonly #author: string
  readonly #textarea: HTMLTextAreaElement
  readonly #nodeSelect: HTMLSelectElement
  readonly #status: HTMLOutputElement
  readonly #defaultNode: 'first' | 'last'
  #savedBody = ''
  #revision = ''

  constructor(form: HTMLFormElement, defaultNode: 'first' | 'last') {
    this.#author = form.dataset['by'] ?? ''
    this.#textarea = requireElement('textarea', HTMLTextAreaElement, form)
    this.#nodeSelect = requireElement('select', HTMLSelectElement, form)
    this.#status = requireElement('output', HTMLOutputElement, form)
    this.#defaultNode = defaultNode
    form.onsubmit = (event) => {
      event.preventDefault()
      void this.#save()
    }
    this.#nodeSelect.onchange = () => this.refresh()
  }

  setNodes(nodes: readonly string[]): void {
    if (this.#nodeSelect.options.length === nodes.length) return
    this.#nodeSelect.replaceChildren(...nodes.map((name) => new Option(shortName(name), name)))
    this.#nodeSelect.selectedIndex = this.#defaultNode === 'first' ? 0 : nodes.length - 1
  }

  async refresh(): Promise<void> {
    try {
      this.#render(await request(`/text?node=${encodeURIComponent(this.#nodeSelect.value)}`))
    } catch (error) {
      this.#status.textContent = errorMessage(error)
    }
  }

  async resolve({ id }: Conflict, choice: Resolution): Promise<void> {
    this.#render(await request('/settle', { node: this.#nodeSelect.value, clash: id, choice }))
  }

  #render(post: Post): void {
    this.conflicts = post.clashes
    // Preserve unsaved changes. Saving merges them with the stored post.
    if (this.#textarea.value !== this.#savedBody) return
    this.#textarea.value = this.#savedBody = post.body
    this.#revision = post.revision
  }

  async #save(): Promise<void> {
    const body = this.#textarea.value
    const node = this.#nodeSelect.value
    try {
      const post = await request<Post>('/text', {
        node,
        body,
        revision: this.#revision,
        by: this.#author,
      })
      if (this.#textarea.value === body) this.#savedBody = body
      this.#render(post)
      const message = mergeMessages[post.merge] ?? 'saved with a conflict; resolve it above'
      this.#status.textContent = message
      logEvent(`${this.#author} through ${shortName(node)}: ${message}`)
    } catch (error) {
      this.#status.textContent = `not saved: ${errorMessage(error)}`
    }
  }
}
