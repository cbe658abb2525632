#!/usr/bin/env node
import module from 'node:module'
import { buildIfMissing } from './build-if-missing.js'
import { handleEarlySignals } from './handle-signals.js'
import { checkNodeVersion } from './check-node-version.js'

handleEarlySignals()
checkNodeVersion()
module.enableCompileCache()
buildIfMissing()
await import('../dist/program/main.js')
