/** The file of a site's `LocalState`: written by the server, read by `doctor`. */

import { join } from 'node:path'

import type { WholeFile } from '../kernel/ports.ts'
import { wholeFile } from '../runtime/whole-file.ts'

export const openStateFile = (dataFolder: string, site: string): WholeFile =>
  wholeFile(join(dataFolder, 'state', `${site}.json`))
