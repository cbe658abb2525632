#!/usr/bin/env node
/** CLI entry point of the standalone package: `ringpost riak …` without the blog. */

import { resolve } from 'node:path'
import { Command } from 'commander'
import { systemPorts, defaultLogLevel } from '../common/adapters/system-ports.ts'
import { runProgram } from '../common/terminal/run-program.ts'
import { nodeVariables, readVariables } from '../common/terminal/variables.ts'
import type { Host } from './commands/host.ts'
import { addRiak, addRiakAdmin } from './commands/program.ts'

function readEnvironment(overrides: Readonly<Record<string, string | undefined>> = {}) {
  const defined = Object.entries(overrides).filter(([, value]) => value !== undefined)
  const variables = readVariables(nodeVariables, { ...process.env, ...Object.fromEntries(defined) })
  return {
    dataFolder: resolve(variables.RINGPOST_DATA),
    pbPort: variables.RINGPOST_PB_PORT,
    riakHttpPort: variables.RINGPOST_RIAK_HTTP_PORT,
    logLevel: variables.LOG_LEVEL,
  }
}

const host: Host = {
  readEnvironment,
  open: (overrides, kind) => {
    const environment = readEnvironment(overrides)
    const machine = systemPorts(environment.logLevel ?? defaultLogLevel(kind === 'server'))
    return Promise.resolve({ environment, machine })
  },
}

await runProgram({
  create: (terminal, version) => {
    const program = new Command('ringpost')
      .description('Run local Riak nodes for testing.')
      .version(version, '--version')
      .showHelpAfterError('(ringpost riak --help lists the commands)')
      .exitOverride()
    addRiak(program, terminal, host)
    addRiakAdmin(program, 'riak-admin', host)
    return program
  },
})
