/** What a server remembers about a site across restarts: the settings that it saw last. */

import { z } from 'zod'

import { siteSchema } from '../../../buckets/sites/bucket.ts'
import { atATime } from '../../kernel/async.ts'
import type { WholeFile } from '../../kernel/ports.ts'
import type { Blog, LocalState } from '../blog/blog.ts'
import type { StoreCore } from '../objects/core.ts'
import type { StoredSite } from './sites.ts'

const stateSchema = z.object({ settings: siteSchema })

type State = z.infer<typeof stateSchema>

interface LocalStateOptions extends StoreCore {
  readonly settings: StoredSite
  readonly onChange: Blog['onChange']
}

export function openLocalState(options: LocalStateOptions): LocalState {
  const { settings, log } = options
  const serially = atATime(1)
  let stateFile: WholeFile | undefined
  let savedText = ''

  const snapshot = (): State => ({ settings: settings.lastSeen() })

  async function read(file: WholeFile): Promise<State | undefined> {
    try {
      const bytes = await file.read()
      return bytes && stateSchema.parse(JSON.parse(Buffer.from(bytes).toString()))
    } catch (error) {
      log.write('warn', 'the state file is unreadable and is ignored', { error: String(error) })
      return undefined
    }
  }

  const save = (): Promise<void> =>
    serially(async () => {
      if (stateFile === undefined) return
      const text = JSON.stringify(snapshot())
      if (text === savedText) return
      try {
        await stateFile.replace(Buffer.from(text))
        savedText = text
      } catch (error) {
        log.write('warn', 'the state file could not be written', { error: String(error) })
      }
    })

  options.onChange(({ kind }) => {
    if (kind === 'settings') void save()
  })

  return {
    async load(file) {
      const state = await read(file)
      if (state !== undefined) settings.remember(state.settings)
      stateFile = file
    },
    async sync() {
      await settings.initialize()
      await save()
    },
    save,
  }
}
