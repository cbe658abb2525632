/** Turns a part of the table into tests. */

import { appendFileSync } from 'node:fs'
import { crc32 } from 'node:zlib'
import { beforeAll, describe, expect, test } from 'vitest'

import { rounds } from '../../support/rounds.ts'
import { listFaultCases } from './faults.ts'
import { listPairCases } from './pairs.ts'
import { setUpScene, type Operation, type Scene, type Subject } from './subject.ts'
import type { Case } from './trial.ts'

const { CASE: filter, CASE_LOG: logFile } = process.env

/** CI runs one case in this many. It is prime, so that the sample does not follow the period of the schedules. */
const sampleInterval = rounds(13, 1)

function select({ name: title, regressions }: Operation, cases: readonly Case[]): readonly Case[] {
  if (filter !== undefined) return cases.filter(({ name }) => new RegExp(filter).test(name))
  return cases.filter(
    ({ name }, index) => (crc32(title) + index) % sampleInterval === 0 || regressions?.test(name),
  )
}

async function findViolations(title: string, cases: readonly Case[]): Promise<string[]> {
  const violations: string[] = []
  for (const { name, run } of cases) {
    const result = await run().then(
      (isPossible) => (isPossible ? 'passed' : 'impossible'),
      (error: unknown) => {
        violations.push(`${name}: ${String(error)}`)
        return String(error)
      },
    )
    if (logFile !== undefined) appendFileSync(logFile, `${title}\t${name}\t${result}\n`)
  }
  return violations
}

export function checkSubject(subject: Subject): void {
  describe(subject.name, () => {
    let scene: Scene
    beforeAll(async () => {
      scene = await setUpScene(subject)
    })

    for (const operation of subject.operations.filter(({ follows }) => follows === undefined)) {
      const title = `${subject.name}: ${operation.name}`
      test(`"${operation.name}" takes effect once under any fault`, async () => {
        expect(
          await findViolations(title, select(operation, await listFaultCases(scene, operation))),
        ).toEqual([])
      })
      if (subject.operations.length === 1) continue
      test(`"${operation.name}" combines with any other operation`, async () => {
        expect(
          await findViolations(title, select(operation, listPairCases(scene, operation))),
        ).toEqual([])
      })
    }
  })
}
