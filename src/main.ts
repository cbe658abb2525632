/** The `ringpost` entry point. */

import { createProgram } from './commands/program.ts'
import { runProgram } from './terminal/run-program.ts'

await runProgram({ create: createProgram, doctor: 'ringpost doctor' })
