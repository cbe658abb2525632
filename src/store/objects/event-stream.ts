import { Listeners } from '../../common/concurrency/async.ts'
import type { ContentListeners, EventListener, StoreEvent, StoreEvents } from '../blog/blog.ts'

type AnyListener = (event: StoreEvent) => void

/** The event stream of one site on one server. See `../follower/README.md`. */
export class EventStream implements StoreEvents {
  readonly #listeners = new Listeners<[StoreEvent]>()

  readonly emit: (event: StoreEvent) => void = this.#listeners.emit

  readonly subscribe = (listeners: ContentListeners): (() => void) => this.#add(listeners)

  readonly on = <Kind extends StoreEvent['kind']>(
    kind: Kind,
    listener: EventListener<Kind>,
  ): (() => void) => this.#add({ [kind]: listener })

  onReset(listener: () => void): void {
    this.on('many', ({ isReset }) => {
      if (isReset) listener()
    })
  }

  #add(listeners: {
    readonly [Kind in StoreEvent['kind']]?: EventListener<Kind> | null
  }): () => void {
    return this.#listeners.add((event) => {
      // TypeScript cannot correlate the listener with the event's kind.
      const listener = listeners[event.kind] as AnyListener | null | undefined
      listener?.(event)
    })
  }
}
