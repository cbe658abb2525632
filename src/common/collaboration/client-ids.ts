/** A tab has a 32-bit Yjs client id. It makes two types of edit under ids in higher ranges. */

import type * as Y from 'yjs'

const rangeSize = 2 ** 32

export const clientRanges = {
  /** Lets other editors recognise the text that an undo has restored. */
  undo: 1,
  /** Yjs orders concurrent insertions by id, so a new footnote follows what a co-author is typing at the end. */
  footnote: 2,
} as const

export const findClientRange = (client: number): number => Math.floor(client / rangeSize)

/** The same for all client ids of one tab. */
export const toTabId = (client: number): number => client % rangeSize

export const isOwnClient = (doc: Y.Doc, client: number): boolean => toTabId(client) === doc.clientID

export function editInRange<T>(doc: Y.Doc, range: number, edit: () => T): T {
  doc.clientID += range * rangeSize
  try {
    return edit()
  } finally {
    doc.clientID -= range * rangeSize
  }
}
