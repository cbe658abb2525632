/** The mutation suites run outside CI. These tests check that their mutations still apply, without running any. */

import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { defences } from './security/defences.ts'
import { findMarkedDefences } from './security/markers.ts'
import { removeDefence } from './security/mutate.ts'
import { instrument } from './simulator/mutation/instrument.ts'
import { mutants } from './simulator/mutation/mutants.ts'

test('every security mutation applies to the source and uses only declared names', () => {
  for (const [name, file] of findMarkedDefences()) {
    const code = readFileSync(file, 'utf8')
    expect.soft(() => removeDefence(file, code, name, defences[name]?.without)).not.toThrow()
  }
})

test('every simulator mutant matches one expression and uses only declared names', () => {
  const all = Object.entries(mutants).flatMap(([group, members]) =>
    Object.entries(members).map(([name, mutant]) => [`${group}/${name}`, mutant] as const),
  )
  for (const [file, inFile] of Map.groupBy(all, ([, mutant]) => mutant.file))
    expect.soft(() => instrument(file, readFileSync(file, 'utf8'), new Map(inFile))).not.toThrow()
})

test('a mutation that uses a renamed variable is rejected', () => {
  const code = 'export function check(user) {\n  // defence: role\n  return user.isAdmin\n}'
  const replace = '[user.name, account.name, { role }]'
  const message = /undeclared names: account, role$/
  expect(() => removeDefence('check.ts', code, 'role', `return ${replace}`)).toThrow(message)
  const mutant = { workloads: [], file: 'check.ts', find: 'user.isAdmin', replace }
  expect(() => instrument('check.ts', code, new Map([['role', mutant]]))).toThrow(message)
})
