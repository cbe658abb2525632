/** `serve --watch`. It polls, because file events do not cross every mount of a container or virtual machine. */

import { statSync } from 'node:fs'
import { join } from 'node:path'

import { errorMessage } from '../../../common/errors.ts'
import type { Clock } from '../../../common/ports.ts'
import { listFolder } from './template-files.ts'
import type { Templates } from './templates.ts'

const pollMs = 250

function describeFolder(folder: string): string {
  const describe = (name: string): string =>
    `${name} ${statSync(join(folder, name), { throwIfNoEntry: false })?.ctimeMs}`
  try {
    return listFolder(folder).map(describe).join('\n')
  } catch (error) {
    return errorMessage(error)
  }
}

/**
 * @returns templates that change in place. After an invalid edit, the last valid ones stay.
 * @throws if the first load fails.
 */
export function watchTemplates(
  folder: string,
  load: () => Templates,
  clock: Clock,
  report: (message: string) => void,
): Templates {
  function reportUnused({ unused }: Templates): void {
    if (unused.length === 0) return
    report(
      `Not used: ${unused.join(', ')}. The parts are head, header, footer and post, and with theme.json also layout, list, related and error.`,
    )
  }
  const listeners: (() => void)[] = []
  let seen = describeFolder(folder)
  const templates = { ...load(), onReload: (listener: () => void) => void listeners.push(listener) }
  function poll(): void {
    clock.after(pollMs, poll)
    const before = seen
    seen = describeFolder(folder)
    if (seen === before) return
    try {
      Object.assign(templates, load())
      for (const listener of listeners) listener()
      report('Reloaded the templates.')
      reportUnused(templates)
    } catch (error) {
      report(`The templates were not reloaded: ${errorMessage(error)}`)
    }
  }
  reportUnused(templates)
  clock.after(pollMs, poll)
  return templates
}
