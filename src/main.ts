/** The `ringpost` entry point. */

import { createProgram } from './cli/commands/program.ts'
import { runProgram } from './common/terminal/run-program.ts'

await runProgram({ create: createProgram, doctor: 'ringpost doctor' })
