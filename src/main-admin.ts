/** The `riak-admin` entry point, which mirrors Riak's own tool for embedded nodes. */

import { readEnvironment } from './assembly/startup/environment.ts'
import { runAdminCommand } from './embedded/index.ts'

process.exitCode = await runAdminCommand(process.argv.slice(2), { readEnvironment })
