/** Compiles and calls the Erlang MapReduce module, with a mock of Riak's `riak_object`. */

import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { MapName, MappedObject } from '../../mapreduce/ringpost-mapreduce.ts'
import { buildPhaseArgs } from './mapreduce-cases.ts'
import type { JsonValue } from '../../src/common/encoding/json.ts'

const sources = [
  '../../mapreduce/ringpost_mapreduce.erl',
  './erlang/riak_object.erl',
  './erlang/run_jobs.erl',
].map((path) => fileURLToPath(new URL(path, import.meta.url)))

/** One scheduler that does not spin while it waits. */
const env = { ...process.env, ERL_AFLAGS: '+S 1 +sbwt none +sbwtdcpu none +sbwtdio none' }

/** Why Erlang tests must be skipped, or undefined if they can run. */
export const whyNoErlang: string | undefined = findMissingDependency()

function findMissingDependency(): string | undefined {
  const needed =
    'io:format("~p", [[M || M <- [mochijson2, crypto], code:which(M) =:= non_existing]]), halt().'
  const probe = spawnSync('erl', ['-noshell', '-noinput', '-eval', needed], {
    encoding: 'utf8',
    env,
  })
  if (probe.error !== undefined) return 'no Erlang on this machine (erlang-base)'
  if (spawnSync('erlc', ['-h'], { env }).error !== undefined)
    return 'no erlc on this machine (erlang-base)'
  if (probe.stdout === '[]') return undefined
  return `Erlang lacks ${probe.stdout} (erlang-mochiweb, erlang-crypto)`
}

export type ErlangCall =
  | {
      readonly function: MapName
      readonly object: MappedObject
      readonly told?: { keyData?: JsonValue; arg?: JsonValue }
    }
  | { readonly function: 'reduce_rows'; readonly values: readonly JsonValue[] }

export interface ErlangJobs {
  /** Runs all calls in one VM. @returns the rows or `{failed}` for each call. */
  readonly ask: (calls: readonly ErlangCall[]) => readonly JsonValue[]
  readonly close: () => void
}

/** @throws on any compiler error or warning. */
export function compileErlang(): ErlangJobs {
  const folder = mkdtempSync(join(tmpdir(), 'ringpost-erlang-'))
  execFileSync('erlc', ['-Wall', '-Werror', '-o', folder, ...sources], { env })
  return {
    ask: (calls) => {
      const [inputFile, outputFile] = [join(folder, 'asked'), join(folder, 'answered')]
      writeFileSync(inputFile, calls.map((call) => `${encodeCall(call)}\n`).join(''))
      execFileSync(
        'erl',
        [
          ...['-noshell', '-noinput', '-pa', folder],
          ...['-run', 'run_jobs', 'main', inputFile, outputFile],
        ],
        { env },
      )
      const lines = readFileSync(outputFile, 'utf8').trimEnd().split('\n')
      return lines.map((line) => JSON.parse(line) as JsonValue)
    },
    close: () => rmSync(folder, { recursive: true }),
  }
}

function encodeCall(call: ErlangCall): string {
  if (call.function === 'reduce_rows') return JSON.stringify(call)
  const { type, bucket, key, values } = call.object
  const stored = values?.map(({ value, isTombstone }) => ({
    base64: Buffer.from(value).toString('base64'),
    isTombstone,
  }))
  const object = { type, bucket, key, values: stored ?? null }
  return JSON.stringify({
    function: call.function,
    object,
    ...(call.told ?? buildPhaseArgs(call.object)),
  })
}
