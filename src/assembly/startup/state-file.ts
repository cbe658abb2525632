/** The file of a site's `LocalState`: written by the server, read by `doctor`. */

import { join } from 'node:path'

import type { AtomicFile } from '../../common/ports.ts'
import { atomicFile } from '../../common/adapters/atomic-file.ts'

export const openStateFile = (dataFolder: string, site: string): AtomicFile =>
  atomicFile(join(dataFolder, 'state', `${site}.json`))
