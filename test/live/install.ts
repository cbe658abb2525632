/** Installs the bucket types and MapReduce module through RIAK_ADMIN, or checks that they exist. */

import { fileURLToPath } from 'node:url'
import {
  bucketTypeAdvice,
  findBucketTypeFaults,
  type BucketTypeFault,
} from '../../src/cli/commands/checks/bucket-types.ts'
import type { RiakKv } from '../../src/riak/riak-kv.ts'
import { runToEnd } from '../support/program.ts'
import { commandEnv } from './local-node.ts'
import { shell } from './node-control.ts'

type LogLine = (text: string) => void

/** @throws with the script's output if it fails. */
export async function installTypes(riakAdmin: string, log: LogLine): Promise<void> {
  const types = await runToEnd(['riak', 'bucket-types'])
  await runScript('cluster/bucket-types.sh', riakAdmin, log, types.stdout)
}

export async function installModule(riakAdmin: string, log: LogLine): Promise<void> {
  await runScript('cluster/install-module.sh', riakAdmin, log)
}

/**
 * Loads the contract suite's MapReduce functions into each node's memory until `unloadContractJobs`.
 *
 * @returns false if they cannot be loaded, as on the embedded node and Riak 2.x.
 */
export async function loadContractJobs(riakAdmin: string): Promise<boolean> {
  return (await contractJobs('load', riakAdmin)).code === 0
}

/** @throws with the script's output if it fails. */
export async function unloadContractJobs(riakAdmin: string): Promise<void> {
  const { code, output } = await contractJobs('unload', riakAdmin)
  if (code !== 0) throw new Error(`contract-jobs.sh unload exited with ${code}: ${output.trim()}`)
}

function contractJobs(action: 'load' | 'unload', riakAdmin: string): ReturnType<typeof shell> {
  const file = fileURLToPath(new URL('contract-jobs.sh', import.meta.url))
  return shell(`sh '${file}' ${action}`, [], { env: { ...commandEnv, RIAK_ADMIN: riakAdmin } })
}

async function runScript(path: string, riakAdmin: string, log: LogLine, input = ''): Promise<void> {
  const file = fileURLToPath(new URL(`../../${path}`, import.meta.url))
  log(`${path} (RIAK_ADMIN="${riakAdmin}")`)
  const env = { ...commandEnv, RIAK_ADMIN: riakAdmin }
  const { code, output } = await shell(`sh '${file}'`, [], { env, input })
  for (const line of output.trimEnd().split('\n')) log(`  ${line}`)
  if (code !== 0) throw new Error(`${path} exited with ${code}: ${output.trim()}`)
}

/** @throws an error that lists missing or misconfigured types and the command that creates them. */
export async function assertTypes(
  riak: RiakKv,
  site: string,
  riakAdmin: string | undefined,
): Promise<void> {
  const problems = (await findBucketTypeFaults(riak, site)).map(describeFault)
  if (problems.length === 0) return
  const advice =
    riakAdmin === undefined
      ? `run \`RIAK_ADMIN='riak admin' sh -c '${bucketTypeAdvice}'\` on a node, or set RIAK_ADMIN`
      : 'the script reported success'
  throw new Error(`the bucket types are misconfigured: ${problems.join('; ')}: ${advice}`)
}

function describeFault(fault: BucketTypeFault): string {
  if (fault.kind === 'missing') return `${fault.type} does not exist, or is not active`
  const { type, property, actual, expected } = fault
  return `${type}: ${property} is ${actual}, must be ${String(expected)}`
}

/** @throws if no language can run the index jobs, which a live run must test unless Riak blocks them. */
export function assertJobs(
  languages: readonly string[],
  errors: readonly string[],
  riakAdmin: string | undefined,
): void {
  if (languages.length > 0 || errors.every((error) => error.includes('api_block_list'))) return
  const advice =
    riakAdmin === undefined
      ? "run `RIAK_ADMIN='riak admin' cluster/install-module.sh`, or set RIAK_ADMIN"
      : 'cluster/install-module.sh reported success'
  throw new Error(`index jobs cannot run in any language (${errors.join('; ')}): ${advice}`)
}
