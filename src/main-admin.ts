/** The program `riak-admin`: for embedded nodes, in the words of Riak's own. */

import { readEnvironment } from './bootstrap/environment.ts'
import { askAdmin } from './embedded/index.ts'

process.exitCode = await askAdmin(process.argv.slice(2), { readEnvironment })
