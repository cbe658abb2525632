/** Readable names for post ids and node addresses, so that traces, violations and reports all use the same ones. */

export const mentions = (text: string, name: string): boolean =>
  text.split(/[^\p{L}\p{N}_-]+/u).includes(name)

export class Names {
  readonly #byId = new Map<string, string>()

  get all(): readonly string[] {
    return [...this.#byId.values()]
  }

  /** An id keeps its first name. A name that is already in use gets a number. */
  add(id: string, name: string): void {
    if (this.#byId.has(id)) return
    this.#byId.set(id, this.all.includes(name) ? `${name}_${this.#byId.size}` : name)
  }

  replaceIds(text: string): string {
    // Longest first, because one port number can be a prefix of another.
    return [...this.#byId]
      .sort(([a], [b]) => b.length - a.length)
      .reduce((result, [id, name]) => result.replaceAll(id, () => name), text)
  }
}
