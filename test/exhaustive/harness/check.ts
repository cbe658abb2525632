/** Turns a part of the table into tests. */

import { appendFileSync } from 'node:fs'
import { crc32 } from 'node:zlib'
import { beforeAll, describe, expect, test } from 'vitest'

import { rounds } from '../../support/rounds.ts'
import { listDeliveryCases, type DeliveryJob } from './deliveries.ts'
import { listColdCases, listFaultCases } from './faults.ts'
import { listOverlapCases } from './overlaps.ts'
import { listPairCases } from './pairs.ts'
import { listReaderCases } from './readers.ts'
import { setUpScene, type Operation, type Scene, type Subject } from './subject.ts'
import type { Case } from './trial.ts'
import { listTripleCases } from './triples.ts'

const { CASE: filter, CASE_LOG: logFile } = process.env

/** CI runs one case in this many. It is prime, so that the sample does not follow the period of the schedules. */
const sampleInterval = rounds(29, 1)

function select(
  { name: title, regressions }: Operation | DeliveryJob,
  cases: readonly Case[],
): readonly Case[] {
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

const claims = {
  'takes effect once under any fault': listFaultCases,
  'takes effect once on a cold server': listColdCases,
  'combines with any other operation': listPairCases,
  'does not undo a retraction that overlaps it': listOverlapCases,
  'combines with two other operations': listTripleCases,
  'shows readers only what is public': listReaderCases,
}

export function checkSubject(subject: Subject): void {
  describe(subject.name, () => {
    let scene: Scene
    beforeAll(async () => {
      scene = await setUpScene(subject)
    })

    for (const operation of subject.operations.filter(({ follows }) => follows === undefined)) {
      const title = `${subject.name}: ${operation.name}`
      for (const [claim, listCases] of Object.entries(claims)) {
        if (listCases === listReaderCases && subject.pages === undefined) continue
        test(`"${operation.name}" ${claim}`, async () => {
          const cases = select(operation, await listCases(scene, operation))
          expect(await findViolations(title, cases)).toEqual([])
        })
      }
    }
  })
}

export function checkDeliveryJob(job: DeliveryJob): void {
  test(`the job for ${job.name} delivers what is due under any fault`, async () => {
    expect(await findViolations(job.name, select(job, await listDeliveryCases(job)))).toEqual([])
  })
}
