/** The unit that both implementations look up in their index. Pure. */

/** A term of the query, and which other terms it matches. */
export interface QueryTerm {
  readonly term: string
  /** The term with its accents. Undefined if other forms and parts of names do not match. */
  readonly spelling: string | undefined
  /** Whether longer words match. */
  readonly isPrefix: boolean
  /** The edit distance of the corrections to try if the term is rare. */
  readonly typosMax: 0 | 1 | 2
}

export function exactTerm(term: string): QueryTerm {
  return { term, spelling: undefined, isPrefix: false, typosMax: 0 }
}
