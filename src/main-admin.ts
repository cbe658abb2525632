/** The `riak-admin` entry point, which mirrors Riak's own tool for embedded nodes. */

import { readEnvironment } from './bootstrap/environment.ts'
import { askAdmin } from './embedded/index.ts'

process.exitCode = await askAdmin(process.argv.slice(2), { readEnvironment })
