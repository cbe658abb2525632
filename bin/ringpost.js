#!/usr/bin/env node
import module from 'node:module'
import { buildIfMissing } from './build-if-missing.js'
import { handleEarlySignals } from './handle-signals.js'
import { checkNodeVersion } from './check-node-version.js'

handleEarlySignals()
checkNodeVersion()
// Node.js 22 and later cache compiled code for the next start.
module.enableCompileCache?.()
buildIfMissing()
await import('../dist/program/main.js')
