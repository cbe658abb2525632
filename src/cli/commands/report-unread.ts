/** Warns about unreadable records that a list command has skipped. */

import { pluralise } from '../../common/encoding/text.ts'
import type { Terminal } from '../../common/terminal/terminal.ts'

export function reportUnread(terminal: Terminal, unread: readonly string[]): void {
  if (unread.length === 0) return
  terminal.printStderr(
    `${pluralise(unread.length, 'record')} could not be read: ${unread.join(', ')}. For details, run: ringpost doctor --all`,
  )
}
