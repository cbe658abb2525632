/** The states that the page has seen, and the controls for stepping through them. */

import { createElement, requireElement } from '../shared/dom.ts'
import { shortName } from './api.ts'
import { listChanges, type Message } from './messages.ts'
import type { Snapshot } from './snapshot.ts'

const maxEntries = 200

interface Entry {
  snapshot: Snapshot
  readonly time: string
  readonly text: string
  readonly button: HTMLElement
}

function listFailovers(before: Snapshot, after: Snapshot): readonly Message[] {
  return after.authors.flatMap(({ name, node, preferredNode }, index) =>
    node === undefined || node === preferredNode || node === before.authors[index]?.node
      ? []
      : { tone: 'warning', text: `${name} failed over to ${shortName(node)}` },
  )
}

export class History {
  /** Undefined while the page shows the live state. */
  selected: Entry | undefined
  readonly #entries: Entry[] = []
  readonly #list = requireElement('#log', HTMLElement)
  readonly #back = requireElement('#back', HTMLElement)
  readonly #forward = requireElement('#forward', HTMLElement)
  readonly #live = requireElement('#live', HTMLElement)
  readonly #onSelect: () => void

  constructor(onSelect: () => void) {
    this.#onSelect = onSelect
    this.#back.onclick = () => this.#step(-1)
    this.#forward.onclick = () => this.#step(1)
    this.#live.onclick = () => this.select(undefined)
    addEventListener('resize', () => this.#renderControls())
  }

  /**
   * Adds an entry if anything has happened.
   * @param events - what the user has done since the previous call.
   */
  record(snapshot: Snapshot, events: readonly Message[]): void {
    const last = this.#entries.at(-1)
    if (last === undefined) {
      this.#add(snapshot, [{ tone: 'neutral', text: 'Page opened' }])
      return
    }
    const before = last.snapshot.cluster
    const after = snapshot.cluster
    const messages = [
      ...events,
      ...listChanges(before, after),
      ...listFailovers(last.snapshot, snapshot),
    ]
    if (messages.length > 0) this.#add(snapshot, messages)
    else if (
      before.replicas.length > 0 &&
      JSON.stringify(before.replicas) !== JSON.stringify(after.replicas)
    )
      this.#add(snapshot, [{ tone: 'neutral', text: 'Replicas updated' }])
    // The editors read a change a moment after the replicas have it.
    else last.snapshot = snapshot
  }

  select(entry: Entry | undefined): void {
    this.selected = entry === this.#entries.at(-1) ? undefined : entry
    this.#renderControls()
    this.#onSelect()
  }

  #step(offset: number): void {
    const index = this.selected ? this.#entries.indexOf(this.selected) : this.#entries.length - 1
    this.select(this.#entries[Math.max(0, index + offset)])
  }

  #add(snapshot: Snapshot, messages: readonly Message[]): void {
    const now = new Date()
    const time = now.toLocaleTimeString()
    const text = messages.map((message) => message.text).join('. ')
    const button = createElement(
      'button',
      { title: text },
      createElement('time', { dateTime: now.toISOString() }, time),
      createElement('span', {}, text),
    )
    const entry = { snapshot, time, text, button }
    // Wide enough for two lines of text.
    button.style.width = `${Math.max(15, text.length / 2 + 7)}ch`
    button.dataset['tone'] = messages[0]?.tone
    button.onclick = () => this.select(entry)
    this.#list.append(createElement('li', {}, button))
    if (this.#entries.push(entry) > maxEntries)
      this.#entries.shift()?.button.parentElement?.remove()
    if (!this.selected) this.#renderControls()
  }

  #renderControls(): void {
    const current = this.selected ?? this.#entries.at(-1)
    for (const entry of this.#entries) entry.button.ariaCurrent = String(entry === current)
    // Unlike `disabled`, this keeps the focus on the button.
    this.#back.ariaDisabled = String(current === this.#entries[0])
    this.#forward.ariaDisabled = this.#live.ariaPressed = String(!this.selected)
    if (current)
      this.#list.scrollLeft =
        current.button.offsetLeft - (this.#list.clientWidth - current.button.offsetWidth) / 2
  }
}
