/** Lists the scenarios of a release, and reads their recorded results. */

import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

import { apiScenarios, frontEndScenarios } from './api.ts'
import { cliScenarios } from './cli.ts'
import { libraryScenarios } from './library.ts'
import { mergeScenarios } from './merges.ts'
import type { Scenarios } from './scenario.ts'
import { storeScenarios } from './store.ts'

export type Observation = readonly [scenario: string, step: string, value: unknown]

/** @param release - omits the scenarios that it does not support. */
export function listScenarios(release?: string): Scenarios {
  return {
    ...cliScenarios,
    ...apiScenarios,
    ...(release !== '18d9da53' && frontEndScenarios),
    ...mergeScenarios,
    ...libraryScenarios,
    // Releases before 0.2.0 are named by their commit.
    ...((release?.includes('.') ?? true) && storeScenarios),
  }
}

export const recordPath = (release: string): string =>
  join(import.meta.dirname, '../releases', release, 'behaviour.ndjson')

export function readRecord(release: string): readonly Observation[] {
  if (!existsSync(recordPath(release))) return []
  const lines = readFileSync(recordPath(release), 'utf8').trimEnd().split('\n')
  return lines.map((line) => JSON.parse(line) as Observation)
}
